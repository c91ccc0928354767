import type { Answer } from '#exam';
import type { Route } from '../routes/route.ts';

/**
 * A practice question's state. It is stored in the URL so that it survives a reload or a visit to the
 * sandbox.
 */
export interface Asked {
  readonly id: string;
  /** Determines the order of the options. Null until a seed has been drawn. */
  readonly seed: number | null;
  /** Empty until the question is answered. */
  readonly answer: Answer;
  /** The exam objective being practiced, or null for all objectives. */
  readonly objective: string | null;
}

/** The first path segment. It must not be used as an exam ID. */
const WORD = 'question';
/** A placeholder for a missing value. It is not a valid option ID. */
const NONE = '_';

export const routeOfAsked = ({ id, seed, answer, objective }: Asked): Route => ({
  screen: 'practice',
  path: [
    WORD,
    id,
    String(seed ?? NONE),
    answer.length === 0 ? NONE : answer.join('.'),
    ...(objective === null ? [] : [objective]),
  ],
});

/** Whether a path leads to practice questions rather than to an exam. */
export const isOfQuestions = ([word = WORD]: readonly string[]): boolean => word === WORD;

/** Returns null if the path does not identify a question. */
export function askedIn(path: readonly string[]): Asked | null {
  const [word, id, seed = NONE, answer = NONE, objective = null] = path as readonly (string | undefined)[];
  if (word !== WORD || id === undefined) return null;
  return {
    id,
    seed: /^\d{1,10}$/.test(seed) ? Number(seed) : null,
    answer: answer === NONE ? [] : answer.split('.'),
    objective,
  };
}
