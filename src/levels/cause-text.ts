import type { CauseSetup } from '#domain';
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

/** Matches a hint step that consists of `{fixes}`, `{fixes:ROLE}` or `{fixes:FAULT}`. */
export const FIXES_PLACEHOLDER = /^\{fixes(?::([^}]*))?\}$/;

/** Adapts a level's text in every language to the causes of one run. */
export function applyCausesToTexts(
  texts: Readonly<Record<string, LevelText>>,
  causes: readonly CauseSetup[] = [],
): Readonly<Record<string, LevelText>> {
  return Object.fromEntries(
    Object.entries(texts).map(([language, text]) => [
      language,
      expandFixes(addSummaries(text, causes), causes),
    ]),
  );
}

/** Gives each cause whose ID differs from its variant's the variant's description as its default summary. */
function addSummaries(text: LevelText, causes: readonly CauseSetup[]): LevelText {
  const added = causes.flatMap(({ id, for: variant = id }) => {
    const summary = text.causes?.[id]?.summary ?? text.twists?.[variant];
    if (variant === id || summary === undefined) return [];
    const described = { fix: [], ...text.causes?.[id], summary };
    return [[id, described] as const];
  });
  return added.length === 0 ? text : { ...text, causes: { ...text.causes, ...Object.fromEntries(added) } };
}

/** Returns the hint steps for a cause: its summary, followed by its fix. Empty if the cause has no fix. */
function listFixHintSteps(text: LevelText, causeId: string): readonly string[] {
  const { summary, fix } = getCauseText(text, causeId);
  return summary === null || fix.length === 0 ? fix : [summary, ...fix];
}

function expandFixes(text: LevelText, causes: readonly CauseSetup[]): LevelText {
  const expand = (step: string): readonly string[] => {
    const [placeholder, filter] = FIXES_PLACEHOLDER.exec(step) ?? [];
    if (placeholder === undefined) return [step];
    return causes
      .filter(({ role, fault }) => filter === undefined || role === filter || fault === `fault:${filter}`)
      .flatMap(({ id }) => listFixHintSteps(text, id));
  };
  return mapHintSteps(text, (steps) => steps.flatMap(expand));
}

/** Changes every hint that is written as a list of steps. */
function mapHintSteps(text: LevelText, change: (steps: readonly string[]) => string[]): LevelText {
  const objectives = Object.entries(text.objectives).map(([id, objective]) => [
    id,
    { ...objective, hints: objective.hints.map((hint) => (typeof hint === 'string' ? hint : change(hint))) },
  ]);
  return { ...text, objectives: Object.fromEntries(objectives) };
}

/** Removes the hint steps for causes that have not occurred yet, so that a hint cannot announce a failure. */
export function withoutPendingFixes(text: LevelText, pendingCauseIds: readonly string[]): LevelText {
  const pending = pendingCauseIds.map((id) => listFixHintSteps(text, id)).filter(({ length }) => length > 0);
  return pending.length === 0
    ? text
    : mapHintSteps(text, (steps) => pending.reduce<string[]>(removeSequence, [...steps]));
}

/** Removes the last occurrence of a sequence. An earlier cause can have the same steps. */
function removeSequence(steps: string[], sequence: readonly string[]): string[] {
  const start = steps.findLastIndex((_, index) =>
    sequence.every((step, offset) => steps[index + offset] === step),
  );
  return start < 0 ? steps : steps.toSpliced(start, sequence.length);
}
