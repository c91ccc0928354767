import { practicePagesByModule } from 'virtual:learning-path/practice-pages';
import { questionIndex } from 'virtual:question-index';
import { findTopicOfSource } from './find-topic.ts';
import { isCompleted } from './learning-path.ts';
import type { Progress } from './progress.ts';
import { findLabForQuestion } from './topic-labs.ts';

/** Whether the trainee has completed a question's lab, the introduction with its slide, or its module's check. */
function isTaught(progress: Progress, question: (typeof questionIndex)[number]): boolean {
  const page = question.reference.handbook;
  const slideModule = findTopicOfSource(undefined, page)?.split('/')[0];
  const checks = Object.entries(practicePagesByModule).flatMap(([module, pages]) =>
    pages.includes(page) ? `${module}/check` : [],
  );
  return [findLabForQuestion(question), slideModule && `${slideModule}/introduction`, ...checks].some(
    (id) => id && isCompleted(progress, id),
  );
}

export const listTaughtQuestions = (progress: Progress): readonly { readonly id: string }[] =>
  questionIndex.filter((question) => isTaught(progress, question));
