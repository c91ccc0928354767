import { lazyView } from '#ui';

/** Loads the dialogs and the wiring list, which the room does not show until the trainee opens one. */
async function loadDialogs() {
  const { BriefingDialog, HelpDialog, PartsShelfDialog, WiringPanel } = await import('./dialogs.ts');
  return { BriefingDialog, HelpDialog, PartsShelfDialog, WiringPanel };
}

export const BriefingDialog = lazyView(async () => (await loadDialogs()).BriefingDialog);
export const HelpDialog = lazyView(async () => (await loadDialogs()).HelpDialog);
export const PartsShelfDialog = lazyView(async () => (await loadDialogs()).PartsShelfDialog);
export const WiringPanel = lazyView(async () => (await loadDialogs()).WiringPanel);
