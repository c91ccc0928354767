import { loadTranslations } from '#i18n';

/** Loads the panels around the rack room and their text separately, so that they do not delay the racks. */
export async function loadRoomPanels() {
  const [panels] = await Promise.all([import('./room-panels.tsx'), loadTranslations('game')]);
  return panels;
}
