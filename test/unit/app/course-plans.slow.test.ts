import { readdirSync, readFileSync } from 'node:fs';
import { coreCourse, moduleIndex } from 'virtual:learning-path';
import { levelIndex } from 'virtual:levels';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  type ClassRecord,
  type CourseCatalog,
  type CoursePlan,
  Desk,
  type PlannedActivity,
} from '#classroom';
import { contentLanguageIds } from '#i18n/languages';
import { createSession, getLevelActivity } from '#session';
import { toChallengeId } from '#session/activities';
import { CREATED_WITH } from '#version';
import { importPlan } from '../../../src/app/classroom/instructor/course/import-plan.ts';
import { formatPlanFile, listBuiltInPlans } from '../../../src/app/classroom/instructor/course/plan-file.ts';
import { planExam } from '../../../src/app/classroom/instructor/course/suggested-settings.ts';
import { addMinutes } from '../../../src/app/classroom/trainee/timetable.ts';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { CourseClient } from '../../support/class/course.ts';
import { play, solutionOf } from '../../support/class/solution.ts';
import { startTestServer, type TestServer } from '../../support/class/test-server.ts';

const SHORT_COURSE = 'ninety-minutes.yaml';
const MAX_STRETCH_MINUTES = 110;
const TUTORIAL_PATTERN = /^(?:00|5[1-4])-/;

let server: TestServer;
let catalog: CourseCatalog;

beforeAll(async () => {
  server = await startTestServer();
  catalog = await server.trainer.request('GET', 'trainer/catalog');
});
afterAll(() => server.close());

const read = (content: string | Uint8Array<ArrayBuffer>, language = 'en') =>
  importPlan(new File([content], 'plan.yaml'), {
    language,
    catalog,
    levelIds: listBuiltInLevelIds(),
    loadLevel: async (id) => getBuiltInLevel(id),
  });

async function readValid(content: string | Uint8Array<ArrayBuffer>, language = 'en'): Promise<CoursePlan> {
  const plan = await read(content, language);
  if (!plan.ok) throw new Error(JSON.stringify(plan.error));
  expect(plan.value.warnings).toEqual([]);
  return plan.value.plan;
}

const create = (plan: CoursePlan) =>
  server.trainer.request<ClassRecord>('POST', 'trainer/courses', { ...plan, keptDays: 30 });

const listLabs = ({ activities }: CoursePlan) => activities.filter((one) => 'lab' in one);
const isOptional = (activity: PlannedActivity) => 'lab' in activity && activity.optional === true;
const getMinutes = (activity: PlannedActivity): number =>
  ('exam' in activity ? catalog.exams.find(({ id }) => id === activity.exam) : activity)?.minutes ??
  Number.NaN;

// The plans share labs and lessons, so each is played only once.
const playedLessons = new Set<string>();
const solutions = new Map<string, ReturnType<typeof solutionOf>>();

function getSolution(lab: string) {
  const solution = solutions.get(lab) ?? solutionOf(getBuiltInLevel(lab), 1);
  solutions.set(lab, solution);
  return solution;
}

describe.each(readdirSync('courses'))('%s', (name) => {
  const text = readFileSync(`courses/${name}`, 'utf8');

  it.each(contentLanguageIds)(
    'is offered in %s, and survives creating and exporting a course',
    async (language) => {
      const plan = await readValid(text, language);
      expect(listBuiltInPlans(language)).toContainEqual(plan);
      const exported = await server.trainer.request<CoursePlan>(
        'GET',
        `trainer/courses/${(await create(plan)).id}/plan`,
      );
      const file = formatPlanFile(exported);
      expect(file.split('\n')[0]).toBe(`# ${CREATED_WITH}`);
      expect(await readValid(file)).toEqual(plan);
    },
  );

  it('grades cases on one’s own after a practice case, and no tutorial or optional lab', async () => {
    const plan = await readValid(text);
    let hasPracticed = false;
    for (const { lab, weight = 1, optional, onYourOwn = false, answerHint = true } of listLabs(plan)) {
      const level = getBuiltInLevel(toChallengeId(lab) ?? lab);
      const isGradedCase = getLevelActivity(level).hasDiagnosis && weight > 0;
      expect([lab, onYourOwn, !answerHint]).toEqual([lab, isGradedCase, isGradedCase]);
      if (isGradedCase) expect(hasPracticed, lab).toBe(true);
      if (optional || TUTORIAL_PATTERN.test(lab)) expect(weight, lab).toBe(0);
      hasPracticed ||= getLevelActivity(level).hasDiagnosis && !optional;
    }
    const heaviestLab = Math.max(...listLabs(plan).map(({ weight = 1 }) => weight));
    for (const exam of plan.activities.filter((one) => 'exam' in one)) {
      expect(exam).toMatchObject(planExam({ id: exam.exam, minutes: getMinutes(exam) }));
      expect(exam.weight).toBeGreaterThanOrEqual(3 * heaviestLab);
    }
  });
});

