import { expect, it } from 'vitest';
import type { CompiledLevel } from '#levels';
import { getInitialWorld } from '#session';
import { findUncheckedPlanValues } from '../../../src/authoring/stated-values.ts';
import { compileWithFile, getBuiltInLevel, readLevelFile } from '../../levels/support.ts';

it('states a changed planned value in every language', () => {
  const { level } = compileWithFile(
    'level',
    readLevelFile('level').replaceAll('192.168.10.2', '192.168.10.9'),
  );
  const lines = Object.values(level?.texts ?? {}).map(({ plan }) => JSON.stringify(plan));
  expect(lines).toEqual([expect.stringContaining('192.168.10.9'), expect.stringContaining('192.168.10.9')]);
  expect(lines.join()).not.toMatch(/192\.168\.10\.2|\{plan:/);
});

it('rejects a placeholder that names no planned value', () => {
  const text = readLevelFile('text en').replace('{plan:EVS1.address}', '{plan:EVS9.address}');
  expect(compileWithFile('text en', text).errors).toMatchObject([{ code: 'name.unknown' }]);
});

it('reports the addresses and passwords that only the text states', () => {
  const level = getBuiltInLevel('28-the-red-light');
  const list = (one: CompiledLevel) =>
    findUncheckedPlanValues(one, getInitialWorld(level, 1)).map(({ params }) => params['value']);
  expect(list(level)).toEqual([]);
  const { plan: _, ...setup } = level.setup;
  expect(list({ ...level, setup })).toEqual(['10.1.0.30', '10.1.0.22', 'Heart-8eat']);
});
