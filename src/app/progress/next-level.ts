import type { LevelIndexEntry } from 'virtual:levels';
import type { Skill } from '#levels';
import { getLevelProgress, type Progress } from './progress.ts';

/** A recommended level and the reason for recommending it. */
export interface LevelRecommendation {
  readonly id: string;
  readonly why:
    | { readonly kind: 'first' }
    /** The level builds on the completed level `after` and introduces `skill`. */
    | { readonly kind: 'ready'; readonly after: string | null; readonly skill: Skill | null }
    /** The level is a prerequisite of `before`, and the trainee has earned only bronze in it. */
    | { readonly kind: 'firmer'; readonly before: string }
    /** No levels remain to be completed, but a better medal is available in this one. */
    | { readonly kind: 'medal' };
}

type Entry = Pick<LevelIndexEntry, 'id' | 'course'>;

/**
 * Recommends a level, normally the first incomplete one whose prerequisites are met. Returns null if every
 * level has a gold medal.
 */
export function recommendNextLevel(levels: readonly Entry[], progress: Progress): LevelRecommendation | null {
  const isWon = ({ id }: { readonly id: string }): boolean => getLevelProgress(progress, id).wins > 0;
  const won = levels.filter(isWon);
  const known = new Set(levels.map(({ id }) => id));
  const prerequisitesOf = ({ course }: Entry): readonly string[] =>
    (course?.buildsOn ?? []).filter((id) => known.has(id));
  // Skip the prerequisites of levels that have already been completed.
  const skippable = new Set(won.flatMap(prerequisitesOf));
  const isCovered = ({ id }: { readonly id: string }): boolean => isWon({ id }) || skippable.has(id);
  const open = levels.filter((level) => !isCovered(level));
  const next = open.find((level) => prerequisitesOf(level).every((id) => isCovered({ id }))) ?? open[0];
  if (next === undefined) {
    const better = levels.find(({ id }) => getLevelProgress(progress, id).medal !== 'gold');
    return better === undefined ? null : { id: better.id, why: { kind: 'medal' } };
  }
  if (won.length === 0) return { id: next.id, why: { kind: 'first' } };
  const weakPrerequisite = prerequisitesOf(next).find(
    (id) => getLevelProgress(progress, id).medal === 'bronze',
  );
  if (weakPrerequisite !== undefined)
    return { id: weakPrerequisite, why: { kind: 'firmer', before: next.id } };
  const trained = new Set(won.flatMap(({ course }) => course?.skills ?? []));
  const skill = next.course?.skills.find((one) => !trained.has(one)) ?? null;
  const after = prerequisitesOf(next).findLast((id) => isWon({ id })) ?? null;
  return { id: next.id, why: { kind: 'ready', after, skill } };
}
