import { objectivesByLevel } from 'virtual:items';
import type { ExamQuestion } from '#exam';
import { LABS_BY_PAGE } from './labs-by-page.ts';

/**
 * Returns the ID of the level that teaches a question's topic, or null if there is none. If the topic has
 * several labs, the question's objective decides between them.
 */
export function findLabForQuestion({
  objective,
  reference,
}: Pick<ExamQuestion, 'objective' | 'reference'>): string | null {
  const labs = LABS_BY_PAGE[reference?.handbook ?? ''] ?? [];
  return labs.find((id) => objectivesByLevel[id]?.includes(objective)) ?? labs[0] ?? null;
}
