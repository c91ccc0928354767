import type { LevelIndexEntry } from 'virtual:levels';
import type { Exam, ExamObjective, ExamQuestion, QuestionBank } from '#exam';
import { DAY_MS } from '#kernel';
import {
  type AnswerEvent,
  type AnswerHistory,
  type GradedExamSummary,
  listAnswerEvents,
} from './answer-history.ts';
import { recommendNextLevel } from './next-level.ts';
import { getLevelProgress, type Progress } from './progress.ts';
import { RECALL_DAYS } from './review-schedule.ts';
import { findLabForQuestion } from './topic-labs.ts';

/** The thresholds of the method that docs/reference/study-plan.md describes. */
export const READINESS_RULES = {
  recallDays: RECALL_DAYS,
  /** The answers that a rating requires. An objective with fewer questions requires all of them. */
  minAnswers: 5,
  fairScore: 0.65,
  strongScore: 0.8,
  /** A strong rating also requires this many answers, and this fraction of the objective's questions. */
  strongAnswers: 8,
  strongCoverage: 0.5,
} as const;

const RECALL_CREDIT = 0.5;
/** The exam grade of a lab with a bronze medal. */
const COMPLETED_LAB_GRADE = 70;

/** The ratings, in the order in which a trainee should attend to them. */
const RATINGS = ['weak', 'unrated', 'fair', 'strong'] as const;

export type ObjectiveRating = (typeof RATINGS)[number];
export type ReadinessStatus = 'notStarted' | 'insufficient' | 'gaps' | 'progressing' | 'strong';

export interface ReadinessInput {
  readonly bank: QuestionBank;
  /** The course levels in teaching order. */
  readonly levels: readonly Pick<LevelIndexEntry, 'id' | 'course'>[];
  /** The exam objectives that each level covers, by level ID. */
  readonly objectivesByLevel: Readonly<Record<string, readonly string[]>>;
  readonly history: AnswerHistory;
  readonly progress: Progress;
}

export interface QuestionAssessment {
  /** From 0 to 1. */
  readonly credit: number;
  /** Whether the latest answer was incorrect or skipped. */
  readonly isMissed: boolean;
  readonly answeredAt: number;
}

/** The handbook page and the lab to study next. */
export interface Recommendation {
  readonly nextPage: string | null;
  readonly nextLab: string | null;
}

export interface ObjectiveReadiness extends Recommendation {
  readonly objective: ExamObjective;
  readonly rating: ObjectiveRating;
  /** The average credit of the answered questions, or null if there are too few for a rating. */
  readonly score: number | null;
  readonly answered: number;
  readonly questions: number;
  /** The number of further questions to answer before a rating, or before a strong rating, is possible. */
  readonly answersNeeded: number;
  /** The number of questions that were answered correctly after a review and do not have full credit yet. */
  readonly relearning: number;
  readonly labs: readonly string[];
  readonly completedLabs: readonly string[];
  /** The questions that a quiz on this objective should draw from. */
  readonly suggestedFilter: 'unseen' | 'missed' | 'all';
}

export interface ExamReadiness {
  readonly status: ReadinessStatus;
  readonly objectives: readonly ObjectiveReadiness[];
  readonly answered: number;
  readonly questions: number;
  readonly labs: number;
  readonly completedLabs: number;
  readonly lastAnsweredAt: number | null;
  /** The practice exam that covers the most objectives, and its attempts with current questions. */
  readonly practiceExam: Exam | null;
  readonly attempts: readonly GradedExamSummary[];
  /** The objective to work on next, or null if all are strong and have a completed lab. */
  readonly focus: ObjectiveReadiness | null;
}

/**
 * Returns a question's credit, or null if it has no answer. Only a first answer can earn full credit in one
 * step, because every later answer follows a display of the answer key.
 */
export function assessQuestion(events: readonly AnswerEvent[]): QuestionAssessment | null {
  let result = null as QuestionAssessment | null;
  for (const [index, { at, outcome }] of events.entries()) {
    if (outcome === 'revealed') continue;
    const previous = events[index - 1];
    const isRecalled = previous !== undefined && at - previous.at >= READINESS_RULES.recallDays * DAY_MS;
    const gain = previous === undefined ? 1 : isRecalled ? RECALL_CREDIT : 0;
    const isMissed = outcome !== 'correct';
    result = { credit: isMissed ? 0 : Math.min(1, (result?.credit ?? 0) + gain), isMissed, answeredAt: at };
  }
  return result;
}

