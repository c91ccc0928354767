import { describe, expect, it } from 'vitest';
import {
  advanceWorldTo,
  type Command,
  executeCommand,
  isBackgroundEvent,
  listDowntimeRows,
  listInvariantViolations,
  listOwnOutages,
  type World,
} from '#domain';
import {
  causeKindsByFault,
  countAllAffectedUsers,
  countUsersDown,
  isPossibleCause,
  listCurrentRiskReasons,
  listScoredServices,
  lostUserMs,
  rows,
} from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { readRiskIndicator } from '#session';
import { listInjectableFaults } from '../../../../src/domain/run/faults/possible-faults.ts';
import { listWeaknesses } from '../../../../src/domain/run/weaknesses/weaknesses.ts';
import { selectVerifications } from '../../../../src/session/scoring/covered-tests.ts';
import { expectTruthfulFailureTest, runAllTrials } from '../../../properties/failure-test-checks.ts';
import { buildGivenWorld } from '../../../support/given-world.ts';

const start = buildGivenWorld({
  nodes: ['A', 'B'],
  quorum: { kind: 'dynamic', witness: 'share' },
  fileServers: [{ name: 'FS1', users: 300 }],
});

const CRASH = { type: 'injectFault', fault: 'hang', target: { kind: 'ownerOfEvs' } } as const;
const FAIL_WITNESS = { type: 'injectFault', fault: 'witness', target: { kind: 'cluster' } } as const;

/** Executes the commands, and waits ten minutes after each. */
const run = (...commands: readonly Command[]): World =>
  commands.reduce((before, command, index) => {
    const actor = command.type === 'injectFault' ? 'instructor' : 'trainee:1';
    const { world, verdict } = executeCommand(before, { seq: 1000 + index, at: before.now, actor, command });
    expect(verdict).toMatchObject({ ok: true });
    const after = advanceWorldTo(world, ms(world.now + minutes(10)));
    expect(listInvariantViolations(after)).toEqual([]);
    return after;
  }, start);

const listPhases = (world: World) => listDowntimeRows(world).map(({ kind }) => kind);

describe('a file server (WS-87)', () => {
  it('is scored without an EVS, and starts without risks or weaknesses', () => {
    expect(listScoredServices(start)).toMatchObject([{ id: 'fileServer:FS1', users: 300 }]);
    expect([rows(start, 'evs'), listCurrentRiskReasons(start), listWeaknesses(start)]).toEqual([[], [], []]);
  });

  it('counts the regroup and the witness claim as failover', () => {
    const world = run(CRASH);
    expect(world.events.map(({ type }) => type)).toContain('witness.claimed');
    expect([listPhases(world), countAllAffectedUsers(world)]).toEqual([['detection', 'failover'], 0]);
  });

  it('is at risk but not down while its witness has failed', () => {
    const world = run(FAIL_WITNESS);
    expect([lostUserMs(world), listCurrentRiskReasons(world)]).toEqual([0, ['quorum']]);
    const retries = world.queue.filter(({ to }) => to.startsWith('resource:'));
    expect(retries.map((item) => isBackgroundEvent(world, item))).toEqual([true]);
    expect(readRiskIndicator(world, 'full', runAllTrials(world)).fixable).not.toContain('node');
    expectTruthfulFailureTest(world, 0);
  });

  it.each(['A', 'B'])('counts waiting for quorum as diagnosis after node %s fails', (node) => {
    const world = run(FAIL_WITNESS, { ...CRASH, target: { kind: 'node', node } });
    const phases = listPhases(world);
    expect([phases.slice(phases.indexOf('diagnosis')), countUsersDown(world)]).toEqual([['diagnosis'], 300]);
  });

  it('treats a drain and its failback as a covered test', () => {
    const world = run(
      { type: 'drainNode', node: 'A' },
      { type: 'resumeClusterNode', node: 'A', failback: 'immediate' },
    );
    expect(selectVerifications(world, listOwnOutages(world)).map(({ failover }) => failover)).toEqual([
      { from: 'A', to: 'B', isClean: true },
      { from: 'B', to: 'A', isClean: true },
    ]);
  });

  it('includes the witness in the failure test', () => {
    const trials = runAllTrials(start).filter(({ part }) => part.kind === 'witness');
    expect(trials).toMatchObject([{ recovered: true, outages: [] }]);
  });

  it('has a report that offers the cause of every possible fault, and none that needs Exchange', () => {
    const causes = listInjectableFaults(start).map(({ fault }) => causeKindsByFault[fault][0]);
    expect([...causes, 'mailLoop' as const].filter((cause) => !isPossibleCause(start, cause))).toEqual([
      'mailLoop',
    ]);
  });

  it.each(['quorumFull', 'passwordChanged', 'dnsServer'] as const)('cannot have the %s fault', (fault) => {
    expect(listInjectableFaults(start, (one) => one.fault === fault)).toEqual([]);
    const command = { type: 'callTechnician', fault, target: { kind: 'cluster' } } as const;
    const { verdict } = executeCommand(start, { seq: 1000, at: start.now, actor: 'trainee:1', command });
    expect(verdict).toMatchObject({ ok: false, reason: 'fault.noTarget' });
  });
});
