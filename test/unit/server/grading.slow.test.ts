import { describe, expect, it, vi } from 'vitest';
import type { SeatResponse } from '#api';
import { getRoundSeed } from '#classroom';
import { DAY_MS, ms } from '#kernel';
import { instantiateLevel } from '#session';
import { restoreLatestRun } from '../../../src/app/classroom/trainee/restore-seat-run.ts';
import { CourseTrainee } from '../../support/class/course.ts';
import { DeskClient, type StoredSeat } from '../../support/class/desk-client.ts';
import {
  adjust,
  anna,
  CASE,
  course,
  finish,
  getSeat,
  gradeOf,
  openCase,
  PARTIAL_CREDIT,
  playUntil,
  restart,
  rowOf,
  server,
  setUpGradedCase,
  skipGracePeriod,
  TUTORIAL,
  verifier,
  waitForSync,
} from '../../support/class/graded-case.ts';
import { outcomeOf } from '../../support/class/test-server.ts';

setUpGradedCase();

describe('a case', () => {
  it('earns 70 points for gold and 30 for the diagnosis', async () => {
    const client = await openCase();
    await finish(client);
    client.close();
    const score = { points: 100, medal: 'gold', diagnosis: 30 };
    expect((await rowOf()).cells[CASE]?.attempts).toMatchObject([{ score }]);
    expect(await server.trainer.desks(client.seat.classId)).toMatchObject([{ attempts: [{ score }] }]);
  });

  it('forfeits the diagnosis after the answer hint, even if another browser finishes the run', async () => {
    const first = await openCase();
    first.desk.markAnswerSeen();
    await playUntil(first, 'firstObjective');
    first.close();
    const second = await openCase();
    await finish(second);
    second.close();
    expect((await rowOf()).cells[CASE]).toMatchObject({ percent: 70, attempts: [{ hasSeenAnswer: true }] });
  });
});

describe('removing an unfinished run', () => {
  const remove = ({ seat }: DeskClient, grade: string) =>
    server.trainer.request('DELETE', `trainer/seats/${seat.id}?grade=${grade}`);

  it.each([
    ['firstObjective', 'keep', PARTIAL_CREDIT, PARTIAL_CREDIT],
    ['wrapUp', 'keep', 70, 70],
    ['wrapUp', 'void', 70, 0],
  ] as const)('at %s grades it as it stands (%s)', async (stage, grade, percent, total) => {
    const client = await openCase();
    await playUntil(client, stage);
    client.close();
    const preview = await server.trainer.request('GET', `trainer/seats/${client.seat.id}/removal`);
    expect(preview).toEqual({ percent, canKeepGrade: true });
    await remove(client, grade);
    await course.setState(CASE, 'closed');
    expect((await rowOf()).total).toBe(total);
  });

  it('keeps its grade when it is restored', async () => {
    const client = await openCase();
    await playUntil(client, 'firstObjective');
    client.close();
    await remove(client, 'keep');
    await server.trainer.request('POST', `trainer/classes/${course.record.id}/history/1/restore`, {});
    expect((await rowOf()).grades[CASE]).toMatchObject({ percent: PARTIAL_CREDIT, isKept: true });
  });

  it('leaves the lab unused if the trainee has only read the briefing', async () => {
    const client = await openCase();
    await waitForSync(client);
    client.close();
    await remove(client, 'keep');
    await course.setState(CASE, 'closed');
    expect((await rowOf()).grades[CASE]).toEqual({ status: 'unused', percent: null });
  });

  it.each(['keep', 'void'])('does not clear the forfeit of the answer hint (%s)', async (grade) => {
    const client = await openCase();
    client.desk.markAnswerSeen();
    await playUntil(client, 'firstObjective');
    client.close();
    await remove(client, grade);
    const saved = client.desk.getSavedState();
    const response = (await getSeat()) as unknown as SeatResponse;
    expect(response.seenAnswers).toEqual(saved.seenAnswers ?? expect.fail());
    // The browser also remembers an answer that never reached the server.
    const stored = { ...saved, version: 1, token: '', seat: client.seat, run: null } as const;
    const restored = await restoreLatestRun(stored, { ...response, seenAnswers: undefined });
    expect(restored?.memory.seenAnswers).toEqual(saved.seenAnswers);
  });
});

