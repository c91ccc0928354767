import { describe, expect, it, onTestFinished } from 'vitest';
import type { LabResults } from '#api';
import type { ActivityUpdate, ProposedChange } from '#classroom';
import { DAY_MS } from '#kernel';
import { reportAsItStands } from '#session';
import {
  describeClosedDesk,
  findPassedCutoff,
} from '../../../src/app/classroom/instructor/dashboard/closed-desk.ts';
import { correctReportFor } from '../../support/cases.ts';
import { CourseClient, CourseTrainee } from '../../support/class/course.ts';
import { DeskClient } from '../../support/class/desk-client.ts';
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
  TUTORIAL,
  waitForSync,
} from '../../support/class/graded-case.ts';
import { solutionOf } from '../../support/class/solution.ts';
import { outcomeOf } from '../../support/class/test-server.ts';

setUpGradedCase();

describe('the preview of a change', () => {
  const toChange = (index: number, update: ActivityUpdate): ProposedChange => ({
    activities: { [course.activities[index] ?? '']: update },
  });
  const previewOf = async (change: ProposedChange) => (await course.impact(change)).trainees;

  it('states the grades and totals that closing, a rule, a limit, a weight and reopening lead to', async () => {
    await CourseTrainee.join(server.url, course.record.pin, 'Ben');
    await course.update(CASE, { settings: {} });
    const first = await openCase();
    await finish(first);
    const second = await restart(first, 'sameSeed');
    await playUntil(second, 'firstObjective');
    second.close();
    const steps: readonly (readonly [ActivityUpdate | 'latest', object])[] = [
      ['latest', {}],
      [{ state: 'closed' }, { Anna: [100, PARTIAL_CREDIT], Ben: [null, 0] }],
      [{ settings: { attempts: 1 } }, { Anna: [PARTIAL_CREDIT, 100] }],
      [{ settings: { attempts: 1, day: 2 } }, {}],
      [{ state: 'open' }, { Ben: [0, null] }],
      [{ settings: { weight: 0 } }, { Anna: [100, null] }],
    ];
    for (const [step, expected] of steps) {
      const before = await course.gradebook();
      const affected = await previewOf(step === 'latest' ? { rule: step } : toChange(CASE, step));
      expect((await course.gradebook()).rows).toEqual(before.rows);
      expect(
        Object.fromEntries(affected.map(({ name, grades: [one] }) => [name, [one?.from, one?.to]])),
      ).toEqual(expected);
      await (step === 'latest' ? course.setRule(step) : course.update(CASE, step));
      const totals = before.rows.map(
        ({ id, total }) => (affected.find((one) => one.id === id)?.total ?? { to: total }).to,
      );
      expect((await course.gradebook()).rows.map(({ total }) => total)).toEqual(totals);
    }
  });

  it('shows the effect of a rule, an adjustment and a removal', async () => {
    await course.update(CASE, { settings: {} });
    const first = await openCase();
    await playUntil(first, 'firstObjective');
    const second = await restart(first, 'sameSeed');
    await finish(second);
    second.close();
    const [trainee, activity] = [(await rowOf()).id, course.activities[CASE] ?? ''];
    const changes: readonly (readonly [ProposedChange, number | null])[] = [
      [{ rule: 'first' }, PARTIAL_CREDIT],
      [{ adjustments: [{ trainee, activity, adjustment: { override: 60, reason: 'Oral' } }] }, 60],
      [{ removed: [activity] }, null],
    ];
    for (const [change, to] of changes)
      expect(await previewOf(change)).toMatchObject([
        { name: 'Anna', total: { from: 100, to }, grades: [{ activity, from: 100, to }], interruptions: [] },
      ]);
    expect(await previewOf({ rule: 'latest' })).toEqual([]);
  });

  it('names the work that is interrupted', async () => {
    const kindsOf = async (change: ProposedChange) =>
      (await previewOf(change)).flatMap(({ interruptions }) => interruptions.map(({ kind }) => kind));
    const [start, close] = [toChange(TUTORIAL, { state: 'current' }), toChange(CASE, { state: 'closed' })];
    const client = await openCase();
    await waitForSync(client);
    expect(await previewOf(start)).toEqual([]);
    await playUntil(client, 'firstObjective');
    expect(await kindsOf(start)).toEqual(['moved']);
    expect(await kindsOf(toChange(CASE, { state: 'current' }))).toEqual([]);
    expect(await kindsOf(close)).toEqual(['cutOff']);
    expect(await kindsOf(toChange(CASE, { settings: { dueAt: Date.now() } }))).toEqual(['cutOff']);
    expect(await kindsOf({ removed: course.activities })).toEqual(['removed']);
    await playUntil(client, 'wrapUp');
    client.close();
    expect(await kindsOf(start)).toEqual(['movedInWrapUp']);
    expect(await kindsOf(close)).toEqual(['report']);
    await adjust(CASE, { extendedUntil: Date.now() + DAY_MS });
    expect(await kindsOf(close)).toEqual([]);
  });
});

