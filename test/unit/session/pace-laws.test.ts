import { beforeAll, describe, expect, it } from 'vitest';
import { findMaintenanceWindow } from '#domain';
import { nodeState, rows } from '#domain/selectors';
import { initI18n, loadTranslations, translate } from '#i18n';
import { hours, minutes, ms } from '#kernel';
import {
  createSession,
  isAutomaticRecovery,
  playYear,
  type Session,
  START_REAL_TIME,
  scriptedOperator,
} from '#session';
import { listPagerMessages } from '../../../src/app/game/pager/pager-messages.ts';
import { describeSkip } from '../../../src/app/play/room/clock/skip-text.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { type PacedRun, startPacedRun } from '../../support/paced-run.ts';
import { quietRules, startYear } from '../../support/years.ts';

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

const start = (id: string, seed = 1) => startPacedRun(createSession({ level: getBuiltInLevel(id), seed }));
const label = (run: PacedRun) => describeSkip(run.world(), run.pacer.planSkip());
const statusOf = ({ pacer }: PacedRun) => [pacer.pace(), pacer.status().reason];

function settle(run: PacedRun): void {
  for (let frames = 0; frames < 5000 && run.pacer.pace() !== 'paused'; frames += 1) run.frame();
}

const findPassiveNode = ({ world }: PacedRun) =>
  rows(world(), 'node').findLast(
    ({ id, clusterMember }) => clusterMember && rows(world(), 'group').every(({ owner }) => owner !== id),
  ) ?? expect.fail();

