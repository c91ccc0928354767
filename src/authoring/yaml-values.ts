import {
  type Document,
  isAlias,
  isMap,
  isPair,
  isScalar,
  isSeq,
  type Pair,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml';
import { yamlLimits } from '#files';
import type { YamlContentKind, YamlError } from './yaml-error.ts';
import {
  findCommaSplitNumberInList,
  findCommaSplitNumberInMap,
  findPrecedingAnchorOffset,
  findUnquotedScalarError,
} from './yaml-pitfalls.ts';

/** The maximum number of values that aliases can expand to. Nested aliases could otherwise exhaust memory. */
const MAX_ALIASED_VALUES = 10_000;

/** Converts a YAML document to plain values and collects errors and likely mistakes. */
export function extractCheckedYamlValues(
  document: Document,
  text: string,
  kind: YamlContentKind,
): { readonly value: unknown; readonly faults: readonly YamlError[] } {
  const reader = new ValueReader(text, kind);
  const value = reader.read(document.contents, 0);
  if (value === null) reader.faults.push({ offset: 0, code: 'file.empty', params: {} });
  return { value, faults: [...reader.faults, ...reader.unusedAnchors()] };
}

interface Anchored {
  readonly offset: number;
  readonly value: unknown;
  /** The number of nodes in the value, including its root. */
  readonly size: number;
  readonly isScalar: boolean;
  isUsed: boolean;
}

class ValueReader {
  readonly faults: YamlError[] = [];
  readonly #text: string;
  readonly #kind: YamlContentKind;
  readonly #anchors = new Map<string, Anchored>();
  readonly #all: (Anchored & { readonly name: string })[] = [];
  #count = 0;
  #repeated = 0;

  constructor(text: string, kind: YamlContentKind) {
    this.#text = text;
    this.#kind = kind;
  }

  read(node: unknown, depth: number): unknown {
    if (isAlias(node)) return this.#repeat(node.source, node.range?.[0] ?? 0);
    const before = this.#count;
    this.#count += 1;
    const value = this.#plain(node, depth);
    if ((isScalar(node) || isMap(node) || isSeq(node)) && node.anchor !== undefined) {
      const size = this.#count - before;
      const offset = node.range?.[0] ?? 0;
      const anchored = { name: node.anchor, offset, value, size, isScalar: isScalar(node), isUsed: false };
      this.#anchors.set(node.anchor, anchored);
      this.#all.push(anchored);
    }
    return value;
  }

  /**
   * Reports unused scalar anchors. These are usually text, such as `&Co`, whose first word was parsed as an
   * anchor.
   */
  unusedAnchors(): readonly YamlError[] {
    return this.#all
      .filter(({ isScalar, isUsed }) => isScalar && !isUsed)
      .map(({ offset, name }) => ({
        offset: findPrecedingAnchorOffset(this.#text, offset, name),
        code: 'yaml.anchor',
        params: { name },
      }));
  }

  #plain(node: unknown, depth: number): unknown {
    if (isMap(node) || isSeq(node)) {
      if (depth < yamlLimits.depth) return isMap(node) ? this.#map(node, depth) : this.#list(node, depth);
      if (!this.faults.some(({ code }) => code === 'file.deep'))
        this.#report({
          offset: node.range?.[0] ?? 0,
          code: 'file.deep',
          params: { limit: yamlLimits.depth },
        });
      return null;
    }
    if (!isScalar(node)) return null;
    this.#report(findUnquotedScalarError(node, this.#text, this.#kind));
    return typeof node.value === 'string' ? node.value.normalize() : node.value;
  }

  #map(map: YAMLMap, depth: number): unknown {
    const entries = new Map<string, unknown>();
    let before: Pair | null = null;
    for (const pair of map.items) {
      if (!isPair(pair)) continue;
      const key = yamlKeyToString(pair.key);
      const offset = isScalar(pair.key) ? (pair.key.range?.[0] ?? 0) : 0;
      if (entries.has(key)) this.#report({ offset, code: 'yaml.duplicate', params: { key } });
      this.#report(findCommaSplitNumberInMap(pair, before, this.#text));
      entries.set(key, this.read(pair.value, depth + 1));
      before = pair;
    }
    // Unlike assignment, this treats `__proto__` as an ordinary key.
    return Object.fromEntries(entries);
  }

  #list(list: YAMLSeq, depth: number): unknown {
    return list.items.map((item, index) => {
      this.#report(findCommaSplitNumberInList(item, list.items[index - 1], this.#text));
      return this.read(item, depth + 1);
    });
  }

  #repeat(name: string, offset: number): unknown {
    const anchored = this.#anchors.get(name);
    // The anchor is unknown, or the alias is inside the value that it refers to.
    if (anchored === undefined) {
      this.#report({ offset, code: 'yaml.alias', params: {} });
      return null;
    }
    anchored.isUsed = true;
    this.#count += anchored.size;
    this.#repeated += anchored.size;
    if (this.#repeated <= MAX_ALIASED_VALUES) return anchored.value;
    this.#report({ offset, code: 'yaml.repeated', params: { limit: MAX_ALIASED_VALUES } });
    return null;
  }

  #report(error: YamlError | null): void {
    if (error !== null) this.faults.push(error);
  }
}

/** Returns a map key as a Unicode-normalized string. */
export function yamlKeyToString(key: unknown): string {
  return String(isScalar(key) ? key.value : key).normalize();
}
