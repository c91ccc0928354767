import { beforeAll, describe, expect, it } from 'vitest';
import type { DomainEvent } from '#domain';
import { initI18n, loadTranslations } from '#i18n';
import { minutes } from '#kernel';
import { createSession, runScript, type Session } from '#session';
import { analyzeCase } from '../../../src/app/play/debrief/case-analysis.ts';
import { formatCauseName } from '../../../src/app/play/debrief/case-cards.tsx';
import { findCostliestInjectedFault } from '../../../src/app/play/debrief/injected-faults.ts';
import {
  getIncidentTimeRange,
  listMainLanes,
  listPhases,
  type Outage,
  sumOutages,
} from '../../../src/app/play/debrief/timeline-model.ts';
import { listInterruptions, listTimelineNotes } from '../../../src/app/play/debrief/timeline-notes.ts';
import { describeOutages, formatRunTime } from '../../../src/app/play/debrief/timeline-text.ts';
import { listUnresolvedProblems } from '../../../src/app/play/debrief/unresolved-problems.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { findSeedWithVariant } from '../../support/cases.ts';
import { startVariant } from '../../support/level-variants.ts';
import { playNeedlessRestart } from '../../support/timed-run.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

const outage = (from: number, to: number, users: number, kind: Outage['kind']): Outage => ({
  fromMs: minutes(from),
  toMs: minutes(to),
  users,
  kind,
});

const analyze = (session: Session) => analyzeCase(session.level, session.frame().world, null);

it('does not say that an outage affected 0 users when they had only part of their service', () => {
  const periods = sumOutages([{ ...outage(0, 30, 0, 'repair'), counted: 150 }]);
  expect(periods).toMatchObject([{ users: 0, counted: 150 }]);
  expect(describeOutages(periods, true)).toMatch(
    /^All users could connect, but their service was incomplete for 30/,
  );
});

it('tells the time without access from the time with part of the service', () => {
  const periods = sumOutages([outage(0, 9, 500, 'repair'), { ...outage(9, 39, 0, 'repair'), counted: 150 }]);
  expect(describeOutages(periods, true)).toBe(
    'One outage affected up to 500 users for 9 min 00 s. ' +
      'For another 30 min 00 s, users could connect, but their service was incomplete.',
  );
});

describe('the outages on the timeline', () => {
  const outages = [
    outage(0, 10, 300, 'diagnosis'),
    outage(2, 4, 100, 'failover'),
    outage(20, 21, 50, 'ownAction'),
  ];
  const periods = sumOutages(outages);

  it('add up the users of all virtual servers', () => {
    expect(periods.map(({ users }) => users)).toEqual([300, 400, 300, 50]);
    expect(listPhases(periods)).toEqual([outage(0, 10, 400, 'diagnosis'), outages[2]]);
    expect(describeOutages(periods, true)).toBe(
      '2 outages affected up to 400 users for a total of 11 min 00 s.',
    );
  });

  it('are inside the zoomed range even if the longest one began first', () => {
    expect(getIncidentTimeRange(outages.slice(0, 2), [], minutes(600))).toEqual([0, minutes(12)]);
  });

  it('give way to the objectives in a run without an outage', () => {
    expect(describeOutages([], true)).toBe('The users lost no time while the clock was running.');
    expect(describeOutages([], false)).toBe('No users connected during this run.');
    expect(listMainLanes([], false)).toEqual(['action', 'users']);
    expect(listMainLanes([{ lane: 'fault' }], true)).toEqual(['fault', 'action']);
  });
});

describe('the notes on the timeline', () => {
  const notesOf = (session: Session) =>
    listTimelineNotes(
      analyze(session),
      { kind: 'searching', share: 0 },
      listInterruptions(session.frame().world, session.log()),
    );

  it('name the root cause, its fix and the test of the repair, but only after the run has ended', () => {
    const finished = playNeedlessRestart();
    expect(notesOf(finished).map(({ text }) => text)).toEqual([
      'Cause: Clock skew (NODE2)',
      'Interrupted users: Restart NODE1',
      'Resolved: Clock skew (NODE2)',
      'Test of your repair: Windows stopped responding (NODE2)',
    ]);
    expect(notesOf(finished.fork(minutes(20))).filter(({ lane }) => lane === 'fault')).toEqual([]);
  });

  it('name the action that interrupted users, and not a harmless one at the same time', () => {
    const session = createSession({ level: getBuiltInLevel('63-dead-storage-path'), seed: 527_562 });
    session.submit({ type: 'disconnectCable', port: 'NODE1/hba1' });
    session.submit({ type: 'pressPowerButton', device: 'NODE1' });
    session.advanceTo(minutes(5));
    expect(notesOf(session).map(({ text }) => text)).toEqual([
      'Interrupted users: Press the power button of NODE1',
    ]);
  });
});

it('tells the failed parts of one device apart', () => {
  const level = getBuiltInLevel('62-degraded-array');
  const session = createSession({ level, seed: findSeedWithVariant(level, 'two-warnings') });
  runScript(session, session.level.reference, level.setup.deadlineMs);
  const names = (analyze(session) ?? []).map(({ cause }) => formatCauseName(cause));
  expect(names[0]).toBe('Hardware failure (drive 6 of ARRAY1)');
  expect(new Set(names).size).toBe(3);
});

it('numbers the days of a long run', () => {
  const { world } = createSession({ level: getBuiltInLevel('62-degraded-array'), seed: 1 }).frame();
  const days = (count: number) => minutes(count * 24 * 60);
  expect(formatRunTime(world, 0)).toBe('08:15:00');
  expect(formatRunTime({ ...world, now: days(10) }, days(9), false)).toBe('Day 10, 08:15');
});

describe('faults that an instructor injected', () => {
  it('are named by their downtime, and stay unresolved until they are repaired', () => {
    const session = startVariant('71-failed-witness', 'key');
    const resource = { kind: 'resource', resource: 'File Server (\\\\FS1)' } as const;
    session.submit({ type: 'injectFault', fault: 'crash', target: resource }, 'instructor');
    session.submit(
      { type: 'injectFault', fault: 'nic', target: { kind: 'port', port: 'NODE2/hba2' } },
      'instructor',
    );
    runScript(session, session.level.reference, session.level.setup.deadlineMs);
    const run = {
      world: session.frame().world,
      report: session.report(),
      formatEvent: ({ type, data }: DomainEvent) => (type === 'fault.struck' ? data.faultKind : type),
    };
    const injected = findCostliestInjectedFault(run, run.report);
    expect(listTimelineNotes(analyze(session), { kind: 'searching', share: 0 }, [], injected)[0]?.text).toBe(
      'crash (injected)',
    );
    expect(listUnresolvedProblems(run, [])).toContain('nic');
    expect(listUnresolvedProblems(run, [])).not.toContain('crash');
  });
});

it("does not list a completed lab's own failures as unresolved", () => {
  const session = createSession({ level: getBuiltInLevel('20-glass-doors'), seed: 7 });
  runScript(session, session.level.reference, session.level.setup.deadlineMs);
  const run = { world: session.frame().world, report: session.report(), formatEvent: () => 'fault' };
  expect(listUnresolvedProblems(run, [])).toEqual([]);
  expect(listUnresolvedProblems({ ...run, report: { ...run.report, outcome: 'lost' } }, [])).toContain(
    'fault',
  );
});
