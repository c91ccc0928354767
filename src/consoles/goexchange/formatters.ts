import type { TFunction } from 'i18next';
import { localizeEnumValue } from '#content';
import type { MaintenanceResult, World } from '#domain';
import { findLicenseProblem } from '#domain/selectors';
import { currentLanguage, formatClock, translate } from '#i18n';
import { formatDate } from '../shared/calendar.ts';
import type { ManagedServer } from './servers.ts';

export type GoExchangeTranslator = TFunction<'consoles-goexchange'>;

/** Formats the actual or predicted result of a maintenance run. */
export const formatMaintenanceRunStatus = (result: MaintenanceResult): string =>
  localizeEnumValue('maintenanceResult', result, translate);

/** Formats a simulated time as hours and minutes, such as `22:00`. */
export const formatTimeOfDay = ({ startsAtMs }: World, at: number): string =>
  formatClock(startsAtMs + at).slice(0, 5);

/** Formats a simulated time with its date. */
export const formatDateAndTime = (world: World, at: number): string =>
  `${formatDate(world.startsAtMs, at, currentLanguage().tag)} ${formatTimeOfDay(world, at)}`;

/** Describes a server's state. For demo mode, the text includes the reason (GX-14). */
export function formatServerState(
  world: World,
  { state, computer }: ManagedServer,
  t: GoExchangeTranslator,
): string {
  const problem = findLicenseProblem(world, computer);
  return t(`state.${state}`, { reason: problem === null ? '' : formatMaintenanceRunStatus(problem) });
}
