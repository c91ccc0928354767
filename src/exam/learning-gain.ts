import { z } from 'zod/mini';
import { readonlyArray, readonlyObject, titlesSchema } from '#schema';
import { type Answer, isCorrectAnswer } from './answer.ts';
import { formNames } from './parallel-forms.ts';
import type { ExamQuestion } from './question-schema.ts';

/** One person's result in a pretest or posttest. */
const formResultSchema = readonlyObject({
  form: z.enum(formNames),
  questions: readonlyArray(readonlyObject({ topic: z.string(), isCorrect: z.boolean() })),
});
export type FormResult = z.infer<typeof formResultSchema>;

const testResultsSchema = readonlyObject({
  pretest: z.nullable(formResultSchema),
  posttest: z.nullable(formResultSchema),
});
export type TestResults = z.infer<typeof testResultsSchema>;

/** The pretest and posttest results of a course's trainees, including those who took neither. */
export const courseTestResultsSchema = readonlyObject({
  topics: readonlyArray(readonlyObject({ id: z.string(), titles: titlesSchema })),
  trainees: readonlyArray(readonlyObject({ id: z.string(), name: z.string(), ...testResultsSchema.shape })),
});
export type CourseTestResults = z.infer<typeof courseTestResultsSchema>;

/** With fewer trainees, the margin of error is about as large as a plausible gain. */
export const MIN_CLASS_SIZE = 10;

/** Grades the answers to one form. An unanswered question is incorrect. */
export function gradeForm(
  answers: readonly { readonly id: string; readonly answer: Answer }[],
  items: readonly ExamQuestion[],
): FormResult | null {
  const graded = answers.flatMap(({ id, answer }) =>
    items.filter((item) => item.id === id).map((item) => ({ item, answer })),
  );
  const form = graded[0]?.item.form;
  if (form === undefined) return null;
  return {
    form,
    questions: graded.map(({ item, answer }) => ({
      topic: item.objective,
      isCorrect: isCorrectAnswer(item, answer),
    })),
  };
}

/** The mean scores in percent, and their difference in percentage points. Null if there is no result. */
export interface Gain {
  readonly pretest: number | null;
  readonly posttest: number | null;
  readonly gain: number | null;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const mean = (values: readonly number[]): number | null =>
  values.length === 0 ? null : sum(values) / values.length;

function getPercent(result: FormResult | null, topic?: string): number | null {
  const asked = result?.questions.filter((one) => topic === undefined || one.topic === topic) ?? [];
  return mean(asked.map(({ isCorrect }) => (isCorrect ? 100 : 0)));
}

const tookBoth = ({ pretest, posttest }: TestResults): boolean => pretest !== null && posttest !== null;

/**
 * Measures the gain of one or more people, overall or in one topic. As soon as anyone has taken both tests,
 * only those people count, because the means of two different groups cannot be compared.
 */
export function measureGain(people: readonly TestResults[], topic?: string): Gain {
  const isPaired = people.some(tookBoth);
  const counted = isPaired ? people.filter(tookBoth) : people;
  const pretest = mean(counted.flatMap((one) => getPercent(one.pretest, topic) ?? []));
  const posttest = mean(counted.flatMap((one) => getPercent(one.posttest, topic) ?? []));
  return {
    pretest,
    posttest,
    gain: isPaired && pretest !== null && posttest !== null ? posttest - pretest : null,
  };
}

/** How far a class's overall gain can be trusted. */
export interface GainCertainty {
  /** The number of trainees who took both tests, and how many of them started with each form. */
  readonly paired: number;
  readonly startedWith: Readonly<Record<FormResult['form'], number>>;
  /** The 95% confidence interval of the mean gain. Null if the class is too small. */
  readonly interval: { readonly low: number; readonly high: number } | null;
  /** Whether the class is large enough and the interval excludes zero. */
  readonly isClear: boolean;
  /** Whether so many started with the same form that a difference in difficulty could pass for a gain. */
  readonly isUnbalanced: boolean;
}

/** Approximates the 97.5th percentile of Student's t distribution. From 9 degrees of freedom, it is within 0.01. */
const getCriticalT = (degrees: number): number => 1.96 + 2.372 / degrees + 2.823 / degrees ** 2;

export function assessGainCertainty(people: readonly TestResults[]): GainCertainty {
  const both = people.filter(tookBoth);
  const gains = both.map((one) => measureGain([one]).gain ?? 0);
  const [paired, average] = [both.length, mean(gains) ?? 0];
  const withA = both.filter(({ pretest }) => pretest?.form === 'A').length;
  const variance = sum(gains.map((gain) => (gain - average) ** 2)) / (paired - 1);
  const margin = getCriticalT(paired - 1) * Math.sqrt(variance / paired);
  return {
    paired,
    startedWith: { A: withA, B: paired - withA },
    interval: paired < MIN_CLASS_SIZE ? null : { low: average - margin, high: average + margin },
    isClear: paired >= MIN_CLASS_SIZE && Math.abs(average) > margin,
    isUnbalanced: Math.min(withA, paired - withA) < paired / 3,
  };
}
