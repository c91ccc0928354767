import { loadLevel } from 'virtual:levels';
import { loadSceneCode } from '../rack-room/scene-code.ts';
import { currentRoute } from '../routes/use-route.ts';
import type { Services } from '../services/services.ts';
import { isOwnId } from '../store/own-levels.ts';

/** The maximum delay before the first render, so that a slow connection does not leave the page blank. */
const PATIENCE_MS = 600;

/** Waits for preloading to finish, so that the rack room appears without a loading screen. */
type Finish = (services: Services, preloadScreen: () => Promise<void>) => Promise<void>;

/**
 * If the URL points to the play screen, loads the game code, the level and Phaser in parallel to avoid a
 * request waterfall. Errors are ignored here because the regular loading path reports them.
 */
export function hurryToRoom(): Finish {
  const route = currentRoute();
  if (route.screen !== 'play') return async () => {};
  const { levelId, seed } = route;
  const game = import('../game/enter-game.ts');
  for (const early of [game, prepareRoom(levelId)]) early.catch(() => {});
  return async (services, preloadScreen) => {
    const entered = game.then(({ enterGame }) => enterGame(services, levelId, seed));
    const patience = new Promise<void>((resolve) => setTimeout(resolve, PATIENCE_MS));
    await Promise.race([patience, Promise.allSettled([entered, preloadScreen()])]);
  };
}

/** Loads the level and starts Phaser. Phaser is the slowest part, so rendering does not wait for it. */
async function prepareRoom(levelId: string): Promise<void> {
  const fetched = isOwnId(levelId) ? null : loadLevel(levelId);
  const { prepareRackScene } = await loadSceneCode();
  prepareRackScene();
  await fetched;
}
