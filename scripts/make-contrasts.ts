import { writeFileSync } from 'node:fs';
import { readCompiledQuestions } from '../src/courseware/questions/read-question-bank.ts';
import { listContrasts } from './playback/compare-answers.ts';

/**
 * Simulates every answer to every active question, and stores the ones that "Watch it happen" can show. This
 * takes too long to be part of the build, so a test checks that the generated file is up to date.
 */
const { bank, simulations } = readCompiledQuestions();
const entries = Object.entries(simulations)
  .filter(([id]) => bank.items.some((item) => item.id === id))
  .map(([id, simulation]) => [id, listContrasts(simulation)] as const)
  .filter(([, contrasts]) => Object.keys(contrasts).length > 0);
const file = new URL('../src/app/study/questions/review/contrasts.json', import.meta.url);
writeFileSync(file, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
console.log(`${entries.length} of ${bank.items.length} questions offer a playback.`);
