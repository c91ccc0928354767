import { loadLevel } from 'virtual:levels';
import { prefetchTranslations } from '#i18n';
import { currentRoute } from '../../platform/routes/use-route.ts';
import { type AppServices, getEffectiveLanguage } from '../../platform/services.ts';
import { isCustomLevelId } from '../../platform/store/custom-level-index.ts';
import { loadSceneModule } from '../rack-room/scene-module.ts';

/** The maximum delay before the first render, so that a slow connection does not leave the page blank. */
const TIMEOUT_MS = 600;

/** Opens the game and waits up to `TIMEOUT_MS` for preloading, so that no loading screen is needed. */
type FinishPreload = (services: AppServices, preloadScreen: () => Promise<void>) => Promise<void>;

/**
 * If the URL points to the play screen, loads the game code, the level and Phaser in parallel to avoid a
 * request waterfall. Errors are ignored here because the regular loading path reports them.
 */
export function preloadPlayRoute(): FinishPreload {
  const route = currentRoute();
  if (route.screen !== 'play') return async () => {};
  const { levelId, seed, onYourOwn } = route;
  const game = import('../../game/solo-run.ts');
  for (const pending of [game, prepareRoom(levelId)]) pending.catch(() => {});
  return async (services, preloadScreen) => {
    prefetchTranslations(getEffectiveLanguage(services.settings.get()), 'game');
    const entered = game.then(({ preloadSoloRun }) => preloadSoloRun(services, levelId, seed, onYourOwn));
    const timeout = new Promise<void>((resolve) => setTimeout(resolve, TIMEOUT_MS));
    await Promise.race([timeout, Promise.allSettled([entered, preloadScreen()])]);
  };
}

/** Loads the level and the rack room's code and fonts. Phaser is the slowest part, so rendering does not wait for it. */
async function prepareRoom(levelId: string): Promise<void> {
  const fetched = isCustomLevelId(levelId) ? null : loadLevel(levelId);
  const { loadRackFonts } = await loadSceneModule();
  void loadRackFonts();
  await fetched;
}
