import { type Command, simVersion } from '#domain';
import { type CommandLogEntry, DAY_MS, ms } from '#kernel';
import { type CompiledLevel, consoleIds, type LevelText } from '#levels';
import type { ScenarioLab } from '#scenarios';
import { restoreSessionFromLog, type Session } from '#session';

/** A scenario session's command log and the simulated time that it has reached. */
export interface ScenarioProgress {
  readonly at: number;
  readonly log: readonly CommandLogEntry<Command>[];
}

/**
 * Creates a session without objectives from a prepared simulation state, and replays any earlier progress.
 * `titles` is keyed by language.
 */
export function createScenarioSession(
  id: string,
  { stage, setup }: ScenarioLab,
  titles: Readonly<Record<string, string>>,
  progress: ScenarioProgress | null,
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
  const begin = ({ log, at }: ScenarioProgress) =>
    restoreSessionFromLog(level, world.seed, log, ms(at), { base: { world, rules: simVersion } });
  const initial: ScenarioProgress = { log: [], at: world.now };
  try {
    return begin(progress ?? initial);
  } catch {
    // If the stored log cannot be replayed, discard it and start over.
    return begin(initial);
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
