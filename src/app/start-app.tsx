import './platform/configure-zod.ts';
import { type ReactNode, StrictMode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { setI18n } from 'react-i18next';
import { i18n, initI18n } from '#i18n';
import { App, preloadPlayScreen } from './app.tsx';
import { hasDiskCopy } from './platform/routes/page-host.ts';
import {
  bindSettingsToPage,
  getEffectiveLanguage,
  openServices,
  ServicesProvider,
} from './platform/services.ts';
import { watchForNewBuild } from './platform/updates/new-build.ts';
import { registerOfflineWorker } from './platform/updates/offline.ts';
import { preloadPlayRoute } from './play/room/preload-play-route.ts';
import { loadCourseSummaries } from './shell/course-summaries.ts';
import { suppressKeysDuringComposition } from './shell/ime-composition.ts';

/** Opens the browser's storage, loads the text for the first screen and renders the application. */
export async function startApp(): Promise<void> {
  const container = document.getElementById('app');
  if (container === null) throw new Error('The page has no #app element');

  suppressKeysDuringComposition();
  const finishPreload = preloadPlayRoute();
  const services = await openServices();
  setI18n(i18n);
  const i18nReady = initI18n(getEffectiveLanguage(services.settings.get()), loadCourseSummaries);
  await Promise.all([i18nReady, finishPreload(services, () => i18nReady.then(preloadPlayScreen))]);
  bindSettingsToPage(services.settings);
  watchForNewBuild(services.storage.isPersistent);

  const root = createRoot(container);
  // Render synchronously. Everything is loaded, and time slicing would only delay the first screen.
  const render = (page: ReactNode) =>
    flushSync(() =>
      root.render(
        <StrictMode>
          <ServicesProvider value={services}>{page}</ServicesProvider>
        </StrictMode>,
      ),
    );
  if (hasDiskCopy())
    await (await import('./home/restore/start-disk-copy.tsx')).startDiskCopy(services, render);
  render(<App />);
  registerOfflineWorker();
}
