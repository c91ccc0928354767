import { expect } from 'vitest';
import { parseScenarios } from '#scenarios';
import { parseYaml } from '../../src/authoring/parse-yaml.ts';

export function parseFile(text: string, name = 'cases.yaml') {
  const file = parseYaml(text, name);
  expect(file.problems).toEqual([]);
  return parseScenarios(file.value, ([, ...steps]) => file.locate(steps));
}
