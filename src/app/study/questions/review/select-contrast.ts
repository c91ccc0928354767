import { type Answer, type ExamQuestion, isCorrectAnswer } from '#exam';

/**
 * A question's incorrect answers that look different from the correct answer in the cluster view. Each key
 * lists an answer's option IDs, separated by spaces, and its value is the name of the group to expand.
 */
export type Contrasts = Readonly<Record<string, string | null>>;

export interface Contrast {
  readonly options: readonly string[];
  /** The name of the group that shows the difference. If null, the cluster view chooses a group. */
  readonly group: string | null;
}

/** Loads a question's contrasts, which are simulated in advance so that the review does not need the engine. */
export async function loadContrasts(id: string): Promise<Contrasts> {
  const all: Readonly<Record<string, Contrasts>> = (await import('./contrasts.json')).default;
  return (Object.hasOwn(all, id) && all[id]) || {};
}

/**
 * Returns the incorrect answer to play beside the correct one: the candidate's own, or an example if the
 * candidate made no mistake. Returns null if the cluster view would show no difference.
 */
export function selectContrast(contrasts: Contrasts, item: ExamQuestion, answer: Answer): Contrast | null {
  const all = Object.entries(contrasts).map(([key, group]) => ({ options: key.split(' '), group }));
  if (answer.length === 0 || isCorrectAnswer(item, answer)) return all[0] ?? null;
  return all.find(({ options }) => includesOptions(item, answer, options)) ?? null;
}

/** Whether an answer contains these options. In an ordering question, the order must match too. */
export const includesOptions = (
  { kind }: ExamQuestion,
  answer: Answer,
  options: readonly string[],
): boolean =>
  options.every((id, place) => (kind === 'sequence' ? answer[place] === id : answer.includes(id)));
