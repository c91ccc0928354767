import { describe, expect, it } from 'vitest';
import { compileLevelFiles, createBlankLevelFiles } from '#authoring';
import { findBuiltInLevelErrors } from '../../../src/courseware/load-level.ts';
import { readLevelFile } from '../../levels/support.ts';
import { readLevelFilesWithPresets } from '../authoring/level-files.ts';

const ID = '02-two-of-everything';

/** Compiles a built-in level after replacing files, or deleting those that are null. */
function compileWith(changes: Readonly<Record<string, string | null>>) {
  const files = readLevelFilesWithPresets(ID);
  for (const [name, text] of Object.entries(changes)) {
    if (text === null) files.delete(name);
    else files.set(name, new TextEncoder().encode(text));
  }
  return compileLevelFiles(files);
}

function compileValid(changes: Readonly<Record<string, string | null>>) {
  const compiled = compileWith(changes);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  return compiled.value;
}

const listErrors = (compiled: ReturnType<typeof compileWith>) =>
  compiled.ok
    ? []
    : compiled.error.map(({ file, path, code, params }) => `${file} ${path} ${params['cause'] ?? code}`);

describe.each([
  ['en', 'de'],
  ['de', 'en'],
])('a level with text only in %s', (written, missing) => {
  it.each([
    ['absent', null],
    ['blank', createBlankLevelFiles(ID)['text.en.yaml'] ?? ''],
  ])('shows that text if the other file is %s', (_, other) => {
    const { texts, objectives, hash } = compileValid({ [`text.${missing}.yaml`]: other });
    expect(texts[written]?.lang).toBeUndefined();
    expect(texts[missing]).toEqual({ ...texts[written], lang: written });
    expect(objectives.map(({ hints }) => hints)).toEqual([3, 3]);
    expect(hash).toBe(compileValid({}).hash);
  });

  it('is rejected as a built-in level', () => {
    const level = compileValid({ [`text.${missing}.yaml`]: null });
    const errors = findBuiltInLevelErrors(level, ID, () => ({ file: '', line: 1, column: 1 }));
    expect(errors).toMatchObject([{ code: 'text.language', params: { language: missing } }]);
  });
});

it.each(['0', '100001', '1.5', 'many'])('reports the allowed range for the number %s', (value) => {
  const level = readLevelFile('level', ID).replace('mailUsers: 40', `mailUsers: ${value}`);
  expect(compileWith({ 'level.yaml': level })).toMatchObject({
    error: [{ path: 'mailUsers', params: { min: 1, max: 100_000 } }],
  });
});

describe('level text', () => {
  it('is required in at least one language', () => {
    expect(listErrors(compileWith({ 'text.en.yaml': null, 'text.de.yaml': null }))).toEqual([
      'text.en.yaml  none',
    ]);
  });

  it('must be complete once a translation has been started', () => {
    const started = 'title: Strom\nsummary: ""\nbriefing: [Text]\nobjectives: {}\n';
    expect(listErrors(compileWith({ 'text.de.yaml': started }))).toEqual(['text.de.yaml summary emptyText']);
  });

  it('is checked even if the level has other errors', () => {
    expect(listErrors(compileWith(createBlankLevelFiles(ID, 'en')))).toEqual([
      'level.yaml objectives emptyList',
      'solution.yaml steps emptyList',
    ]);
    expect(listErrors(compileWith({ ...createBlankLevelFiles(ID, 'de'), 'text.en.yaml': null }))).toContain(
      'text.de.yaml title emptyText',
    );
  });
});
