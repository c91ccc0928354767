import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { contentLanguageIds } from '#i18n/languages';
import type { CompiledLevel } from '#levels';
import { listTaskIds } from '../../../src/courseware/load-task.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { listUnknownLabels } from '../../support/interface-labels.ts';

const root = new URL('../../../', import.meta.url);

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

describe.each(contentLanguageIds)('interface labels in hints (%s)', (language) => {
  it.each([...levels, ...listTaskIds()])('%s quotes only labels that exist in the interface', (id) => {
    expect(listUnknownLabels(hintsOf(getBuiltInLevel(id), language).join(' '), language)).toEqual([]);
  });
});
