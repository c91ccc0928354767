import type { TFunction } from 'i18next';
import { reasonText } from '../shared/reason-text.ts';
import type { ServiceControl } from './service-controls.ts';
import type { ServiceRow } from './service-rows.ts';

export type ServiceText = TFunction<'consoles-services'>;

/** Returns why a service action is unavailable, or an empty string if it is available. */
export function controlReason(t: ServiceText, control: ServiceControl): string {
  if (control.isOpen) return '';
  return 'verdict' in control ? reasonText(control.verdict) : t(control.key);
}

/** Formats the Log On As column. */
export function logOnText(t: ServiceText, row: ServiceRow): string {
  return typeof row.logOn === 'string' ? t(`logOn.${row.logOn}`) : row.logOn.account;
}

/** Formats the Status column, which is empty for a stopped service. */
export function statusText(t: ServiceText, row: ServiceRow): string {
  return row.status === 'stopped' ? '' : t(`status.${row.status}`);
}
