import { describe, expect, test } from 'vitest';
import type { Command, CommandOf, World } from '#domain';
import { listCurrentRiskReasons } from '#domain/selectors';
import { minutes } from '#kernel';
import { evaluatePredicate } from '../../../../src/domain/run/predicates.ts';
import { toAnnouncedRisks } from '../../../../src/domain/run/risk.ts';
import { createClusterRun } from '../../../support/build-cluster.ts';
import type { EngineHarness } from '../../../support/engine-harness.ts';

const fc = (from: `${string}/${string}`, to: `${string}/${string}`): CommandOf<'connectCable'> => ({
  type: 'connectCable',
  cableKind: 'fc',
  from,
  to,
});

/** Adds a second storage path to each node, which removes the last avoidable single point of failure. */
function redundant(): EngineHarness {
  const run = createClusterRun();
  run.do(fc('NODE1/hba2', 'ARRAY1/b1'));
  run.do(fc('NODE2/hba2', 'ARRAY1/a1'));
  return run;
}

/** Returns the current risks and asserts that the redundancy objective and the ledger agree with them. */
function risks(world: World): readonly string[] {
  const found = listCurrentRiskReasons(world);
  expect(evaluatePredicate(world, { kind: 'redundancyRestored' })).toBe(found.length === 0);
  expect(world.ledger.riskReasons).toEqual(found);
  return found;
}

describe('risk tracking', () => {
  test('reports no risk when everything is redundant', () => {
    expect(risks(redundant().world)).toEqual([]);
  });

  test.each<[string, Command, readonly string[]]>([
    ['a node power supply', { type: 'disconnectCable', port: 'NODE2/psu1' }, ['power']],
    ['an array power supply', { type: 'disconnectCable', port: 'ARRAY1/psu2' }, ['power']],
    ['one of two storage paths', { type: 'disconnectCable', port: 'NODE1/hba2' }, ['path']],
    ['the private network', { type: 'disconnectCable', port: 'NODE1/nic2' }, ['network']],
    [
      'the second heartbeat network',
      { type: 'setNetworkProperties', network: 'Public', role: 'client' },
      ['network'],
    ],
    ['the standby node', { type: 'pauseNode', node: 'NODE2' }, ['node']],
    [
      'a possible owner',
      { type: 'setResourceProperties', resource: 'SA (EVS1)', possibleOwners: ['NODE1'] },
      ['node'],
    ],
  ])('reports the risk from losing %s', (_what, command, expected) => {
    const run = redundant();
    run.do(command);
    expect(risks(run.world)).toEqual(expected);
  });

  test('reports a power risk when both supplies use the same feed', () => {
    const run = redundant();
    run.do({ type: 'disconnectCable', port: 'NODE2/psu2' });
    run.do({ type: 'connectCable', cableKind: 'power', from: 'NODE2/psu2', to: 'PDU-A/out8' });
    expect(risks(run.world)).toEqual(['power']);
  });

  test('reports node, path and quorum risks when a running node cannot see any disk', () => {
    const run = redundant();
    run.do({ type: 'disconnectCable', port: 'NODE2/hba1' });
    run.do({ type: 'disconnectCable', port: 'NODE2/hba2' });
    expect(risks(run.world)).toEqual(['node', 'path', 'quorum']);
  });

  test('counts time at risk until the last problem is fixed', () => {
    const run = redundant();
    const before = run.world.ledger.riskMs;
    run.do({ type: 'disconnectCable', port: 'NODE2/psu1' });
    run.wait(minutes(3));
    run.do({ type: 'disconnectCable', port: 'NODE1/nic2' });
    run.wait(minutes(2));
    run.do({ type: 'connectCable', cableKind: 'power', from: 'NODE2/psu1', to: 'PDU-A/out4' });
    expect(risks(run.world)).toEqual(['network']);
    run.do({ type: 'connectCable', cableKind: 'crossover', from: 'NODE1/nic2', to: 'NODE2/nic2' });
    expect(risks(run.world)).toEqual([]);
    expect(run.world.ledger.riskMs - before).toBe(minutes(5));
  });

  test('announces a node that is off as such, and not as a missing storage path', () => {
    const run = redundant();
    run.do({ type: 'holdPowerButton', device: 'NODE2' });
    run.wait(minutes(2));
    expect(risks(run.world)).toContain('path');
    const announced = run.world.events.findLast((event) => event.type === 'risk.began');
    expect(announced?.data.reasons).toMatch(/^node(?!.*path)/);
    expect(toAnnouncedRisks(run.world, ['path'])).toEqual(['nodeDown']);
    run.do({ type: 'disconnectCable', port: 'NODE2/hba2' });
    expect(toAnnouncedRisks(run.world, ['path'])).toEqual(['path']);
  });

  test('pauses during an outage without reporting that redundancy is restored', () => {
    const run = redundant();
    run.wait(minutes(1));
    const riskEvents = () => run.world.events.flatMap(({ type }) => (type.startsWith('risk.') ? [type] : []));
    const before = run.world.ledger.riskMs;
    const initialCount = riskEvents().length;
    run.do({ type: 'disconnectCable', port: 'NODE1/hba2' });
    run.wait(minutes(2));
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    expect(run.world.ledger.riskMs - before).toBe(minutes(2));
    expect(run.world.ledger.riskSince).toBeNull();
    expect(riskEvents().slice(initialCount)).toEqual(['risk.began']);
    run.wait(minutes(20));
    expect(riskEvents().slice(initialCount)).toEqual(['risk.began', 'risk.began']);
    expect(risks(run.world)).toContain('node');
    run.do(fc('NODE1/hba2', 'ARRAY1/b1'));
    run.do({ type: 'pressPowerButton', device: 'NODE1' });
    run.wait(minutes(20));
    expect(risks(run.world)).toEqual([]);
    expect(riskEvents().slice(initialCount)).toEqual(['risk.began', 'risk.began', 'risk.ended']);
  });
});
