import type { TFunction } from 'i18next';
import { formatNumber, formatPercent } from '#i18n';
import { type GraphAxisRanges, maxVisibleValue } from './graph-shape.ts';
import { type GraphPoint, HISTORY_SPAN_MS } from './load-history.ts';

export type TaskManagerTranslator = TFunction<'consoles-task-manager'>;

/** Formats a size in KB as whole megabytes. */
export function formatAsMegabytes(t: TaskManagerTranslator, kb: number): string {
  return t('megabytes', { size: formatNumber(Math.round(kb / 1024)) });
}

export function formatKilobytes(t: TaskManagerTranslator, kb: number): string {
  return t('kilobytes', { size: formatNumber(kb) });
}

/** Formats a value from 0 to 100 as a percentage. */
export function formatUsagePercent(value: number, digits = 0): string {
  return formatPercent(value / 100, digits);
}

/** Describes a graph for screen readers. */
export function describeGraph(
  t: TaskManagerTranslator,
  name: string,
  points: readonly GraphPoint[],
  frame: Omit<GraphAxisRanges, 'top'>,
  valueText: (value: number) => string,
): string {
  return t('graph', {
    name,
    now: valueText(points.at(-1)?.value ?? 0),
    highest: valueText(maxVisibleValue(points, frame)),
    minutes: HISTORY_SPAN_MS / 60_000,
  });
}