describe.each(
  readdirSync('courses').filter((name) => ![SHORT_COURSE, 'core.yaml', 'half-day.yaml'].includes(name)),
)('the full days of %s', (name) => {
  const text = readFileSync(`courses/${name}`, 'utf8');

  it('offers optional labs', async () => {
    expect(listLabs(await readValid(text)).filter(isOptional).length).toBeGreaterThan(1);
  });

  it('has a timetable from 09:00 to 17:00 without gaps or overlaps, and with breaks and lunch', async () => {
    const required = (await readValid(text)).activities.filter((one) => !isOptional(one));
    for (const day of new Set(required.map((one) => one.day))) {
      let [time, stretch, hadLunch] = [9 * 60, 0, false];
      for (const activity of required.filter((one) => one.day === day)) {
        const { start = '', breakBefore = 0, teaching = 0 } = activity;
        const minutes = getMinutes(activity);
        hadLunch ||= breakBefore >= 45 && time >= 11.5 * 60 && time <= 13 * 60;
        time += breakBefore + teaching;
        expect(start).toBe(addMinutes('00:00', time));
        time += minutes;
        stretch = (breakBefore >= 10 ? 0 : stretch) + teaching + minutes;
        // A long exam cannot be interrupted, so it must directly follow a break.
        const limit = Math.max(MAX_STRETCH_MINUTES, 'exam' in activity ? minutes : 0);
        expect(stretch, `day ${day} at ${start}`).toBeLessThanOrEqual(limit);
      }
      expect([day, hadLunch, time <= 17 * 60]).toEqual([day, true, true]);
    }
  });

  it('follows the modules, and teaches each one before its first lab', async () => {
    let taught = -1;
    for (const { lab, introduction, teaching } of listLabs(await readValid(text)).filter(
      (one) => !one.optional,
    )) {
      const position = moduleIndex.findIndex(({ labs }) => labs.includes(lab));
      expect(position, lab).toBeGreaterThanOrEqual(taught);
      expect(introduction, lab).toBe(position > taught ? moduleIndex[position]?.id : undefined);
      if (position > taught) expect(teaching, lab).toBeGreaterThanOrEqual(10);
      taught = position;
    }
  });

  it('allows 1.5 times each estimate, and enough time for a case on one’s own', async () => {
    for (const { lab, minutes = 0, onYourOwn } of listLabs(await readValid(text))) {
      const { course, setup } = getBuiltInLevel(lab);
      const estimate = course?.minutes ?? Number.NaN;
      const deadline = (setup.deadlineMs ?? Number.NaN) / 60_000;
      // A shift of up to an hour fits at normal speed. Longer waits need the fastest speed, which is 60.
      const isShortShift = deadline <= estimate;
      const waiting = onYourOwn ? getSolution(lab).endMs / 60_000 / 60 : 0;
      expect(minutes, lab).toBeGreaterThanOrEqual(
        isShortShift ? deadline + 10 : Math.max(1.5 * estimate, estimate + 5 + waiting),
      );
    }
  });

  it('injects faults that take effect and still allow a gold medal', async () => {
    const labs = listLabs(await readValid(text)).filter(({ lesson }) => lesson !== undefined);
    expect(labs.length).toBeGreaterThan(1);
    for (const { lab, lesson } of labs) {
      const key = JSON.stringify([lab, lesson]);
      if (playedLessons.has(key)) continue;
      const { settings } = await create({ title: 'Lesson', rule: 'best', activities: [{ lab, lesson }] });
      const orders = await server.trainer.listCommands(settings.course?.activities[0] ?? '');
      for (const seed of [1, 2, 3, 4, 5]) {
        const level = getBuiltInLevel(lab);
        const session = createSession({ level, seed });
        const desk = new Desk(session, { orders, have: orders.length, restarts: 0 }, () => {}, Date.now);
        const { entries, endMs } = solutionOf(level, seed);
        play(session, { entries, endMs: endMs + 3_600_000 }, desk.timed);
        const injected = session
          .frame()
          .world.events.filter(({ type, at }) => type === 'fault.struck' && at === orders[0]?.at);
        expect([lab, seed, injected.length, session.report().medal]).toEqual([lab, seed, 1, 'gold']);
      }
      playedLessons.add(key);
    }
  });
});

