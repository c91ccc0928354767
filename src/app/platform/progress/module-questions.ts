import type { ModuleIndexEntry } from 'virtual:learning-path';
import { practicePagesByModule } from 'virtual:learning-path/practice-pages';
import type { ExamQuestion } from '#exam';

/** Whether a module lists a question's handbook page under `practice`. */
export const isTaughtInModule = (item: ExamQuestion, { id }: ModuleIndexEntry): boolean =>
  practicePagesByModule[id]?.includes(item.reference?.handbook ?? '') === true;
