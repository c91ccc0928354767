import { describe, expect, it } from 'vitest';
import { describeWindowsEvent } from '#content';
import { createTranslator } from '#courseware/translate';
import { i18n, initI18n, loadTranslations, type Namespace } from '#i18n';
import { translatedLanguageIds } from '#i18n/languages';
import { jetErrors, windowsErrorCodes } from '#prompt';
import { listEventEntries, listReferenceEntries } from '../../../src/app/handbook/reference-entries.ts';
import { buildSearchIndex, searchHandbook } from '../../../src/app/handbook/search.ts';
import { getEventMeaning } from '../../../src/consoles/event-viewer/event-text.ts';
import { failoverEvents, toCurrentEvent } from '../../../src/domain/records/failover-events.ts';
import { routineEventDefinitions } from '../../../src/domain/records/routine-events.ts';
import { windowsEventCatalog } from '../../../src/domain/records/windows-event-catalog.ts';
import type { WindowsEventHeader } from '../../../src/domain/records/windows-event-definition.ts';
import { listLocaleFiles, readLocaleFile } from '../../support/locale-files.ts';
import { listStatuses } from '../../support/log-statuses.ts';

const definitions = Object.values(windowsEventCatalog).flat();
const headers: readonly WindowsEventHeader[] = [...definitions, ...routineEventDefinitions];
const currentEvents: readonly WindowsEventHeader[] = [
  ...Object.values(failoverEvents).flat(),
  ...headers.flatMap((header) => toCurrentEvent(header) ?? []),
];

const ERROR_CODE = /\b(?:error|Fehler)(?: code|code)? (-?\d+)\b(?!x)/gi;
const listCodes = (text: string): readonly string[] =>
  [...text.matchAll(ERROR_CODE)].map(([, code = '']) => code);

/** The text of the simulated programs, logs and rejections. */
const simulatedText = listLocaleFiles('en')
  .filter((file) => /^(consoles-|prompt-|powershell|windows-events|cluster-log|reasons|values)/.test(file))
  .map((file) => JSON.stringify(readLocaleFile('en', file.replace('.json', '') as Namespace)))
  .join();

describe.each(translatedLanguageIds)('the explanations in %s', (language) => {
  const translate = createTranslator(language);
  const index = buildSearchIndex(translate);
  const findEntries = (query: string) =>
    searchHandbook(query, index)
      .flatMap(({ id }) => [...listEventEntries(id, translate), ...listReferenceEntries(id, translate)])
      .filter(({ names, text }) => names.includes(query) && !/event-reference|line\.error|\{\{/.test(text));

  it('cover the error code that an event reports, and no other', async () => {
    await initI18n(language);
    await loadTranslations();
    const events = definitions.flatMap(({ source, eventId, ...definition }) =>
      listStatuses(definition).map((status) => ({ source, eventId, status, params: {} })),
    );
    expect(events.length).toBeGreaterThan(100);
    const wrong = events.flatMap((event) => {
      const meaning = getEventMeaning(event);
      const shown = listCodes(describeWindowsEvent(event, translate)?.description ?? '');
      const explained = listCodes(meaning);
      const isRight =
        explained.includes(String(event.status)) &&
        explained.every((code) => code === String(event.status) || shown.includes(code)) &&
        !/event-reference|line\.error|\{\{/.test(meaning);
      return isRight ? [] : `${event.source} ${event.eventId} with ${event.status}: ${meaning}`;
    });
    await i18n.changeLanguage('en');
    expect(wrong).toEqual([]);
  });

  it('cover every event of a current server', () => {
    const missing = currentEvents.filter(({ source, eventId, idIn2003 }) => {
      // An event that has kept its ID shares the entry of Windows Server 2003.
      const isKept = idIn2003 === undefined && headers.some((one) => one.eventId === eventId);
      return findEntries(isKept ? String(eventId) : `${source} ${eventId}`).length === 0;
    });
    expect(missing).toEqual([]);
  });

  it('cover every error code that a program, a log or a rejection shows', () => {
    const codes = new Set([
      ...[...windowsErrorCodes, ...Object.values(jetErrors)].map(String),
      ...listCodes(simulatedText),
      ...(simulatedText.toLowerCase().match(/\b0x[8c][0-9a-f]{7}\b/g) ?? []),
    ]);
    const isExplained = (code: string) => findEntries(code).some(({ heading }) => heading.startsWith(code));
    expect([...codes].filter((code) => !isExplained(code))).toEqual([]);
  });

  it('cover the exit codes that a log shows in decimal', () => {
    const codes = simulatedText.match(/(?<=exit code )\d{10}/gi) ?? [];
    expect(codes).not.toEqual([]);
    expect(codes.filter((code) => findEntries(code).length === 0)).toEqual([]);
  });

  const findFirstEntry = (query: string) => searchHandbook(query, index)[0]?.entry;

  it('start with the error if the query names an error', () => {
    for (const code of windowsErrorCodes)
      for (const query of [`error ${code}`, `Fehlercode: ${code}`, `System error ${code} has occurred.`])
        expect(findFirstEntry(query), query).toBe(`${code} (0x${code.toString(16)})`);
    for (const [name, code] of Object.entries(jetErrors))
      for (const query of [`${code}`, `error ${code}`])
        expect(findFirstEntry(query), query).toBe(`${code} (JET_err${name})`);
  });

  it('start with the event if the query names an event', () => {
    for (const eventId of new Set([...headers, ...currentEvents].map((header) => header.eventId)))
      for (const query of [`event ${eventId}`, `Ereignis-ID ${eventId}`, `event ${eventId}, error 5`])
        expect(findFirstEntry(query), query).toContain(` ${eventId}: `);
  });
});
