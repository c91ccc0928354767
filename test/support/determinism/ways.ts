import { type Command, drainUntil, executeCommand, nextEventAt, type World } from '#domain';
import { type Envelope, hashOf, ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { startWorld } from '#session';
import { numbersFrom } from '../numbers-from.ts';

/** The save data needed to replay a run. */
export interface RecordedRun {
  readonly seed: number;
  readonly log: readonly Envelope<Command>[];
  readonly endMs: number;
}

/** `advance` moves time forward. `afterCommand` may replace the world with an equal copy. */
interface Way {
  readonly advance: (world: World, to: number) => World;
  readonly afterCommand: (world: World) => World;
}

const asItIs = (world: World): World => world;

function eventByEvent(world: World, to: number): World {
  let current = world;
  for (let next = nextEventAt(current); next !== null && next <= to; next = nextEventAt(current))
    current = drainUntil(current, next);
  return drainUntil(current, ms(to));
}

function inOneJump(world: World, to: number): World {
  return drainUntil(world, ms(to));
}

/** Advances in random steps of 1 ms to 90 s, regardless of when events are scheduled. */
function inRandomStrides(seed: number): Way['advance'] {
  const pick = numbersFrom(seed);
  return (world, to) => {
    let current = world;
    while (current.now < to && current.goal.outcome === 'running')
      current = drainUntil(current, ms(Math.min(to, current.now + 1 + pick(90_000))));
    return drainUntil(current, ms(to));
  };
}

const ways = {
  'event by event': (): Way => ({ advance: eventByEvent, afterCommand: asItIs }),
  'in one jump from command to command': (): Way => ({ advance: inOneJump, afterCommand: asItIs }),
  'in random steps': (seed: number): Way => ({ advance: inRandomStrides(seed), afterCommand: asItIs }),
  'restored from JSON at every command': (): Way => ({
    advance: inOneJump,
    afterCommand: (world) => JSON.parse(JSON.stringify(world)) as World,
  }),
};

/** Every strategy must produce the same world from the same log. */
export type WayName = keyof typeof ways;

export const wayNames = Object.keys(ways) as readonly WayName[];

/** Replays a recorded run with the named strategy and returns the final world hash. */
export function relive(level: CompiledLevel, run: RecordedRun, name: WayName): string {
  const way = ways[name](run.seed);
  let world = startWorld(level, run.seed);
  for (const envelope of run.log) {
    world = way.advance(world, envelope.at);
    world = way.afterCommand(executeCommand(world, envelope).world);
  }
  return hashOf(way.advance(world, run.endMs));
}
