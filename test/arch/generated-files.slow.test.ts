import { expect, it } from 'vitest';
import { simulateBuiltInExhibits } from '../../scripts/exhibits/simulate-exhibits.ts';
import { layOutAllStatecharts } from '../../scripts/statecharts/lay-out-all.ts';
import { statecharts } from '../../src/app/play/inspector/statecharts.ts';
import exhibits from '../../src/courseware/questions/exhibits.generated.json' with { type: 'json' };

it('the generated statecharts match the machines and their labels', async () => {
  const expected = JSON.parse(JSON.stringify(await layOutAllStatecharts()));
  expect(statecharts, 'Run "npx tsx scripts/make-statecharts.ts".').toEqual(expected);
});

it('the generated exhibits match the questions and the simulation', () => {
  expect(exhibits, 'Run "npx tsx scripts/make-exhibits.ts".').toEqual(simulateBuiltInExhibits());
});