it('a forfeit follows a trainee who is removed from the course and joins again', async () => {
  const client = await openCase();
  client.desk.markAnswerSeen();
  await playUntil(client, 'firstObjective');
  client.close();
  await server.trainer.request('DELETE', `trainer/seats/${(await rowOf()).id}`);
  const join = (name: string) => CourseTrainee.join(server.url, course.record.pin, name);
  const [again, other] = [await getSeat(await join('anna')), await getSeat(await join('Ben'))];
  expect(again).toMatchObject({ seenAnswers: client.desk.getSavedState().seenAnswers ?? expect.fail() });
  expect(other).not.toHaveProperty('seenAnswers');
});

it('a forfeit returns with its cause after restarts, even in another browser', async () => {
  const first = await openCase();
  const { level } = await getSeat();
  const causeOf = (seedRound: number) =>
    instantiateLevel(level, getRoundSeed(first.seat.seed, { seedRound })).drawn?.[0];
  const rounds = Array.from({ length: 200 }, (_, index) => index + 2);
  first.desk.markAnswerSeen();
  await playUntil(first, 'firstObjective');
  first.close();
  const other = rounds.find((one) => causeOf(one) !== causeOf(1));
  const second = await openCase({ orders: [], have: 0, restarts: 1, round: other, seedRound: other });
  await waitForSync(second);
  second.close();
  const response = (await getSeat()) as unknown as SeatResponse;
  expect(response.hasSeenAnswer).toBeUndefined();
  const same = rounds.find((one) => causeOf(one) === causeOf(1));
  const stored = {
    version: 1,
    token: '',
    seat: null,
    run: null,
    orders: [],
    have: 0,
    restarts: 2,
    round: same,
    seedRound: same,
  } as const;
  const third = await openCase((await restoreLatestRun(stored, response))?.memory);
  await finish(third);
  third.close();
  expect((await rowOf()).cells[CASE]?.attempts.at(-1)).toMatchObject({
    hasSeenAnswer: true,
    score: { points: 70 },
  });
});

describe('an unfinished run', () => {
  it.each([
    ['firstObjective', PARTIAL_CREDIT, 'none'],
    ['wrapUp', 70, 'gold'],
  ] as const)('at %s is graded as it stands when the lab closes', async (stage, points, medal) => {
    const client = await openCase();
    await playUntil(client, stage);
    expect((await rowOf()).grades[CASE]).toEqual({ status: 'pending', percent: null });
    await course.setState(CASE, 'closed');
    skipGracePeriod();
    const expected = { ending: 'unfinished', score: { points, medal } };
    expect((await rowOf()).cells[CASE]).toMatchObject({ percent: points, attempts: [expected] });
    const replays = vi.spyOn(verifier, 'request');
    await course.gradebook();
    expect(replays).not.toHaveBeenCalled();
    await finish(client);
    client.close();
    expect((await rowOf()).cells[CASE]?.attempts).toMatchObject([{ ...expected, laterPoints: 100 }]);
    await course.setState(CASE, 'open');
    expect(await gradeOf()).toBe(100);
  });

  it('keeps its grade if the trainee spoils it after closing and the lab is then reopened', async () => {
    const client = await openCase();
    await playUntil(client, 'wrapUp');
    await course.setState(CASE, 'closed');
    const { session } = client.desk;
    for (const device of ['NODE1', 'NODE2']) session.submit({ type: 'holdPowerButton', device });
    session.submit({ type: 'closeIncident' });
    await waitForSync(client);
    client.close();
    expect(session.report().medal).toBe('none');
    for (const state of ['open', 'closed'] as const) {
      await course.setState(CASE, state);
      expect((await rowOf()).cells[CASE]).toMatchObject({
        percent: 70,
        attempts: [{ ending: 'unfinished', laterPoints: 48.3 }],
      });
    }
  });

  it('is graded as it stood at a due date that is set afterward, and an extension admits the rest', async () => {
    const client = await openCase();
    await playUntil(client, 'firstObjective');
    const dueAt = Date.now();
    await finish(client);
    client.close();
    await course.update(CASE, { settings: { dueAt } });
    expect([await gradeOf(), (await getSeat()).notice]).toEqual([PARTIAL_CREDIT, 'overdue']);
    await adjust(CASE, { extendedUntil: Date.now() + DAY_MS });
    expect([await gradeOf(), (await getSeat()).notice]).toEqual([100, undefined]);
  });
});

