import { join } from 'node:path';
import type { Plugin } from 'vite';

const EDITS = JSON.stringify(join(import.meta.dirname, 'edit-content.ts'));
const IMPORT_EDITS = `import { editLevel, editQuestions } from ${EDITS};`;

type Patch = readonly [module: RegExp, found: RegExp, replace: (...match: string[]) => string];

const PATCHES: readonly Patch[] = [
  [/domain\/engine\/engine\.ts$/, /simVersion = (\d+)/, (_, version) => `simVersion = ${version} + 1`],
  [
    /domain\/engine\/migrations\.ts$/,
    /migrations: \{\s/,
    (start) => `${start}[simVersion - 1]: (world) => world, `,
  ],
  // Shorten all cluster timers, such as the failure detection timeout.
  [/domain\/core\/chart-runner\.ts$/, / {2}return value;/, () => '  return Math.ceil(value * 0.9);'],
  // Tighten the medal limits so that the reference solution no longer earns gold in a new run.
  [/domain\/run\/medal\.ts$/, /percent: \{ gold: \d+/, () => 'percent: { gold: -50'],
  [/domain\/run\/medal\.ts$/, /graceUserMs: \{ gold: [\d_]+/, () => 'graceUserMs: { gold: -1'],
  // The content is edited after it has been compiled, so that the compiled content of this release can be reused.
  [
    /courseware\/load-level\.ts$/,
    /return level\.ok \? level :([\s\S]*)/,
    (_, rest) => `return level.ok ? { ok: true, value: editLevel(level.value) } :${rest}${IMPORT_EDITS}`,
  ],
  [
    /questions\/read-question-bank\.ts$/,
    /return (readCompiledQuestions\(\)\.bank);([\s\S]*)/,
    (_, bank, rest) => `return editQuestions(${bank});${rest}${IMPORT_EDITS}`,
  ],
  [
    /^\0virtual:(?:levels|performance-tasks)\//,
    /export const value =(.*)/s,
    (_, rest) => `${IMPORT_EDITS} const level =${rest} export const value = editLevel(level);`,
  ],
  [
    /^\0virtual:question-bank$/,
    /export const stock =(.*)/s,
    (_, rest) => `${IMPORT_EDITS} const bank =${rest} export const stock = editQuestions(bank);`,
  ],
];

/** Turns the sources into a future release with new rules, stricter medal limits, edited levels and other answer keys. */
export function nextReleasePlugin(): Plugin {
  return {
    name: 'next-release',
    enforce: 'pre',
    transform: {
      filter: { id: PATCHES.map(([module]) => module) },
      handler: (code, id) =>
        PATCHES.filter(([module]) => module.test(id)).reduce((text, [, found, replace]) => {
          if (!found.test(text)) throw new Error(`The patch no longer applies to ${id}`);
          return text.replace(found, replace);
        }, code),
    },
  };
}
