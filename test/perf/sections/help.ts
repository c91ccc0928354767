import { listMistakenStates } from '#authoring';
import { listBuiltInLevelIds, loadLevel } from '#courseware';
import { canPlanHelp, createHelpPlanner, createSession, toHelpRequest } from '#session';
import { costRow, measureBaselineMs } from '../baseline.ts';
import { type BenchSection, measureCpuMs, median, quantile } from '../measure.ts';

const SEED = 1;
/** Every nth mistaken state is measured. */
const INTERVAL = 5;
/** The baseline is measured again after this many states. */
const STATES_PER_BASELINE = 10;

function listStates() {
  const levels = listBuiltInLevelIds().flatMap((id) => {
    const level = loadLevel(id);
    return level.ok && canPlanHelp(createSession({ level: level.value, seed: SEED })) ? level.value : [];
  });
  return levels
    .flatMap((level) => listMistakenStates(level, SEED))
    .filter((_, index) => index % INTERVAL === 0);
}

/** Times Help's first answer as a new worker gives it, which includes playing the level's solution. */
export const helpBenchmark: BenchSection = {
  name: 'help',
  async run() {
    const baselines: number[] = [];
    const times = listStates().map(({ create }, index) => {
      const request = structuredClone(toHelpRequest(create(), {}));
      if (index % STATES_PER_BASELINE === 0) baselines.push(measureBaselineMs());
      return measureCpuMs(() => createHelpPlanner()(request));
    });
    const toRow = (name: string, fraction: number, limit: number) => {
      const cpuMs = quantile(times, fraction);
      return costRow(
        `Help in ${times.length} mistaken states: ${name}`,
        { cpuMs, ratio: cpuMs / median(baselines) },
        limit,
      );
    };
    return [toRow('median', 0.5, 1), toRow('95th percentile', 0.95, 10)];
  },
};
