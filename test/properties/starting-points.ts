import { createWorld, type World } from '#domain';
import { createSession, runScript } from '#session';
import { getFirstLevel } from '../levels/support.ts';
import { buildExchangeCluster } from '../support/build-cluster.ts';
import { buildMirroredCluster, twoSiteRoom } from '../support/two-sites.ts';
import { twoNodeRoom } from '../support/worlds.ts';

/**
 * Returns the world after each command of level 01's reference solution, including the scheduled fault and
 * its repair.
 */
function captureSolutionWorlds(seed: number): readonly World[] {
  const session = createSession({ level: getFirstLevel(), seed });
  const worlds: World[] = [];
  let commandCount = 0;
  session.subscribe(({ world }) => {
    const log = session.log().length;
    if (log > commandCount) worlds.push(world);
    commandCount = log;
  });
  runScript(session, getFirstLevel().reference, getFirstLevel().setup.deadlineMs);
  return worlds.filter((world) => world.goal.outcome === 'running');
}

/**
 * Returns the initial worlds for random runs. Most runs use `built`, a complete cluster with connected users,
 * where failures have an effect. The rest use `stages`, which covers each step of the build.
 */
export function createStartingWorlds(seed: number): {
  readonly built: readonly World[];
  readonly stages: readonly World[];
} {
  return {
    built: [
      buildExchangeCluster(twoNodeRoom(), seed).world,
      buildMirroredCluster({ ...twoSiteRoom(), clients: { outlook: 3, outlookCached: 3, owa: 2 } }, seed + 1)
        .world,
    ],
    stages: [createWorld(twoNodeRoom(), seed), ...captureSolutionWorlds(seed)],
  };
}
