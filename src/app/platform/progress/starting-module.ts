import { type ModuleIndexEntry, moduleIndex } from 'virtual:learning-path';
import type { ExamQuestion } from '#exam';
import type { AnswerGrade } from './answer-history.ts';
import { findModuleOfLevel, levelsInTeachingOrder } from './course-order.ts';
import { findLabForQuestion } from './topic-labs.ts';

export interface PlacementAnswer {
  readonly item: ExamQuestion;
  readonly outcome: AnswerGrade;
}

/** Fewer correct answers than this do not show enough knowledge to skip a module. */
const MIN_CORRECT = 6;

/** Suggests a module from the answers in the placement test. */
export function suggestStartingModule(answers: readonly PlacementAnswer[]): {
  readonly module: ModuleIndexEntry | undefined;
  readonly reason: 'basics' | 'firstGap' | 'noGap';
} {
  const missed = answers.filter(({ outcome }) => outcome !== 'correct');
  if (answers.length - missed.length < MIN_CORRECT) return { module: moduleIndex[0], reason: 'basics' };
  const gaps = missed.map(({ item }) => findLabForQuestion(item));
  const first = levelsInTeachingOrder.find(({ id, chapter }) => gaps.includes(id) || chapter === 'cases');
  return {
    module: first && findModuleOfLevel(first.id),
    reason: gaps.includes(first?.id ?? '') ? 'firstGap' : 'noGap',
  };
}
