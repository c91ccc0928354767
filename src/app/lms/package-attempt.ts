import { isRecord } from '#kernel';
import type { GradeRecord, LmsPackageConfig } from '#lms';
import { type CrossTabStore, openCrossTabStore } from '../platform/store/cross-tab-store.ts';
import { createStore } from '../platform/store/external-store.ts';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';

export const GRADES_KEY = 'grades';

/** The labs of the open package, and the trainee's grades in the current LMS attempt. */
export interface PackageAttempt {
  readonly config: LmsPackageConfig;
  readonly grades: CrossTabStore<GradeRecord>;
}

/** Set before the game starts. Null in an exam package. */
export const packageAttempt = createStore<PackageAttempt | null>(null);

/** Earlier releases stored one of these flags instead of `newestLevel`. */
const newestLevelByFlag = { knowsStandaloneLabs: 73, knowsOptionalLabs: 67, knowsChallenges: 60 };

export function parseGradeRecord(value: unknown): GradeRecord {
  const stored: Readonly<Record<string, unknown>> = isRecord(value) ? value : {};
  const flagged = Object.entries(newestLevelByFlag).find(([flag]) => stored[flag] === true);
  const { policy, labs, exempt, newestLevel = flagged?.[1] } = stored;
  const isGrade = (grade: unknown) =>
    isRecord(grade) && typeof grade['points'] === 'number' && typeof grade['runs'] === 'number';
  const valid = Object.entries(isRecord(labs) ? labs : {}).filter(([, grade]) => isGrade(grade));
  return {
    policy: policy === 2 ? 2 : 1,
    labs: Object.fromEntries(valid) as GradeRecord['labs'],
    ...(Array.isArray(exempt) && { exempt: exempt.map(String) }),
    ...(typeof newestLevel === 'number' && { newestLevel }),
  };
}

export async function openPackageAttempt(store: KeyValueStore, config: LmsPackageConfig): Promise<void> {
  const hasLabs = config.exam === null;
  packageAttempt.set(
    hasLabs ? { config, grades: await openCrossTabStore(store, GRADES_KEY, parseGradeRecord) } : null,
  );
}
