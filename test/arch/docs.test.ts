import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { z } from 'zod';
import { type FaultKind, faultSpecs } from '#domain';
import { examSchema, questionFileSchema, syllabusSchema } from '#exam';
import { requiredFaultFields } from '#scenarios';
import { readLearningModules } from '../../src/courseware/learning-path/read-modules.ts';
import { consoleIds } from '../../src/levels/console-ids.ts';
import { levelSchema } from '../../src/levels/level-schema.ts';
import { faultyRunsSchema, solutionSchema } from '../../src/levels/script-schema.ts';
import { levelTextSchema } from '../../src/levels/text-schema.ts';
import { scenarioFileSchema } from '../../src/scenarios/scenario-schema.ts';

const MAX_LINE_LENGTH = 110;

const pages = readdirSync('docs', { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.md'))
  .map((name) => join('docs', name))
  .concat('README.md')
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }));

/** Returns the anchor that GitHub generates for a heading. */
const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\- _]/gu, '')
    .replaceAll(' ', '-');

function linkTargetExists(from: string, link: string): boolean {
  const [file = '', anchor] = link.split('#');
  const path = file === '' ? from : join(dirname(from), file);
  if (!existsSync(path)) return false;
  if (anchor === undefined) return true;
  const headings = readFileSync(path, 'utf8').matchAll(/^#+ (.+)$/gm);
  return [...headings].some(([, heading = '']) => anchorOf(heading) === anchor);
}

/** Schemas by an example's first key. Other examples are treated as `level.yaml` fragments. */
const schemas: Readonly<Record<string, z.ZodType>> = {
  cases: scenarioFileSchema,
  steps: solutionSchema,
  blunders: faultyRunsSchema,
  items: questionFileSchema,
};

function schemaForExample(page: string, example: object): z.ZodType {
  if ('saveAndReturn' in example) return examSchema;
  const [key = ''] = Object.keys(example);
  // Exam objectives and level objectives use the same key.
  if (key === 'objectives' && page === join('docs', 'authors', 'questions.md')) return syllabusSchema;
  // A level lists its causes, whereas a text file maps their IDs to text.
  if ('causes' in example && !Array.isArray(example.causes)) return levelTextSchema.partial();
  return schemas[key] ?? levelSchema.partial();
}

/** Lists the fields in a JSON Schema, except command fields, which `sim commands` documents. */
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
      const { systemManager: _ofCommands, ...fields } = inner as Record<string, unknown>;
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

/** Returns the contents of all inline code spans. */
const codeIn = (text: string): readonly string[] =>
  [...text.matchAll(/`([^`]+)`/g)].map(([, word = '']) => word);

/** Returns the text between a second-level heading and the next one. */
function section(page: string, heading: string): string {
  const [, text = ''] = readFileSync(page, 'utf8').split(`\n## ${heading}\n`);
  return text.split('\n## ')[0] ?? '';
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
    const long = pages.flatMap(({ path, text }) =>
      text
        .split('\n')
        .flatMap((line, index) => (line.length > MAX_LINE_LENGTH ? [`${path}:${index + 1}`] : [])),
    );
    expect(long).toEqual([]);
  });

  it('contain valid YAML examples', () => {
    const examples = pages.flatMap(({ path, text }) =>
      [...text.matchAll(/^```yaml\n([\s\S]*?)^```/gm)].map(([, yaml = '']) => ({ path, value: parse(yaml) })),
    );
    expect(examples.length).toBeGreaterThan(5);
    for (const { path, value } of examples) {
      const [key = ''] = Object.keys(value);
      const { error } = schemaForExample(path, value).safeParse(value);
      expect([path, key, error?.message]).toEqual([path, key, undefined]);
    }
  });

  it('list every module of the course with its levels', () => {
    const rows = section('docs/reference/course.md', 'Modules').matchAll(
      /^\| (\d+) \| `(.+)` \| (.+) \| (.+) \|$/gm,
    );
    const modules = readLearningModules();
    expect([...rows].map((row) => row.slice(1))).toEqual(
      modules.map(({ id, title, labs }, index) => [
        String(index + 1),
        id,
        title.en,
        labs.map((lab) => lab.slice(0, 2)).join(', '),
      ]),
    );
    expect(readFileSync('README.md', 'utf8')).toContain(
      `${modules.length} modules with **${modules.flatMap(({ labs }) => labs).length} levels**`,
    );
  });

  it('have at most five pages for learners, each with a picture', () => {
    const learnerPages = pages.filter(({ path }) => dirname(path) === join('docs', 'learners'));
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

  it('list every fault kind with exactly its supported targets', () => {
    const rows = section('docs/authors/level-format.md', 'Faults').matchAll(
      /^\| (`.+?) \| .+ \| (`.+) \|$/gm,
    );
    const listed = [...rows].flatMap(([, kinds = '', targets = '']) =>
      codeIn(kinds).map((kind) => [kind, codeIn(targets)]),
    );
    const hits = Object.entries(faultSpecs).map(([kind, spec]) => [kind, spec.hits]);
    expect(listed.toSorted()).toEqual(hits.toSorted());
  });

  it('list the scenario fields for every fault kind', () => {
    const rows = [
      ...section('docs/authors/scenario-steps.md', 'Faults').matchAll(/^\| (`.+?) \| (.+) \|$/gm),
    ];
    const fieldsFor = (name: string) =>
      rows
        .filter(([, names = '']) => codeIn(names).includes(name))
        .map(([, , fields = '']) => codeIn(fields).map((field) => field.split(':')[0]));
    for (const kind of Object.keys(faultSpecs) as FaultKind[]) {
      const [target] = faultSpecs[kind].hits;
      expect(fieldsFor(target), kind).toHaveLength(1);
      expect([...fieldsFor(target), ...fieldsFor(kind)].flat(), kind).toEqual(
        expect.arrayContaining([...requiredFaultFields(kind)]),
      );
    }
  });

  it('list every console', () => {
    const rows = section('docs/authors/level-format.md', 'Tools').matchAll(/^\| \w.+? \| (`.+) \|$/gm);
    const listed = [...rows].flatMap(([, ids = '']) => codeIn(ids));
    expect(listed.toSorted()).toEqual(consoleIds.toSorted());
  });

  it('explain every level and test scenario key', () => {
    expect(findUndocumentedFields('public/level.schema.json', /level/)).toEqual([]);
    expect(findUndocumentedFields('public/scenario.schema.json', /scenario/)).toEqual([]);
  });
});