describe('the automatic pace', () => {
  it('plays a restart in a few seconds, and stops when the node has rejoined (T1, T2)', () => {
    const run = start('70-patch-with-a-drain');
    const node = findPassiveNode(run);
    expect(statusOf(run)).toEqual(['paused', 'idle']);
    run.session.submit({ type: 'restartComputer', node: node.name });
    expect(statusOf(run)).toEqual([60, 'automatic']);
    expect(label(run)).toBe('Skip while the Cluster service starts');
    settle(run);
    expect(statusOf(run)).toEqual(['paused', 'idle']);
    expect(nodeState(run.world(), node.id)).toBe('Up');
    expect(run.realMs()).toBeLessThan(10_000);
  });

  it("keeps the trainee's pause, and reports that work is waiting (T1)", () => {
    const run = start('70-patch-with-a-drain');
    const node = findPassiveNode(run);
    run.pacer.setPace('paused');
    run.session.submit({ type: 'restartComputer', node: node.name });
    expect(run.pacer.status()).toMatchObject({ pace: 'paused', reason: 'paused', needsTime: true });
    run.skip();
    expect(nodeState(run.world(), node.id)).toBe('Up');
    expect(run.pacer.status()).toMatchObject({ reason: 'paused', needsTime: false });
  });

  it('opens a run that was left during a wait in a pause', () => {
    const { session } = start('70-patch-with-a-drain');
    session.submit({ type: 'restartComputer', node: 'NODE2' });
    session.advanceTo(ms(1000));
    expect(statusOf(startPacedRun(session))).toEqual(['paused', 'paused']);
  });

  it('stops for a dialog, and continues afterward', () => {
    const run = start('70-patch-with-a-drain');
    run.session.submit({ type: 'restartComputer', node: findPassiveNode(run).name });
    const release = run.pacer.hold();
    expect(statusOf(run)).toEqual(['paused', 'held']);
    release();
    expect(statusOf(run)).toEqual([60, 'automatic']);
  });

  it('plays a move in real time, because users are affected (T2)', () => {
    const run = start('03-one-road-too-few');
    run.session.submit({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
    const speeds = new Set<unknown>();
    for (let frames = 0; frames < 5000 && run.pacer.pace() !== 'paused'; frames += 1) {
      if (Object.keys(run.world().ledger.open).length > 0) speeds.add(run.pacer.pace());
      run.frame();
    }
    expect([...speeds]).toEqual([1]);
    expect(run.world().ledger.open).toEqual({});
  });

  it('does not chase a Cluster service that keeps failing', () => {
    const run = start('05-a-log-that-lies');
    run.session.submit({ type: 'restartComputer', node: 'NODE2' });
    settle(run);
    expect(statusOf(run)).toEqual(['paused', 'idle']);
    expect(run.world().now).toBeLessThan(minutes(10));
  });

  it('starts a shift before the trainee has acted', () => {
    expect(statusOf(start('36-fifteen-minutes'))).toEqual([1, 'automatic']);
  });

  it('never stops in real-time mode', () => {
    const session = createSession({ level: getBuiltInLevel('28-the-red-light'), seed: 1 });
    session.submit(START_REAL_TIME);
    const run = startPacedRun(session);
    run.pacer.setPace('paused');
    run.pacer.hold();
    expect(run.pacer.pace()).toBe(1);
  });
});

it('ends a skip at the message about a harmless failure, and not just before it (T4)', () => {
  const run = start('63-dead-storage-path');
  for (const { command, waitMs } of run.session.level.reference) {
    run.session.advanceTo(ms(run.world().now + waitMs));
    run.session.submit(command);
    settle(run);
  }
  while (run.world().now < minutes(90)) run.skip();
  expect(run.world().now).toBe(minutes(91));
});

describe('the cost of a skip (T5)', () => {
  it('asks before it prolongs an outage, and does nothing if the trainee declines', () => {
    const run = start('03-one-road-too-few');
    run.session.submit({ type: 'offlineGroup', group: 'EVS1' });
    settle(run);
    const { now } = run.world();
    run.pacer.skip();
    expect(run.pacer.status().question).toMatchObject({ costs: ['outage'], until: now + minutes(5) });
    run.pacer.answer(false);
    run.frame();
    expect([run.pacer.status().question, run.world().now]).toEqual([null, now]);
  });

  it('asks before it reaches an announced fault while the repair is open', () => {
    expect(start('63-dead-storage-path').pacer.planSkip().costs).toEqual(['unprepared']);
  });

  it('asks before it reaches the time limit', () => {
    const run = start('51-cable-the-cluster');
    run.session.advanceTo(ms(run.world().goal.deadlineMs - minutes(3)));
    expect(label(run)).toBe('Skip to the time limit');
    expect(run.pacer.planSkip().costs).toEqual(['timeLimit']);
  });

  it("reaches a year's maintenance window, and asks before it leaves it", () => {
    const session = startYear(4);
    session.submit({ type: 'startQuarter' });
    const run = startPacedRun(session);
    const { from } = findMaintenanceWindow(run.world().now + hours(12));
    run.session.advanceTo(ms(from - hours(1)));
    expect(label(run)).toBe('Skip to Sunday’s window');
    expect(run.pacer.listOtherSkips().map(({ destination }) => destination.kind)).toEqual(['alert']);
    run.skip();
    expect(run.world().now).toBe(from);
    // The skip would stop in the change's last window, so the deadline is not at risk yet.
    expect(run.pacer.planSkip().costs).toEqual(['window']);
    const reminder = run.world().queue.find(({ event }) => event.type === 'LAST_WINDOW') ?? expect.fail();
    playYear(session, scriptedOperator, reminder.at);
    expect(run.pacer.planSkip().costs).toEqual(['deadline', 'window']);
  });
});

function startQuietQuarter(): Session {
  const session = startYear(1, quietRules);
  session.submit({ type: 'startQuarter' });
  return session;
}

describe('what a skip has already reported (T6)', () => {
  const firewall = { fault: 'firewall', target: { kind: 'cluster' } } as const;

  function blockNode(session: Session): PacedRun {
    const run = startPacedRun(session);
    session.submit({ type: 'injectFault', ...firewall }, 'instructor');
    session.submit({ type: 'restartComputer', node: 'NODE2' });
    run.skip();
    return run;
  }

  it.each([
    ['a lab', () => createSession({ level: getBuiltInLevel('02-two-of-everything'), seed: 1 })],
    ['a year', startQuietQuarter],
  ])('does not stop it again in %s, and is one message with a count', (_, create) => {
    const run = blockNode(create());
    run.skip();
    expect(run.world().now).toBeGreaterThan(minutes(60));
    const alerts = listPagerMessages(run.world(), translate).filter(
      ({ event }) => event.type === 'node.couldNotJoinOrForm',
    );
    expect(alerts.map(({ repeats }) => (repeats?.count ?? 0) > 40)).toEqual([true]);
  });

  it('keeps the clock running for the retry that follows a repair in a sandbox', () => {
    const run = blockNode(createTemplateSession('active-passive'));
    run.session.advanceTo(minutes(20));
    run.session.submit({ type: 'healFault', ...firewall }, 'instructor');
    expect([run.pacer.pace(), label(run)]).toEqual([1, 'Skip while the Cluster service starts']);
  });

  it('takes one press until two failovers have ended', () => {
    const run = startPacedRun(createTemplateSession('eight-nodes'));
    run.session.submit({ type: 'holdPowerButton', device: 'NODE3' });
    run.session.submit(
      { type: 'injectFault', fault: 'hang', target: { kind: 'node', node: 'NODE5' } },
      'instructor',
    );
    run.skip();
    expect(isAutomaticRecovery(run.world())).toBe(false);
  });

  it('has a label that names no resource, and does not say that a case will recover', () => {
    const run = start('30-slow-to-come-back', 7);
    const labels = new Set<string>();
    while (run.world().now < minutes(10)) {
      labels.add(label(run));
      run.session.advanceTo(ms(run.world().now + 1000));
    }
    expect([...labels]).toEqual(['Skip to the next alert', 'Skip up to 5 minutes']);
  });

  it('drops a fixed risk from the alert', () => {
    const { world } = start('06-somebody-elses-cluster');
    const read = (openRisks?: readonly string[]) =>
      listPagerMessages({ ...world(), ...(openRisks && { openRisks }) }, translate).find(
        ({ event }) => event.type === 'risk.began',
      )?.body;
    expect([read(), read(['node'])]).toEqual([
      expect.stringMatching(/power/),
      expect.stringMatching(/Reason: [^,]*node[^,]*$/),
    ]);
  });
});

it("speeds up a planned move in a year's maintenance window, and leaves the window unasked if no work is open", () => {
  const run = startPacedRun(startQuietQuarter());
  run.session.advanceTo(ms(findMaintenanceWindow(run.world().now + hours(12)).from));
  expect(run.pacer.planSkip().costs).toEqual([]);
  run.pacer.resume();
  run.session.submit({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
  run.session.advanceTo(ms(run.world().now + 10_000));
  expect([Object.keys(run.world().ledger.open), run.pacer.pace()]).toEqual([['evs:EVS1'], 10]);
});

it('does not stop a skip for each group that fails in the same outage (T6)', () => {
  const run = start('75-one-technician', 2);
  const stops: number[] = [];
  run.pacer.onSkipped(() => stops.push(run.world().now));
  while (run.world().now < minutes(12)) run.skip();
  expect(stops.filter((at, index) => at - (stops[index - 1] ?? 0) < 1000)).toEqual([]);
  expect(run.world().events.filter(({ type, at }) => type === 'group.failed' && at > 0)).toHaveLength(2);
});
