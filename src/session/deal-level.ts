import { troubleBegunBy, type World } from '#domain';
import { shuffled } from '#kernel';
import { type CompiledLevel, type LevelText, levelHashOf, type Twist, type TwistPool } from '#levels';
import { once } from './once.ts';

/**
 * Selects a level's variants for a seed. Merges in their setup steps and faults, and removes solution steps
 * that belong to other variants. A level without variants is returned unchanged.
 */
export const dealLevel = once((level: CompiledLevel, seed: number): CompiledLevel => {
  const { twists, ...rest } = level;
  if (twists === undefined) return level;
  const drawn = twists.flatMap((pool, index) => drawFrom(pool, seed, `twists:${index}`));
  const ids = drawn.map(({ id }) => id);
  const faults = [level.setup, ...drawn].flatMap((one) => one.faults);
  const colleagues = [level.setup, ...drawn].flatMap((one) => one.colleagues ?? []);
  const setup = { ...level.setup, faults, ...(colleagues.length === 0 ? {} : { colleagues }) };
  const tempting = stepsFor(ids, level.tempting ?? []).map((one) => ({
    ...one,
    script: stepsFor(ids, one.script),
  }));
  const steps = drawn.flatMap(({ past }) => past);
  const past = level.past === null ? null : { ...level.past, steps: [...level.past.steps, ...steps] };
  return {
    ...rest,
    hash: levelHashOf({ setup, horizonMs: level.horizonMs, past }),
    setup,
    past,
    drawn: ids,
    brings: broughtBy(drawn.filter((one) => one.past.length === 0)),
    reference: stepsFor(ids, level.reference),
    tempting,
    texts: mapValues(level.texts, (text) => inThisCase(text, drawn)),
  };
});

/** Removes items that apply only to a variant that was not selected. */
export function stepsFor<T extends { readonly for?: string }>(
  drawn: readonly string[],
  script: readonly T[],
): readonly T[] {
  return script.filter((step) => step.for === undefined || drawn.includes(step.for));
}

/** Selects variants from a pool. Preserves file order, so setup steps run in the order they were written. */
function drawFrom({ draw, from }: TwistPool, seed: number, stream: string) {
  const chosen = new Set(shuffled(from, seed, stream).slice(0, draw));
  return from.filter((twist) => chosen.has(twist));
}

/**
 * A hint placeholder that expands to the selected variants' misconfigurations. Variants without setup steps
 * are not listed.
 */
const MISTAKES = '{twists}';

/** Adapts a level's hints and tickets to the selected variants. */
function inThisCase(text: LevelText, drawn: readonly Twist[]): LevelText {
  const mistakes = drawn.flatMap(({ id, past }) => (past.length > 0 ? (text.twists?.[id] ?? []) : []));
  const filled = (hint: LevelText['objectives'][string]['hints'][number]) =>
    typeof hint === 'string' ? hint : hint.flatMap((line) => (line === MISTAKES ? mistakes : line));
  return {
    ...text,
    objectives: mapValues(text.objectives, ({ hints, ...one }) => ({ ...one, hints: hints.map(filled) })),
    ...(text.tickets === undefined ? {} : { tickets: byFault(text.tickets, drawn) }),
  };
}

/** Maps each variant to the ID of its first fault or colleague action, if it has one. */
function broughtBy(drawn: readonly Twist[]): Readonly<Record<string, string>> {
  return Object.fromEntries(
    drawn.flatMap(({ id, faults, colleagues = [] }) =>
      [...faults, ...colleagues].slice(0, 1).map((first) => [id, first.id]),
    ),
  );
}

/**
 * Makes each variant's ticket also available under the ID of the variant's first fault or colleague action.
 */
function byFault(tickets: NonNullable<LevelText['tickets']>, drawn: readonly Twist[]) {
  const ofTwists = Object.entries(broughtBy(drawn)).flatMap(([twist, fault]) => {
    const ticket = tickets[twist];
    return ticket === undefined ? [] : [[fault.replace('fault:', ''), ticket] as const];
  });
  return { ...tickets, ...Object.fromEntries(ofTwists) };
}

/**
 * Returns the selected variants that took effect. A fault might never occur, and a colleague's command might
 * be rejected.
 */
export function twistsMet({ drawn = [], brings = {} }: CompiledLevel, { events }: World): readonly string[] {
  const begun = new Set(events.map(troubleBegunBy));
  return drawn.filter((id) => brings[id] === undefined || begun.has(brings[id]));
}

function mapValues<T, U>(record: Readonly<Record<string, T>>, change: (value: T) => U): Record<string, U> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, change(value)]));
}
