import type { TFunction } from 'i18next';

/** Returns a shortcut key's display name. */
export function formatKeyName(key: string, t: TFunction<'app'>): string {
  return key === ' ' ? t('shell.spaceKey') : key.toUpperCase();
}
