import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runScenario } from '#scenarios';
import { createEnglishFormatter } from '../../../src/courseware/prompt-formatter.ts';
import { parseFile } from '../../scenarios/parse-file.ts';

const parsed = parseFile(readFileSync(new URL('powershell-language.yaml', import.meta.url), 'utf8'));
const cases = parsed.ok ? parsed.value : expect.fail(JSON.stringify(parsed.error));

it.each(cases)('$id', (scenario) => {
  expect(runScenario(scenario, undefined, createEnglishFormatter).failure).toBeNull();
});
