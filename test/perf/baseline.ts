import { type Measurement, measureCpuMs, median } from './measure.ts';

const ROUNDS = 5;
const ROWS = 100;
/** Makes a baseline about 110 ms on the machine on which the limits were set. */
const UPDATES = 60_000;

/** The median CPU time of a workload, and its ratio to the baseline. */
export interface Cost {
  readonly cpuMs: number;
  readonly ratio: number;
}

/**
 * Copies and scans an immutable table, as the engine does. It uses no product code, so a regression cannot slow it
 * down. A new Node.js version can change its speed alone, so check `UPDATES` after an upgrade.
 */
function baseline(): void {
  let table = Object.fromEntries(Array.from({ length: ROWS }, (_, id) => [`row:${id}`, { id, version: 0 }]));
  for (let version = 1; version <= UPDATES; version += 1) {
    const id = version % ROWS;
    table = { ...table, [`row:${id}`]: { id, version } };
    const updated = Object.values(table).filter((row) => row.version === version);
    if (updated.length !== 1) throw new Error('The baseline lost an update');
  }
}

/** Returns the CPU time of one baseline, for a workload that runs in a browser. */
export const measureBaselineMs = (): number => measureCpuMs(baseline);

/** Alternates between the baseline and a workload, after one warm-up round. `prepare` itself is not timed. */
export function measureCost(prepare: () => () => void): Cost {
  const rounds = Array.from({ length: 1 + ROUNDS }, () => {
    const workload = prepare();
    const baselineMs = measureCpuMs(baseline);
    const cpuMs = measureCpuMs(workload);
    return { cpuMs, ratio: cpuMs / baselineMs };
  }).slice(1);
  return { cpuMs: median(rounds.map(({ cpuMs }) => cpuMs)), ratio: median(rounds.map(({ ratio }) => ratio)) };
}

/** The benchmark row that limits a cost to a multiple of the baseline. */
export function costRow(name: string, { cpuMs, ratio }: Cost, limit: number): Measurement {
  const detail = `${cpuMs.toFixed(0)} ms of CPU time, baseline ${(cpuMs / ratio).toFixed(0)} ms`;
  return { name, value: ratio, unit: 'baselines', limit, sense: 'at most', detail };
}
