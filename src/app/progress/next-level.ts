import type { LevelIndexEntry } from 'virtual:levels';
import type { Skill } from '#levels';
import { type Progress, progressIn } from './progress.ts';

/** A level that is recommended, and why. */
export interface NextLevel {
  readonly id: string;
  readonly why:
    | { readonly kind: 'first' }
    /** It was lost a moment ago. */
    | { readonly kind: 'lost' }
    /** It builds on a level that is won; `skill` is new to the player. */
    | { readonly kind: 'ready'; readonly after: string | null; readonly skill: Skill | null }
    /** Another level builds on it, and so far it has brought bronze only. */
    | { readonly kind: 'firmer'; readonly before: string }
    /** Everything is won; here a medal is still to be had. */
    | { readonly kind: 'medal' };
}

type Entry = Pick<LevelIndexEntry, 'id' | 'course'>;

/** The one level to play next: the first of the course that is not won and for which all is there. Null when all are won with gold. */
export function nextLevel(levels: readonly Entry[], progress: Progress): NextLevel | null {
  const isWon = ({ id }: { readonly id: string }): boolean => progressIn(progress, id).wins > 0;
  const won = levels.filter(isWon);
  const known = new Set(levels.map(({ id }) => id));
  const before = ({ course }: Entry): readonly string[] =>
    (course?.buildsOn ?? []).filter((id) => known.has(id));
  // Whoever has won what builds on a level has no need of it.
  const outgrown = new Set(won.flatMap(before));
  const isPast = ({ id }: { readonly id: string }): boolean => isWon({ id }) || outgrown.has(id);
  const open = levels.filter((level) => !isPast(level));
  const next = open.find((level) => before(level).every((id) => isPast({ id }))) ?? open[0];
  if (next === undefined) {
    const better = levels.find(({ id }) => progressIn(progress, id).medal !== 'gold');
    return better === undefined ? null : { id: better.id, why: { kind: 'medal' } };
  }
  if (won.length === 0) return { id: next.id, why: { kind: 'first' } };
  const shaky = before(next).find((id) => progressIn(progress, id).medal === 'bronze');
  if (shaky !== undefined) return { id: shaky, why: { kind: 'firmer', before: next.id } };
  const trained = new Set(won.flatMap(({ course }) => course?.skills ?? []));
  const skill = next.course?.skills.find((one) => !trained.has(one)) ?? null;
  const after = before(next).findLast((id) => isWon({ id })) ?? null;
  return { id: next.id, why: { kind: 'ready', after, skill } };
}
