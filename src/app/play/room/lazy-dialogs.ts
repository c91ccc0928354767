import { lazyView } from '#ui';

/** Loads the dialogs and the wiring list, which the room does not show until the trainee opens one. */
async function loadDialogs() {
  const {
    BriefingDialog,
    DeviceSettingsButton,
    HelpDialog,
    OrderPartDialog,
    PartsShelfDialog,
    SparesCartDialog,
    WiringPanel,
  } = await import('./dialogs.ts');
  return {
    BriefingDialog,
    DeviceSettingsButton,
    HelpDialog,
    OrderPartDialog,
    PartsShelfDialog,
    SparesCartDialog,
    WiringPanel,
  };
}

export const BriefingDialog = lazyView(async () => (await loadDialogs()).BriefingDialog);
export const DeviceSettingsButton = lazyView(async () => (await loadDialogs()).DeviceSettingsButton);
export const HelpDialog = lazyView(async () => (await loadDialogs()).HelpDialog);
export const PartsShelfDialog = lazyView(async () => (await loadDialogs()).PartsShelfDialog);
export const WiringPanel = lazyView(async () => (await loadDialogs()).WiringPanel);
export const SparesCartDialog = lazyView(async () => (await loadDialogs()).SparesCartDialog);
export const OrderPartDialog = lazyView(async () => (await loadDialogs()).OrderPartDialog);
