import { z } from 'zod/mini';
import { serializeCanonical } from '#kernel';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { designLimits } from '../design-schema.ts';
import { getChallengeState, readDesign } from '../read-design.ts';
import type { DesignAttempt } from '../world.ts';
import { checkIsChallenge, updateChallenge } from './challenge-support.ts';

export interface TestDesign {
  readonly type: 'testDesign';
}

export interface SubmitDesign {
  readonly type: 'submitDesign';
  /** The number of an earlier attempt. If absent, the current design is submitted. */
  readonly attempt?: number;
}

function checkDesignSize(world: World): CheckResult {
  const { devices, cables } = designLimits;
  const isTooLarge = rows(world, 'device').length > devices || rows(world, 'cable').length > cables;
  return rejectIf(isTooLarge, 'design.tooLarge', { devices, cables });
}

const findAttempt = (world: World, number: number | undefined): DesignAttempt | undefined =>
  getChallengeState(world).attempts.find((attempt) => attempt.number === number);

/** Records the current design as an attempt. A design that was tested before keeps its number. */
export const testDesign: CommandSpec<TestDesign> = {
  type: 'testDesign',
  schema: () => z.strictObject({}),
  place: 'Design challenge ▸ Build and test',
  query: (world) => runChecks([() => checkIsChallenge(world), () => checkDesignSize(world)]),
  execute(tx) {
    const { attempts } = getChallengeState(tx.world);
    const design = readDesign(tx.world);
    const text = serializeCanonical(design);
    const attempt = attempts.find((one) => serializeCanonical(one.design) === text) ?? {
      number: Math.max(0, ...attempts.map(({ number }) => number)) + 1,
      design,
    };
    const others = attempts.filter((one) => one !== attempt);
    updateChallenge(tx, { attempts: [...others, attempt].slice(-designLimits.attempts) });
  },
};

/** Submits a design for grading, which ends the run. */
export const submitDesign: CommandSpec<SubmitDesign> = {
  type: 'submitDesign',
  schema: () => z.strictObject({ attempt: z.optional(z.int()) }),
  place: 'Design challenge ▸ Submit design',
  query: (world, { attempt }) =>
    runChecks([
      () => checkIsChallenge(world),
      () =>
        attempt === undefined
          ? checkDesignSize(world)
          : rejectIf(findAttempt(world, attempt) === undefined, 'design.attemptUnknown', { attempt }),
    ]),
  execute(tx, { attempt }) {
    updateChallenge(tx, { submitted: findAttempt(tx.world, attempt)?.design ?? readDesign(tx.world) });
    // No table has changed, but the objective must be evaluated again.
    tx.touched = true;
  },
};
