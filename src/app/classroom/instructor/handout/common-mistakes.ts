import type { HandoutLevel } from '#api';
import { describeCommand } from '#content';
import { formatNumber, i18n, t, translate } from '#i18n';
import type { CompiledScriptStep, FaultyRun, LevelText, ScriptedMistake } from '#levels';
import { getBill, getLevelActivity } from '#session';
import { formatDollars } from '../../../shell/design-scores-text.ts';
import type { WrittenMistake } from './written-notes.ts';

/** A mistake that trainees make, and its consequence. */
export interface CommonMistake {
  readonly id: string;
  /** The description of the only variant in which the mistake is possible. */
  readonly variant: string | null;
  /** How the run differs from the solution, in the author's words or as a sentence for each kind of difference. */
  readonly actions: readonly string[];
  readonly consequence: string;
  /** The level author's explanation, in the language of the level. */
  readonly explanation: string | null;
  /** The reasoning from the written notes, or else what the trainee's debrief says about the run. */
  readonly reason: { readonly source: 'written' | 'debrief'; readonly text: string } | null;
}

const MAX_LISTED_STEPS = 3;
const MAX_ADDED_STEPS = 8;

/** Describes a script step. A name that is known only during a run is replaced with its role. */
export function describeStep({ command }: CompiledScriptStep): string {
  const text = JSON.stringify(command).replace(/\{(hit|survivor)\}/g, (_, role: 'hit' | 'survivor') =>
    t(`handout:role.${role}`),
  );
  return describeCommand(JSON.parse(text), translate);
}

/** Removes one item from `items` for each item in `others` that has the same key. */
function subtract<T>(items: readonly T[], others: readonly T[], keyOf: (item: T) => string): readonly T[] {
  const remaining = others.map(keyOf);
  return items.filter((item) => {
    const index = remaining.indexOf(keyOf(item));
    if (index >= 0) remaining.splice(index, 1);
    return index < 0;
  });
}

const joinWithAnd = (items: readonly string[]): string => new Intl.ListFormat(i18n.language).format(items);

function listSteps(steps: readonly CompiledScriptStep[]): string {
  const names = [...new Set(steps.map(describeStep))];
  const count = names.length - MAX_LISTED_STEPS;
  const shown = names.slice(0, MAX_LISTED_STEPS).map((text) => t('handout:quoted', { text }));
  return joinWithAnd([...shown, ...(count > 0 ? [t('handout:mistakes.more', { count })] : [])]);
}

/** Compares a mistake's script with the solution. */
function describeActions({ reference }: HandoutLevel, mistake: ScriptedMistake): readonly string[] {
  const applies = (step: CompiledScriptStep) => step.for === undefined || step.for === mistake.for;
  const [solution, script] = [reference.filter(applies), mistake.script.filter(applies)];
  const commandOf = ({ command }: CompiledScriptStep) => JSON.stringify(command);
  const timedCommandOf = (step: CompiledScriptStep) =>
    [commandOf(step), step.waitMs, step.untilObjective, step.untilFault].join();
  const [omitted, added] = [subtract(solution, script, commandOf), subtract(script, solution, commandOf)];
  const isVariation = (step: CompiledScriptStep) =>
    solution.some((one) => describeStep(one) === describeStep(step) && commandOf(one) !== commandOf(step));
  const differences = {
    extra: added.filter((step) => !isVariation(step)),
    changed: added.filter(isVariation),
    skipped: subtract(omitted, added, describeStep),
    mistimed: subtract(subtract(solution, script, timedCommandOf), omitted, commandOf),
  };
  // A run that differs this much follows another design, which a list of steps cannot explain.
  if (added.length > MAX_ADDED_STEPS) return [];
  return Object.entries(differences)
    .filter(([, steps]) => steps.length > 0)
    .map(([kind, steps]) =>
      t(`handout:mistakes.${kind as keyof typeof differences}`, { steps: listSteps(steps) }),
    );
}

/** Describes the design that a faulty run of a challenge loads last. */
function describeDesign(level: HandoutLevel, { script }: ScriptedMistake): readonly string[] {
  const designs = script.flatMap(({ command }) => (command.type === 'loadDesign' ? command.design : []));
  return designs.slice(-1).map((design) =>
    t('handout:challenge.mistake', {
      cost: formatDollars(getBill(level, design).total),
      devices: joinWithAnd(design.devices.map(({ name }) => name)),
    }),
  );
}

function describeConsequence({ outcome, medal, loss, refused, unmet }: FaultyRun['expect'], text: LevelText) {
  const objectives = unmet.map((id) => t('handout:quoted', { text: text.objectives[id]?.title ?? id }));
  return [
    refused !== null && t('handout:mistakes.refused'),
    loss !== null && t('handout:mistakes.loss', { minutes: formatNumber(loss.userMinutes) }),
    (medal === 'silver' || medal === 'bronze') && t(`handout:mistakes.${medal}`),
    outcome === 'lost' && t('handout:mistakes.lost'),
    unmet.length > 0 &&
      t('handout:mistakes.unmet', { count: unmet.length, objectives: joinWithAnd(objectives) }),
  ]
    .filter(Boolean)
    .join(' ');
}

/** The explanations that do not come from the level, by the ID of the faulty run. */
export interface MistakeNotes {
  readonly written?: ReadonlyMap<string, WrittenMistake> | undefined;
  readonly derived?: ReadonlyMap<string, string> | undefined;
}

function findReason(id: string, { written, derived }: MistakeNotes): CommonMistake['reason'] {
  const [why, finding] = [written?.get(id)?.why, derived?.get(id)];
  if (why !== undefined) return { source: 'written', text: why };
  return finding === undefined ? null : { source: 'debrief', text: finding };
}

/** Lists the level's faulty runs that have an explanation or a known consequence. The tempting ones come first. */
export function listCommonMistakes(
  level: HandoutLevel,
  text: LevelText,
  notes: MistakeNotes = {},
): readonly CommonMistake[] {
  const runs: readonly (ScriptedMistake & Partial<FaultyRun>)[] = level.blunders ?? level.tempting ?? [];
  const isDesign = getLevelActivity(level).score === 'design';
  const describe = (expected: FaultyRun['expect']) =>
    isDesign && expected.outcome === 'lost'
      ? t('handout:challenge.noMedal')
      : describeConsequence(expected, text);
  const listActions = (run: ScriptedMistake) => {
    const written = text.mistakes?.[run.id] ?? notes.written?.get(run.id)?.action;
    return written === undefined ? (isDesign ? describeDesign : describeActions)(level, run) : [written];
  };
  return runs
    .map((run) => ({
      id: run.id,
      variant: run.for === undefined ? null : (text.twists?.[run.for] ?? null),
      actions: listActions(run),
      consequence: run.expect === undefined ? '' : describe(run.expect),
      explanation: text.tempting?.[run.id] ?? null,
      reason: findReason(run.id, notes),
    }))
    .filter(
      ({ actions, consequence, explanation, reason }) =>
        explanation !== null || reason !== null || (actions.length > 0 && consequence !== ''),
    )
    .filter(
      (one, index, all) =>
        one.explanation !== null ||
        all.findIndex(
          ({ actions, reason }) => actions.join() === one.actions.join() && reason?.text === one.reason?.text,
        ) === index,
    )
    .sort((a, b) => Number(a.explanation === null) - Number(b.explanation === null));
}
