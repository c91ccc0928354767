import { readdirSync, readFileSync } from 'node:fs';
import { parseFile } from './parse-file.ts';

const folder = new URL('.', import.meta.url);

/** The scenario files in this folder, each with its parse result and its scenarios. */
export const scenarioFiles = readdirSync(folder)
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => {
    const parsed = parseFile(readFileSync(new URL(name, folder), 'utf8'), name);
    return { name, parsed, cases: parsed.ok ? parsed.value : [] };
  });
