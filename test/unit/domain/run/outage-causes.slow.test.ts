import { describe, expect, it } from 'vitest';
import { type Command, listFailoverTests, nodeId, type World } from '#domain';
import { canReachDomainController } from '#domain/selectors';
import { hours, minutes } from '#kernel';
import { DatabaseLab } from '../../../support/database-lab.ts';

/** Returns the minutes of downtime for each cause, including the outage in progress. */
function minutesByCause({ ledger, now }: World): Readonly<Record<string, number>> {
  const totals: Record<string, number> = {};
  for (const { cause, from, to } of [
    ...ledger.entries,
    ...Object.values(ledger.open).map((open) => ({ ...open, to: now })),
  ]) {
    const key = cause.kind === 'fault' ? cause.fault.replace(/:.*/, '') : cause.kind;
    totals[key] = (totals[key] ?? 0) + (to - from) / minutes(1);
  }
  return totals;
}

const faults = {
  objectDeleted: { kind: 'resource', resource: 'Name (EVS1)' },
  auditRightRemoved: { kind: 'cluster' },
} as const;

const triggers: Readonly<Record<string, Command>> = {
  command: { type: 'moveGroup', group: 'EVS1', to: 'B' },
  power: { type: 'injectFault', fault: 'power', target: { kind: 'node', node: 'A' } },
};

describe.each(Object.keys(faults) as (keyof typeof faults)[])('the latent fault %s', (fault) => {
  it.each(Object.entries(triggers))('takes over the outage that a %s begins', (name, trigger) => {
    const lab = new DatabaseLab().run({ type: 'injectFault', fault, target: faults[fault] }).wait(minutes(5));
    const totals = minutesByCause(lab.run(trigger).wait(hours(2)).world);
    expect(totals[name]).toBeLessThan(5);
    expect(totals[fault]).toBeGreaterThan(115);
  });
});

describe('a domain controller restart', () => {
  it('starts over after a power cycle', () => {
    const lab = new DatabaseLab()
      .run({ type: 'injectFault', fault: 'controllerRestart', target: { kind: 'device', device: 'DC' } })
      .wait(minutes(10))
      .run({ type: 'holdPowerButton', device: 'DC' }, { type: 'pressPowerButton', device: 'DC' });
    expect(canReachDomainController(lab.wait(minutes(10)).world, nodeId('A'))).toBe(false);
    expect(canReachDomainController(lab.wait(minutes(5)).world, nodeId('A'))).toBe(true);
  });
});

describe('a move to a node with another service pack', () => {
  it('is not a failover test', () => {
    const move = { type: 'moveGroup', group: 'EVS1', to: 'B' } as const;
    expect(listFailoverTests(new DatabaseLab().run(move).wait(hours(1)).world)).toHaveLength(1);
    const lab = new DatabaseLab()
      .run({ type: 'installExchangeServicePack', node: 'B', pack: 2 })
      .wait(hours(1));
    expect(listFailoverTests(lab.run(move).wait(hours(1)).world)).toEqual([]);
  });
});
