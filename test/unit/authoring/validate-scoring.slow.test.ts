import { expect, it } from 'vitest';
import { validateLevel } from '#authoring';
import type { Constraint } from '#domain';
import type { LevelWithFaultyRuns } from '#levels';
import { getBuiltInLevel } from '../../levels/support.ts';

const base = getBuiltInLevel('02-two-of-everything');
const validate = (changes: Partial<LevelWithFaultyRuns>) =>
  validateLevel({ ...base, ...changes }, { seeds: 1, deepSeeds: 1 }).faults;

it('rejects constraints that name an unknown group, resource or address', () => {
  const constraints: readonly Constraint[] = [
    { kind: 'noFailback', group: 'EVS1' },
    { kind: 'noFailback', group: 'EVS9' },
    { kind: 'keepAddress', resource: 'EVS1 IP Adress', address: '10.1.0.31' },
    { kind: 'keepAddress', resource: 'EVS1 IP Address', address: '10.1.0.99' },
  ];
  expect(validate({ setup: { ...base.setup, constraints } })).toMatchObject(
    ['EVS9', 'EVS1 IP Adress', '10.1.0.99'].map((name) => ({ code: 'constraintName', params: { name } })),
  );
});

it('rejects an alternative solution with a rejected step', () => {
  const command = { type: 'offlineGroup', group: 'EVS9' } as const;
  const script = [{ name: '', waitMs: 0, patienceMs: 0, untilObjective: null, command }, ...base.reference];
  expect(validate({ alternatives: [{ id: 'offline', script }] })).toMatchObject([
    { code: 'alternativeRefused', params: { id: 'offline', step: 1 } },
  ]);
});

it('names a misspelled group in an objective, and skips the runs that would fail because of it', () => {
  const typo = { id: 'policy', predicate: { kind: 'failbackAllowed', group: 'EVS01' }, after: [] } as const;
  expect(validate({ setup: { ...base.setup, objectives: [...base.setup.objectives, typo] } })).toMatchObject([
    { code: 'objectiveName', params: { objective: 'policy', name: 'EVS01' } },
    { code: 'notWon' },
  ]);
});

it('names the unmet objectives and rejected steps of a faulty run that should complete the level', () => {
  const command = { type: 'offlineGroup', group: 'EVS9' } as const;
  const script = [{ name: '', waitMs: 0, patienceMs: 0, untilObjective: null, command }];
  const result = { outcome: 'won', medal: null, loss: null, refused: null, unmet: [] } as const;
  expect(validate({ blunders: [{ id: 'idle', script, expect: result }] })).toMatchObject([
    { code: 'outcome' },
    { code: 'unmet', params: { open: expect.stringContaining(base.setup.objectives[0]?.id ?? '?') } },
    { code: 'runRefused', params: { step: 1 }, because: { reason: 'group.unknown' } },
  ]);
});
