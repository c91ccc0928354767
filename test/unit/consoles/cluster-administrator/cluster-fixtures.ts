import { type Command, validateCommand, type World } from '#domain';
import {
  buildCluster,
  powerOnDevices,
  prepareWindows,
  wiringCommands,
} from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

/** Worlds are immutable, so each state is built once and every test starts from it. */
const worldCache = new Map<string, World>();

function createCachedRun(name: string, build: () => EngineHarness): EngineHarness {
  const known = worldCache.get(name);
  if (known === undefined) {
    const run = build();
    worldCache.set(name, run.world);
    return run;
  }
  const run = new EngineHarness(twoNodeRoom());
  run.world = known;
  return run;
}

/**
 * Returns a run with two servers that are ready for clustering: addresses, disks and the service account are
 * configured.
 */
export function createPreClusterRun(): EngineHarness {
  return createCachedRun('ready', () => {
    const run = new EngineHarness(twoNodeRoom());
    for (const command of wiringCommands) run.try(command);
    powerOnDevices(run);
    prepareWindows(run);
    return run;
  });
}

/** Returns a run with a two-node cluster that has only the default groups. */
export function createBareClusterRun(): EngineHarness {
  return createCachedRun('cluster', () => {
    const run = createPreClusterRun();
    buildCluster(run);
    return run;
  });
}

/** Returns a function that checks a command against `world` without executing it. */
export function createCommandQuery(world: World) {
  return (command: Command) => validateCommand(world, command);
}

export function getNodeByName(world: World, name: string) {
  const found = Object.values(world.entities.node).find((node) => node.name === name);
  if (found === undefined) throw new Error(`There is no ${name}.`);
  return found;
}

export function getGroupByName(world: World, name: string) {
  const found = Object.values(world.entities.group).find((group) => group.name === name);
  if (found === undefined) throw new Error(`There is no group ${name}.`);
  return found;
}

export function getResourceByName(world: World, name: string) {
  const found = Object.values(world.entities.resource).find((resource) => resource.name === name);
  if (found === undefined) throw new Error(`There is no resource ${name}.`);
  return found;
}
