import { readdirSync, readFileSync } from 'node:fs';
import { levelIndex } from 'virtual:levels';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type ClassRecord, type CourseCatalog, type CoursePlan, Desk } from '#classroom';
import { createSession } from '#session';
import { importPlan } from '../../../src/app/instructor/course/import-plan.ts';
import { formatPlanFile, listBuiltInPlans } from '../../../src/app/instructor/course/plan-file.ts';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { play, solutionOf } from '../../support/class/solution.ts';
import { startTestServer, type TestServer } from '../../support/class/test-server.ts';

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
  return plan.value;
}

const create = (plan: CoursePlan) =>
  server.trainer.request<ClassRecord>('POST', 'trainer/courses', { ...plan, keptDays: 30 });

describe.each(readdirSync('courses'))('%s', (name) => {
  const text = readFileSync(`courses/${name}`, 'utf8');

  it.each(['en', 'de'])(
    'is offered in %s, and survives creating and exporting a course',
    async (language) => {
      const plan = await readValid(text, language);
      expect(listBuiltInPlans(language)).toContainEqual(plan);
      const exported = await server.trainer.request<CoursePlan>(
        'GET',
        `trainer/courses/${(await create(plan)).id}/plan`,
      );
      expect(await readValid(formatPlanFile(exported))).toEqual(plan);
    },
  );

  it('has a timetable without overlaps that allows at least the estimated time', async () => {
    let end = 0;
    for (const activity of (await readValid(text)).activities) {
      const [hour = 0, minute = 0] = (activity.start ?? '').split(':').map(Number);
      const start = ((activity.day ?? 1) * 24 + hour) * 60 + minute;
      const minutes =
        'exam' in activity ? catalog.exams.find(({ id }) => id === activity.exam)?.minutes : activity.minutes;
      expect(start).toBeGreaterThanOrEqual(end);
      end = start + (minutes ?? Number.NaN);
      expect(end % (24 * 60)).toBeLessThanOrEqual(17 * 60);
      if ('lab' in activity)
        expect(minutes).toBeGreaterThanOrEqual(
          levelIndex.find(({ id }) => id === activity.lab)?.course?.minutes ?? Number.NaN,
        );
    }
  });

  it('injects faults that take effect and still allow a gold medal', async () => {
    const plan = await readValid(text);
    const { settings } = await create(plan);
    const labs = plan.activities.flatMap((activity, index) =>
      'lesson' in activity ? [{ ...activity, index }] : [],
    );
    expect(labs.length).toBeGreaterThan(1);
    for (const { lab, index } of labs)
      for (const seed of [1, 2, 3, 4, 5]) {
        const orders = await server.trainer.listCommands(settings.course?.activities[index] ?? '');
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
  });
});

describe('a plan file', () => {
  const withActivity = (activity: string) =>
    `title: Prüfung\nactivities:\n  - lab: 01-first-cluster\n  - ${activity}\n`;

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
