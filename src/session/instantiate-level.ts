import type { BackupPolicy, World } from '#domain';
import { faultIdStartedBy, getDefaultBackupPolicy } from '#domain/selectors';
import { mapValues, shuffled } from '#kernel';
import {
  applyCausesToTexts,
  type CompiledLevel,
  type LevelText,
  type LevelVariant,
  levelHashOf,
  type ScriptVariation,
  type VariantPool,
} from '#levels';
import { memoizeByLevelAndSeed } from './memoize.ts';

/**
 * Selects a level's variants for a seed. Merges in their setup steps and faults, and removes solution steps
 * that belong to other variants. A level without variants is returned unchanged.
 */
export const instantiateLevel = memoizeByLevelAndSeed((level: CompiledLevel, seed: number): CompiledLevel => {
  const { twists, ...rest } = level;
  if (twists === undefined) return level;
  const drawn = drawVariants(twists, seed);
  const ids = drawn.map(({ id }) => id);
  const faults = [level.setup, ...drawn].flatMap((one) => one.faults);
  const colleagues = [level.setup, ...drawn].flatMap((one) => one.colleagues ?? []);
  const { causes } = level.setup;
  const setup = {
    ...level.setup,
    // The policy is the same for every seed, so that it does not reveal the variant.
    ...(getBackupPolicy(level) === 'none' ? { backupPolicy: 'none' as const } : {}),
    faults,
    ...(colleagues.length === 0 ? {} : { colleagues }),
    ...(causes === undefined ? {} : { causes: filterByVariants(ids, causes) }),
  };
  const select = (scripts: readonly ScriptVariation[]) =>
    filterByVariants(ids, scripts).map((one) => ({ ...one, script: filterByVariants(ids, one.script) }));
  const steps = drawn.flatMap(({ past }) => past);
  const past = level.past === null ? null : { ...level.past, steps: [...level.past.steps, ...steps] };
  return {
    ...rest,
    hash: levelHashOf({ setup, horizonMs: level.horizonMs, past }),
    setup,
    past,
    drawn: ids,
    brings: firstIncidentByVariant(drawn.filter((one) => one.past.length === 0)),
    ...(level.scripts === undefined ? {} : { scripts: filterByVariants(ids, level.scripts) }),
    reference: filterByVariants(ids, level.reference),
    ...(level.alternatives === undefined ? {} : { alternatives: select(level.alternatives) }),
    tempting: select(level.tempting ?? []),
    texts: applyCausesToTexts(
      mapValues(level.texts, (text) => applyVariantsToText(text, drawn, level)),
      setup.causes,
    ),
  };
});

/** Returns a level's backup policy: the one that it states, or the one that follows from its contents. */
export const getBackupPolicy = ({ setup, past, twists }: CompiledLevel): BackupPolicy =>
  setup.backupPolicy ?? getDefaultBackupPolicy([setup, past, twists]);

/** Removes items that apply only to a variant that was not selected. */
export function filterByVariants<T extends { readonly for?: string | undefined }>(
  drawn: readonly string[],
  script: readonly T[],
): readonly T[] {
  return script.filter((step) => step.for === undefined || drawn.includes(step.for));
}

export const drawVariants = (pools: readonly VariantPool[], seed: number): readonly LevelVariant[] =>
  pools.flatMap((pool, index) => selectVariants(pool, seed, `twists:${index}`));

/** Selects variants from a pool. Preserves file order, so setup steps run in the order they were written. */
function selectVariants({ draw, from }: VariantPool, seed: number, stream: string) {
  const chosen = new Set(shuffled(from, seed, stream).slice(0, draw));
  return from.filter((variant) => chosen.has(variant));
}

/** A hint placeholder that expands to the selected variants' misconfigurations and flawed scripts. */
const VARIANTS_PLACEHOLDER = '{twists}';

/** Adapts a level's hints and tickets to the selected variants. */
function applyVariantsToText(
  text: LevelText,
  drawn: readonly LevelVariant[],
  { scripts }: CompiledLevel,
): LevelText {
  const isLatent = ({ id, past }: LevelVariant) => past.length > 0 || scripts?.some((one) => one.for === id);
  const mistakes = drawn.flatMap((variant) => (isLatent(variant) ? (text.twists?.[variant.id] ?? []) : []));
  const filled = (hint: LevelText['objectives'][string]['hints'][number]) =>
    typeof hint === 'string'
      ? hint
      : hint.flatMap((line) => (line === VARIANTS_PLACEHOLDER ? mistakes : line));
  return {
    ...text,
    objectives: mapValues(text.objectives, ({ hints, ...one }) => ({ ...one, hints: hints.map(filled) })),
    ...(text.tickets === undefined ? {} : { tickets: indexTicketsByFault(text.tickets, drawn) }),
  };
}

/** Maps each variant to the ID of its first fault or colleague action, if it has one. */
function firstIncidentByVariant(drawn: readonly LevelVariant[]): Readonly<Record<string, string>> {
  return Object.fromEntries(
    drawn.flatMap(({ id, faults, colleagues = [] }) =>
      [...faults, ...colleagues].slice(0, 1).map((first) => [id, first.id]),
    ),
  );
}

/**
 * Makes each variant's ticket also available under the ID of the variant's first fault or colleague action.
 */
function indexTicketsByFault(tickets: NonNullable<LevelText['tickets']>, drawn: readonly LevelVariant[]) {
  const variantTickets = Object.entries(firstIncidentByVariant(drawn)).flatMap(([variant, fault]) => {
    const ticket = tickets[variant];
    return ticket === undefined ? [] : [[fault.replace('fault:', ''), ticket] as const];
  });
  return { ...tickets, ...Object.fromEntries(variantTickets) };
}

/**
 * Returns the selected variants that took effect. A fault might never occur, and a colleague's command might
 * be rejected.
 */
export function listEncounteredVariants(
  { drawn = [], brings = {} }: CompiledLevel,
  { events }: World,
): readonly string[] {
  const startedIncidents = new Set(events.map(faultIdStartedBy));
  return drawn.filter((id) => brings[id] === undefined || startedIncidents.has(brings[id]));
}
