const GIGABYTE_MB = 1024;

/** A size scaled for display, such as `502 MB` or `33.92 GB`. `unit` is a translation key. */
export interface DiskDisplaySize {
  readonly value: number;
  readonly unit: 'mb' | 'gb';
  readonly digits: 0 | 2;
}

/** Scales a size to MB or GB for display. */
export function toDisplaySize(sizeMb: number): DiskDisplaySize {
  if (sizeMb < GIGABYTE_MB) return { value: sizeMb, unit: 'mb', digits: 0 };
  return { value: sizeMb / GIGABYTE_MB, unit: 'gb', digits: 2 };
}

const MIN_BAR_WIDTH = 0.45;

/**
 * Returns a bar's width relative to the widest bar, from 0.45 to 1. As in Windows, larger disks get wider
 * bars. The scale is compressed so that the text still fits in a small quorum disk's bar.
 */
export function getRelativeBarWidth(sizeMb: number, largestMb: number): number {
  if (largestMb <= 0) return 1;
  return Math.max(MIN_BAR_WIDTH, Math.min(1, sizeMb / largestMb) ** 0.25);
}
