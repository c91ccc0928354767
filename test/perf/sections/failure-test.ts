import { hours } from '#kernel';
import { forkForFailureTest, listFailures, runTrial, TRIAL_LIMIT_MS } from '#session';
import type { SandboxTemplateId } from '../../../src/app/platform/routes/sandbox-ids.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';
import { costRow, measureCost } from '../baseline.ts';
import type { BenchSection, Measurement } from '../measure.ts';

/** The longest repair time in a design challenge. */
const LONGEST_TRIAL_MS = hours(72);

function measureTest(
  name: string,
  design: SandboxTemplateId,
  limitMs: number,
  baselines: number,
): Measurement {
  let trials = 0;
  const cost = measureCost(() => {
    // A copy has no cached derived state, like the world that the worker receives.
    const world = structuredClone(createTemplateSession(design).frame().world);
    return () => {
      const fork = forkForFailureTest(world);
      trials = listFailures(fork).map((failure) => runTrial(fork, failure, limitMs)).length;
    };
  });
  return costRow(`${name}, ${trials} trials of ${limitMs / hours(1)} h: cost`, cost, baselines);
}

/** Times the complete failure test for the smallest and largest sandbox templates. */
export const failureTestBenchmark: BenchSection = {
  name: 'stress',
  run: async () =>
    [TRIAL_LIMIT_MS, LONGEST_TRIAL_MS].flatMap((limitMs) => [
      measureTest('Failure test on 2 nodes', 'active-passive', limitMs, 3),
      measureTest('Failure test on 8 nodes', 'eight-nodes', limitMs, 30),
    ]),
};
