import '../platform/configure-zod.ts';
import { i18n, loadTranslations } from '#i18n';
import { isRouteInPackage, type LmsPackageConfig } from '#lms';
import { getPackageHomeHref } from '../platform/routes/lms-package.ts';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';
import { openLmsSyncedStore } from './open-lms-synced-store.ts';

declare global {
  interface Window {
    /** The store that a SCORM package provides to the game. Undefined outside a package. */
    clusterRoomKeeper?: Promise<KeyValueStore>;
  }
}

/*
 * This is the first script in a SCORM package (`src/cli/scorm`). It must not await anything, because the
 * game's script runs immediately after it.
 */
const lmsPackage = JSON.parse(document.documentElement.dataset['lms'] ?? '') as LmsPackageConfig;

/** Redirects to the package's start page if the current route is outside the package. */
function stayInside(): void {
  if (!isRouteInPackage(lmsPackage, location.hash)) location.replace(getPackageHomeHref(lmsPackage));
}

stayInside();
// A page that loads in the rack room opens its run before the first render, and would save it as practice.
location.replace(location.hash.replace(/^#\/play\/([^?]*).*/, '#/brief/$1'));
window.addEventListener('hashchange', stayInside);
window.clusterRoomKeeper = openLmsSyncedStore(lmsPackage);

// Show the status bar after the first `languageChanged` event, when translations can be loaded.
const stopWaiting = () => i18n.off('languageChanged', showStatusBar);
async function showStatusBar(): Promise<void> {
  stopWaiting();
  const [{ mountLmsStatusBar }] = await Promise.all([import('./lms-status-bar.tsx'), loadTranslations()]);
  mountLmsStatusBar();
}
i18n.on('languageChanged', showStatusBar);
