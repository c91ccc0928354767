import { lazyView } from '#ui';

// The room shows none of these at first, so they load together when the trainee opens one.
export const BriefingDialog = lazyView(async () => (await import('./dialogs.ts')).BriefingDialog);
export const DeviceSettingsButton = lazyView(async () => (await import('./dialogs.ts')).DeviceSettingsButton);
export const HelpDialog = lazyView(async () => (await import('./dialogs.ts')).HelpDialog);
export const PartsShelfDialog = lazyView(async () => (await import('./dialogs.ts')).PartsShelfDialog);
export const WiringPanel = lazyView(async () => (await import('./dialogs.ts')).WiringPanel);
export const SparesCartDialog = lazyView(async () => (await import('./dialogs.ts')).SparesCartDialog);
export const OrderPartDialog = lazyView(async () => (await import('./dialogs.ts')).OrderPartDialog);
