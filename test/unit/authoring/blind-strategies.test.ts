import { expect, it } from 'vitest';
import { validateLevel } from '../../../src/authoring/validate-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

it('rejects a shift that needs no repair, although blind strategies skip its planned work', () => {
  const { twists: _, ...level } = getBuiltInLevel('36-fifteen-minutes');
  const reference = level.reference.filter((step) => step.for === undefined);
  const quietShift = { ...level, reference, blunders: [], setup: { ...level.setup, causes: [] } };
  const { faults, blindGolds } = validateLevel(quietShift, { seeds: 2, deepSeeds: 0 });
  expect(blindGolds?.wait).toBe(2);
  expect(faults).toContainEqual(
    expect.objectContaining({ code: 'blindGold', params: { strategy: 'wait', golds: 2, seeds: 2 } }),
  );
});
