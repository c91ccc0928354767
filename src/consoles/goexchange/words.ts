import type { useTranslation } from 'react-i18next';
import { valueText } from '#content';
import type { MaintenanceResult, World } from '#domain';
import { licenceProblem } from '#domain/selectors';
import { currentLanguage, formatClock, translate } from '#i18n';
import { formatDate } from '../shared/calendar.ts';
import type { Server } from './servers.ts';

export type Words = ReturnType<typeof useTranslation<'consoles-goexchange'>>['t'];

/** Formats the actual or predicted result of a maintenance run. */
export const resultText = (result: MaintenanceResult): string =>
  valueText('maintenanceResult', result, translate);

/** Formats a simulated time as hours and minutes, such as `22:00`. */
export const clockText = ({ startsAtMs }: World, at: number): string =>
  formatClock(startsAtMs + at).slice(0, 5);

/** Formats a simulated time with its date. */
export const instantText = (world: World, at: number): string =>
  `${formatDate(world.startsAtMs, at, currentLanguage().tag)} ${clockText(world, at)}`;

/** Describes a server's state. For demo mode, the text includes the reason (GX-14). */
export function stateText(world: World, { state, computer }: Server, t: Words): string {
  const problem = licenceProblem(world, computer);
  return t(`state.${state}`, { reason: problem === null ? '' : resultText(problem) });
}
