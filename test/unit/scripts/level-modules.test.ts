import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { compileLevelModules } from '../../../scripts/content/level-modules.ts';
import { loadLevelOrThrow } from '../../../src/courseware/level-json.ts';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { getFirstLevel } from '../../levels/support.ts';

const root = mkdtempSync(join(tmpdir(), 'level-modules-'));
afterAll(() => rmSync(root, { recursive: true }));

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

/** Evaluates a generated module and returns its exports. */
async function evaluateModule(source = ''): Promise<Record<string, unknown>> {
  return (await import(`data:text/javascript,${encodeURIComponent(source)}`)) as Record<string, unknown>;
}

describe('level modules', () => {
  const modules = compileLevelModules(listBuiltInLevelIds().map(loadLevelOrThrow));

  it('list every level in folder order, with only the data that the course map shows', async () => {
    const { levelIndex, loadLevel } = await evaluateModule(modules['virtual:levels']);
    const { id, course, texts } = getFirstLevel();
    expect(levelIndex).toMatchObject(listBuiltInLevelIds().map((one) => ({ id: one })));
    expect(levelIndex).toContainEqual({
      id,
      chapter: 'foundation',
      kind: 'lab',
      course,
      text: {
        de: { title: texts['de']?.title },
        en: { title: texts['en']?.title },
      },
    });
    const load = loadLevel as (id: string) => Promise<unknown>;
    await expect(load('03-third')).rejects.toThrow('Unknown ID "03-third"');
    await expect(load('constructor')).rejects.toThrow('Unknown ID "constructor"');
  });

  it('export the compiled level without its validation-only data or the metadata that the index has', async () => {
    const { value } = await evaluateModule(modules['virtual:levels/01-first-cluster']);
    const { blunders, course, ...playable } = getFirstLevel();
    expect(value).toEqual(playable);
    expect(blunders.length).toBeGreaterThan(0);
    expect(course).toBeDefined();
  });

  it('report the file, line, column and remedy for an invalid level', () => {
    write('09-broken/level.yaml', 'id: 09-broken\nfaults: [\n');
    expect(() => loadLevelOrThrow(join(root, '09-broken'))).toThrow(/09-broken\/level\.yaml:\d+:\d+: /);
    write('09-broken/level.yaml', 'id: one\nid: two\n');
    expect(() => loadLevelOrThrow(join(root, '09-broken'))).toThrow(
      /09-broken\/level\.yaml:2:1: .*more than once/,
    );
    write('09-broken/level.yaml', 'idd: 09-broken\n');
    expect(() => loadLevelOrThrow(join(root, '09-broken'))).toThrow(/solution\.yaml:1:1: .*\n {2}\S/);
    expect(() => loadLevelOrThrow(join(root, 'nowhere'))).toThrow(/The level ".*nowhere" was not found/);
  });
});
