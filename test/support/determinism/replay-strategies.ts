import { advanceWorldTo, type Command, executeCommand, nextEventAt, type World } from '#domain';
import { type CommandLogEntry, hashOf, ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { getInitialWorld } from '#session';
import { createSeededRandomInt } from '../seeded-random.ts';

/** The save data needed to replay a run. */
export interface RecordedRun {
  readonly seed: number;
  readonly log: readonly CommandLogEntry<Command>[];
  readonly endMs: number;
}

/** `advance` moves time forward. `afterCommand` may replace the world with an equal copy. */
interface ReplayStrategy {
  readonly advance: (world: World, to: number) => World;
  readonly afterCommand: (world: World) => World;
}

const identity = (world: World): World => world;

function eventByEvent(world: World, to: number): World {
  let current = world;
  for (let next = nextEventAt(current); next !== null && next <= to; next = nextEventAt(current))
    current = advanceWorldTo(current, next);
  return advanceWorldTo(current, ms(to));
}

function inOneJump(world: World, to: number): World {
  return advanceWorldTo(world, ms(to));
}

/** Advances in random steps of 1 ms to 90 s, regardless of when events are scheduled. */
function inRandomSteps(seed: number): ReplayStrategy['advance'] {
  const pick = createSeededRandomInt(seed);
  return (world, to) => {
    let current = world;
    while (current.now < to && current.goal.outcome === 'running')
      current = advanceWorldTo(current, ms(Math.min(to, current.now + 1 + pick(90_000))));
    return advanceWorldTo(current, ms(to));
  };
}

const strategies = {
  'event by event': (): ReplayStrategy => ({ advance: eventByEvent, afterCommand: identity }),
  'in one jump from command to command': (): ReplayStrategy => ({
    advance: inOneJump,
    afterCommand: identity,
  }),
  'in random steps': (seed: number): ReplayStrategy => ({
    advance: inRandomSteps(seed),
    afterCommand: identity,
  }),
  'restored from JSON at every command': (): ReplayStrategy => ({
    advance: inOneJump,
    afterCommand: (world) => JSON.parse(JSON.stringify(world)) as World,
  }),
};

/** Every strategy must produce the same world from the same log. */
export type ReplayStrategyName = keyof typeof strategies;

export const replayStrategyNames = Object.keys(strategies) as readonly ReplayStrategyName[];

/** Replays a recorded run with the named strategy and returns the final world hash. */
export function replayWithStrategy(level: CompiledLevel, run: RecordedRun, name: ReplayStrategyName): string {
  const strategy = strategies[name](run.seed);
  let world = getInitialWorld(level, run.seed);
  for (const envelope of run.log) {
    world = strategy.advance(world, envelope.at);
    world = strategy.afterCommand(executeCommand(world, envelope).world);
  }
  return hashOf(strategy.advance(world, run.endMs));
}
