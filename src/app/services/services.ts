import { createContext, useContext } from 'react';
import { type LanguageId, negotiateLanguage, setLanguage } from '#i18n';
import { applyAppearance } from '#ui';
import { type Progress, parseProgress } from '../progress/progress.ts';
import { useStore } from '../store/external-store.ts';
import { type Keeper, openKeeper } from '../store/keeper.ts';
import { type OwnLevels, parseOwnLevels } from '../store/own-levels.ts';
import { parseSettings, type Settings } from '../store/settings.ts';
import { type Shared, share } from '../store/shared.ts';

/** Application-wide stores, created once before the first render. `keeper` is the underlying storage. */
export interface Services {
  readonly keeper: Keeper;
  readonly settings: Shared<Settings>;
  readonly progress: Shared<Progress>;
  readonly ownLevels: Shared<OwnLevels>;
}

/** Opens browser storage and loads the settings, progress and custom level index from it. */
export async function openServices(): Promise<Services> {
  const keeper = await (window.clusterRoomKeeper ?? openKeeper());
  const [settings, progress, ownLevels] = await Promise.all([
    share(keeper, 'settings', parseSettings),
    share(keeper, 'progress', parseProgress),
    share(keeper, 'own-levels', parseOwnLevels),
  ]);
  return { keeper, settings, progress, ownLevels };
}

/** Returns the selected language, or the best match for the browser's languages if none is selected. */
export function languageIn(settings: Settings): LanguageId {
  return settings.language ?? negotiateLanguage(navigator.languages);
}

/** Applies the theme, motion, text size and language to the page, now and whenever they change. */
export function followSettings(settings: Shared<Settings>): void {
  let language = languageIn(settings.get());
  const apply = () => {
    const now = settings.get();
    applyLook(now);
    const wanted = languageIn(now);
    if (wanted !== language) {
      language = wanted;
      void setLanguage(wanted);
    }
  };
  apply();
  settings.subscribe(apply);
}

const ServicesContext = createContext<Services | null>(null);

export const ServicesProvider = ServicesContext.Provider;

/** Returns the services. Throws outside a `ServicesProvider`. */
export function useServices(): Services {
  const services = useContext(ServicesContext);
  if (services === null) throw new Error('useServices must be called inside a ServicesProvider');
  return services;
}

/** Returns the settings and a function that applies a partial update. */
export function useSettings(): readonly [Settings, (change: Partial<Settings>) => void] {
  const { settings } = useServices();
  const value = useStore(settings);
  return [value, (change) => void settings.change((now) => ({ ...now, ...change }))];
}

function applyLook(settings: Settings): void {
  applyAppearance({
    theme: settings.theme === 'contrast' ? 'dark' : settings.theme,
    contrast: settings.theme === 'contrast' ? 'high' : 'system',
    motion: settings.motion,
    textScale: settings.textSize / 100,
  });
}
