import { hashOf } from '#kernel';
import { type CompiledLevel, getCauseText } from '#levels';
import { getLevelActivity } from './activities.ts';

/** The number of the first hint that gives the answer, from 1, by objective ID. */
export type AnswerHints = Readonly<Record<string, number>>;

/**
 * Finds the hints of a session's level that state a root cause or its fix. If a case has none, its author wrote
 * the answers in their own words, so the last hint of every objective counts.
 */
export function findAnswerHints(level: CompiledLevel): AnswerHints {
  if (!getLevelActivity(level).hasDiagnosis) return {};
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

/** Keys are stored in SCORM suspend data and sent with every heartbeat, so they are short. */
const ANSWER_KEY_LENGTH = 6;

/**
 * Returns opaque keys for what the answer hints of a session's level reveal: each root cause, and each report that
 * describes it. Two seeds share a key if the answer to one is also an answer to the other.
 */
export function listAnswerKeys({ setup }: CompiledLevel): readonly string[] {
  const roots = setup.causes?.filter(({ role }) => role === 'root') ?? [];
  const answers = roots.flatMap(({ id, kind, components }) => [
    id,
    ...components.map((name) => `${kind} ${name}`),
  ]);
  return answers.map((answer) => hashOf(answer).slice(0, ANSWER_KEY_LENGTH));
}

/** Whether the answer to a session's level is among those that the trainee has opened with any seed. */
export const isAnswerKnown = (level: CompiledLevel, seenAnswers: readonly string[] = []): boolean =>
  listAnswerKeys(level).some((key) => seenAnswers.includes(key));

/** Combines lists of answer keys. Returns undefined if there are none, which keeps stored records small. */
export function mergeAnswerKeys(...lists: readonly (readonly string[] | undefined)[]): string[] | undefined {
  const keys = [...new Set(lists.flatMap((list) => list ?? []))];
  return keys.length === 0 ? undefined : keys;
}
