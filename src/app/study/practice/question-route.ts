import type { Answer } from '#exam';
import type { Route } from '../../platform/routes/route.ts';

/**
 * A practice question's state. It is stored in the URL so that it survives a reload or a visit to the
 * exercise.
 */
export interface QuestionRouteState {
  readonly id: string;
  /** Determines the order of the options. Null until a seed has been drawn. */
  readonly seed: number | null;
  /** Empty until the question is answered. */
  readonly answer: Answer;
  /** The ID of the objective, certification exam or module being practiced, or null for all questions. */
  readonly scope: string | null;
}

/** The first path segment of a practice question URL. It must not be used as an exam ID. */
const PATH_PREFIX = 'question';
/** A placeholder for a missing value. It is not a valid option ID. */
const NONE = '_';

export const questionRoute = ({ id, seed, answer, scope }: QuestionRouteState): Route => ({
  screen: 'practice',
  path: [
    PATH_PREFIX,
    id,
    String(seed ?? NONE),
    answer.length === 0 ? NONE : answer.join('.'),
    ...(scope === null ? [] : [scope]),
  ],
});

/** Whether a path leads to a practice question or the overview (an empty path), rather than to an exam. */
export const isQuestionPath = ([prefix = PATH_PREFIX]: readonly string[]): boolean => prefix === PATH_PREFIX;

/** Parses a question's state from a route path. Returns null if the path does not identify a question. */
export function parseQuestionPath(path: readonly string[]): QuestionRouteState | null {
  const [prefix, id, seed = NONE, answer = NONE, scope = null] = path as readonly (string | undefined)[];
  if (prefix !== PATH_PREFIX || id === undefined) return null;
  return {
    id,
    seed: /^\d{1,10}$/.test(seed) ? Number(seed) : null,
    answer: answer === NONE ? [] : answer.split('.'),
    scope,
  };
}
