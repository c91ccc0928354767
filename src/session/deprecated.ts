import { getLevelActivity, type LevelActivityKind } from './activities.ts';

// Tests for one kind of level. In new code, read a property of `getLevelActivity(level)`.

const isKind =
  (kind: LevelActivityKind) =>
  (level: Parameters<typeof getLevelActivity>[0]): boolean =>
    getLevelActivity(level).kind === kind;

/** @deprecated */
export const isCase = isKind('case');
/** @deprecated */
export const isChallenge = isKind('challenge');
/** @deprecated */
export const isYear = isKind('year');

// Names that earlier releases exported. In new code, use the name before `as`.

export { /** @deprecated */ compareSolutionToAlternatives as answersTo } from './compare-approaches.ts';
export {
  /** @deprecated */
  computeCounterfactuals as sparedIn,
  /** @deprecated */
  computeCounterfactualsStepwise as findSpared,
} from './counterfactual/compute-counterfactuals.ts';
export { /** @deprecated */ forkWithFixes as tryMended } from './counterfactual/fork-with-fixes.ts';
export { /** @deprecated */ restoreSessionFromLog as restoreSession } from './create-session.ts';
export {
  /** @deprecated */
  getInitialWorld as startWorld,
  /** @deprecated */
  runSetupSteps as pastOf,
} from './initial-world.ts';
export {
  /** @deprecated */
  filterByVariants as stepsFor,
  /** @deprecated */
  instantiateLevel as dealLevel,
  /** @deprecated */
  listEncounteredVariants as twistsMet,
} from './instantiate-level.ts';
export { /** @deprecated */ createObjectiveTracker as createDirector } from './objective-tracker.ts';
export {
  /** @deprecated */
  sessionToScriptTarget as stageOf,
  /** @deprecated */
  worldToScriptTarget as bareStage,
} from './play-script.ts';
export { /** @deprecated */ upgradeVersion1Save as laterSave } from './save-file.ts';
export {
  /** @deprecated */
  hasUnresolvedPlaceholders as namesNobody,
  /** @deprecated */
  resolvePlaceholders as withNames,
} from './script-placeholders.ts';
export { /** @deprecated */ simulateUntil as passUntil } from './script-runner.ts';

// Released names that no other folder uses. To use one, move it to `index.ts`.

export type { AnswerHints } from './answer-hints.ts';
export type { Bill } from './challenge/bill.ts';
export type { DesignParts } from './challenge/design-parts.ts';
export type { EvaluationProgress } from './challenge/evaluate-design.ts';
export type { ReferenceDesign } from './challenge/reference-designs.ts';
export type { DesignMedalLimit } from './challenge/score-design.ts';
export { addressOf } from './cluster-plan/cluster-plan.ts';
export {
  type CounterfactualProgress,
  computeCounterfactuals,
  computeCounterfactualsStepwise,
} from './counterfactual/compute-counterfactuals.ts';
export type { MailLossCause } from './counterfactual/counterfactual-types.ts';
export { findMistakesStepwise } from './counterfactual/find-mistakes.ts';
export type { TrialOutage } from './failure-test/run-trial.ts';
export { isReplayableFromStart } from './recorded-run.ts';
export type { RejectedStep } from './script-runner.ts';
export type { RunStateAtMigration } from './session-types.ts';
