/** A benchmark result and the limit that it must meet. */
export interface Measurement {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  readonly limit: number;
  readonly sense: 'at most' | 'at least';
  /** The underlying figures, so that a reader can check the value. */
  readonly detail: string;
}

/** A benchmark section that can run independently. */
export interface BenchSection {
  readonly name: string;
  run(): Promise<readonly Measurement[]>;
}

/** Whether the value meets its limit. A non-finite value means that the measurement failed. */
export function meetsLimit({ value, limit, sense }: Measurement): boolean {
  if (!Number.isFinite(value)) return false;
  return sense === 'at most' ? value <= limit : value >= limit;
}

/** Returns the value at the given quantile, from 0 to 1. */
export function quantile(values: readonly number[], fraction: number): number {
  const sorted = values.toSorted((left, right) => left - right);
  return sorted[Math.min(sorted.length - 1, Math.floor(fraction * sorted.length))] ?? Number.NaN;
}

/** Returns the median, which is not skewed by a single outlier. */
export function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/** Returns the CPU time that `work` uses, excluding other processes on the machine. */
export function measureCpuMs(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000;
}

/** Formats measurements as a table for the terminal. */
export function formatResultsTable(rows: readonly Measurement[]): string {
  const cells = rows.map((row) => [
    meetsLimit(row) ? 'ok' : 'FAIL',
    row.name,
    `${formatValue(row.value)} ${row.unit}`,
    `${row.sense} ${formatValue(row.limit)}`,
    row.detail,
  ]);
  const widths = [0, 1, 2, 3].map((column) => Math.max(0, ...cells.map((cell) => cell[column]?.length ?? 0)));
  return cells
    .map((cell) =>
      cell
        .map((text, column) => text.padEnd(widths[column] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

function formatValue(value: number): string {
  if (!Number.isFinite(value)) return 'none';
  return Math.abs(value) >= 1000 ? Math.round(value).toLocaleString('en') : value.toFixed(2);
}
