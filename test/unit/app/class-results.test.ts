import { expect, it } from 'vitest';
import { parseYaml } from '#authoring';
import type { ClassRecord, DeskOverview, GradedDesk } from '#classroom';
import { getDeskProgress, sortDesksByUrgency } from '#classroom';
import type { Command } from '#domain';
import { i18n, initI18n, loadTranslations } from '#i18n';
import { ms } from '#kernel';
import { closeOpenIncident, createSession } from '#session';
import { CREATED_WITH } from '#version';
import { formatLessonFile } from '../../../src/app/classroom/instructor/lesson/lesson-file.ts';
import { addLessonFaults } from '../../../src/app/classroom/instructor/lesson/level-from-lesson.ts';
import { readLesson } from '../../../src/app/classroom/instructor/lesson/read-lesson.ts';
import { buildClassResultsTable } from '../../../src/app/classroom/instructor/results/results.ts';
import { formatWeaknesses } from '../../../src/app/classroom/instructor/results/weakness-text.ts';
import { formatCsv } from '../../../src/app/classroom/instructor/spreadsheet/csv.ts';
import { getBuiltInLevel, getFirstLevel } from '../../levels/support.ts';
import { correctReportFor, wrappingUpSession } from '../../support/cases.ts';
import { play, solutionOf } from '../../support/class/solution.ts';

it.each([
  ['=1+1', `"'=1+1"`],
  ['+49', `"'+49"`],
  ['@a', `"'@a"`],
  ['-', `"'-"`],
  ['Anna "B"; C', '"Anna ""B""; C"'],
])('escapes the name %s so that a spreadsheet shows it as text', (name, cell) => {
  expect(formatCsv([[name]], 'en').trim()).toBe(cell);
});

const row = {
  now: 1,
  outcome: 'running',
  served: 1,
  users: 1,
  objective: null,
  met: 0,
  objectives: 1,
  helped: 0,
} as const;
const desk = (name: string, change: Partial<DeskOverview>): DeskOverview => ({
  id: name,
  name,
  seed: 1,
  isAskedFor: false,
  heard: 1000,
  acted: 1000,
  hints: 0,
  isHandRaised: false,
  isLent: false,
  attempt: 1,
  have: 0,
  doubt: null,
  row: { ...row, withoutMail: 0, lostUserMs: 0 },
  attempts: [],
  ...change,
});

it('sorts desks by how urgently they need help', () => {
  const desks = [
    desk('fine', {}),
    desk('outage', { row: { ...row, withoutMail: 4, lostUserMs: 5 } }),
    desk('worse outage', { row: { ...row, withoutMail: 4, lostUserMs: 50 } }),
    desk('hand', { isHandRaised: true }),
    desk('new', { row: null }),
  ];
  expect(sortDesksByUrgency(desks, 2000).map(({ name }) => name)).toEqual([
    'hand',
    'worse outage',
    'outage',
    'fine',
    'new',
  ]);
});

const record: ClassRecord = {
  id: 'class',
  pin: '123456',
  created: 0,
  settings: {
    title: 'Monday',
    levelId: 'level',
    levelHash: '',
    levelTitles: { en: 'First cluster' },
    seeds: 'same',
    clock: 'own',
  },
};

/** Gives each desk one attempt, which is graded if it has a score. */
function withResult(one: DeskOverview): GradedDesk {
  const { id: seat, name, row, doubt, heard } = one;
  const current = { attempt: 1, simVersion: 1, row, doubt, score: null, faults: 0, hints: 0 };
  const percent = one.attempts[0]?.score?.points ?? null;
  if (percent === null) return { ...one, attempts: heard === null ? [] : [current], results: [] };
  const cell = { seat, attempt: 1, attempts: one.attempts, counted: 1, percent };
  return { ...one, results: [{ name, cell, grade: { status: 'graded', percent } }] };
}

async function buildTable(overviews: readonly DeskOverview[]) {
  const desks = overviews.map(withResult);
  await initI18n('en');
  await loadTranslations();
  return buildClassResultsTable({ class: record, desks, clock: 2000 }, i18n.getFixedT('en', 'class'));
}

it('exports the exact time, medal, level and date, in the CSV dialect of each language', async () => {
  const won = { ...row, now: 179_000, outcome: 'won', met: 1, withoutMail: 0, lostUserMs: 90_000 } as const;
  const endedAt = new Date(2026, 2, 4, 9, 30).getTime();
  const result = { attempt: 1, simVersion: 1, doubt: null, faults: 0, hints: 0, endedAt };
  const gold = desk('Anna', {
    row: won,
    attempts: [{ ...result, row: won, score: { points: 100, medal: 'gold' } }],
  });
  const table = await buildTable([gold, desk('Bert', { row: null, heard: null })]);
  const [header, ...lines] = formatCsv(table, 'en').trim().split('\r\n');
  expect(header).toMatch(
    /^"Name","State",.*,"Diagnosis","Medal","Points","Level","Date","Time \(minutes\)"$/,
  );
  expect(lines).toEqual([
    '"Anna","finished",2,"=""1 / 1""","=""0:02:59""",0,0,1,"","","Gold",100,"First cluster",2026-03-04 09:30,2.98',
    '"Bert","not started","","","",0,0,0,"","","","","First cluster","",""',
  ]);
  expect(formatCsv(table, 'de')).toContain(';100;"First cluster";2026-03-04 09:30;2,98\r\n');
});

