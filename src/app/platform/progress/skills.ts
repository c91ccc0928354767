import type { LevelIndexEntry } from 'virtual:levels';
import type { Skill } from '#levels';
import { recommendNextLevel } from './next-level.ts';
import { getLevelProgress, type Progress } from './progress.ts';
import type { ReviewSchedule } from './review-schedule.ts';

type Entry = Pick<LevelIndexEntry, 'id' | 'course'>;

/** The trainee's progress in the levels that teach one skill. */
export interface SkillProgress {
  readonly skill: Skill;
  readonly won: number;
  readonly levels: number;
  /** The number of cases with an incident report, and how many of them were diagnosed correctly. */
  readonly reported: number;
  readonly diagnosed: number;
  /** The IDs of the levels that are due for review, most overdue first. */
  readonly due: readonly string[];
  /** The ID of the level to play next for this skill. */
  readonly next: string;
}

/** Returns a level's key in the review schedule. The prefix separates it from question IDs. */
export const levelReviewKey = (levelId: string): string => `level:${levelId}`;

/** Returns the IDs of the levels that are due for review, most overdue first. */
export function listLevelsDueForReview(
  levels: readonly Entry[],
  { cards }: ReviewSchedule,
  now: Date,
): readonly string[] {
  return levels
    .flatMap(({ id }) => {
      const card = cards[levelReviewKey(id)];
      return card === undefined ? [] : [{ id, at: new Date(card.due).getTime() }];
    })
    .filter(({ at }) => at <= now.getTime())
    .toSorted((a, b) => a.at - b.at)
    .map(({ id }) => id);
}

/** Returns the progress in each skill, in the order in which the course introduces them. */
export function listSkillProgress(
  levels: readonly Entry[],
  progress: Progress,
  schedule: ReviewSchedule,
  now: Date,
): readonly SkillProgress[] {
  const isWon = ({ id }: Entry): boolean => getLevelProgress(progress, id).wins > 0;
  const due = listLevelsDueForReview(levels, schedule, now);
  const skills = [...new Set(levels.flatMap(({ course }) => course?.skills ?? []))];
  return skills.map((skill) => {
    const training = levels.filter(({ course }) => course?.skills.includes(skill) === true);
    const again = due.filter((id) => training.some((level) => level.id === id));
    const next = again[0] ?? recommendNextLevel(training, progress) ?? training[0]?.id ?? '';
    const grades = training.flatMap(({ id }) => getLevelProgress(progress, id).diagnosis ?? []);
    return {
      skill,
      won: training.filter(isWon).length,
      levels: training.length,
      reported: grades.length,
      diagnosed: grades.filter((grade) => grade === 'correct').length,
      due: again,
      next,
    };
  });
}

/** Returns a level that is due for review or, if there is none, the next level in the course. */
export function recommendLevelForToday(
  levels: readonly Entry[],
  progress: Progress,
  schedule: ReviewSchedule,
  now: Date,
): string | null {
  return listLevelsDueForReview(levels, schedule, now)[0] ?? recommendNextLevel(levels, progress) ?? null;
}
