import type { CompiledLevel } from '#levels';
import { getLevelActivity, type LevelActivity, type LevelActivityKind, levelActivities } from '#session';

/** The fields in which the stored and wire formats of a class record what its level is. */
export interface LabFlags {
  readonly isCase?: true;
  readonly isChallenge?: true;
  readonly isTeamLab?: true;
  readonly year?: object;
}

/** Returns the activity of a class's level without loading the level. */
export function getLabActivity({ isCase, isChallenge, year }: LabFlags): LevelActivity {
  if (year !== undefined) return levelActivities.year;
  if (isChallenge) return levelActivities.challenge;
  return isCase ? levelActivities.case : levelActivities.lab;
}

const flagsByKind = {
  lab: {},
  case: { isCase: true },
  challenge: { isChallenge: true },
  // A year is recorded by its settings, which the instructor chooses.
  year: {},
} as const satisfies Record<LevelActivityKind, LabFlags>;

/** Returns the flags that a new class stores for its level. */
export function toLabFlags(level: CompiledLevel): Omit<LabFlags, 'year'> {
  const { kind, teams } = getLevelActivity(level);
  return { ...flagsByKind[kind], ...(level.isTeamLab && teams !== 'never' && { isTeamLab: true }) };
}

export const canPlayInTeams = (lab: LabFlags): boolean =>
  getLabActivity(lab).teams === 'always' || lab.isTeamLab === true;
