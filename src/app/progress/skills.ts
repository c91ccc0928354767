import type { LevelIndexEntry } from 'virtual:levels';
import type { Skill } from '#levels';
import type { Learnt } from './learnt.ts';
import { nextLevel } from './next-level.ts';
import { type Progress, progressIn } from './progress.ts';

type Entry = Pick<LevelIndexEntry, 'id' | 'course'>;

/** How a player stands in something that levels train. */
export interface SkillStanding {
  readonly skill: Skill;
  readonly won: number;
  readonly levels: number;
  /** Levels that are to be played again, the longest due first. */
  readonly due: readonly string[];
  /** Where to go on with it. */
  readonly next: string;
}

/** Under this name a level has its card among those of the questions. */
export const cardOf = (levelId: string): string => `level:${levelId}`;

/** Levels that were won some time ago and are to be played again, the longest due first. */
export function dueLevels(levels: readonly Entry[], { cards }: Learnt, now: Date): readonly string[] {
  return levels
    .flatMap(({ id }) => {
      const card = cards[cardOf(id)];
      return card === undefined ? [] : [{ id, at: new Date(card.due).getTime() }];
    })
    .filter(({ at }) => at <= now.getTime())
    .toSorted((a, b) => a.at - b.at)
    .map(({ id }) => id);
}

/** Every skill in the order in which the course comes to it. */
export function standings(
  levels: readonly Entry[],
  progress: Progress,
  learnt: Learnt,
  now: Date,
): readonly SkillStanding[] {
  const isWon = ({ id }: Entry): boolean => progressIn(progress, id).wins > 0;
  const due = dueLevels(levels, learnt, now);
  const skills = [...new Set(levels.flatMap(({ course }) => course?.skills ?? []))];
  return skills.map((skill) => {
    const training = levels.filter(({ course }) => course?.skills.includes(skill) === true);
    const again = due.filter((id) => training.some((level) => level.id === id));
    const next = again[0] ?? nextLevel(training, progress)?.id ?? training[0]?.id ?? '';
    return { skill, won: training.filter(isWon).length, levels: training.length, due: again, next };
  });
}

/** What to do today: a level that is due again, else the next one of the course. */
export function todaysLevel(
  levels: readonly Entry[],
  progress: Progress,
  learnt: Learnt,
  now: Date,
): string | null {
  return dueLevels(levels, learnt, now)[0] ?? nextLevel(levels, progress)?.id ?? null;
}
