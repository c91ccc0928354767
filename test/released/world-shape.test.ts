import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { currentRulesMigrationPlan, simVersion } from '#domain';
import { describeWorldShape } from '../../scripts/checks/world-shape.ts';
import { releasedVersions } from './fixtures.ts';

describe('the saved world format', () => {
  it('matches the snapshot for the current rules version', () => {
    const snapshot = readFileSync(`${import.meta.dirname}/world-${simVersion}.txt`, 'utf8');
    expect(
      describeWorldShape().split('\n'),
      'Increment simVersion, add a migration to migrations.ts, and run scripts/release/keep-world-shape.ts',
    ).toEqual(snapshot.split('\n'));
  });

  it('has a migration path from every release to the current rules version', () => {
    const first = Number(releasedVersions[0]);
    const steps = Array.from({ length: simVersion - first }, (_, index) => String(first + index));
    expect(Object.keys(currentRulesMigrationPlan.migrations)).toEqual(steps);
  });
});
