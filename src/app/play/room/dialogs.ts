export { BriefingDialog } from './briefing-dialog.tsx';
export { HelpDialog } from './help-dialog.tsx';
export { DeviceSettingsButton } from './parts/device-settings-button.tsx';
export { PartsShelfDialog } from './parts/parts-shelf-dialog.tsx';
export { OrderPartDialog, SparesCartDialog } from './repair/cart-dialogs.tsx';
export { WiringPanel } from './wiring/wiring-panel.tsx';
