import { minutes } from '#kernel';
import { computeCounterfactuals, createSession } from '#session';
import { loadLevel } from '../../../src/cli/load-level.ts';
import { costRow, measureCost } from '../baseline.ts';
import type { BenchSection } from '../measure.ts';

const LEVEL = '06-somebody-elses-cluster';

/**
 * Times the debrief's background analysis. The level has six weaknesses, and the mailbox server loses power
 * 45 minutes into a 90-minute run.
 */
export const debriefAnalysisBenchmark: BenchSection = {
  name: 'spared',
  run: async () => {
    const level = loadLevel(LEVEL);
    if (!level.ok) throw new Error(`${LEVEL} cannot be loaded`);
    const session = createSession({ level: level.value, seed: 1 });
    session.advanceTo(minutes(45));
    session.submit({ type: 'injectFault', fault: 'power', target: { kind: 'ownerOfEvs' } }, 'instructor');
    session.advanceTo(minutes(90));
    let found = 0;
    const cost = measureCost(() => () => {
      const all = computeCounterfactuals(session).at(-1);
      found = all?.weakness === 'all' ? all.parts.length : 0;
    });
    return [
      costRow('Debrief analysis of a 90-minute run: cost', cost, 2),
      {
        name: 'Debrief analysis of a 90-minute run: CPU time',
        value: cost.cpuMs / 1_000,
        unit: 's',
        limit: 10,
        sense: 'at most',
        detail: `${found} weaknesses in the combined result`,
      },
    ];
  },
};
