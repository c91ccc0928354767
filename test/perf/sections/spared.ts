import { exhaust, minutes } from '#kernel';
import { createSession, findMistakes } from '#session';
import { loadLevel } from '../../../src/courseware/load-level.ts';
import { computeCounterfactualsStepwise } from '../../../src/session/counterfactual/compute-counterfactuals.ts';
import { costRow, measureCost } from '../baseline.ts';
import type { BenchSection } from '../measure.ts';

const LEVEL = '06-somebody-elses-cluster';
/** More actions than the search for mistakes analyzes. */
const NEEDLESS_ACTIONS = 20;

/**
 * Times the debrief's background analysis. The level has six weaknesses, and the mailbox server loses power
 * 45 minutes into a 90-minute run. In a second run, the trainee repeatedly takes the EVS offline.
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
      const all = exhaust(computeCounterfactualsStepwise(session)).at(-1);
      found = all?.weakness === 'all' ? all.parts.length : 0;
    });
    const careless = createSession({ level: level.value, seed: 1 });
    for (let action = 1; action <= NEEDLESS_ACTIONS; action += 1) {
      careless.advanceTo(minutes(4 * action));
      careless.submit({ type: action % 2 === 1 ? 'offlineGroup' : 'onlineGroup', group: 'EVS1' });
    }
    careless.advanceTo(minutes(90));
    const mistakeCost = measureCost(() => () => {
      if (findMistakes(careless).length === 0) throw new Error('The search found no mistakes');
    });
    return [
      costRow(`Search for mistakes among ${NEEDLESS_ACTIONS} actions: cost`, mistakeCost, 10),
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