it('exports the grade of each verified diagnosis', async () => {
  const open = wrappingUpSession('31-half-the-house', 1);
  const rowAfter = (command: Command) => {
    const session = open.fork(open.frame().world.now);
    session.submit(command);
    return getDeskProgress(session);
  };
  const correct = correctReportFor(open);
  const desks = [
    desk('correct', { row: rowAfter(correct) }),
    desk('wrong component', { row: rowAfter({ ...correct, component: 'router' }) }),
    desk('wrong', { row: rowAfter({ ...correct, component: 'router', cause: 'clockSkew' }) }),
    desk('no report', { row: rowAfter({ type: 'closeIncident' }) }),
    desk('wrapping up', { row: getDeskProgress(open) }),
    desk('playing', {}),
    desk('new', { row: null }),
    desk('unverified', { row: rowAfter(correct), doubt: { seq: 1, why: 'notGiven' } }),
  ];
  const rows = await buildTable(desks);
  expect(rows.map((cells) => [cells[0], cells[9]])).toEqual([
    ['Name', 'Diagnosis'],
    ['correct', 'Correct'],
    ['wrong component', 'Partly correct'],
    ['wrong', 'Incorrect'],
    ['no report', 'No diagnosis'],
    ['wrapping up', 'Incident not yet closed'],
    ['playing', ''],
    ['new', ''],
    ['unverified', ''],
  ]);
});

it('names the weaknesses of a lab that is not a case, and reports no diagnosis for its wrap-up', async () => {
  const level = getBuiltInLevel('03-one-road-too-few');
  const session = createSession({ level, seed: 1 });
  const weakening = { type: 'pauseNode', node: 'NODE2' } as const;
  const { entries, endMs } = solutionOf(level, 1);
  play(session, { entries, endMs: endMs - 1 });
  expect(session.submit(weakening)).toMatchObject({ ok: true });
  session.advanceTo(ms(endMs + 60_000));
  const open = getDeskProgress(session);
  expect([open.isHandingOver, (await buildTable([desk('Anna', { row: open })]))[1]?.[9]]).toEqual([true, '']);
  closeOpenIncident(session);
  for (const { weaknesses } of [open, getDeskProgress(session)])
    expect(formatWeaknesses(weaknesses)).toMatch(/^Weakness that rules out gold: .*NODE/);
});

it('exports instructor commands as a lesson that another class can import', async () => {
  const strike = { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'NODE1' } } as const;
  const orders = [
    { n: 1, id: 'a', to: 'all', at: 600_000, given: 5000, do: strike },
    { n: 2, id: 'b', to: 'all', at: null, given: 125_000, say: 'Look: "there", {here}' },
    { n: 3, id: 'c', to: 'all', at: null, given: 126_000, pace: 'paused' },
  ] as const;
  const text = formatLessonFile(orders, { created: 5000, settings: { clock: 'own' } });
  expect(text.split('\n')[0]).toBe(`# ${CREATED_WITH}`);
  const read = await readLesson(new File([text], 'lesson.yaml'), getFirstLevel());
  expect(read).toEqual({
    errors: [],
    warnings: [],
    orders: [
      { to: 'all', at: 600_000, do: strike },
      { to: 'all', at: 120_000, say: 'Look: "there", {here}' },
    ],
  });
});

it.each([
  ['- minute: 3\n  say: a\n- minute: x\n  say: b', 3],
  ['- { minute: 1, fault: powr, target: { kind: node, node: A } }', 1],
  ['- minute: 1\n say: [', 2],
])('reports the line number of the error in an invalid lesson: %j', async (text, line) => {
  expect(await readLesson(new File([text], 'lesson.yaml'), getFirstLevel())).toMatchObject({
    orders: [],
    errors: [{ line }],
  });
});

it('converts lesson faults to scheduled faults in a level file', () => {
  const level =
    'id: 31-x\nfaults:\n  - { id: first, kind: power, target: { kind: ownerOfEvs }, delay: [1m, 2m] }\n';
  const target = { kind: 'node', node: 'NODE1' } as const;
  const steps = [
    { minute: 1, say: 'Look' },
    { minute: 12.5, fault: 'power', target },
  ] as const;
  const { faults } = parseYaml(addLessonFaults(level, steps), 'level.yaml').value as {
    readonly faults: unknown;
  };
  expect(faults).toEqual([
    { id: 'first', kind: 'power', target: { kind: 'ownerOfEvs' }, delay: ['1m', '2m'] },
    { id: 'lesson-2', kind: 'power', target, delay: ['750s', '750s'] },
  ]);
});
