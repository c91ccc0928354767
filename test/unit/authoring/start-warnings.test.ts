import { expect, it } from 'vitest';
import { describeLevelError } from '#content';
import { translateEnglish } from '#courseware/translate';
import { getChallengeRules } from '#session';
import { findStartWarnings } from '../../../src/authoring/find-start-warnings.ts';
import { compileWithFile, getBuiltInLevel, readLevelFile } from '../../levels/support.ts';

const describeErrors = (...file: Parameters<typeof compileWithFile>): string =>
  JSON.stringify(compileWithFile(...file).errors.map((error) => describeLevelError(error, translateEnglish)));

it('warns about an objective that is met at the start', () => {
  const level = getBuiltInLevel('03-one-road-too-few');
  const objectives = level.setup.objectives.map((one) =>
    one.id === 'redundancy' ? { ...one, predicate: { kind: 'clusterFormed', nodes: 2 } as const } : one,
  );
  expect(findStartWarnings(level)).toEqual([]);
  expect(findStartWarnings({ ...level, setup: { ...level.setup, objectives } })).toMatchObject([
    { code: 'metAtStart', params: { objective: 'redundancy' } },
  ]);
});

it('warns about an unknown node on the initial design sheet', () => {
  const level = getBuiltInLevel('55-design-small-office');
  const rules = getChallengeRules(level);
  const sheet = { ...rules.sheet, virtualServers: [{ activeNode: 'NODE1', standbyNodes: ['NDOE2'] }] };
  expect(
    findStartWarnings({ ...level, setup: { ...level.setup, challenge: { ...rules, sheet } } }),
  ).toMatchObject([{ code: 'sheetNode', params: { name: 'NDOE2' } }]);
});

it('lists the valid models for an unknown model in the catalog', () => {
  const challenge = 'challenge: { budget: 1, targetMinutes: 1, catalog: { mainframe: { price: 1 } } }';
  expect(describeErrors('level', `${readLevelFile('level')}\n${challenge}\n`)).toMatch(
    /Valid keys: .*server-2u/,
  );
});

it('shows how to write a failback policy', () => {
  const step = '{ do: { type: setGroupProperties, group: EVS1, failback: immediate } }';
  expect(describeErrors('solution', `steps: [${step}]`)).toContain('failback: { kind: immediate }');
});
