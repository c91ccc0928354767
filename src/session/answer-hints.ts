import { type CompiledLevel, getCauseText } from '#levels';

/** The number of the first hint that gives the answer, from 1, by objective ID. */
export type AnswerHints = Readonly<Record<string, number>>;

/** Whether a level is a case, which ends with a diagnosis. */
export const isCase = ({ setup }: Pick<CompiledLevel, 'setup'>): boolean => setup.causes !== undefined;

/**
 * Finds the hints of a session's level that state a root cause or its fix. If a case has none, its author wrote
 * the answers in their own words, so the last hint of every objective counts.
 */
export function findAnswerHints(level: CompiledLevel): AnswerHints {
  if (!isCase(level)) return {};
  const roots = level.setup.causes?.filter(({ role }) => role === 'root') ?? [];
  const found = Object.values(level.texts).flatMap((text) => {
    const answers = roots
      .map(({ id }) => getCauseText(text, id))
      .map(({ summary, fix }) => summary ?? fix[0]);
    return Object.entries(text.objectives).flatMap(([id, { hints }]) => {
      const index = hints.findIndex((hint) => [hint].flat().some((step) => answers.includes(step)));
      return index < 0 ? [] : [[id, index + 1] as const];
    });
  });
  const last = level.objectives.flatMap(({ id, hints }) => (hints > 0 ? [[id, hints] as const] : []));
  return Object.fromEntries(found.length > 0 ? found : last);
}

/** @param shown the number of revealed hints, by objective ID */
export const hasSeenAnswerHint = (level: CompiledLevel, shown: Readonly<Record<string, number>>): boolean =>
  Object.entries(findAnswerHints(level)).some(([id, number]) => (shown[id] ?? 0) >= number);
