import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import {
  generateIndexModule,
  generateLevelModule,
  listLevelIds,
} from '../../../scripts/vite/levels-plugin.ts';
import { compileLevelToJson } from '../../../src/courseware/level-json.ts';
import { getFirstLevel } from '../../levels/support.ts';

const root = mkdtempSync(join(tmpdir(), 'levels-plugin-'));
afterAll(() => rmSync(root, { recursive: true }));

function write(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

/** Evaluates a generated module and returns its exports. */
async function evaluateModule(source: string): Promise<Record<string, unknown>> {
  return (await import(`data:text/javascript,${encodeURIComponent(source)}`)) as Record<string, unknown>;
}

write('02-second/level.yaml', 'id: 02-second\n');
write('01-first/level.yaml', 'id: 01-first\nchapter: design\ncourse: { minutes: 5 }\nhorizon: 90m\n');
write('01-first/solution.yaml', '- wire: {}\n');
write('01-first/text.en.yaml', 'title: First\nsummary: Short\nbriefing: |\n  Long.\n');
write('01-first/text.de.yaml', 'title: Erstes\nsummary: "Kurz </script>"\n');
write('presets/two-nodes.yaml', '- boot\n');

describe('levels plugin', () => {
  it('lists level folders in order', () => {
    expect(listLevelIds(root)).toEqual(['01-first', '02-second']);
    expect(listLevelIds(join(root, 'nowhere'))).toEqual([]);
  });

  it('includes only course map data in the index', async () => {
    const { levelIndex, loadLevel } = await evaluateModule(generateIndexModule(root));
    expect(levelIndex).toEqual([
      {
        id: '01-first',
        chapter: 'design',
        course: { minutes: 5, buildsOn: [] },
        text: {
          de: { title: 'Erstes', summary: 'Kurz </script>' },
          en: { title: 'First', summary: 'Short' },
        },
      },
      { id: '02-second', chapter: 'change', course: null, text: {} },
    ]);
    const load = loadLevel as (id: string) => Promise<unknown>;
    await expect(load('03-third')).rejects.toThrow('Unknown level "03-third"');
    await expect(load('constructor')).rejects.toThrow('Unknown level "constructor"');
  });

  it('exports the compiled level without its validation-only data or the metadata that the index has', async () => {
    const { level } = await evaluateModule(
      generateLevelModule(compileLevelToJson('levels/01-first-cluster')),
    );
    const { blunders, course, ...playable } = getFirstLevel();
    expect(level).toEqual(playable);
    expect(blunders.length).toBeGreaterThan(0);
    expect(course).toBeDefined();
  });

  it('reports the file, line, column and remedy for an invalid level', () => {
    write('09-broken/level.yaml', 'id: 09-broken\nfaults: [\n');
    expect(() => compileLevelToJson(join(root, '09-broken'))).toThrow(/09-broken\/level\.yaml:\d+:\d+: /);
    write('09-broken/level.yaml', 'id: one\nid: two\n');
    expect(() => compileLevelToJson(join(root, '09-broken'))).toThrow(
      /09-broken\/level\.yaml:2:1: .*more than once/,
    );
    write('09-broken/level.yaml', 'idd: 09-broken\n');
    expect(() => compileLevelToJson(join(root, '09-broken'))).toThrow(/solution\.yaml:1:1: .*\n {2}\S/);
    expect(() => compileLevelToJson(join(root, 'nowhere'))).toThrow(/The level ".*nowhere" was not found/);
  });
});
