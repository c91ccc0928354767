import type { World } from '#domain';
import {
  buildCluster,
  installExchange,
  powerOnDevices,
  prepareWindows,
  wiringCommands,
} from './build-cluster.ts';
import { EngineHarness } from './engine-harness.ts';
import { twoNodeRoom } from './worlds.ts';

let cachedWorld: World | null = null;

/**
 * A two-node cluster with Exchange on both nodes but no virtual server yet. The world is built once and
 * cached.
 */
export function createRunAfterExchangeSetup(): EngineHarness {
  const run = new EngineHarness(twoNodeRoom());
  if (cachedWorld === null) {
    for (const command of wiringCommands) run.try(command);
    powerOnDevices(run);
    prepareWindows(run);
    buildCluster(run);
    installExchange(run);
    cachedWorld = run.world;
  }
  run.world = cachedWorld;
  return run;
}
