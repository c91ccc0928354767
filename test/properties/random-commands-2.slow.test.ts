import { expect, test } from 'vitest';
import { runRandomSequences, sequencesPerPart } from './random-runs.ts';

test('invariants hold under random commands, cable disconnections and power failures (part 2 of 2)', () => {
  const count = sequencesPerPart();
  expect(runRandomSequences(count, 2)).toBe(count);
});
