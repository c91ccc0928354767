import { type Command, simVersion } from '#domain';
import { type Envelope, ms } from '#kernel';
import { type CompiledLevel, consoleIds, type LevelText } from '#levels';
import type { Lab } from '#scenarios';
import { restoreSession, type Session } from '#session';

/** What was done in a room, and up to which instant. */
export interface Lived {
  readonly at: number;
  readonly log: readonly Envelope<Command>[];
}

const DAY_MS = 86_400_000;

/** A run that begins in the state of a lab, and asks for nothing; with what was done in it before. `titles`: by language. */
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
    // What cannot be lived through was not written here.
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
