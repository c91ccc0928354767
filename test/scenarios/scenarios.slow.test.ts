import { describe, expect, it } from 'vitest';
import { runScenario, type ScenarioStep } from '#scenarios';
import { createEnglishFormatter } from '../../src/courseware/prompt-formatter.ts';
import { createLabPlan } from '../../src/scenarios/build-initial-state.ts';
import { scenarioFiles } from './scenario-files.ts';

describe.each(scenarioFiles)('$name', ({ parsed, cases }) => {
  it('parses, and every scenario cites at least one fact', () => {
    expect(parsed).toMatchObject({ ok: true });
    for (const { id, cites = [] } of cases) expect(cites, id).not.toEqual([]);
  });
  it.each(cases.map((scenario) => [scenario.id, scenario] as const))('%s', (_id, scenario) => {
    expect(runScenario(scenario, undefined, createEnglishFormatter).failure).toBeNull();
  });
});

describe('a check or a read-only command', () => {
  const readOnlySteps: readonly ScenarioStep[] = [
    { expect: { volume: { resource: 'Disk (EVS1)' }, free: { atMost: '9000GB' } } },
    { expect: { event: 700, source: 'ESE', count: 1 } },
    { run: 'eseutil /mk E00.chk || isinteg /? || dir' },
    { run: 'eseutil /p /? & eseutil /d & isinteg -fix /?' },
    { run: 'echo Do not run eseutil /p | find "eseutil /d"' },
    { refused: { step: { files: { evs: 'EVS1', do: 'delete', which: 'database' } } } },
  ];
  const scenarios = scenarioFiles
    .flatMap(({ cases }) => cases)
    .filter(({ given }) => given.evs?.[0]?.name === 'EVS1');

  it('never changes the world in which a scenario starts', () => {
    expect(scenarios.length).toBeGreaterThan(100);
    for (const scenario of scenarios) {
      const extended = { ...scenario, steps: [...scenario.steps, ...readOnlySteps] };
      expect(createLabPlan(extended), scenario.id).toEqual(createLabPlan(scenario));
    }
  });
});
