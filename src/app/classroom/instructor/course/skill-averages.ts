import { levelIndex } from 'virtual:levels';
import type { Gradebook } from '#classroom';
import type { Skill } from '#levels';

export interface SkillAverage {
  readonly skill: Skill;
  readonly percent: number;
  /** The number of grades in the average. */
  readonly grades: number;
}

/** Averages the grades of the built-in labs that teach each skill, weakest skill first. */
export function averageSkills({
  activities,
  rows,
}: Pick<Gradebook, 'activities' | 'rows'>): readonly SkillAverage[] {
  const totals = new Map<Skill, { readonly sum: number; readonly grades: number }>();
  for (const [index, { kind, levelId }] of activities.entries()) {
    const percents = rows.flatMap(({ cells }) => cells[index]?.percent ?? []);
    if (kind !== 'lab' || percents.length === 0) continue;
    for (const skill of levelIndex.find(({ id }) => id === levelId)?.course?.skills ?? []) {
      const { sum = 0, grades = 0 } = totals.get(skill) ?? {};
      totals.set(skill, {
        sum: percents.reduce((total, one) => total + one, sum),
        grades: grades + percents.length,
      });
    }
  }
  return [...totals]
    .map(([skill, { sum, grades }]) => ({ skill, percent: Math.round(sum / grades), grades }))
    .sort((a, b) => a.percent - b.percent);
}
