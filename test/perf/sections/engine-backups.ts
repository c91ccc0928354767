import { advanceWorldTo, type World } from '#domain';
import { getBackupState } from '#domain/selectors';
import { DAY_MS, ms } from '#kernel';
import { DatabaseLab } from '../../support/database-lab.ts';
import { type BenchSection, type Measurement, measureCpuMs, median } from '../measure.ts';
import { playIdleDay } from '../simulated-day.ts';

const MONTH_DAYS = 30;
const MONTHS = 10;
/** A skipped month takes so little time that one garbage collection or recompilation can distort a round. */
const ROUNDS = { played: 1, skipped: 9 };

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

/** Plays the given month, counting from 1, and verifies that every backup so far has run. */
function timeMonth(start: World, month: number, playDay: PlayDay) {
  let world = start;
  const cpuMs = measureCpuMs(() => {
    for (let day = 0; day < MONTH_DAYS; day += 1) world = playDay(world);
  });
  const last = new DatabaseLab(world).evs.backups?.at(-1);
  if (last?.number !== month * MONTH_DAYS || getBackupState(last) !== 'completed')
    throw new Error(`Only ${last?.number ?? 0} backups ran, or the last one failed`);
  return { world, cpuMs };
}

/** Repeats the first month before each of the ten, so that changes in the machine's speed affect both figures. */
function timeRound(start: World, playDay: PlayDay) {
  let world = start;
  let monthMs = 0;
  let tenMs = 0;
  for (let month = 1; month <= MONTHS; month += 1) {
    monthMs += timeMonth(start, 1, playDay).cpuMs / MONTHS;
    const next = timeMonth(world, month, playDay);
    world = next.world;
    tenMs += next.cpuMs;
  }
  return { monthMs, tenMs };
}

function compareMonths(start: World, mode: keyof typeof ROUNDS, playDay: PlayDay) {
  timeMonth(start, 1, playDay);
  const rounds = Array.from({ length: ROUNDS[mode] }, () => timeRound(start, playDay));
  const monthMs = median(rounds.map((round) => round.monthMs));
  const tenMs = median(rounds.map((round) => round.tenMs));
  const growth: Measurement = {
    name: `Nightly backups, ${mode}: ten months vs. one month`,
    value: median(rounds.map((round) => round.tenMs / round.monthMs)),
    unit: 'x',
    limit: 11,
    sense: 'at most',
    detail: `one month in ${monthMs.toFixed(0)} ms, ten months in ${tenMs.toFixed(0)} ms`,
  };
  return { monthMs, growth };
}
