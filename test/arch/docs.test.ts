import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { readLearningModules } from '#courseware';
import { examSchema, questionFileSchema, syllabusSchema } from '#exam';
import { GENERATED_FOLDER, LEVELS_PAGE, renderGeneratedPages } from '../../scripts/docs/generated-pages.ts';
import { renderKeyTables } from '../../scripts/docs/key-tables.ts';
import { anchorOf, MAX_LINE_LENGTH } from '../../scripts/docs/markdown.ts';
import { coursePlanSchema, lessonStepSchema } from '../../src/classroom/course-plan.ts';
import { clusterDescriptionSchema } from '../../src/levels/cluster/description-schema.ts';
import { levelSchema } from '../../src/levels/level-schema.ts';
import { faultyRunsSchema, solutionSchema } from '../../src/levels/script-schema.ts';
import { levelTextSchema } from '../../src/levels/text-schema.ts';
import { scenarioFileSchema } from '../../src/scenarios/scenario-schema.ts';

const pages = readdirSync('docs', { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.md'))
  .map((name) => join('docs', name))
  .concat('README.md', 'CHANGELOG.md', join(LEVELS_PAGE))
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }));

const listPagesIn = (folder: string) => pages.filter(({ path }) => dirname(path) === join(folder));
const generatedPages = [GENERATED_FOLDER, dirname(LEVELS_PAGE)].flatMap(listPagesIn);
const writtenPages = pages.filter((page) => !generatedPages.includes(page));

