import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { gradeRun } from '#exam';
import { ms } from '#kernel';
import { CLASS_TABLES } from '../../../src/server/store/tables.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
import { solutionOf } from '../../support/class/solution.ts';
import {
  InProcessVerifier,
  outcomeOf,
  startTestServer,
  type TestServer,
} from '../../support/class/test-server.ts';

const LEVELS = ['00-first-five-minutes', '28-the-red-light'];
const DAY_MS = 86_400_000;
const POLL = { timeout: 30_000 };

let verifier: InProcessVerifier;
let server: TestServer;
let course: CourseClient;

beforeEach(async () => {
  verifier = new InProcessVerifier();
  server = await startTestServer({ verifier });
  course = await CourseClient.create(server.trainer, LEVELS);
});
afterEach(() => server.close());

const join = (name: string, code?: string) => CourseTrainee.join(server.url, course.record.pin, name, code);

/** Plays one attempt of the second lab to its end. Returns the points that the trainee's own session awards. */
async function playAttempt(trainee: CourseTrainee, attempt: number, isSolved: boolean): Promise<number> {
  const { token } = await trainee.enter(course.activities[1]);
  const client = await DeskClient.open(server.url, token, { orders: [], have: 0, restarts: attempt - 1 });
  const { session } = client.desk;
  const idle = { entries: [], endMs: ms(session.level.setup.deadlineMs + 1) };
  client.play(isSolved ? solutionOf(session.level, session.seed) : idle);
  if (isSolved) client.play({ entries: [], endMs: session.frame().world.now + DAY_MS });
  const countStored = async () => (await server.store.results.ofSeat(client.seat.id)).length;
  await expect.poll(countStored, POLL).toBe(attempt);
  client.close();
  return gradeRun(session.report());
}

describe('joining a course', () => {
  it('requires the personal code for a name that is in use, even if admission is locked', async () => {
    const anna = await join('Anna');
    const { code } = (await anna.progress()).trainee;
    await server.trainer.request('POST', `trainer/classes/${course.record.id}/admission`, { isLocked: true });
    const attempts = [join('anna'), join('Anna', 'aaaaaaaa'), join('Ana', code), join('Bert')];
    expect(await Promise.all(attempts.map(outcomeOf))).toEqual([
      '401 needsCode',
      '403 wrongCode',
      '403 wrongCode',
      '403 notOnRoster',
    ]);
    const typed = ` ${code.slice(0, 4)}-${code.slice(4)}`.toUpperCase();
    expect((await join('ANNA', typed)).token).toBe(anna.token);
    expect((await course.gradebook()).rows).toMatchObject([{ name: 'Anna', code }]);
  });

  it('gives a name from the roster to the first person who enters it', async () => {
    const anna = await join('Anna');
    const path = `trainer/courses/${course.record.id}/roster`;
    await server.trainer.request('POST', path, { names: ['ANNA', 'Bert', 'Cleo'] });
    expect(await outcomeOf(server.trainer.request('POST', path, { names: ['Dana', ''] }))).toBe(
      '400 malformed',
    );
    await server.trainer.request('POST', `trainer/classes/${course.record.id}/admission`, { isLocked: true });
    const { rows } = await course.gradebook();
    expect(rows.map(({ name }) => name).sort()).toEqual(['Anna', 'Bert', 'Cleo']);
    const race = await Promise.all([join('bert'), join('Bert')].map(outcomeOf));
    expect(race.sort()).toEqual(['401 needsCode', 'ok']);
    await join('Cleo', rows.find(({ name }) => name === 'Cleo')?.code);
    expect(await outcomeOf(join('Cleo'))).toBe('401 needsCode');
    expect((await anna.progress()).trainee.name).toBe('Anna');
  });

  it('admits a trainee only to the open labs of their own course', async () => {
    const anna = await join('Anna');
    const other = await CourseClient.create(server.trainer, LEVELS);
    await Promise.all([course.setState(0, 'open'), other.setState(0, 'open')]);
    const entries = [course.activities[0], course.activities[1], other.activities[0], course.record.id].map(
      (id) => anna.enter(id),
    );
    expect(await Promise.all(entries.map(outcomeOf))).toEqual([
      'ok',
      '403 labClosed',
      '404 noClass',
      '404 noClass',
    ]);
    const { pin } = await anna.enter(course.activities[0]);
    expect(await outcomeOf(CourseTrainee.join(server.url, pin, 'Bert'))).toBe('403 wrongPin');
  });

  it('has one current lab, and leaves the previous one open', async () => {
    const anna = await join('Anna');
    const states = async () => (await anna.progress()).activities.map(({ state }) => state);
    await course.setState(0, 'current');
    await course.setState(1, 'current');
    expect(await states()).toEqual(['open', 'current']);
    await course.setState(1, 'closed');
    await course.setState(1, 'open');
    expect(await states()).toEqual(['open', 'open']);
  });
});

describe('the gradebook', () => {
  it('keeps every attempt, and grades the one that the rule selects without replaying it', async () => {
    const [anna] = [await join('Anna'), await join('Bert')];
    await course.setState(1, 'open');
    const points = [];
    for (const [index, isSolved] of [false, true, false].entries())
      points.push(await playAttempt(anna, index + 1, isSolved));
    expect(points[1]).toBe(100);
    const replays = vi.spyOn(verifier, 'request');
    for (const [rule, attempt] of Object.entries({ best: 2, first: 1, latest: 3 })) {
      await course.setRule(rule);
      const { rows } = await course.gradebook();
      expect(rows.map(({ cells }) => cells.map((cell) => cell?.counted ?? null))).toEqual([
        [null, attempt],
        [null, null],
      ]);
      expect(rows[0]?.cells[1]?.attempts.map(({ score }) => score?.points)).toEqual(points);
      expect((await anna.progress()).trainee).toEqual(rows[0]);
    }
    expect(replays).not.toHaveBeenCalled();
  });

  it('verifies an attempt whose result was not stored', async () => {
    const anna = await join('Anna');
    await course.setState(1, 'open');
    await playAttempt(anna, 1, true);
    const before = await course.gradebook();
    await server.store.database.all('delete from attempt_results');
    expect(await course.gradebook()).toEqual(before);
  });
});

describe('deletion', () => {
  const countRows = async () => {
    const tables = [...CLASS_TABLES, 'classes'].map((table) =>
      server.store.database.all(`select 1 from ${table}`),
    );
    return (await Promise.all(tables)).flat().length;
  };

  it('removes a trainee from every lab, and a course with all its labs', async () => {
    await course.setState(1, 'open');
    const empty = await countRows();
    const anna = await join('Anna');
    await playAttempt(anna, 1, true);
    await server.trainer.request('DELETE', `trainer/seats/${(await anna.progress()).trainee.id}`);
    expect(await countRows()).toBe(empty);
    await server.trainer.request('DELETE', `trainer/classes/${course.record.id}`);
    expect(await countRows()).toBe(0);
  });

  it('keeps the labs as long as their course, beyond the 30 days of a class', async () => {
    await server.store.removeOldClasses(Date.now() + 89 * DAY_MS);
    expect((await course.gradebook()).activities).toHaveLength(LEVELS.length);
    await server.store.removeOldClasses(Date.now() + 181 * DAY_MS);
    expect(await countRows()).toBe(0);
  });
});