describe('closing a lab in which only waiting is left', () => {
  async function setUpLab() {
    const power = await CourseClient.create(server.trainer, ['02-two-of-everything']);
    await power.setState(0, 'open');
    const [labId = ''] = power.activities;
    /** Joins, and connects all cables of the solution but the last `omitted`. */
    const cable = async (name: string, omitted = 0, restarts = 0) => {
      const trainee = await CourseTrainee.join(server.url, power.record.pin, name);
      if (restarts > 0) await trainee.play(labId, 1, true);
      const client = await DeskClient.open(server.url, (await trainee.enter(labId)).token, {
        orders: [],
        have: 0,
        restarts,
      });
      onTestFinished(() => client.close());
      const { level, seed } = client.desk.session;
      const cables = solutionOf(level, seed).entries.filter(({ command }) => command.type === 'connectCable');
      const entries = cables.slice(0, cables.length - omitted);
      client.play({ entries, endMs: (entries.at(-1)?.at ?? 0) + 1000 });
      await waitForSync(client);
      return client;
    };
    const preview = async () =>
      (await power.impact({ activities: { [labId]: { state: 'closed' } } })).trainees;
    const readDashboard = async () => {
      const results = await server.trainer.request<LabResults>('GET', `trainer/classes/${labId}/results`);
      const { grading = {} } = results.class.settings;
      expect(findPassedCutoff(results)).toBe(grading.closedAt);
      return Object.fromEntries(
        results.desks.map((desk) => [desk.name, describeClosedDesk(desk, grading, results.clock)]),
      );
    };
    return { power, labId, cable, preview, readDashboard };
  }

  async function waitToEnd(client: DeskClient): Promise<void> {
    client.play({ entries: [], endMs: DAY_MS });
    await waitForSync(client);
  }

  it('names those runs, and an extension lets them earn their grade', async () => {
    const { power, labId, cable, preview, readDashboard } = await setUpLab();
    const ben = await cable('Ben');
    await cable('Cem', 1);
    await cable('Di', 1, 1);
    const path = `trainer/seats/${(await preview()).find(({ name }) => name === 'Ben')?.id}/adjustments/${labId}`;
    await server.trainer.request('POST', path, { extraAttempts: 2 });
    const work = Object.fromEntries((await preview()).map(({ name, interruptions: [one] }) => [name, one]));
    const cutOff = { activity: labId, kind: 'cutOff' };
    const extension = {
      seat: ben.seat.id,
      adjustment: { extraAttempts: 2, extendedUntil: expect.any(Number) },
    };
    expect(work).toEqual({
      Ben: { ...cutOff, isOnlyWaiting: true, extension },
      Cem: cutOff,
      Di: { ...cutOff, hasFinishedBefore: true },
    });
    await server.trainer.request('POST', path, work['Ben']?.extension?.adjustment);
    await power.setState(0, 'closed');
    expect(await readDashboard()).toMatchObject({ Ben: { isOpen: true }, Cem: { isOpen: false } });
    await waitToEnd(ben);
    expect(await readDashboard()).toMatchObject({
      Ben: { isOpen: false, practice: undefined, results: [{ grade: { percent: 100 } }] },
      Cem: { practice: undefined, graded: { ending: 'unfinished' } },
      Di: { practice: undefined, graded: { attempt: 1 }, shown: { row: { outcome: 'won' } } },
    });
  });

  it('checks a run again after its next command', async () => {
    const { cable, preview } = await setUpLab();
    const ben = await cable('Ben');
    const isWaiting = async () => (await preview())[0]?.interruptions[0]?.isOnlyWaiting;
    expect(await isWaiting()).toBe(true);
    ben.desk.session.submit({ type: 'disconnectCable', port: 'ARRAY1/psu2' });
    await waitForSync(ben);
    expect(await isWaiting()).toBeUndefined();
  });

  it('otherwise keeps the graded state on the dashboard, and marks the rest as practice', async () => {
    const { power, cable, readDashboard } = await setUpLab();
    const ben = await cable('Ben');
    await power.setState(0, 'closed');
    await waitToEnd(ben);
    expect((await readDashboard())['Ben']).toMatchObject({
      shown: { row: { met: 1, outcome: 'running' } },
      results: [{ grade: { percent: 34 } }],
      practice: { row: { met: 2, outcome: 'won' } },
    });
  });
});

describe('the grace period for a report', () => {
  it.each(['closed', 'due'])(
    'keeps the result pending and counts the report when the lab is %s',
    async (how) => {
      const client = await openCase();
      await playUntil(client, 'wrapUp');
      await course.update(CASE, how === 'closed' ? { state: how } : { settings: { dueAt: Date.now() } });
      await course.setState(TUTORIAL, 'current');
      expect(await rowOf()).toMatchObject({ total: null, grades: { [CASE]: { isResultPending: true } } });
      const labId = course.activities[CASE] ?? '';
      for (const route of ['desks', 'results'])
        expect(await server.trainer.request('GET', `trainer/classes/${labId}/${route}`)).toMatchObject({
          desks: [{ isReportDue: true }],
        });
      expect(await getSeat()).toMatchObject({ reportMsLeft: expect.any(Number) });
      expect((await getSeat()).notice).toBeUndefined();
      expect(await outcomeOf(anna.enter(course.activities[TUTORIAL], true))).toContain('reportDue');
      await finish(client);
      client.close();
      expect((await server.trainer.desks(labId))[0]?.isReportDue).toBeUndefined();
      const [attempt] = (await rowOf()).cells[CASE]?.attempts ?? [];
      expect([await gradeOf(), attempt?.ending, attempt?.ungraded]).toEqual([100, undefined, undefined]);
      await anna.enter(course.activities[TUTORIAL], true);
    },
  );

  it('does not count repairs', async () => {
    const client = await openCase();
    await playUntil(client, 'wrapUp');
    const { session } = client.desk;
    session.submit({ type: 'pauseNode', node: 'NODE2' });
    await waitForSync(client);
    await course.setState(CASE, 'closed');
    const { medal } = reportAsItStands(session);
    session.submit({ type: 'resumeNode', node: 'NODE2' });
    session.submit(correctReportFor(session));
    await waitForSync(client);
    client.close();
    expect([medal, session.report().medal]).toEqual(['silver', 'gold']);
    expect((await rowOf()).cells[CASE]).toMatchObject({
      percent: 89.5,
      attempts: [{ score: { medal, diagnosis: 30 }, laterPoints: 100 }],
    });
  });
});
