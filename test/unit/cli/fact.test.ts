import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { FAMILIES, factTitles } from '../../../src/cli/coverage/fact-titles.ts';
import { runCli } from '../../../src/cli/run.ts';

async function fact(...words: readonly string[]) {
  const out: string[] = [];
  const errors: string[] = [];
  const code = await runCli(['fact', ...words], {
    line: (text) => out.push(text),
    error: (text) => errors.push(text),
  });
  return { code, out, errors: errors.join('\n') };
}

/** Looks like a fact and is none: a path of a drawing, examples of what there is not. */
const OTHER = ['M-10', 'N-0', 'P-99'];
/** Its examples cite ids that nobody has. */
const EXAMPLES = 'test/unit/cli/coverage.test.ts';

/** Every id under a folder with a file that cites it. */
function citedIn(folder: string): readonly (readonly [id: string, file: string])[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(tsx?|yaml|md)$/.test(name))
    .map((name) => `${folder}/${name}`)
    .filter((file) => file !== EXAMPLES)
    .flatMap((file) =>
      [...readFileSync(file, 'utf8').matchAll(/(?<![\w-])(?:GX|[A-Z])-\d+[a-z]?(?![\w-])/g)].map(
        ([id]) => [id, file] as const,
      ),
    );
}

describe('titles of facts', () => {
  it('exist for every id that code, tests, levels and docs cite', () => {
    const cited = ['src', 'test', 'levels', 'docs'].flatMap(citedIn).filter(([id]) => !OTHER.includes(id));
    expect(cited.length).toBeGreaterThan(2000);
    expect(cited.filter(([id]) => !Object.hasOwn(factTitles, id))).toEqual([]);
  });

  it('belong to a family that has a name', () => {
    const letters = new Set(Object.keys(factTitles).map((id) => id.split('-')[0]));
    expect([...letters].toSorted()).toEqual(Object.keys(FAMILIES).toSorted());
  });
});

describe('fact', () => {
  it('gives the title of an id and the tests that prove it', async () => {
    const { code, out } = await fact('P-16', 'u-24');
    expect(code).toBe(0);
    expect(out[0]).toBe('P-16  Node failure without preferences: chance decides');
    expect(out[1]).toMatch(/^ {8}test\/.+: .+/);
    expect(out).toContain('U-24  New Resource wizard');
  });

  it('says why an id has no proof', async () => {
    expect((await fact('Q-26')).out[1]).toContain('no proof: behaviour of Windows 2000');
    expect((await fact('M-4')).out).toEqual([
      expect.stringMatching(/^M-4 /),
      '        no proof: no test cites it',
    ]);
  });

  it('lists the ids of a letter, and the letters', async () => {
    expect((await fact('M')).out.map((line) => line.slice(0, 3))).toEqual(['M-1', 'M-2', 'M-3', 'M-4']);
    expect((await fact()).out).toContain('P  policy');
  });

  it('refuses what is no id with 2', async () => {
    expect(await fact('P-99')).toMatchObject({ code: 2, out: [], errors: expect.stringContaining('P-99') });
    expect(await fact('constructor')).toMatchObject({ code: 2, out: [] });
    expect(await fact('--json')).toMatchObject({ code: 2, out: [] });
  });
});
