import { createContext, useContext } from 'react';
import { type LanguageId, negotiateLanguage, setLanguage } from '#i18n';
import { applyAppearance } from '#ui';
import { type Progress, parseProgress } from './progress/progress.ts';
import { type CrossTabStore, openCrossTabStore } from './store/cross-tab-store.ts';
import { type CustomLevelIndex, parseCustomLevelIndex } from './store/custom-level-index.ts';
import { EXAM_LOCKS_KEY, type ExamLock, parseExamLocks } from './store/exam-locks.ts';
import { useStore } from './store/external-store.ts';
import { type KeyValueStore, openKeyValueStore } from './store/key-value-store.ts';
import { parseSettings, type Settings } from './store/settings.ts';
import { type WatchedStore, watchStore } from './store/watched-store.ts';

/** Application-wide stores, created once before the first render. `storage` is the underlying storage. */
export interface AppServices {
  readonly storage: KeyValueStore;
  readonly onStorageChange: WatchedStore['onChange'];
  readonly settings: CrossTabStore<Settings>;
  readonly progress: CrossTabStore<Progress>;
  readonly ownLevels: CrossTabStore<CustomLevelIndex>;
  readonly examLocks: CrossTabStore<readonly ExamLock[]>;
}

/** Opens browser storage and loads the settings, progress, custom level index and exam locks from it. */
export async function openServices(): Promise<AppServices> {
  const storage = watchStore(await (window.clusterRoomKeeper ?? openKeyValueStore()));
  const [settings, progress, ownLevels, examLocks] = await Promise.all([
    openCrossTabStore(storage, 'settings', parseSettings),
    openCrossTabStore(storage, 'progress', parseProgress),
    openCrossTabStore(storage, 'own-levels', parseCustomLevelIndex),
    openCrossTabStore(storage, EXAM_LOCKS_KEY, parseExamLocks),
  ]);
  return { storage, onStorageChange: storage.onChange, settings, progress, ownLevels, examLocks };
}

/** Returns the selected language, or the best match for the browser's languages if none is selected. */
export function getEffectiveLanguage(settings: Settings): LanguageId {
  return settings.language ?? negotiateLanguage(navigator.languages);
}

/** Applies the theme, motion, text size and language to the page, now and whenever they change. */
export function bindSettingsToPage(settings: CrossTabStore<Settings>): void {
  let language = getEffectiveLanguage(settings.get());
  const apply = () => {
    const current = settings.get();
    applyAppearanceSettings(current);
    const nextLanguage = getEffectiveLanguage(current);
    if (nextLanguage !== language) {
      language = nextLanguage;
      void setLanguage(nextLanguage);
    }
  };
  apply();
  settings.subscribe(apply);
}

const ServicesContext = createContext<AppServices | null>(null);

export const ServicesProvider = ServicesContext.Provider;

/** Returns the services. Throws outside a `ServicesProvider`. */
export function useServices(): AppServices {
  const services = useContext(ServicesContext);
  if (services === null) throw new Error('useServices must be called inside a ServicesProvider');
  return services;
}

/** Returns the settings and a function that applies a partial update. */
export function useSettings(): readonly [Settings, (change: Partial<Settings>) => void] {
  const { settings } = useServices();
  const value = useStore(settings);
  return [value, (change) => void settings.change((current) => ({ ...current, ...change }))];
}

function applyAppearanceSettings(settings: Settings): void {
  applyAppearance({
    theme: settings.theme === 'contrast' ? 'dark' : settings.theme,
    contrast: settings.theme === 'contrast' ? 'high' : 'system',
    motion: settings.motion,
    textScale: settings.textSize / 100,
  });
}
