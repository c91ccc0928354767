import { readdirSync, readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { parseScenarios } from '#scenarios';
import { parseYaml } from '../../src/authoring/parse-yaml.ts';

const folder = new URL('.', import.meta.url);

export function parseFile(text: string, name = 'cases.yaml') {
  const file = parseYaml(text, name);
  expect(file.problems).toEqual([]);
  return parseScenarios(file.value, ([, ...steps]) => file.locate(steps));
}

/** The scenario files in this folder, each with its parse result and its scenarios. */
export const scenarioFiles = readdirSync(folder)
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => {
    const parsed = parseFile(readFileSync(new URL(name, folder), 'utf8'), name);
    return { name, parsed, cases: parsed.ok ? parsed.value : [] };
  });
