import { readFileSync } from 'node:fs';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { I18nextProvider } from 'react-i18next';
import { beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { HandoutLevel } from '#api';
import { rows } from '#domain/selectors';
import { i18n, initI18n, type LanguageId, loadTranslations } from '#i18n';
import { contentLanguageIds } from '#i18n/languages';
import { exhaust } from '#kernel';
import { type LevelText, withFallbackTexts } from '#levels';
import { fillRunPlaceholders, getInitialWorld } from '#session';
import { getAddressPlan } from '../../../src/app/classroom/instructor/handout/address-plan.ts';
import { getCabling } from '../../../src/app/classroom/instructor/handout/cabling.ts';
import { listCommonMistakes } from '../../../src/app/classroom/instructor/handout/common-mistakes.ts';
import {
  explainFaultyRun,
  listUnexplainedRuns,
} from '../../../src/app/classroom/instructor/handout/explain-faulty-run.ts';
import { isTroubleshootingLab } from '../../../src/app/classroom/instructor/handout/lab-scripts.ts';
import { LabSheet } from '../../../src/app/classroom/instructor/handout/lab-sheet.tsx';
import { listDiscussionQuestions } from '../../../src/app/classroom/instructor/handout/teaching-notes.ts';
import { findWrittenNotes } from '../../../src/app/classroom/instructor/handout/written-notes.ts';
import { CodeText } from '../../../src/app/shell/code-text.tsx';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { layOutDiagram, SOCKET } from '../../../src/report/diagram-layout.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { currentLabIds, findForeignTerms } from '../../support/current-labs.ts';
import { readLocaleFile } from '../../support/locale-files.ts';
import { sample } from '../../support/sample.ts';

const ids = listBuiltInLevelIds();

const render = (level: HandoutLevel, isForInstructor: boolean): string =>
  renderToStaticMarkup(
    createElement(
      I18nextProvider,
      { i18n },
      createElement(LabSheet, { level, context: 'Class', isForInstructor }),
    ),
  );

/** Returns level text as it appears in the markup. */
const toMarkup = (text: string): string =>
  renderToStaticMarkup(createElement(CodeText, { text: fillRunPlaceholders(text, null) }));

const textOf = (level: HandoutLevel, language: string) => level.texts[language] as LevelText;

/** The causes, fixes and explanations that only the instructor may read. */
const listSecrets = ({ twists = {}, causes = {}, tempting = {}, objectives }: LevelText): readonly string[] =>
  [
    ...Object.values(twists),
    ...Object.values(tempting),
    ...Object.values(causes).flatMap(({ fix }) => fix),
    ...Object.values(objectives).flatMap(({ hints }) => hints[2] ?? []),
  ].filter((text) => !/^\{[\w:-]+\}$/.test(text));

async function selectLanguage(language: LanguageId): Promise<void> {
  await initI18n(language);
  await loadTranslations(['game', 'handbook', 'instructor']);
}

describe.each(contentLanguageIds)('the handouts in %s', (language) => {
  beforeAll(() => selectLanguage(language));

  it.each(ids)('of %s are complete, and only the notes contain the solution', (id) => {
    const level = getBuiltInLevel(id);
    const text = textOf(level, language);
    const [handout, notes] = [render(level, false), render(level, true)];
    const shared = [
      text.title,
      ...text.briefing,
      ...text.plan.map(({ value }) => value),
      ...Object.values(text.objectives).map(({ title }) => title),
    ];
    for (const sheet of [handout, notes]) {
      expect(shared.filter((one) => !sheet.includes(toMarkup(one)))).toEqual([]);
      expect(sheet).not.toMatch(
        /\{\{|\{(?:hit|taker|survivor|fixes|twists)|undefined|NaN|\[object|(?:handout|values|debrief):\w/,
      );
    }
    expect(listSecrets(text).filter((one) => handout.includes(toMarkup(one)))).toEqual([]);
    expect(listSecrets(text).filter((one) => !notes.includes(toMarkup(one)))).toEqual([]);
    const mistakes = listCommonMistakes(level, text);
    expect(mistakes.length).toBeGreaterThan(0);
    expect(listDiscussionQuestions(level, text, mistakes).questions.length).toBeGreaterThan(1);
  });
});

const core: readonly string[] = parse(
  readFileSync(new URL('../../../courses/core.yaml', import.meta.url), 'utf8'),
).activities.map(({ lab }: { readonly lab: string }) => lab);

const explain = (level: HandoutLevel): ReadonlyMap<string, string> =>
  new Map(listUnexplainedRuns(level).map((run) => [run.id, exhaust(explainFaultyRun(level, run)) ?? '']));

describe.each(contentLanguageIds)('the notes for the core course in %s', (language) => {
  beforeAll(() => selectLanguage(language));

  it.each(core)('give the background of %s, and answer likely questions', (id) => {
    expect(findWrittenNotes(id)?.questions.length).toBeGreaterThanOrEqual(3);
  });

  it.each(core.filter((id) => ids.includes(id)))(
    'explain every mistake in %s, to the instructor only',
    (id) => {
      const level = getBuiltInLevel(id);
      const { background, questions, mistakes: written } = findWrittenNotes(id) ?? expect.fail(id);
      const mistakes = listCommonMistakes(level, textOf(level, language), {
        written,
        derived: explain(level),
      });
      expect(mistakes.filter(({ reason, explanation }) => !reason?.text && explanation === null)).toEqual([]);
      const reasons = mistakes.flatMap(({ reason }) => (reason?.source === 'written' ? reason.text : []));
      const texts = [background, ...questions.map(({ answer }) => answer), ...reasons].map(toMarkup);
      const [handout, notes] = [render(level, false), render(level, true)];
      expect(texts.filter((one) => !notes.includes(one) || handout.includes(one))).toEqual([]);
    },
  );
});

describe('the explanation of a mistake', () => {
  beforeAll(() => selectLanguage('en'));

  it('is written only for a faulty run that exists', () => {
    for (const [id, notes] of Object.entries(readLocaleFile('en', 'teaching-notes').levels))
      if ('mistakes' in notes)
        expect(getBuiltInLevel(id).blunders.map((run) => run.id)).toEqual(
          expect.arrayContaining(Object.keys(notes.mistakes)),
        );
  });

  it.each(sample(currentLabIds, 4))('in %s mentions no other product', (id) => {
    const texts = [...explain(getBuiltInLevel(id)).values()];
    expect(texts).not.toContain('');
    expect(findForeignTerms(texts)).toEqual([]);
  });

  it.each([
    ['01-first-cluster', 'one-feed', /NODE1 has no second power feed/],
    ['05-a-log-that-lies', 'reads-for-long', /Find the cause sooner/],
    [
      '06-somebody-elses-cluster',
      'overlooks-exchange',
      /Exchange was not installed on NODE2.*Install Exchange/,
    ],
    ['63-dead-storage-path', 'only-reseats', /The cable between HBA1 on NODE1 and FC-SW1 had failed/],
  ])('is derived for a new faulty run in %s', (id, runId, expected) => {
    const built = getBuiltInLevel(id);
    const blunders = built.blunders.flatMap((run) => (run.id === runId ? { ...run, id: 'new' } : []));
    const level = { ...built, blunders };
    const [mistake] = listCommonMistakes(level, textOf(level, 'en'), { derived: explain(level) });
    expect(mistake?.reason).toEqual({ source: 'debrief', text: expect.stringMatching(expected) });
  });
});

describe('the trainee handout', () => {
  beforeAll(() => selectLanguage('en'));

  it('is the same whatever the variants and their solutions are', () => {
    const levels = ids.map(getBuiltInLevel).filter(({ twists }) => twists !== undefined);
    expect(levels.length).toBeGreaterThan(10);
    for (const level of levels) {
      const reference = level.reference.filter((step) => step.for === undefined);
      expect(render({ ...level, twists: [], reference }, false)).toBe(render(level, false));
    }
  });

  it('does not reveal the missing cables of a case', () => {
    const [faulty, healthy] = ['06-somebody-elses-cluster', '28-the-red-light'].map(getBuiltInLevel);
    expect(faulty?.setup.cables.length).toBeLessThan(healthy?.setup.cables.length ?? 0);
    const [first, second] = [faulty, healthy].map((level) => level && getCabling(level, false));
    expect(first).toEqual(second);
  });

  it('shows only the design of a build lab that starts with a misplaced cable', () => {
    const buildLabs = ids.map(getBuiltInLevel).filter((level) => !isTroubleshootingLab(level));
    expect(
      buildLabs.filter((level) => getCabling(level, false).view === 'design').map(({ id }) => id),
    ).toEqual(['68-validate-and-create']);
  });

  it('marks the addresses that a build lab requires', () => {
    const planned = getAddressPlan(getBuiltInLevel('01-first-cluster')).filter(({ isPlanned }) => isPlanned);
    expect(planned.map(({ name, address }) => `${name} ${address}`)).toEqual([
      'NODE1 10.1.0.21',
      'NODE1 192.168.10.1',
      'NODE2 10.1.0.22',
      'NODE2 192.168.10.2',
      'MAILCLUS 10.1.0.30',
      'EVS1 10.1.0.31',
    ]);
  });

  it('works for a level in one language that has no solution or faulty runs', () => {
    const { blunders: _, course: _course, ...level } = getBuiltInLevel('02-two-of-everything');
    const german = textOf(level, 'de');
    const custom = { ...level, reference: [], texts: withFallbackTexts({ de: german }) };
    expect(render(custom, false)).toContain(`<h2 lang="de">${german.title}</h2>`);
    expect(render(custom, true)).toContain('This level has no reference solution.');
  });
});

describe.each(ids)('the diagram of %s', (id) => {
  it('draws every device and data cable without overlapping sockets', () => {
    for (const isForInstructor of [false, true]) {
      const cabling = getCabling(getBuiltInLevel(id), isForInstructor);
      const { wires, width } = layOutDiagram(cabling);
      expect(wires).toHaveLength(cabling.links.filter(({ kind }) => kind !== 'power').length);
      const sockets = wires.flatMap((wire) => wire.sockets);
      const overlapping = sockets.filter((a) =>
        sockets.some(
          (b) => a !== b && Math.abs(a.x - b.x) < SOCKET.width && Math.abs(a.y - b.y) < SOCKET.height,
        ),
      );
      expect(overlapping).toEqual([]);
      expect(Math.max(...sockets.map(({ x }) => x))).toBeLessThan(width);
    }
  });

  const level = getBuiltInLevel(id);
  if (getCabling(level, false).view === 'design') return;

  it('shows the cables that the level starts with', () => {
    const drawn = getCabling(level, false).links.filter(({ isPlanned }) => !isPlanned);
    expect(
      drawn
        .map(({ ends }) =>
          ends
            .map(({ device, port }) => `${device}/${port}`)
            .sort()
            .join(),
        )
        .sort(),
    ).toEqual(
      rows(getInitialWorld(level, 1), 'cable')
        .map(({ from, to }) => [from.toUpperCase(), to.toUpperCase()].sort().join())
        .sort(),
    );
  });
});
