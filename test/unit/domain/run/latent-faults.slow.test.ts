import { describe, expect, it } from 'vitest';
import type { Command, World } from '#domain';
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
