import type { DesignScores } from '#domain';
import { formatNumber, formatPercent, t } from '#i18n';

const MINUTES_PER_YEAR = 525_600;

export const formatDollars = (dollars: number): string =>
  (dollars < 0 ? '−' : '') + t('app:design.dollars', { amount: formatNumber(Math.abs(dollars)) });

/** Formats minutes to the precision that decides the medal, without a trailing zero or a unit. */
export function formatMinutes(minutes: number): string {
  const rounded = Math.round(minutes * 10) / 10;
  if (rounded === 0 && minutes > 0) return `< ${formatNumber(0.1, 1)}`;
  return formatNumber(rounded, Number.isInteger(rounded) ? 0 : 1);
}

/** Formats an expected downtime. Null is the score of a design that could not be built. */
export const formatDowntime = (minutes: number | null): string =>
  minutes === null ? t('app:design.notBuilt') : t('app:design.downtime', { minutes: formatMinutes(minutes) });

export const formatDesignScores = ({ cost, downtimeMinutes }: DesignScores): string =>
  `${formatDollars(cost)} · ${formatDowntime(downtimeMinutes)}`;

export const formatAvailability = (minutesPerYear: number): string =>
  formatPercent(Math.max(0, 1 - minutesPerYear / MINUTES_PER_YEAR), 3);