function linkTargetExists(from: string, link: string): boolean {
  const [file = '', anchor] = link.split('#');
  const path = file === '' ? from : join(dirname(from), file);
  if (!existsSync(path)) return false;
  if (anchor === undefined) return true;
  const headings = readFileSync(path, 'utf8').matchAll(/^#+ (.+)$/gm);
  return [...headings].some(([, heading = '']) => anchorOf(heading) === anchor);
}

/** Schemas by an example's first key. Other examples are treated as `level.yaml` fragments. */
const schemas: Readonly<Record<string, z.core.$ZodType>> = {
  cases: scenarioFileSchema,
  steps: solutionSchema,
  blunders: faultyRunsSchema,
  items: questionFileSchema,
  title: coursePlanSchema,
};

function schemaForExample(page: string, example: object): z.core.$ZodType {
  if (Array.isArray(example)) return z.array(lessonStepSchema);
  if (page.endsWith('own-cluster.md')) return clusterDescriptionSchema;
  if ('saveAndReturn' in example) return examSchema;
  const [key = ''] = Object.keys(example);
  // Exam objectives and level objectives use the same key.
  if (key === 'objectives' && page === join('docs', 'authors', 'questions.md')) return syllabusSchema;
  // A level lists its causes, whereas a text file maps their IDs to text.
  if ('causes' in example && !Array.isArray(example.causes)) return levelTextSchema.partial();
  return schemas[key] ?? levelSchema.partial();
}

/** Lists the fields in a JSON Schema. */
function fieldsIn({
  $defs,
  ...root
}: {
  readonly $defs: Readonly<Record<string, unknown>>;
}): readonly string[] {
  const visited = new Set<object>();
  const visit = (value: unknown): readonly string[] => {
    if (typeof value !== 'object' || value === null || visited.has(value)) return [];
    visited.add(value);
    return Object.entries(value).flatMap(([key, inner]) => {
      if (key === '$ref') return visit($defs[inner.replace('#/$defs/', '')]);
      if (key !== 'properties') return visit(inner);
      const fields = inner as Record<string, unknown>;
      return [...Object.keys(fields), ...Object.values(fields).flatMap(visit)];
    });
  };
  return visit(root);
}

/** Lists the schema fields that do not appear as code in any matching page. */
function findUndocumentedFields(schema: string, name: RegExp): readonly string[] {
  const text = pages.filter(({ path }) => name.test(path)).map((page) => page.text);
  const code = text.flatMap((page) => page.match(/```[\s\S]*?```|`[^`\n]+`/g) ?? []).join('\n');
  const words = new Set(code.match(/\w+/g));
  const fields = new Set(fieldsIn(JSON.parse(readFileSync(schema, 'utf8'))));
  return [...fields].filter((field) => !words.has(field.replace('$', '')));
}

describe('README and docs', () => {
  it('have no broken links', () => {
    const broken = pages.flatMap(({ path, text }) =>
      [...text.matchAll(/\]\((?!https?:)([^)\s]+)\)/g)]
        .filter(([, link = '']) => !linkTargetExists(path, link))
        .map(([, link]) => `${path}: ${link}`),
    );
    expect(broken).toEqual([]);
  });

  it('mention only existing files and folders', () => {
    const named = pages.flatMap(({ path, text }) =>
      [...text.matchAll(/`((?:src|test|scripts|levels|learning-path|docs|public)\/[^`\s<*]*)`/g)].map(
        ([, file = '']) => [path, file],
      ),
    );
    expect(named.length).toBeGreaterThan(15);
    expect(named.filter(([, file = '']) => !existsSync(file))).toEqual([]);
  });

  it('are all reachable from the README', () => {
    const reached = new Set(['README.md']);
    for (const from of reached)
      for (const [, link = ''] of readFileSync(from, 'utf8').matchAll(/\]\(([^)#\s]+\.md)/g))
        reached.add(join(dirname(from), link));
    expect(pages.map(({ path }) => path).filter((path) => !reached.has(path))).toEqual([]);
  });

  it(`have lines of at most ${MAX_LINE_LENGTH} characters`, () => {
    const long = writtenPages.flatMap(({ path, text }) =>
      text
        .split('\n')
        .flatMap((line, index) => (line.length > MAX_LINE_LENGTH ? [`${path}:${index + 1}`] : [])),
    );
    expect(long).toEqual([]);
  });

  // PowerShell can drop a bare `--`, and only POSIX shells accept a leading `NAME=value`.
  it('use only command forms that work in every shell', () => {
    const unportable = /\bnpm [^`\n]* --(?![\w-])|`-- |\b[A-Z_]+=\S+ (?:npm|npx|node) /g;
    expect(pages.flatMap(({ text }) => text.match(unportable) ?? [])).toEqual([]);
  });

  it('contain valid YAML examples', () => {
    const examples = pages.flatMap(({ path, text }) =>
      [...text.matchAll(/^```yaml\n([\s\S]*?)^```/gm)].map(([, yaml = '']) => ({ path, value: parse(yaml) })),
    );
    expect(examples.length).toBeGreaterThan(5);
    for (const { path, value } of examples) {
      const [key = ''] = Object.keys(value);
      const { error } = z.safeParse(schemaForExample(path, value), value);
      expect([path, key, error?.message]).toEqual([path, key, undefined]);
    }
  });

  it('state the number of modules and levels', () => {
    const modules = readLearningModules();
    expect(readFileSync('README.md', 'utf8')).toContain(
      `${modules.length} modules with **${modules.flatMap(({ labs }) => labs).length} levels**`,
    );
  });

  it('have at most five pages for learners, each with a picture', () => {
    const learnerPages = listPagesIn('docs/learners');
    expect(learnerPages.length).toBeGreaterThan(0);
    expect(learnerPages.length).toBeLessThanOrEqual(5);
    for (const { path, text } of learnerPages) expect(text, path).toContain('](../pictures/');
  });

  it('credit every package with its license, and no others', () => {
    const page = readFileSync('docs/reference/credits.md', 'utf8');
    const credited = [...page.matchAll(/^\| (.*`.*) \| (.+?) \|$/gm)].flatMap(
      ([, names = '', license = '']) =>
        [...names.matchAll(/`([^`]+)`/g)].map(([, name = '']) => [name, license.replace(/^.*\| /, '')]),
    );
    const { dependencies, optionalDependencies, devDependencies } = JSON.parse(
      readFileSync('package.json', 'utf8'),
    );
    const installed = Object.keys({ ...dependencies, ...optionalDependencies, ...devDependencies })
      .filter((name) => !name.startsWith('@types/'))
      .map((name) => [name, JSON.parse(readFileSync(`node_modules/${name}/package.json`, 'utf8')).license]);
    expect(Object.fromEntries(credited)).toEqual(Object.fromEntries(installed));
  });

  it('name no release by its commit hash in the guides for instructors', () => {
    for (const { path, text } of listPagesIn('docs/instructors'))
      expect(text, path).not.toMatch(/\b(?=[a-f]*\d)[\da-f]{7,40}\b/);
  });

  it('explain every level and test scenario key', () => {
    expect(findUndocumentedFields('public/level.schema.json', /level/)).toEqual([]);
    expect(findUndocumentedFields('public/scenario.schema.json', /scenario/)).toEqual([]);
  });
});

describe('the generated pages', () => {
  it('are up to date (run npx tsx scripts/make-docs.ts)', () => {
    const expected = [...renderGeneratedPages()].map(([path, text]) => [join(path), text]);
    const actual = generatedPages.map(({ path, text }) => [path, text]);
    expect(Object.fromEntries(actual)).toEqual(Object.fromEntries(expected));
  });

  it('require a description of every key, even a nested one', () => {
    const rack = z.object({ units: z.int() }).describe('A rack.');
    expect(() => renderKeyTables({ Room: z.object({ rack }) })).toThrow('rack.units has no description');
  });
});
