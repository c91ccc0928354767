import { expect, it } from 'vitest';
import { runScenario, type ScenarioStep } from '#scenarios';
import { createEnglishFormatter } from '../../src/courseware/prompt-formatter.ts';
import { buildInitialLab } from '../../src/scenarios/build-initial-state.ts';
import { scenarioFiles } from '../scenarios/scenario-files.ts';
import { sample } from '../support/sample.ts';

const scenarios = sample(
  scenarioFiles.flatMap(({ cases }) => cases).filter(({ given }) => given.evs !== undefined),
  8,
);

const readOnlySteps: readonly ScenarioStep[] = [
  { expect: { event: 1, source: 'ESE', count: 0 } },
  { run: 'eseutil /mk E00.chk & dir S:\\ & cluster group & nbtstat -c & echo.' },
];

it.each(scenarios)('a check and a read-only command after every step of $id change nothing', (scenario) => {
  const built = buildInitialLab(scenario);
  const steps = scenario.steps.flatMap((step) => [step, ...readOnlySteps]);
  const extended = runScenario({ ...scenario, steps }, built, createEnglishFormatter);
  expect(extended.failure).toBeNull();
  expect(extended.trace).toEqual(runScenario(scenario, built, createEnglishFormatter).trace);
});
