import type { ModuleIndexEntry } from 'virtual:learning-path';
import { handbookPagesByModule } from 'virtual:learning-path/handbook-pages';
import type { ExamQuestion } from '#exam';
import { findLabForQuestion } from '../../platform/progress/topic-labs.ts';

/** Whether one of a module's labs or handbook pages teaches a question's topic. */
export const isTaughtInModule = (item: ExamQuestion, { id, labs }: ModuleIndexEntry): boolean =>
  labs.includes(findLabForQuestion(item) ?? '') ||
  handbookPagesByModule[id]?.includes(item.reference?.handbook ?? '') === true;
