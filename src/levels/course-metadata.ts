/** The skills that levels teach, as shown on the course map. */
export const skills = [
  'cabling',
  'storage',
  'networks',
  'windows',
  'cluster',
  'quorum',
  'exchange',
  'failover',
  'planning',
  'diagnosis',
  'backup',
  'balancing',
] as const;

export type Skill = (typeof skills)[number];

/** Level metadata for the course map. It does not affect a run. */
export interface CourseMetadata {
  /** The approximate duration of a first playthrough. */
  readonly minutes: number;
  readonly difficulty: 1 | 2 | 3;
  readonly skills: readonly Skill[];
  /** The IDs of the levels that the player should complete first. */
  readonly buildsOn: readonly string[];
}
