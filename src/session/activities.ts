// This module imports only types, so the title page can use it without loading the engine.
import type { CompiledLevel } from '#levels';

export type LevelActivityKind = 'lab' | 'case' | 'challenge' | 'year';

/**
 * What a level asks the trainee to do, wherever it is played. Read the property that decides your question
 * instead of comparing `kind`. See ADR 0031.
 */
export interface LevelActivity {
  readonly kind: LevelActivityKind;

  // Layout

  /** The rack room, the workbench on which a design is edited, or the rack room between quarterly reviews. */
  readonly layout: 'room' | 'workbench' | 'quarters';
  /** Whether the coach leads through the steps of the solution or asks guiding questions. */
  readonly coach: 'steps' | 'questions' | 'none';
  /** Whether the cluster runs while the trainee works, so that time passes and users can lose access. */
  readonly hasSimulation: boolean;
  /** Whether the seed affects a run. */
  readonly hasSeed: boolean;
  /** Whether the cart is a catalog with prices instead of a stock of spares. */
  readonly hasCatalog: boolean;
  /** Whether technicians and express deliveries cost money. */
  readonly hasFees: boolean;
  /** Whether a run spans months, so that its times need a date and a replay takes seconds. */
  readonly isLongRun: boolean;
  /** Whether a shared link opens the briefing, because the task cannot be understood without it. */
  readonly needsBriefing: boolean;

  // Debrief

  /** A timeline that is built by replaying the run, a design's test results, or the annual report. */
  readonly debrief: 'timeline' | 'design' | 'report';

  // Progress

  /** Whether the level is built from a design. It then has no files, no solution and no place in a module. */
  readonly isGenerated: boolean;
  /** Whether the level trains a skill, so that a finished run schedules a review. */
  readonly isReviewed: boolean;

  // Grading

  /** What decides the medal: a run's downtime against par, a design's scores, or a year's downtime and money. */
  readonly score: 'downtime' | 'design' | 'year';
  /** Whether the trainee submits their work, which meets the objective even if it earns no medal. */
  readonly isSubmitted: boolean;
  /** Whether the trainee must find a hidden cause. The diagnosis earns points, and a hint can give it away. */
  readonly hasDiagnosis: boolean;
  /** Whether verifying a run can take seconds, so that a request must not wait for a whole class. */
  readonly isSlowToVerify: boolean;

  // Classes

  /** Whether an instructor can inject faults and schedule commands, or only the seed causes faults. */
  readonly faults: 'injected' | 'seeded' | 'none';
  /** Whether an instructor can run one clock for the whole class. */
  readonly allowsSharedClock: boolean;
  /** Whether teams can play every such level, or only one that is marked as a team lab. */
  readonly teams: 'always' | 'ifMarked' | 'never';
}

export const levelActivities: { readonly [Kind in LevelActivityKind]: LevelActivity & { kind: Kind } } = {
  lab: {
    kind: 'lab',
    layout: 'room',
    coach: 'steps',
    hasSimulation: true,
    hasSeed: true,
    hasCatalog: false,
    hasFees: false,
    isLongRun: false,
    needsBriefing: false,
    debrief: 'timeline',
    isGenerated: false,
    isReviewed: true,
    score: 'downtime',
    isSubmitted: false,
    hasDiagnosis: false,
    isSlowToVerify: false,
    faults: 'injected',
    allowsSharedClock: true,
    teams: 'ifMarked',
  },
  case: {
    kind: 'case',
    layout: 'room',
    coach: 'questions',
    hasSimulation: true,
    hasSeed: true,
    hasCatalog: false,
    hasFees: false,
    isLongRun: false,
    needsBriefing: true,
    debrief: 'timeline',
    isGenerated: false,
    isReviewed: true,
    score: 'downtime',
    isSubmitted: false,
    hasDiagnosis: true,
    isSlowToVerify: false,
    faults: 'injected',
    allowsSharedClock: true,
    teams: 'always',
  },
  challenge: {
    kind: 'challenge',
    layout: 'workbench',
    coach: 'none',
    hasSimulation: false,
    hasSeed: false,
    hasCatalog: true,
    hasFees: false,
    isLongRun: false,
    needsBriefing: true,
    debrief: 'design',
    isGenerated: false,
    isReviewed: true,
    score: 'design',
    isSubmitted: true,
    hasDiagnosis: false,
    isSlowToVerify: true,
    faults: 'none',
    // Time has no meaning in a challenge, and a shared clock would eventually end it.
    allowsSharedClock: false,
    teams: 'never',
  },
  year: {
    kind: 'year',
    layout: 'quarters',
    coach: 'none',
    hasSimulation: true,
    hasSeed: true,
    hasCatalog: false,
    hasFees: true,
    isLongRun: true,
    needsBriefing: true,
    debrief: 'report',
    isGenerated: true,
    isReviewed: false,
    score: 'year',
    isSubmitted: false,
    hasDiagnosis: false,
    isSlowToVerify: true,
    faults: 'seeded',
    // Each trainee skips their own quiet time, which a shared clock cannot do.
    allowsSharedClock: false,
    teams: 'never',
  },
};

/** Derives the activity from the setup, so that no level file, hash or save has to state it. */
export function getLevelActivity({ setup }: Pick<CompiledLevel, 'setup'>): LevelActivity {
  if (setup.year !== undefined) return levelActivities.year;
  if (setup.challenge !== undefined) return levelActivities.challenge;
  return setup.causes === undefined ? levelActivities.lab : levelActivities.case;
}

/** Whether trainees can play a level on their own, from its request alone (ADR 0050). */
export const canPlayOnYourOwn = (
  { score }: LevelActivity,
  { isGuidedTour }: Pick<CompiledLevel, 'isGuidedTour'>,
): boolean => score === 'downtime' && isGuidedTour !== true;

export const toYearLevelId = (challengeId: string): string => `${challengeId}.year`;

/** Returns the challenge whose year has this level ID, or null if the ID is not that of a year. */
export const toChallengeId = (levelId: string): string | null => /^(.+)\.year$/.exec(levelId)?.[1] ?? null;
