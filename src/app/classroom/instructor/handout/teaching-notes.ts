import type { HandoutLevel } from '#api';
import { describeClue, formatPortLabel, translateFor } from '#content';
import type { CauseRole, Clue } from '#domain';
import { t, translate } from '#i18n';
import { getCauseText, type LevelText } from '#levels';
import { type CommonMistake, describeStep } from './common-mistakes.ts';

export interface CauseNote {
  readonly id: string;
  readonly role: CauseRole | null;
  readonly summary: string;
  readonly clues: readonly string[];
  readonly fix: readonly string[];
  readonly takeaway: string | null;
}

/** Causes from which each run selects `draw`, or that occur in every run if `draw` is null. */
export interface CauseGroup {
  readonly draw: number | null;
  readonly variants: number;
  readonly causes: readonly CauseNote[];
}

export interface DiscussionQuestion {
  readonly prompt: 'lesson' | 'cause' | 'objective' | 'mistake';
  /** The statement, cause, objective or action that the question is about. */
  readonly subject: string;
  readonly answer: string;
}

const PLACEHOLDER_STEP = /^\{(?:fixes(?::[^}]*)?|twists)\}$/;

/** Returns each objective's step-by-step hint. A null step stands for the fixes that the run's causes need. */
export function listSolutionSteps({ objectives }: HandoutLevel, text: LevelText) {
  return objectives.map(({ id }) => ({
    id,
    title: text.objectives[id]?.title ?? id,
    steps: [text.objectives[id]?.hints.at(-1) ?? []]
      .flat()
      .map((step) => (PLACEHOLDER_STEP.test(step) ? null : step))
      .filter((step, index, steps) => step !== null || steps[index - 1] !== null),
  }));
}

function describeDeclaredClue({ setup }: HandoutLevel, clue: Clue): string {
  const text =
    clue.kind === 'event' || clue.kind === 'clusterLog'
      ? t(`handout:causes.${clue.kind}`, {
          id: 'id' in clue ? clue.id : '',
          computer: clue.computer ?? t('handout:role.node'),
        })
      : describeClue(
          { ...clue, ...('name' in clue && { name: formatPortLabel(clue.name, translate) }), cause: '' },
          translateFor(setup, translate),
          String,
        );
  return text.replace(/\{(hit|survivor)\}/g, (_, role: 'hit' | 'survivor') => t(`handout:role.${role}`));
}

/** Lists the causes and variants of a level, grouped by the pool from which a run selects them. */
export function listCauseGroups(level: HandoutLevel, text: LevelText): readonly CauseGroup[] {
  const listCauses = (variant: string | undefined): readonly CauseNote[] => {
    const causes = (level.setup.causes ?? []).filter((cause) => cause.for === variant);
    const entries = causes.length === 0 && variant !== undefined ? [{ id: variant, role: null }] : causes;
    const hasWrittenFix = entries.some(({ id }) => getCauseText(text, id).fix.length > 0);
    return entries.flatMap(({ id, role }) => {
      const { summary, fix, takeaway } = getCauseText(text, id);
      const description = summary ?? (variant === undefined ? undefined : text.twists?.[variant]);
      if (description === undefined && fix.length === 0) return [];
      const steps = level.reference.filter((step) => variant !== undefined && step.for === variant);
      const clues = [...new Set((level.clues?.[id] ?? []).map((clue) => describeDeclaredClue(level, clue)))];
      return {
        id,
        role,
        summary: description ?? id,
        clues,
        fix: hasWrittenFix ? fix : steps.map(describeStep),
        takeaway,
      };
    });
  };
  return [
    { draw: null, variants: 0, causes: listCauses(undefined) },
    ...(level.twists ?? []).map(({ draw, from }) => ({
      draw,
      variants: from.length,
      causes: from.flatMap(({ id }) => listCauses(id)),
    })),
  ].filter(({ causes }) => causes.length > 0);
}

/** The end of a sentence. Abbreviations such as "z. B." and "e.g." do not end one. */
const SENTENCE_END = /(?<=[.!?])(?<!\b(?:z|z\. B|d|d\. h|bzw|ca|e\.g|i\.e)\.)\s+(?=\p{Lu})/u;

/** The maximum number of questions with the same prompt, other than those about lessons. */
const MAX_PER_PROMPT = 3;

/**
 * Derives discussion questions from a level. A lesson's first sentence is the statement to discuss, and the
 * rest is the answer. Lessons that consist of one sentence are returned as `takeaways`.
 */
export function listDiscussionQuestions(
  level: HandoutLevel,
  text: LevelText,
  mistakes: readonly CommonMistake[],
): { readonly questions: readonly DiscussionQuestion[]; readonly takeaways: readonly string[] } {
  const ask = (prompt: DiscussionQuestion['prompt'], pairs: readonly (readonly [unknown, unknown])[]) =>
    pairs.flatMap(([subject, answer]) =>
      subject && answer ? [{ prompt, subject: String(subject), answer: String(answer) }] : [],
    );
  const lessons = text.lessons.map((lesson) => lesson.split(SENTENCE_END));
  // The hints for these objectives only explain how to wait.
  const tasks = level.setup.objectives.filter(
    ({ predicate: { kind } }) => kind !== 'faultSurvived' && kind !== 'shiftOver',
  );
  const approachOf = (id: string) =>
    [text.objectives[id]?.hints[1] ?? []].flat().filter((step) => !PLACEHOLDER_STEP.test(step));
  const causes = listCauseGroups(level, text).flatMap((group) => group.causes);
  const simplest = mistakes.toSorted((a, b) => a.actions.join().length - b.actions.join().length);
  const explained = mistakes.filter(({ explanation }) => explanation !== null);
  // Without the author's explanations, one mistake is enough, because the notes list them all.
  const example =
    mistakes.find(({ reason }) => reason?.source === 'written') ??
    simplest.find(({ actions }) => actions.length > 0);
  return {
    questions: [
      ...[
        ask(
          'objective',
          tasks.map(({ id }) => [text.objectives[id]?.title, approachOf(id).join(' ')]),
        ),
        ask(
          'cause',
          causes.map(({ summary, takeaway }) => [summary, takeaway]),
        ),
        ask(
          'mistake',
          (explained.length > 0 ? explained : [example ?? []].flat()).map((one) => [
            one.actions.join(' '),
            one.explanation ??
              [one.reason?.source === 'written' && one.reason.text, one.consequence]
                .filter(Boolean)
                .join(' '),
          ]),
        ),
      ].flatMap((questions) => questions.slice(0, MAX_PER_PROMPT)),
      ...ask(
        'lesson',
        lessons.map(([first, ...rest]) => [first, rest.join(' ')]),
      ),
    ],
    takeaways: lessons.filter(({ length }) => length === 1).flat(),
  };
}
