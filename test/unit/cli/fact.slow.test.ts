import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { runSimCli } from '../../../src/cli/run.ts';
import { allFacts, CONFIDENCE_LABELS, FACT_SUBJECTS } from '../../../src/courseware/facts/fact-catalog.ts';
import { publicSources } from '../../../src/courseware/facts/public-sources.ts';

async function fact(...args: readonly string[]) {
  const out: string[] = [];
  const errors: string[] = [];
  const code = await runSimCli(['fact', ...args], {
    line: (text) => out.push(text),
    error: (text) => errors.push(text),
  });
  return { code, out, text: out.join(' ').replaceAll(/\s+/g, ' '), errors: errors.join('\n') };
}

const DATA_FOLDER = 'src/courseware/facts';
/** These resemble fact IDs but are SVG path data or deliberately invalid examples. */
const NOT_FACTS = ['M-5', 'M-10', 'N-0', 'P-99'];
/** The fixtures in this file cite fictitious IDs. */
const EXAMPLES = 'test/unit/cli/coverage.test.ts';

/** Lists every cited ID in a folder, paired with the file that cites it. */
function citedIn(folder: string): readonly (readonly [id: string, file: string])[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => `${folder}/${name}`)
    .filter((file) => /\.(tsx?|yaml|md)$/.test(file) || /(facts|coverage)\/.*\.json$/.test(file))
    .filter((file) => file !== EXAMPLES)
    .flatMap((file) =>
      [...readFileSync(file, 'utf8').matchAll(/(?<![\w-])(?:CM|GX|HW|WS|F2|[A-Z])-\d+[a-z]?(?![\w-])/g)].map(
        ([id]) => [id, file] as const,
      ),
    );
}

describe('fact catalog', () => {
  const entries = Object.entries(allFacts);

  it('includes every ID cited in code, tests, levels, docs and other facts', () => {
    const cited = ['src', 'test', 'levels', 'docs']
      .flatMap(citedIn)
      .filter(([id]) => !NOT_FACTS.includes(id));
    expect(cited.length).toBeGreaterThan(2000);
    expect(cited.filter(([id]) => !Object.hasOwn(allFacts, id))).toEqual([]);
  });

  it('names a subject for every prefix', () => {
    const prefixes = new Set(Object.keys(allFacts).map((id) => id.split('-')[0]));
    expect([...prefixes].toSorted()).toEqual(Object.keys(FACT_SUBJECTS).toSorted());
  });

  it.each([
    ['subjects', allFacts],
    ['sources', publicSources],
  ])('loads every entry in the %s folder exactly once', (name, loaded) => {
    const folder = `${DATA_FOLDER}/${name}`;
    const keys = readdirSync(folder).flatMap((file) =>
      Object.keys(JSON.parse(readFileSync(`${folder}/${file}`, 'utf8'))),
    );
    expect(keys.toSorted()).toEqual(Object.keys(loaded).toSorted());
  });

  it('gives every fact a title, a statement and a valid confidence', () => {
    for (const [id, { title, statement, confidence }] of entries) {
      expect(title, id).toMatch(/\w/);
      expect(statement, id).toMatch(/^\S.{20,}\.$/);
      expect(confidence, id).not.toEqual([]);
      expect(Object.keys(CONFIDENCE_LABELS), id).toEqual(expect.arrayContaining([...confidence]));
    }
  });

  it('cites sources for all documented facts and for no others', () => {
    for (const [id, { confidence, sources }] of entries) {
      const isDocumented = confidence.includes('documented') || confidence.includes('other-version');
      expect(sources.length > 0, id).toBe(isDocumented);
    }
  });

  it('defines exactly the sources that are cited', () => {
    const cited = new Set(entries.flatMap(([, { sources }]) => sources));
    expect([...cited].toSorted()).toEqual(Object.keys(publicSources).toSorted());
    for (const [key, { title, location }] of Object.entries(publicSources))
      expect(title ?? location, key).toMatch(/\w/);
  });
});

describe('sim fact', () => {
  it('prints the title, statement, confidence, sources and tests', async () => {
    const { code, out, text } = await fact('P-16', 'u-24');
    expect(code).toBe(0);
    expect(out[0]).toBe('P-16  Node failure without preferred owners');
    expect(text).toContain(`Statement: ${allFacts['P-16']?.statement} Confidence: documented Source:`);
    expect(text).toContain('Microsoft; Failover behavior on clusters of three or more nodes; KB 299631');
    expect(text).toMatch(/Tests: test\/\S+: .+ U-24 New Resource Wizard/);
  });

  it.each(Object.keys(FACT_SUBJECTS))('lists the subject %s in any letter case', async (prefix) => {
    const { code, out } = await fact(prefix.toLowerCase());
    expect(code).toBe(0);
    expect(out).toHaveLength(Object.keys(allFacts).filter((id) => id.startsWith(`${prefix}-`)).length);
  });

  it('reports mixed confidence and missing sources', async () => {
    const { text } = await fact('R-23', 'N-12');
    expect(text).toContain('Confidence: mixed (documented; general knowledge)');
    expect(text).toContain('Note: No source was found for the confirmation prompt.');
    expect(text).toContain('Confidence: general knowledge Source: No public source is recorded.');
  });

  it('explains why a fact has no tests', async () => {
    const { text } = await fact('Q-26', 'M-4');
    expect(text).toContain('Tests: None. Windows 2000 behavior');
    expect(text).toMatch(/M-4 .+ Tests: None\. This fact is not cited in any test\.$/);
  });

  it('works outside the repository, where it omits the tests', () => {
    const cwd = mkdtempSync(join(tmpdir(), 'fact-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const args = [resolve('node_modules/tsx/dist/cli.mjs'), resolve('src/cli/main.ts'), 'fact', 'P-16'];
    const out = execFileSync(process.execPath, args, { cwd, encoding: 'utf8' });
    expect(out).toContain('299631');
    expect(out).not.toContain('Tests:');
  });

  it('lists the facts for a prefix, or all prefixes if there is no argument', async () => {
    expect((await fact('M')).out.map((line) => line.slice(0, 3))).toEqual(['M-1', 'M-2', 'M-3', 'M-4']);
    expect((await fact()).out).toContain('P  Failover and failback');
  });

  it('exits with 2 for an unknown ID or option', async () => {
    expect(await fact('P-99')).toMatchObject({ code: 2, out: [], errors: expect.stringContaining('P-99') });
    expect(await fact('constructor')).toMatchObject({ code: 2, out: [] });
    expect(await fact('--json')).toMatchObject({ code: 2, out: [] });
  });
});
