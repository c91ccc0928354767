import type { TFunction } from 'i18next';
import type { ServiceRow } from '#domain/selectors';
import { getRejectionMessage } from '../shared/reason-text.ts';
import type { ServiceActionAvailability } from './service-controls.ts';

export type ServicesTranslator = TFunction<'consoles-services'>;

/** Returns why a service action is unavailable, or an empty string if it is available. */
export function formatUnavailableReason(t: ServicesTranslator, control: ServiceActionAvailability): string {
  if (control.isOpen) return '';
  return 'result' in control ? getRejectionMessage(control.result) : t(control.key);
}

/** Returns a service's display name. An application's service is listed under its service name. */
export function formatDisplayName(t: ServicesTranslator, { catalogId, name }: ServiceRow): string {
  return catalogId === null ? name : t(`service.${catalogId}.name`);
}

export function formatDescription(t: ServicesTranslator, { catalogId }: ServiceRow): string {
  return catalogId === null ? '' : t(`service.${catalogId}.description`);
}

/** Formats the Log On As column. */
export function formatLogOnAccount(t: ServicesTranslator, row: ServiceRow): string {
  return typeof row.logOn === 'string' ? t(`logOn.${row.logOn}`) : row.logOn.account;
}

/** Formats the Status column, which is empty for a stopped service. */
export function statusText(t: ServicesTranslator, row: ServiceRow): string {
  return row.status === 'stopped' ? '' : t(`status.${row.status}`);
}