it('the short course takes about 90 minutes, and is the first part of the core course', async () => {
  const plan = await readValid(readFileSync(`courses/${SHORT_COURSE}`, 'utf8'));
  const labs = listLabs(plan).map(({ lab }) => lab);
  expect(coreCourse[0]?.steps.filter((id) => !id.includes('/'))).toEqual(labs);
  const estimates = labs.map((lab) => getBuiltInLevel(lab).course?.minutes ?? Number.NaN);
  for (const minutes of [estimates, plan.activities.map(getMinutes)])
    expect(Math.abs(minutes.reduce((sum, one) => sum + one) - 90)).toBeLessThanOrEqual(10);
});

it('the five-day plan has every level once', async () => {
  const plan = await readValid(readFileSync('courses/five-day.yaml', 'utf8'));
  expect(
    listLabs(plan)
      .map(({ lab }) => lab)
      .sort(),
  ).toEqual(levelIndex.map(({ id }) => id).sort());
});

it('starting an activity opens the optional labs that follow it, unless they have been closed', async () => {
  const [required, optional] = [
    { lab: '00-first-five-minutes' },
    { lab: '00-first-five-minutes', optional: true },
  ];
  const course = await CourseClient.create(server.trainer, [
    required,
    optional,
    optional,
    required,
    optional,
  ]);
  const listStates = async () => (await course.gradebook()).activities.map(({ state }) => state);
  await course.setState(0, 'current');
  expect(await listStates()).toEqual(['current', 'open', 'open', 'closed', 'closed']);
  await course.setState(1, 'closed');
  await course.setState(0, 'current');
  expect(await listStates()).toEqual(['current', 'closed', 'open', 'closed', 'closed']);
});

describe('a plan file', () => {
  const withActivity = (activity: string) =>
    `title: Prüfung\nactivities:\n  - lab: 01-first-cluster\n  - ${activity}\n`;

  it('gets a warning if a # cuts off its title', async () => {
    expect(await read('title: Class #2 workshop\nactivities: [{ lab: 01-first-cluster }]')).toMatchObject({
      value: { plan: { title: 'Class' }, warnings: [{ code: 'yaml.comment', line: 1 }] },
    });
  });

  it('can be saved as UTF-16 with Windows line endings', async () => {
    const text = withActivity('{ exam: planning, start: 09:30 }');
    const bytes = new Uint8Array(Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le'));
    expect(await readValid(bytes)).toEqual(await readValid(text));
  });

  it.each([
    ['{ lab: 01-first-clustr }', 'value.formatMeant'],
    ['{ lab: 01-first-cluster, introduction: quorom }', 'value.formatMeant'],
    ['{ exam: final }', 'value.notOneOf'],
    ['{ quiz: A, minutes: 10, questions: 5, topics: [quorum] }', 'value.notOneOf'],
    ['{ quiz: A, minutes: 10, topics: [70-284.storage] }', 'key.missing'],
    ['{ lab: 01-first-cluster, attempts: 0 }', 'value.range'],
    ['{ lab: 01-first-cluster, start: "25:00" }', 'value.format'],
    ['{ lab: 01-first-cluster, lesson: [{ minute: 1 }] }', 'key.missing'],
    [
      '{ lab: 01-first-cluster, lesson: [{ minute: 1, fault: power, target: { kind: node, node: NODE9 } }] }',
      'name.notInLevel',
    ],
  ])('names the line of %s', async (activity, code) => {
    const plan = await read(withActivity(activity));
    expect(plan.ok ? null : plan.error[0]).toMatchObject({ line: 4, code });
  });
});
