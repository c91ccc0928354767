import { describe, expect, it } from 'vitest';
import { isMap, isScalar, isSeq, type Node, type Pair, parseDocument } from 'yaml';
import { describeLevelError } from '#content';
import { translateEnglish } from '#courseware/translate';
import { createSeededRandomInt } from '../support/seeded-random.ts';
import { compileWithFile, type LevelFileKey, levelFileNames, readLevelFile } from './support.ts';

const MUTATIONS = 200;

interface Mutation {
  readonly text: string;
  /**
   * The path of the mutated value in the format that errors use, or null for a syntax error or truncation.
   */
  readonly path: string | null;
}

type RandomInt = (below: number) => number;

/** Recursively collects all mapping keys under `node`, with their paths. */
function collectKeys(
  node: unknown,
  path: string,
  found: { pair: Pair<Node, Node>; parent: string; path: string }[],
) {
  if (isMap(node)) {
    for (const pair of node.items as Pair<Node, Node>[]) {
      const key = String((pair.key as unknown as { value: unknown }).value);
      const below = path === '' ? key : `${path}.${key}`;
      found.push({ pair, parent: path, path: below });
      collectKeys(pair.value, below, found);
    }
  } else if (isSeq(node)) {
    for (const [index, item] of node.items.entries()) collectKeys(item, `${path}[${index}]`, found);
  }
  return found;
}

/** Misspells a random key, for example by changing "node" to "nodez". */
function misspellKey(source: string, pick: RandomInt): Mutation {
  const document = parseDocument(source);
  const keys = collectKeys(document.contents, '', []);
  const chosen = keys[pick(keys.length)];
  if (chosen === undefined) throw new Error('no keys');
  const key = chosen.pair.key as unknown as { value: unknown };
  key.value = `${String(key.value)}z`;
  return { text: document.toString(), path: chosen.parent };
}

/** Replaces a random scalar with an object that no field accepts. */
function wrongType(source: string, pick: RandomInt): Mutation {
  const document = parseDocument(source);
  const leaves = collectKeys(document.contents, '', []).filter(({ pair }) => isScalar(pair.value));
  const chosen = leaves[pick(leaves.length)];
  if (chosen === undefined) throw new Error('no leaves');
  chosen.pair.value = document.createNode({ unexpected: [1] }) as Node;
  return { text: document.toString(), path: chosen.path };
}

/** Replaces a name, port or enum value with one that does not exist. */
function wrongName(source: string, pick: RandomInt): Mutation {
  const document = parseDocument(source);
  const names = /^(from|to|kind|model|array|device|controller|fault|letter|type|after|outcome|adapter)$/;
  const leaves = collectKeys(document.contents, '', []).filter(
    ({ pair, path }) => isScalar(pair.value) && names.test(path.split('.').at(-1) ?? ''),
  );
  const chosen = leaves[pick(leaves.length)];
  if (chosen === undefined) return wrongType(source, pick);
  const isPort = /\.(from|to)$/.test(chosen.path) && chosen.path.startsWith('cables');
  if (!isPort && !/^(devices|cables|disks|computers|directory|objectives|faults)/.test(chosen.path)) {
    return wrongType(source, pick);
  }
  (chosen.pair.value as unknown as { value: unknown }).value = isPort ? 'NODE1/nic9' : 'no-such-thing';
  return { text: document.toString(), path: chosen.path };
}

/** Inserts a YAML syntax error: an unmatched bracket or quotation mark, a duplicate key, or a tab. */
function brokenSyntax(source: string, pick: RandomInt): Mutation {
  const lines = source.split('\n');
  const topLevel = lines.flatMap((line, index) => (/^[a-z]\w*:/i.test(line) ? [index] : []));
  const at = topLevel[pick(topLevel.length)] ?? 0;
  const kinds = [']', String(lines[at]), '\tkey: value', '"unfinished: x'];
  lines.splice(at, 0, kinds[pick(kinds.length)] ?? ']');
  return { text: lines.join('\n'), path: null };
}

/** Truncates the file at a random position. */
function truncated(source: string, pick: RandomInt): Mutation {
  return { text: source.slice(0, pick(Math.floor(source.length * 0.6))), path: null };
}

describe('the level compiler', () => {
  it(`rejects ${MUTATIONS} mutated files and reports the location of each error`, () => {
    const keys = Object.keys(levelFileNames) as LevelFileKey[];
    for (let seed = 1; seed <= MUTATIONS; seed++) {
      const pick = createSeededRandomInt(seed * 7919);
      const key = keys[seed % keys.length] ?? 'level';
      const kinds = [misspellKey, wrongType, wrongName, brokenSyntax];
      // Only level.yaml is truncated, because a truncated script can still be valid.
      const mutate =
        key === 'level' && seed % 25 === 0 ? truncated : (kinds[pick(kinds.length)] ?? wrongType);
      const { text, path } = mutate(readLevelFile(key), pick);
      const where = `seed ${seed}, ${mutate.name} of ${key} at ${path}`;
      const { level, errors } = compileWithFile(key, text);
      expect(level, where).toBeNull();
      expect(errors.length, where).toBeGreaterThan(0);
      for (const error of errors) {
        const { message, remedy } = describeLevelError(error, translateEnglish);
        expect(error.line, where).toBeGreaterThan(0);
        expect(error.column, where).toBeGreaterThan(0);
        expect(message + remedy, where).not.toMatch(/\{\{|levels-schema:/);
      }
      expect(
        errors.some((error) => error.file === levelFileNames[key]),
        where,
      ).toBe(true);
      if (path !== null) {
        const names = errors.some((error) => error.path.startsWith(path) || path.startsWith(error.path));
        expect(names, `${where}: ${errors.map((error) => error.path).join(' ')}`).toBe(true);
      }
    }
  });
});
