import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { CompiledLevel } from '#levels';
import { listTaskIds } from '../../../src/courseware/load-task.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

const root = new URL('../../../', import.meta.url);

/** Matches a quoted interface label in a hint. */
const quoted = { en: /“([^”]+)”/g, de: /„([^“]+)“/g } as const;

/** Returns all interface strings without mnemonics or trailing ellipses. */
function readInterfaceLabels(language: keyof typeof quoted): ReadonlySet<string> {
  const folder = new URL(`src/i18n/locales/${language}/`, root);
  const files = readdirSync(folder).filter((name) => /^(consoles-.*|app|room|ui|common)\.json$/.test(name));
  const found = new Set<string>();
  const add = (value: unknown): void => {
    if (typeof value === 'string') found.add(value.replace(/&|(?:\.\.\.|…)$/g, '').trim());
    else for (const inner of Object.values(value as object)) add(inner);
  };
  for (const file of files) add(JSON.parse(readFileSync(new URL(file, folder), 'utf8')));
  return found;
}

function hintsOf(level: CompiledLevel, language: string): readonly string[] {
  const { objectives = {}, causes = {}, lessons = [] } = level.texts[language] ?? {};
  return [
    ...Object.values(objectives).flatMap(({ hints }) => hints.flat()),
    ...Object.values(causes).flatMap(({ fix }) => fix),
    // A performance task stores its solution as lessons.
    ...(level.task === undefined ? [] : lessons),
  ];
}

const levels = readdirSync(new URL('levels/', root)).filter((name) => /^\d/.test(name));

describe.each(['en', 'de'] as const)('interface labels in hints (%s)', (language) => {
  const known = readInterfaceLabels(language);

  it.each([...levels, ...listTaskIds()])('%s quotes only labels that exist in the interface', (id) => {
    const names = hintsOf(getBuiltInLevel(id), language).flatMap((hint) =>
      [...hint.matchAll(quoted[language])].map((match) => match[1] ?? ''),
    );
    expect(names.filter((name) => !known.has(name))).toEqual([]);
  });
});
