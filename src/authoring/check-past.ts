import { type Reason, rows } from '#domain';
import type { CompiledLevel, LevelError, LevelPath, LevelSources, Locate, WrittenLevel } from '#levels';
import { dealLevel, pastOf } from '#session';

/**
 * Runs a level's setup steps and returns any problems. `step` is a zero-based index, or null if no single
 * step is the cause.
 */
export function pastFaults(of: CompiledLevel, seed: number): readonly Omit<PastFault, 'seed'>[] {
  const level = dealLevel(of, seed);
  if (level.past === null) return [];
  const { run, world } = pastOf(level, seed);
  const [refused] = run.refused;
  if (refused !== undefined) {
    const { command, verdict, step } = refused;
    return [{ step: step - 1, code: 'past.refused', params: { command: command.type }, because: verdict }];
  }
  const { length } = level.past.steps;
  if (run.given < length)
    return [{ step: run.given, code: 'past.tooShort', params: { given: run.given, length } }];
  const isBusy = rows(world, 'job').some(({ state }) => state === 'running');
  return isBusy ? [{ step: null, code: 'past.busy', params: {} }] : [];
}

interface PastFault {
  readonly step: number | null;
  readonly code: 'past.refused' | 'past.tooShort' | 'past.busy';
  readonly params: LevelError['params'];
  readonly because?: Reason;
}

/** Runs the setup steps once and reports failures with their source location, like any other level error. */
export function checkPast(
  level: CompiledLevel,
  sources: LevelSources,
  locate: Locate,
): readonly LevelError[] {
  const { drawn = [] } = dealLevel(level, 1);
  return pastFaults(level, 1).map(({ step, ...fault }) => {
    const place: LevelPath = step === null ? ['level', 'past', 'lasts'] : placeOf(step, sources, drawn);
    const [file, ...rest] = place;
    const shown = file === 'preset' ? rest.slice(1) : rest;
    const path = shown.map((one, index) =>
      typeof one === 'number' ? `[${one}]` : `${index === 0 ? '' : '.'}${one}`,
    );
    return { ...locate(place), path: path.join(''), ...fault };
  });
}

/**
 * Maps a step index to its source path. Preset steps run first, then the level's own steps, then those of the
 * selected variants.
 */
function placeOf(step: number, { level, presets = {} }: LevelSources, drawn: readonly string[]): LevelPath {
  let left = step;
  const { past, twists = [] } = level as Pick<WrittenLevel, 'twists'> & {
    past: Partial<NonNullable<WrittenLevel['past']>>;
  };
  for (const name of past.presets ?? []) {
    const { steps } = presets[name] as { steps: readonly unknown[] };
    if (left < steps.length) return ['preset', name, 'steps', left];
    left -= steps.length;
  }
  const own = past.steps?.length ?? 0;
  if (left < own) return ['level', 'past', 'steps', left];
  left -= own;
  for (const [pool, { from }] of twists.entries())
    for (const [index, { id, past: steps = [] }] of from.entries()) {
      if (!drawn.includes(id)) continue;
      if (left < steps.length) return ['level', 'twists', pool, 'from', index, 'past', left];
      left -= steps.length;
    }
  return ['level', 'twists'];
}
