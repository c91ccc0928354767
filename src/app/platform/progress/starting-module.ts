import { type ModuleIndexEntry, moduleIndex } from 'virtual:learning-path';
import type { ExamQuestion } from '#exam';
import type { AnswerGrade } from './answer-history.ts';
import { levelsInTeachingOrder } from './course-order.ts';
import { isTaughtInModule } from './module-questions.ts';
import { findLabForQuestion } from './topic-labs.ts';

export interface PlacementAnswer {
  readonly item: ExamQuestion;
  readonly outcome: AnswerGrade;
}

/** Fewer correct answers than this do not show enough knowledge to skip a module. */
const MIN_CORRECT = 6;

/** Suggests the first module whose practice questions or labs cover a missed placement question. */
export function suggestStartingModule(answers: readonly PlacementAnswer[]): {
  readonly module: ModuleIndexEntry | undefined;
  readonly reason: 'basics' | 'firstGap' | 'noGap';
} {
  const missed = answers.filter(({ outcome }) => outcome !== 'correct');
  if (answers.length - missed.length < MIN_CORRECT) return { module: moduleIndex[0], reason: 'basics' };
  const hasGap = (module: ModuleIndexEntry) =>
    missed.some(
      ({ item }) => isTaughtInModule(item, module) || module.labs.includes(findLabForQuestion(item) ?? ''),
    );
  // The test cannot show troubleshooting skill, so the modules with cases are never skipped.
  const firstCase = levelsInTeachingOrder.find(({ chapter }) => chapter === 'cases')?.id ?? '';
  const module = moduleIndex.find((one) => hasGap(one) || one.labs.includes(firstCase));
  return { module, reason: module !== undefined && hasGap(module) ? 'firstGap' : 'noGap' };
}
