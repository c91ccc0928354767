import { useTranslation } from 'react-i18next';
import { type Exam, getRemainingAttempts, isPerformanceTask, isQuiz } from '#exam';
import { formatPercent, translate } from '#i18n';

/** Returns a function that formats a wall-clock timestamp in the current language. */
export function useDateTimeFormatter(): (at: number) => string {
  const { i18n } = useTranslation();
  return (at) => new Date(at).toLocaleString(i18n.language, { dateStyle: 'medium', timeStyle: 'short' });
}

/** Formats the points of a pretest or posttest, which has no passing score, as the share of correct answers. */
export const formatAssessmentScore = (points: number): string =>
  translate('assessment:score', { percent: formatPercent(points / 1000, 1) });

/** The texts that name the activity. Each has a counterpart under `quiz`. */
type ActivityTextKey =
  | `start.${'rules' | 'begin' | 'free' | 'silent'}`
  | `run.${'finish' | 'sure'}`
  | `held.${'early' | 'closed' | 'handingIn' | 'marking' | 'submitted' | 'changed' | 'pending.reviewHeld'}`;

/** Returns a function that selects the wording for an exam or for a quiz. */
export const activityTextKeys =
  (exam: Exam) =>
  <Key extends ActivityTextKey>(key: Key): Key | `quiz.${Key}` =>
    isQuiz(exam) ? `quiz.${key}` : key;

/** Returns the group of texts that words the start and end of a lab or of a performance task. */
export const getLevelTextKeys = (levelId: string) => (isPerformanceTask(levelId) ? 'task' : 'run');

/** Returns a one-line summary of an exam's duration and task counts. */
export function useExamLengthText(exam: Exam): string {
  const { t } = useTranslation('exam');
  const kinds = {
    items: 'list.questions',
    cases: 'list.cases',
    performanceTasks: 'list.performanceTasks',
    rooms: 'list.rooms',
  } as const;
  const tasks = (['items', 'cases', 'performanceTasks', 'rooms'] as const)
    .map((kind) => ({ kind, count: exam.tasks.reduce((all, task) => all + (task[kind] ?? 0), 0) }))
    .filter(({ count }) => count > 0)
    .map(({ kind, count }) => t(kinds[kind], { count }))
    .join(', ');
  return t('list.facts', { minutes: exam.minutes, tasks });
}

/** Returns the exam summary and a description of the remaining attempts. */
export function useExamLengthAndAttemptsText(
  exam: Exam,
  startTimes: readonly number[],
): { readonly facts: string; readonly attempts: string } {
  const { t } = useTranslation('exam');
  const formatTime = useDateTimeFormatter();
  const facts = useExamLengthText(exam);
  const { left, againAt } = getRemainingAttempts(exam, startTimes, Date.now());
  return {
    facts,
    attempts:
      againAt === null ? t('list.left', { count: left }) : t('list.none', { when: formatTime(againAt) }),
  };
}
