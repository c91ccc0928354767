import type { PlannedActivity, PlannedQuiz } from '#classroom';
import { FORM_LENGTH } from '#exam';
import { t } from '#i18n';

const TIME_LIMIT_MINUTES = 15;

export const planAssessments = (): readonly PlannedQuiz[] =>
  (['pretest', 'posttest'] as const).map((assessment) => ({
    quiz: t(`assessment:${assessment}.title`),
    assessment,
    topics: [],
    questions: FORM_LENGTH,
    minutes: TIME_LIMIT_MINUTES,
    weight: 0,
  }));

const getAssessment = (planned: PlannedActivity) => ('quiz' in planned ? planned.assessment : undefined);

export const isAssessment = (planned: PlannedActivity): boolean => getAssessment(planned) !== undefined;

/** Adds activities to a plan. A pretest goes first, and a posttest that ends the plan stays last. */
export function addToPlan(
  activities: readonly PlannedActivity[],
  added: readonly PlannedActivity[],
): readonly PlannedActivity[] {
  const isPretest = (planned: PlannedActivity) => getAssessment(planned) === 'pretest';
  const last = activities.at(-1);
  const end = activities.length - Number(last !== undefined && getAssessment(last) === 'posttest');
  return [
    ...added.filter(isPretest),
    ...activities.toSpliced(end, 0, ...added.filter((one) => !isPretest(one))),
  ];
}
