import { z } from 'zod/mini';
import { serializeCanonical } from '#kernel';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { rows } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { designLimits, designSchema } from '../design-schema.ts';
import { getChallengeState, readDesign } from '../read-design.ts';
import type { Design, DesignAttempt } from '../world.ts';
import { checkIsChallenge, updateChallenge } from './challenge-support.ts';
import { loadDesign } from './load-design.ts';

export interface TestDesign {
  readonly type: 'testDesign';
  /** A design other than the current one, such as an attempt that an undo would have discarded. */
  readonly design?: Design;
}

export interface MarkBestAttempt {
  readonly type: 'markBestAttempt';
  readonly attempt: number;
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

const checkAttemptExists = (world: World, attempt: number): CheckResult =>
  rejectIf(findAttempt(world, attempt) === undefined, 'design.attemptUnknown', { attempt });

/** Records the current design as an attempt. A design that was tested before keeps its number. */
export const testDesign: CommandSpec<TestDesign> = {
  type: 'testDesign',
  schema: () => z.strictObject({ design: z.optional(designSchema()) }),
  query: (world, { design }) =>
    design === undefined
      ? runChecks([() => checkIsChallenge(world), () => checkDesignSize(world)])
      : loadDesign.query(world, { type: 'loadDesign', design }),
  execute(tx, { design = readDesign(tx.world) }) {
    const { attempts, best } = getChallengeState(tx.world);
    const text = serializeCanonical(design);
    const attempt = attempts.find((one) => serializeCanonical(one.design) === text) ?? {
      number: Math.max(0, ...attempts.map(({ number }) => number)) + 1,
      design,
    };
    const others = attempts.filter((one) => one !== attempt);
    const dropped =
      others.length < designLimits.attempts ? null : others.find(({ number }) => number !== best);
    updateChallenge(tx, { attempts: [...others.filter((one) => one !== dropped), attempt] });
  },
};

/**
 * Selects the attempt that counts if the trainee submits none. The engine does not know the scores, so the play
 * screen issues this command. A verifier then needs to evaluate only that attempt.
 */
export const markBestAttempt: CommandSpec<MarkBestAttempt> = {
  type: 'markBestAttempt',
  schema: () => z.strictObject({ attempt: z.int() }),
  query: (world, { attempt }) =>
    runChecks([() => checkIsChallenge(world), () => checkAttemptExists(world, attempt)]),
  execute: (tx, { attempt }) => updateChallenge(tx, { best: attempt }),
};

/** Submits a design for grading, which ends the run. */
export const submitDesign: CommandSpec<SubmitDesign> = {
  type: 'submitDesign',
  schema: () => z.strictObject({ attempt: z.optional(z.int()) }),
  query: (world, { attempt }) =>
    runChecks([
      () => checkIsChallenge(world),
      () => (attempt === undefined ? checkDesignSize(world) : checkAttemptExists(world, attempt)),
    ]),
  execute(tx, { attempt }) {
    updateChallenge(tx, { submitted: findAttempt(tx.world, attempt)?.design ?? readDesign(tx.world) });
    // No table has changed, but the objective must be evaluated again.
    tx.touched = true;
  },
};
