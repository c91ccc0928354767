import { createWorld, type World } from '#domain';
import { createSession, runScript } from '#session';
import { levelOne } from '../levels/support.ts';
import { builtRoom } from '../support/building.ts';
import { twoNodeRoom } from '../support/worlds.ts';

/**
 * Returns the world after each command of level 01's reference solution, including the scheduled fault and
 * its repair.
 */
function alongTheSolution(seed: number): readonly World[] {
  const session = createSession({ level: levelOne(), seed });
  const worlds: World[] = [];
  let given = 0;
  session.subscribe(({ world }) => {
    const log = session.log().length;
    if (log > given) worlds.push(world);
    given = log;
  });
  runScript(session, levelOne().reference, levelOne().setup.deadlineMs);
  return worlds.filter((world) => world.goal.outcome === 'running');
}

/**
 * Returns the initial worlds for random runs. Most runs use `built`, a complete cluster with connected users,
 * where failures have an effect. The rest use `stages`, which covers each step of the build.
 */
export function startingPoints(seed: number): {
  readonly built: readonly World[];
  readonly stages: readonly World[];
} {
  return {
    built: [
      builtRoom(twoNodeRoom(), seed).world,
      builtRoom({ ...twoNodeRoom(), clients: { outlook: 3, outlookCached: 3, owa: 2 } }, seed + 1).world,
    ],
    stages: [createWorld(twoNodeRoom(), seed), ...alongTheSolution(seed)],
  };
}
