import { type Card, createEmptyCard, fsrs, Rating, State } from 'ts-fsrs';
import type { ExamQuestion } from '#exam';
import { DAY_MS, isRecord } from '#kernel';

/** The trainee's spaced-repetition cards, one for each question or level that they have attempted. */
export interface ReviewSchedule {
  readonly version: 1;
  readonly cards: Readonly<Record<string, Card>>;
}

/** The days without seeing a question's answer key after which a correct answer earns credit again. */
export const RECALL_DAYS = 3;

/** A missed question is repeated within minutes. A level takes too long, so it waits for days. */
const schedulers = { question: fsrs(), level: fsrs({ enable_short_term: false }) };

/**
 * Parses a stored schedule from any release or source. A question with an unrecoverable card is treated as
 * new.
 */
export function parseReviewSchedule(value: unknown): ReviewSchedule {
  const cards = isRecord(value) && isRecord(value['cards']) ? value['cards'] : {};
  const recoverable = Object.entries(cards).filter(
    ([, card]) =>
      isRecord(card) && (Number.isFinite(card['reps']) || Number.isFinite(timeOf(card['due'] as Date))),
  );
  return {
    version: 1,
    cards: Object.fromEntries(recoverable.map(([id, card]) => [id, repaired(card as Card)])),
  };
}

/** Returns a level's key in the review schedule. The prefix separates it from question IDs. */
export const levelReviewKey = (levelId: string): string => `level:${levelId}`;

/** Returns a card's date in ms, or NaN if it is absent. A stored date is a string. */
export const timeOf = (date: Date | null | undefined): number => new Date(date ?? Number.NaN).getTime();

/**
 * Returns a valid card unchanged and resets a corrupt one, keeping its due date and answer counts. A card
 * answered after the clock was set back may have been stored with NaN, which JSON turns into null.
 */
function repaired(card: Card): Card {
  const { stability, difficulty, reps, lapses, scheduled_days, learning_steps, state } = card;
  const hasNumbers = [stability, difficulty, reps, lapses, scheduled_days, learning_steps].every(
    Number.isFinite,
  );
  const hasMemory = stability > 0 && difficulty > 0 && Number.isFinite(timeOf(card.last_review));
  const hasState = Object.values(State).includes(state);
  if (hasNumbers && hasMemory && hasState && Number.isFinite(timeOf(card.due))) return card;
  const count = (value: number) => (Number.isFinite(value) ? value : 0);
  return {
    ...createEmptyCard(new Date(timeOf(card.due) || 0)),
    reps: count(reps),
    lapses: count(lapses),
  };
}

/**
 * Records an answer. A wrong answer makes the card due soon, and each correct answer lengthens the interval.
 */
export function recordReview(
  reviews: ReviewSchedule,
  id: string,
  isCorrect: boolean,
  now: Date,
  kind: keyof typeof schedulers = 'question',
): ReviewSchedule {
  const stored: Card = reviews.cards[id] ?? createEmptyCard(now);
  // FSRS is undefined for negative elapsed time. If the clock was set back, no time has elapsed.
  const before = timeOf(stored.last_review) > now.getTime() ? { ...stored, last_review: now } : stored;
  const { card } = schedulers[kind].next(before, now, isCorrect ? Rating.Good : Rating.Again);
  // An earlier review would show the key again, and so restart the break that readiness requires.
  const earliest = now.getTime() + (isCorrect && kind === 'question' ? RECALL_DAYS * DAY_MS : 0);
  const due = new Date(Math.max(timeOf(card.due), earliest));
  return { version: 1, cards: { ...reviews.cards, [id]: { ...card, due } } };
}

/** Makes a question due without counting an answer. A question that is already scheduled keeps its date. */
export const queueForReview = (reviews: ReviewSchedule, id: string, now: Date): ReviewSchedule => ({
  version: 1,
  cards: { ...reviews.cards, [id]: reviews.cards[id] ?? createEmptyCard(now) },
});

/** Whether a question has been answered, and not only queued. */
export const isReviewed = ({ cards }: ReviewSchedule, id: string): boolean => (cards[id]?.reps ?? 0) > 0;

/** Questions that are due for review or new (`fresh`). `known` counts answered ones that are not due yet. */
export interface ReviewQueue<Question = ExamQuestion> {
  readonly due: readonly Question[];
  readonly fresh: readonly Question[];
  readonly known: number;
}

/**
 * Returns the due questions, most overdue first, and the new questions in the given order. A question without
 * a card is due if it is the successor of a retired question that is due.
 */
export function getReviewQueue<Question extends Pick<ExamQuestion, 'id'>>(
  questions: readonly Question[],
  { cards }: ReviewSchedule,
  now: Date,
  successors: Readonly<Record<string, string>> = {},
): ReviewQueue<Question> {
  const inherited = new Map<string, number>();
  for (const [retired, successor] of Object.entries(successors)) {
    const at = timeOf(cards[retired]?.due);
    if (at <= (inherited.get(successor) ?? now.getTime())) inherited.set(successor, at);
  }
  const dueOf = ({ id }: Question) => (cards[id] ? timeOf(cards[id].due) : (inherited.get(id) ?? 0));
  const isScheduled = ({ id }: Question) => cards[id] !== undefined || inherited.has(id);
  const scheduled = questions.filter(isScheduled);
  const due = scheduled
    .filter((item) => dueOf(item) <= now.getTime())
    .toSorted((a, b) => dueOf(a) - dueOf(b));
  return { due, fresh: questions.filter((item) => !isScheduled(item)), known: scheduled.length - due.length };
}

/** Combines two schedules. If both have a card, the more recently reviewed one is kept. */
export function mergeReviewSchedules(mine: ReviewSchedule, theirs: ReviewSchedule): ReviewSchedule {
  const newer = Object.entries(theirs.cards).filter(
    ([id, card]) => (timeOf(card.last_review) || 0) > (timeOf(mine.cards[id]?.last_review) || -1),
  );
  return { version: 1, cards: { ...mine.cards, ...Object.fromEntries(newer) } };
}
