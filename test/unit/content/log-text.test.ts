import { describe, expect, it } from 'vitest';
import { describeWindowsEvent, formatClusterLogMessage } from '#content';
import { translateEnglish } from '#courseware/translate';
import { windowsErrorCodes } from '#prompt';
import { clusterLogCatalog } from '../../../src/domain/records/cluster-log-catalog.ts';
import { failoverEvents } from '../../../src/domain/records/failover-events.ts';
import { windowsEventCatalog } from '../../../src/domain/records/windows-event-catalog.ts';
import { readLocaleFile } from '../../support/locale-files.ts';
import { listStatuses } from '../../support/log-statuses.ts';
import { clusterRun, typeLine } from '../prompt/support.ts';

const definitions = [
  ...Object.values(windowsEventCatalog).flat(),
  ...Object.values(failoverEvents).flat(),
  ...Object.values(clusterLogCatalog).flat(),
];

const loggedCodes = new Set(definitions.flatMap(listStatuses));

const listStrings = (tree: object): string[] =>
  Object.values(tree).flatMap((value) => (typeof value === 'string' ? value : listStrings(value)));

describe('status codes', () => {
  it('are explained by net helpmsg, whether a log or a program reports them', () => {
    const run = clusterRun();
    const { error } = readLocaleFile('en', 'consoles-prompt').line;
    expect(loggedCodes.size).toBeGreaterThan(30);
    for (const code of new Set([...loggedCodes, ...windowsErrorCodes]))
      expect(typeLine(run, `net helpmsg ${code}`).text.trim(), String(code)).toBe(
        (error as Readonly<Record<string, string>>)[`e${code}`],
      );
  });

  it('follow the message of an event and of a cluster.log line', () => {
    const params = { node: 'NODE2' };
    expect(describeWindowsEvent({ eventId: 7000, params, status: 1069 }, translateEnglish)?.description).toBe(
      'The Cluster service on NODE2 failed to start. Error code: 1069.',
    );
    expect(
      formatClusterLogMessage({ type: 'quorum.logUnusable.corrupt', params, status: 5029 }, translateEnglish),
    ).toBe('The quorum log is corrupt. Status 5029.');
  });
});

describe('log entries', () => {
  it.each([
    ['en', /(^|\. )(Check|Run|Restart|Start|Move|Verify|Enter|Assign|Free up|Correct|Turn off|Place|Take) /],
    ['de', /\p{L}+(en|ern) Sie\b/u],
  ])('state a symptom and give no instructions in %s', (language, instruction) => {
    const { event, variant } = readLocaleFile(language, 'windows-events');
    const { line, failure } = readLocaleFile(language, 'cluster-log');
    const texts = [
      ...[...Object.values(event), ...Object.values(variant)].map(({ description }) => description),
      ...listStrings({ line, failure }),
    ];
    expect(texts.filter((text) => instruction.test(text))).toEqual([]);
  });
});