describe('with a limit of one attempt', () => {
  it('a restart uses the attempt, and an extra attempt is verified with its new seed', async () => {
    const first = await openCase();
    await playUntil(first, 'firstObjective');
    const second = await restart(first, 'newSeed');
    await finish(second);
    second.close();
    expect((await rowOf()).cells[CASE]).toMatchObject({
      percent: PARTIAL_CREDIT,
      attempts: [{ ending: 'restarted' }, { ungraded: 'attemptLimit' }],
    });
    await adjust(CASE, { extraAttempts: 1 });
    expect(await gradeOf()).toBe(100);
    const readSeed = async (attempt: number) =>
      (await server.trainer.request<StoredSeat>('GET', `trainer/seats/${first.seat.id}/attempts/${attempt}`))
        .seat.seed;
    expect([await readSeed(1), await readSeed(2)]).toEqual([first.seat.seed, second.desk.session.seed]);
    expect(second.desk.session.seed).not.toBe(first.seat.seed);
  });

  it('a restart with a fixed seed does not restore the diagnosis points', async () => {
    await adjust(CASE, { extraAttempts: 1 });
    const first = await openCase();
    first.desk.markAnswerSeen();
    const second = await restart(first, 'sameSeed');
    await finish(second);
    second.close();
    expect(await gradeOf()).toBe(70);
  });

  it('an undo does not use the attempt', async () => {
    const client = await openCase();
    await playUntil(client, 'firstObjective');
    client.desk.session.takeBack(1);
    client.desk.session.rewindTo(ms(0));
    await finish(client);
    client.close();
    expect(await gradeOf()).toBe(100);
  });
});

describe('the total', () => {
  const summarize = async (trainee = anna) => {
    const { grades, total } = await rowOf(trainee);
    return [...grades.map(({ status }) => status), total];
  };

  it('ignores a lab that is open or that nobody started, and counts any other missing grade as 0', async () => {
    const client = await openCase();
    await finish(client);
    client.close();
    expect(await summarize()).toEqual(['notAssigned', 'graded', 100]);
    await course.setState(TUTORIAL, 'open');
    expect(await summarize()).toEqual(['pending', 'graded', 100]);
    const bert = await CourseTrainee.join(server.url, course.record.pin, 'Bert');
    const reader = await DeskClient.open(server.url, (await bert.enter(course.activities[TUTORIAL])).token);
    await waitForSync(reader);
    reader.close();
    await course.setState(TUTORIAL, 'closed');
    expect(await summarize()).toEqual(['unused', 'graded', 100]);
    await course.setState(TUTORIAL, 'open');
    await bert.play(course.activities[TUTORIAL], 1, true);
    await course.setState(TUTORIAL, 'closed');
    expect([await summarize(), await summarize(bert)]).toEqual([
      ['missing', 'graded', 25],
      ['graded', 'pending', 100],
    ]);
    await adjust(TUTORIAL, { isExcused: true });
    expect(await summarize()).toEqual(['excused', 'graded', 100]);
    await course.update(CASE, { settings: { weight: 0 } });
    expect(await summarize()).toEqual(['excused', 'ungraded', null]);
  });

  it('uses an override, which needs a reason and keeps its history', async () => {
    const invalid = [{ override: 80 }, { override: 101, reason: 'Bonus' }];
    for (const one of invalid) expect(await outcomeOf(adjust(CASE, one))).toBe('400 malformed');
    await adjust(CASE, { override: 60, reason: 'Oral check' });
    await adjust(CASE, { override: 82.5, reason: 'Appeal' });
    const [row] = (await course.gradebook()).rows;
    expect(row).toMatchObject({ total: 82.5 });
    expect(row?.grades[CASE]?.history).toMatchObject([{ override: 60, by: 'admin' }, { reason: 'Appeal' }]);
    expect((await rowOf()).grades[CASE]?.history).toMatchObject([{ reason: 'Appeal' }]);
    await adjust(CASE, {});
    expect(await summarize()).toEqual(['notAssigned', 'pending', null]);
  });
});

it('an extension opens a closed lab, and an exemption lifts its restrictions, for one trainee', async () => {
  const bert = await CourseTrainee.join(server.url, course.record.pin, 'Bert');
  await course.update(CASE, { settings: { realTime: true, onYourOwn: true, answerHint: false } });
  await adjust(CASE, {
    extendedUntil: Date.now() + DAY_MS,
    isRealTimeExempt: true,
    isAnswerHintAllowed: true,
  });
  await course.setState(CASE, 'closed');
  expect(await outcomeOf(getSeat(bert))).toBe('403 labClosed');
  expect((await anna.progress()).activities[CASE]?.state).toBe('open');
  expect((await getSeat()).seat.settings.options).toMatchObject({
    realTime: false,
    onYourOwn: false,
    answerHint: true,
  });
  await course.setState(CASE, 'open');
  expect((await getSeat(bert)).seat.settings.options).toMatchObject({
    realTime: true,
    onYourOwn: true,
    answerHint: false,
  });
});
