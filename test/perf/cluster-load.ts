import { advanceWorldTo, type Command, executeCommand, nextEventAt, type World } from '#domain';
import { ms } from '#kernel';
import { buildInitialLab } from '../../src/scenarios/build-initial-state.ts';
import type { InitialState } from '../../src/scenarios/scenario-schema.ts';

/** The elapsed wall-clock time and the number of events scheduled during it. */
export interface RunTiming {
  readonly realMs: number;
  readonly events: number;
}

const NAMES = ['A', 'B', 'C', 'D', 'E', 'F', 'G', 'H'] as const;

/** Returns the node names for a benchmark cluster of the given size. */
export const nodeNames = (count: number): readonly string[] => NAMES.slice(0, count);

/** Builds a cluster from a scenario's `given` block by running commands. All resources end up online. */
export function buildCluster(setup: InitialState): World {
  const lab = buildInitialLab({ given: setup, steps: [] });
  if (!lab.ok) throw new Error(`Cannot build the benchmark cluster: ${lab.error}`);
  return { ...lab.value.stage.world(), events: [] };
}

/**
 * Builds the course's largest cluster: seven nodes that each host an Exchange Virtual Server, plus a standby.
 */
export function buildExchangeCluster(): World {
  const evs = nodeNames(7).map((owner, index) => ({ name: `EVS${index + 1}`, owner, users: 500 }));
  return buildCluster({ nodes: [...nodeNames(8)], evs } as InitialState);
}

/**
 * Builds a cluster whose groups resemble Exchange Virtual Servers, each with a disk, an address, a name and
 * six dependent applications.
 */
export function buildClusterWithGroups(nodes: number, groups: number): World {
  const program = (name: string, ...dependsOn: string[]) => ({ name: `${name} {n}`, dependsOn });
  const resources = [
    program('Store disk'),
    program('Address'),
    program('Name', 'Address {n}'),
    program('Attendant', 'Store disk {n}', 'Name {n}'),
    ...['Store', 'Routing', 'Mail', 'Web', 'Search'].map((name) => program(name, 'Attendant {n}')),
  ];
  return buildCluster({
    nodes: [...nodeNames(nodes)],
    groups: [{ name: 'Group {n}', count: groups, resources }],
  } as InitialState);
}

/** Advances time from one event to the next, as a session does. */
export function advanceTime(world: World, waitMs: number): World {
  const until = ms(world.now + waitMs);
  let next = world;
  for (let at = nextEventAt(next); at !== null && at <= until; at = nextEventAt(next))
    next = advanceWorldTo(next, at);
  return advanceWorldTo(next, until);
}

/** Executes a command and returns the resulting world. A rejected command has no effect. */
export function applyCommand(world: World, command: Command): World {
  return executeCommand(world, { seq: 1, at: world.now, actor: 'script', command }).world;
}

/** Times `run` and counts the events that it adds to the queue. */
export function timeRun(world: World, run: (world: World) => World): RunTiming {
  const before = performance.now();
  const after = run(world);
  return { realMs: performance.now() - before, events: after.seq - world.seq };
}
