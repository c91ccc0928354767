import { z } from 'zod';
import {
  type Answer,
  type ExamEvidence,
  type ExamQuestion,
  isCorrectAnswer,
  listWithdrawnTasks,
} from '#exam';
import { DAY_MS, isRecord } from '#kernel';
import { type CrossTabStore, openCrossTabStore } from '../store/cross-tab-store.ts';
import type { KeyValueStore } from '../store/key-value-store.ts';

/** A wall-clock time in ms, within the range of `Date`. */
const timestamp = z.number().min(0).max(8.64e15);

const eventSchema = z.object({
  at: timestamp,
  /** `revealed` means that the answer key was displayed without a new answer, as in a reopened review. */
  outcome: z.enum(['correct', 'incorrect', 'skipped', 'revealed']),
});

const examSummarySchema = z.object({
  exam: z.string(),
  finishedAt: timestamp,
  points: z.number().min(0).max(1000),
  isPassed: z.boolean(),
  questions: z.array(z.string()),
  /** Each lab's grade from 0 to 100, by level ID. */
  labs: z.record(z.string(), z.number()),
});

export type AnswerEvent = z.output<typeof eventSchema>;
export type AnswerGrade = Exclude<AnswerEvent['outcome'], 'revealed'>;
export type GradedExamSummary = z.output<typeof examSummarySchema>;

/** The evidence for readiness. Unlike a review card, it shows when each answer was given. */
export interface AnswerHistory {
  readonly version: 1;
  /** Each question's events, oldest first, by question ID. */
  readonly questions: Readonly<Record<string, readonly AnswerEvent[]>>;
  /** The graded exams, oldest first. */
  readonly exams: readonly GradedExamSummary[];
}

export const ANSWER_HISTORY_KEY = 'study:history';

/** Displaying an answer key again within this time is not recorded, so that reloads add no events. */
const REVEAL_INTERVAL_MS = 3_600_000;

export const openAnswerHistory = (storage: KeyValueStore): Promise<CrossTabStore<AnswerHistory>> =>
  openCrossTabStore(storage, ANSWER_HISTORY_KEY, parseAnswerHistory);

/** Parses a stored or imported history, discarding invalid entries. */
export function parseAnswerHistory(value: unknown): AnswerHistory {
  const { questions, exams } = isRecord(value) ? value : {};
  const entries = Object.entries(isRecord(questions) ? questions : {}).map(
    ([id, events]) => [id, sortDistinct(parseList(eventSchema, events), ({ at }) => at)] as const,
  );
  return {
    version: 1,
    questions: Object.fromEntries(entries),
    exams: sortDistinct(parseList(examSummarySchema, exams), ({ finishedAt }) => finishedAt),
  };
}

const parseList = <T>(schema: z.ZodType<T>, value: unknown): readonly T[] =>
  Array.isArray(value) ? value.flatMap((entry) => schema.safeParse(entry).data ?? []) : [];

/** Sorts entries by time. If several have the same time, only the last one is kept. */
const sortDistinct = <T>(entries: readonly T[], timeOf: (entry: T) => number): readonly T[] =>
  [...new Map(entries.map((entry) => [timeOf(entry), entry])).values()].sort((a, b) => timeOf(a) - timeOf(b));

/** Returns a question's events. Earlier releases stored a blank exam question as skipped, even if it was never opened. */
export function listAnswerEvents({ questions, exams }: AnswerHistory, id: string): readonly AnswerEvent[] {
  const isBlankExamQuestion = ({ outcome, at }: AnswerEvent) =>
    outcome === 'skipped' && exams.some(({ finishedAt }) => finishedAt === at);
  const events = (Object.hasOwn(questions, id) && questions[id]) || [];
  return events.map((event) => (isBlankExamQuestion(event) ? { ...event, outcome: 'revealed' } : event));
}

/** Clocks on different computers can disagree by this much. */
const CLOCK_TOLERANCE_MS = DAY_MS;

/** Removes entries from the future, which would otherwise always count as the latest evidence. */
export function dropFutureEntries({ questions, exams }: AnswerHistory, now: number): AnswerHistory {
  const limit = now + CLOCK_TOLERANCE_MS;
  const past = Object.entries(questions).map(([id, events]) => [id, events.filter(({ at }) => at <= limit)]);
  return {
    version: 1,
    questions: Object.fromEntries(past),
    exams: exams.filter(({ finishedAt }) => finishedAt <= limit),
  };
}

/** Combines two histories. Merging the same history twice has no further effect. */
export function mergeAnswerHistories(mine: AnswerHistory, theirs: AnswerHistory): AnswerHistory {
  const merged = Object.entries(theirs.questions).map(([id, events]) => [
    id,
    sortDistinct([...listAnswerEvents(mine, id), ...events], ({ at }) => at),
  ]);
  return {
    version: 1,
    questions: { ...mine.questions, ...Object.fromEntries(merged) },
    exams: sortDistinct([...mine.exams, ...theirs.exams], ({ finishedAt }) => finishedAt),
  };
}

export function getAnswerGrade(item: ExamQuestion, answer: Answer): AnswerGrade {
  if (answer.length === 0) return 'skipped';
  return isCorrectAnswer(item, answer) ? 'correct' : 'incorrect';
}

/** Appends an event. It stays the latest one even if the clock has been set back. */
export function recordAnswerEvent(
  history: AnswerHistory,
  id: string,
  outcome: AnswerEvent['outcome'],
  now: number,
): AnswerHistory {
  const events = listAnswerEvents(history, id);
  const at = Math.max(now, (events.at(-1)?.at ?? 0) + 1);
  return { ...history, questions: { ...history.questions, [id]: [...events, { at, outcome }] } };
}

/** Records that the answer keys of some questions are on display. */
export function recordRevealedKeys(
  history: AnswerHistory,
  ids: readonly string[],
  now: number,
): AnswerHistory {
  return ids
    .filter((id) => now - (listAnswerEvents(history, id).at(-1)?.at ?? 0) >= REVEAL_INTERVAL_MS)
    .reduce((before, id) => recordAnswerEvent(before, id, 'revealed', now), history);
}

/**
 * Records an exam whose review is on display. Recording it again replaces its answers and its result. A blank
 * question gets no event: the candidate might not have opened it, and the review shows its key only on request.
 */
export function recordExamReview(
  history: AnswerHistory,
  evidence: ExamEvidence,
  items: readonly ExamQuestion[],
  now: number,
): AnswerHistory {
  // The pretest and posttest do not count as practice.
  if (items.some(({ form }) => form !== undefined)) return history;
  const { exam, finishedAt, result, sitting } = evidence;
  const withdrawn = listWithdrawnTasks(evidence);
  const asked = sitting.tasks.flatMap((task) => {
    const item = items.find(({ id }) => id === task.id);
    return task.kind === 'item' && item !== undefined ? [{ item, answer: task.answer }] : [];
  });
  const answers = asked
    .filter(({ answer }) => answer.length > 0)
    .map(({ item, answer }) => {
      const outcome = withdrawn.includes(item.id) ? 'revealed' : getAnswerGrade(item, answer);
      return [item.id, [{ at: finishedAt, outcome }]] as const;
    });
  const questions = asked.map(({ item }) => item.id);
  const { points, isPassed, rooms: labs } = result;
  const merged = mergeAnswerHistories(history, {
    version: 1,
    questions: Object.fromEntries(answers),
    exams: [{ exam: exam.id, finishedAt, points, isPassed, questions, labs }],
  });
  return recordRevealedKeys(
    merged,
    answers.map(([id]) => id),
    now,
  );
}
