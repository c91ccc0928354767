import type { LevelIndexEntry } from 'virtual:levels';
import type { Skill } from '#levels';
import type { Learnt } from './learnt.ts';
import { nextLevel } from './next-level.ts';
import { type Progress, progressIn } from './progress.ts';

type Entry = Pick<LevelIndexEntry, 'id' | 'course'>;

/** The trainee's progress in the levels that teach one skill. */
export interface SkillStanding {
  readonly skill: Skill;
  readonly won: number;
  readonly levels: number;
  /** The IDs of the levels that are due for review, most overdue first. */
  readonly due: readonly string[];
  /** The ID of the level to play next for this skill. */
  readonly next: string;
}

/** Returns a level's key in the review schedule. The prefix separates it from question IDs. */
export const cardOf = (levelId: string): string => `level:${levelId}`;

/** Returns the IDs of the levels that are due for review, most overdue first. */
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

/** Returns the progress in each skill, in the order in which the course introduces them. */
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

/** Returns a level that is due for review or, if there is none, the next level in the course. */
export function todaysLevel(
  levels: readonly Entry[],
  progress: Progress,
  learnt: Learnt,
  now: Date,
): string | null {
  return dueLevels(levels, learnt, now)[0] ?? nextLevel(levels, progress)?.id ?? null;
}
