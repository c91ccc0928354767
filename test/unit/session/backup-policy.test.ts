import { expect, it } from 'vitest';
import type { FaultKind } from '#domain';
import { getBackupPolicy } from '../../../src/session/instantiate-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

it.each<[FaultKind, string]>([
  ['switch', 'nightly'],
  ['logDriveFull', 'nightly'],
  ['storeDamaged', 'none'],
])('a level that schedules a %s fault has the backup policy %s', (faultKind, policy) => {
  const level = getBuiltInLevel('02-two-of-everything');
  const faults = level.setup.faults.map((fault) => ({ ...fault, faultKind }));
  expect(getBackupPolicy({ ...level, setup: { ...level.setup, faults } })).toBe(policy);
});
