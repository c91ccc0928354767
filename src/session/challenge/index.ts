export { type Bill, type BillLine, getBill } from './bill.ts';
export { buildDesign, DESIGN_SEED } from './build-design.ts';
export { isConsoleChange } from './console-changes.ts';
export { type DesignParts, getChallengeRules, isChallenge, listDesignParts } from './design-parts.ts';
export type { DesignProblem } from './design-problem.ts';
export {
  type DesignEvaluation,
  type EvaluationProgress,
  evaluateDesign,
  evaluateDesignStepwise,
  type RatedTrial,
} from './evaluate-design.ts';
export { listReferenceDesigns, type ReferenceDesign } from './reference-designs.ts';
export {
  awardDesignMedal,
  type DesignMedalLimit,
  findDesignScores,
  getDesignKey,
  getDesignScores,
  listDesignMedalLimits,
  rememberDesignScores,
} from './score-design.ts';
export { listTestStates, type TestState } from './test-states.ts';
