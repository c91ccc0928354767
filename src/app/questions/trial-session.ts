import { type Command, simVersion } from '#domain';
import { type Envelope, ms } from '#kernel';
import { type CompiledLevel, consoleIds, type LevelText } from '#levels';
import type { Lab } from '#scenarios';
import { restoreSession, type Session } from '#session';

/** A sandbox's command log and the simulated time that it has reached. */
export interface Lived {
  readonly at: number;
  readonly log: readonly Envelope<Command>[];
}

const DAY_MS = 86_400_000;

/**
 * Creates a session without objectives from a prepared simulation state, and replays any earlier progress.
 * `titles` is keyed by language.
 */
export function trialSession(
  id: string,
  { stage, setup }: Lab,
  titles: Readonly<Record<string, string>>,
  lived: Lived | null,
): Session {
  const world = stage.world();
  const level: CompiledLevel = {
    id,
    hash: '',
    setup,
    horizonMs: DAY_MS,
    tools: consoleIds,
    objectives: [],
    certification: [],
    reference: [],
    past: null,
    texts: Object.fromEntries(Object.entries(titles).map(([language, title]) => [language, textOf(title)])),
  };
  const begin = ({ log, at }: Lived) =>
    restoreSession(level, world.seed, log, ms(at), { base: { world, rules: simVersion } });
  const anew: Lived = { log: [], at: world.now };
  try {
    return begin(lived ?? anew);
  } catch {
    // If the stored log cannot be replayed, discard it and start over.
    return begin(anew);
  }
}

const textOf = (title: string): LevelText => ({
  title,
  summary: '',
  briefing: [],
  plan: [],
  objectives: {},
  lessons: [],
});