/** Rates one objective. Only the bank's active questions count. */
export function assessObjective(objective: ExamObjective, input: ReadinessInput): ObjectiveReadiness {
  const { bank, history, progress } = input;
  const questions = bank.items
    .filter((item) => item.objective === objective.id)
    .map((item) => ({ item, result: assessQuestion(listAnswerEvents(history, item.id)) }));
  const results = questions.flatMap(({ result }) => result ?? []);
  const labs = input.levels.filter(({ id }) => input.objectivesByLevel[id]?.includes(objective.id));
  const isCompleted = (id: string) =>
    getLevelProgress(progress, id).wins > 0 ||
    history.exams.some((exam) => (exam.labs[id] ?? 0) >= COMPLETED_LAB_GRADE);
  const labIds = labs.map(({ id }) => id);
  const completedLabs = labIds.filter(isCompleted);
  const rated = rate(results, questions.length);
  const weak = pickFromCommonestTopic(questions.filter(({ result }) => result !== null && result.credit < 1));
  const unanswered = pickFromCommonestTopic(questions.filter(({ result }) => result === null));
  // A strong objective that lacks a lab needs one of its own labs, and the lab of a topic may not be one.
  const lacksOnlyLab = rated.rating === 'strong' && completedLabs.length === 0;
  const recommendation: Recommendation =
    weak === undefined || lacksOnlyLab
      ? {
          nextPage: (weak ?? unanswered)?.reference?.handbook ?? null,
          nextLab: recommendNextLevel(labs, progress) ?? null,
        }
      : recommendForQuestion(weak);
  const hasUnseen = questions.some(({ item }) => listAnswerEvents(history, item.id).length === 0);
  return {
    objective,
    ...rated,
    ...recommendation,
    answered: results.length,
    questions: questions.length,
    relearning: results.filter(({ credit, isMissed }) => credit < 1 && !isMissed).length,
    labs: labIds,
    completedLabs,
    suggestedFilter: hasUnseen ? 'unseen' : results.some(({ isMissed }) => isMissed) ? 'missed' : 'all',
  };
}

function rate(
  results: readonly QuestionAssessment[],
  questions: number,
): Pick<ObjectiveReadiness, 'rating' | 'score' | 'answersNeeded'> {
  const { minAnswers, fairScore, strongScore, strongAnswers, strongCoverage } = READINESS_RULES;
  const answered = results.length;
  const missing = Math.min(minAnswers, questions) - answered;
  if (missing > 0 || answered === 0) return { rating: 'unrated', score: null, answersNeeded: missing };
  const score = results.reduce((sum, { credit }) => sum + credit, 0) / answered;
  const required = Math.max(Math.min(strongAnswers, questions), Math.ceil(questions * strongCoverage));
  const answersNeeded = Math.max(0, required - answered);
  const isStrong = score >= strongScore && answersNeeded === 0;
  return { rating: isStrong ? 'strong' : score >= fairScore ? 'fair' : 'weak', score, answersNeeded };
}

/** Recommends the handbook page and the lab that teach the topic of a missed question. */
export const recommendForQuestion = (item: ExamQuestion): Recommendation => ({
  nextPage: item.reference?.handbook ?? null,
  nextLab: findLabForQuestion(item),
});

/** Returns a question that refers to the handbook page that the most questions refer to. */
function pickFromCommonestTopic(
  questions: readonly { readonly item: ExamQuestion }[],
): ExamQuestion | undefined {
  const items = questions
    .map(({ item }) => item)
    .filter(({ reference }) => reference?.handbook !== undefined);
  const countOf = ({ reference }: ExamQuestion) =>
    items.filter((other) => other.reference?.handbook === reference?.handbook).length;
  return items.toSorted((a, b) => countOf(b) - countOf(a))[0];
}

/** Assesses the objectives of a certification exam, such as `70-284`. */
export function assessReadiness(certification: string, input: ReadinessInput): ExamReadiness {
  const { bank, history } = input;
  const objectives = bank.objectives
    .filter(({ exam }) => exam === certification)
    .map((objective) => assessObjective(objective, input));
  const ids = objectives.map(({ objective }) => objective.id);
  const practiceExam = findPracticeExam(bank.exams, ids);
  const active = new Set(bank.items.map(({ id }) => id));
  const attempts = history.exams.filter(
    ({ exam, questions }) =>
      exam === practiceExam?.id && questions.filter((id) => active.has(id)).length > questions.length / 2,
  );
  const times = bank.items
    .filter(({ objective }) => ids.includes(objective))
    .flatMap(({ id }) => assessQuestion(listAnswerEvents(history, id))?.answeredAt ?? []);
  const focus = objectives.filter(needsWork).toSorted(byUrgency)[0] ?? null;
  const isConfirmed = focus === null && attempts.at(-1)?.isPassed === true;
  return {
    status: times.length === 0 ? 'notStarted' : isConfirmed ? 'strong' : getOpenStatus(objectives),
    objectives,
    answered: times.length,
    questions: objectives.reduce((sum, { questions }) => sum + questions, 0),
    labs: new Set(objectives.flatMap(({ labs }) => labs)).size,
    completedLabs: new Set(objectives.flatMap(({ completedLabs }) => completedLabs)).size,
    lastAnsweredAt: times.length === 0 ? null : Math.max(...times),
    practiceExam,
    attempts,
    focus,
  };
}

function findPracticeExam(exams: readonly Exam[], objectives: readonly string[]): Exam | null {
  const overlap = ({ tasks }: Exam) =>
    objectives.filter((id) => tasks.some(({ objective }) => objective === id)).length;
  return exams.filter((exam) => overlap(exam) > 0).toSorted((a, b) => overlap(b) - overlap(a))[0] ?? null;
}

const needsWork = ({ rating, labs, completedLabs }: ObjectiveReadiness): boolean =>
  rating !== 'strong' || (labs.length > 0 && completedLabs.length === 0);

const byUrgency = (a: ObjectiveReadiness, b: ObjectiveReadiness): number =>
  RATINGS.indexOf(a.rating) - RATINGS.indexOf(b.rating) || (a.score ?? 0) - (b.score ?? 0);

function getOpenStatus(objectives: readonly ObjectiveReadiness[]): ReadinessStatus {
  if (objectives.some(({ rating }) => rating === 'weak')) return 'gaps';
  return objectives.some(({ rating }) => rating === 'unrated') ? 'insufficient' : 'progressing';
}
