import type { Answer } from '#exam';
import type { Route } from '../routes/route.ts';

/** A question as its address tells it: a reload, or who comes back from its room, finds it as it was. */
export interface Asked {
  readonly id: string;
  /** Decides the order of the options; null: not drawn yet. */
  readonly seed: number | null;
  /** Empty before it is answered. */
  readonly answer: Answer;
  /** What is being practised; null: everything. */
  readonly objective: string | null;
}

/** What the path begins with; no exam is called so. */
const WORD = 'question';
/** Stands for what is not there yet; no option is called so. */
const NONE = '_';

/** The address of a question. */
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

/** Whether an address is one of questions, and not of an exam. */
export const isOfQuestions = ([word = WORD]: readonly string[]): boolean => word === WORD;

/** The question of an address; null where it tells of none. */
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
