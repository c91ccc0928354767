import type { PlannedActivity } from '#classroom';
import { levelActivities } from '#session';
import type { LevelChoice } from '../home/level-choices.ts';

/** An exam earns one unit of weight for this many minutes. A lab has a weight of 1. */
const EXAM_MINUTES_PER_WEIGHT = 10;

/** Plans a graded lab. Trainees do a case on their own, and without the answer hint. */
export const planLab = ({
  id,
  minutes,
  kind,
}: Pick<LevelChoice, 'id' | 'minutes' | 'kind'>): PlannedActivity => ({
  lab: id,
  minutes,
  ...(levelActivities[kind].hasDiagnosis && { onYourOwn: true, answerHint: false }),
});

export const planExam = ({
  id,
  minutes,
}: {
  readonly id: string;
  readonly minutes: number;
}): PlannedActivity => ({
  exam: id,
  weight: Math.max(1, Math.round(minutes / EXAM_MINUTES_PER_WEIGHT)),
});
