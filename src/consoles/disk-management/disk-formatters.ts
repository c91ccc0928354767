import { useTranslation } from 'react-i18next';
import { formatNumber, formatPercent } from '#i18n';
import type { DiskRow } from './disk-rows.ts';
import { toDisplaySize } from './disk-size.ts';

/** Formats a disk's size, volume name, status, type and layout for display. */
export interface DiskFormatters {
  readonly size: (sizeMb: number) => string;
  /** Formats a volume name, such as `EXDATA (S:)`. */
  readonly volume: (row: DiskRow) => string;
  readonly status: (row: DiskRow) => string;
  /** `Basic` or `Dynamic`. */
  readonly type: (row: DiskRow) => string;
  /** `Partition`, or `Simple` for the volume of a dynamic disk. */
  readonly layout: (row: DiskRow) => string;
}

/** Returns the disk formatters for the current language. */
export function useDiskFormatters(): DiskFormatters {
  const { t } = useTranslation(['consoles-windows', 'common']);
  const size = (sizeMb: number) => {
    const { value, unit, digits } = toDisplaySize(sizeMb);
    return t(`common:size.${unit}`, { value: formatNumber(value, digits) });
  };
  return {
    size,
    volume: ({ bar }) => {
      if (bar.kind !== 'partition' && bar.kind !== 'formatting') return '';
      if (bar.place === '' || (bar.kind === 'partition' && !bar.isMounted)) return bar.label;
      return bar.label === '' ? `(${bar.place})` : `${bar.label} (${bar.place})`;
    },
    type: ({ isDynamic }) => t(isDynamic ? 'disk.dynamic' : 'disk.basic'),
    layout: ({ isDynamic }) => t(isDynamic ? 'disk.simple' : 'disk.partition'),
    status: (row) => {
      if (row.bar.kind === 'formatting')
        return t('disk.formatting', { percent: formatWholePercent(row.bar.progress) });
      if (row.bar.kind === 'partition') {
        if (row.disk?.volume?.dirtyCheckMs !== undefined) return t('disk.atRisk');
        return row.disk === null && row.usbDrive === undefined ? t('disk.healthySystem') : t('disk.healthy');
      }
      return row.bar.kind === 'unknown' ? t('disk.status.unreadable') : t('disk.unallocated');
    },
  };
}

/** Formats a fraction as a whole percentage, rounded down. */
export function formatWholePercent(fraction: number): string {
  return formatPercent(fraction, 0);
}
