import type { LevelText } from './text-schema.ts';

/** The text for one cause of a case. */
export interface CauseText {
  /** What was wrong, in one sentence. Null if the level does not describe the cause. */
  readonly summary: string | null;
  /** The steps that fix the cause. Empty if the cause needs no repair. */
  readonly fix: readonly string[];
  readonly takeaway: string | null;
  /** A question that guides the trainee toward the cause without naming it. */
  readonly question: string | null;
}

/** Returns the text for a cause. The summary defaults to the description of the cause's variant. */
export function getCauseText({ causes = {}, twists = {} }: LevelText, causeId: string): CauseText {
  const text = Object.hasOwn(causes, causeId) ? causes[causeId] : undefined;
  const variant = Object.hasOwn(twists, causeId) ? twists[causeId] : undefined;
  return {
    summary: text?.summary ?? variant ?? null,
    fix: text?.fix ?? [],
    takeaway: text?.takeaway ?? null,
    question: text?.question ?? null,
  };
}
