import { i18n, loadTexts } from '#i18n';
import type { LmsPackage } from '#lms';
import type { Keeper } from '../store/keeper.ts';
import { openLink } from './lms-link.ts';
import { homeOfPackage, isInPackage } from './lms-package.ts';

declare global {
  interface Window {
    /** The store that a SCORM package provides to the game. Undefined outside a package. */
    clusterRoomKeeper?: Promise<Keeper>;
  }
}

/*
 * This is the first script in a SCORM package (`src/cli/scorm`). It must not await anything, because the
 * game's script runs immediately after it.
 */
const of = JSON.parse(document.documentElement.dataset['lms'] ?? '') as LmsPackage;

/** Redirects to the package's start page if the current route is outside the package. */
function stayInside(): void {
  if (!isInPackage(of, location.hash)) location.replace(homeOfPackage(of));
}

stayInside();
window.addEventListener('hashchange', stayInside);
window.clusterRoomKeeper = openLink(of);

// The first `languageChanged` event signals that translations can be loaded.
const stopWaiting = () => i18n.off('languageChanged', showStrip);
async function showStrip(): Promise<void> {
  stopWaiting();
  const [{ mountStrip }] = await Promise.all([import('./lms-strip.tsx'), loadTexts('class')]);
  mountStrip();
}
i18n.on('languageChanged', showStrip);
