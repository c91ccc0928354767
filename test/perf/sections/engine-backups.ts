import { advanceWorldTo, getBackupState, type World } from '#domain';
import { ms } from '#kernel';
import { DatabaseLab } from '../../support/database-lab.ts';
import { type BenchSection, type Measurement, measureCpuMs, median } from '../measure.ts';
import { DAY_MS, playIdleDay } from '../simulated-day.ts';

const MONTH_DAYS = 30;
const ROUNDS = 3;

type PlayDay = (world: World) => World;

/** Measures idle months with a full backup every night, played tick by tick and skipped a day at a time. */
export const nightlyBackupBenchmark: BenchSection = {
  name: 'backups',
  run: async () => {
    const schedule = {
      node: 'A',
      server: 'EVS1',
      backupType: 'normal',
      name: 'Nightly',
      time: '22:00',
    } as const;
    const { world } = new DatabaseLab().run({ type: 'scheduleBackup', ...schedule });
    const ticks = compareMonths(world, 'played', (start) => playIdleDay(start, advanceWorldTo));
    const skips = compareMonths(world, 'skipped', (start) => advanceWorldTo(start, ms(start.now + DAY_MS)));
    const speed: Measurement = {
      name: 'Idle month with nightly backups: speed',
      value: (MONTH_DAYS * DAY_MS) / ticks.monthMs,
      unit: 'x real time',
      limit: 100_000,
      sense: 'at least',
      detail: '',
    };
    return [speed, ticks.growth, skips.growth];
  },
};

function timeMonths(start: World, months: number, playDay: PlayDay): number {
  let world = start;
  const cpuMs = measureCpuMs(() => {
    for (let day = 0; day < months * MONTH_DAYS; day += 1) world = playDay(world);
  });
  const last = new DatabaseLab(world).evs.backups?.at(-1);
  if (last?.number !== months * MONTH_DAYS || getBackupState(last) !== 'completed')
    throw new Error(`Only ${last?.number ?? 0} backups ran, or the last one failed`);
  return cpuMs;
}

function compareMonths(start: World, mode: string, playDay: PlayDay) {
  timeMonths(start, 1, playDay);
  const monthMs = median(Array.from({ length: ROUNDS }, () => timeMonths(start, 1, playDay)));
  const tenMs = timeMonths(start, 10, playDay);
  const growth: Measurement = {
    name: `Nightly backups, ${mode}: ten months vs. one month`,
    value: tenMs / monthMs,
    unit: 'x',
    limit: 11,
    sense: 'at most',
    detail: `one month in ${monthMs.toFixed(0)} ms, ten months in ${tenMs.toFixed(0)} ms`,
  };
  return { monthMs, growth };
}
