import {
  Document,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  type Node,
  type Pair,
  parseDocument,
  YAMLMap,
} from 'yaml';

/** The line width for rewritten YAML, which is the same as in the built-in levels. */
const LINE_WIDTH = 110;

/**
 * Sets the value at `path` in a YAML document, or deletes it if `value` is undefined. Comments and the
 * formatting of other top-level keys are preserved.
 */
export function editYaml(source: string, path: readonly (string | number)[], value: unknown): string {
  const text = source.replace(/\r\n?/g, '\n');
  const document = parseDocument(text, { schema: 'core' });
  const [key] = path;
  if (key === undefined) throw new Error('The path to edit must not be empty');
  const before = findEntryRanges(document, text);
  if (!isMap(document.contents)) document.contents = document.createNode({}) as never;
  if (value === undefined) document.deleteIn(path);
  else
    document.setIn(
      path,
      prepareReplacement(
        document.getIn(path, true),
        document.createNode(value, { aliasDuplicateObjects: false }),
      ),
    );
  const pair = (document.contents as YAMLMap).items.find((one) => keyOf(one) === String(key));
  const serialized = pair === undefined ? '' : stringifyPair(pair);
  const place = before.get(String(key));
  if (place !== undefined) return text.slice(0, place.start) + serialized + text.slice(place.end);
  return `${text}${text === '' || text.endsWith('\n') ? '' : '\n'}${serialized}`;
}

/** Formats the new node and copies the old node's comments to it. */
function prepareReplacement(old: unknown, node: Node): Node {
  applyLayout(node);
  if (!isNode(old)) return node;
  node.comment = old.comment ?? null;
  node.commentBefore = old.commentBefore ?? null;
  return node;
}

/** Maximum length of a value that is written on the same line as its key. */
const MAX_INLINE_LENGTH = 90;

/** Uses flow style for short collections and block style for the rest. Returns whether the node is inline. */
function applyLayout(node: unknown): boolean {
  if (!isCollection(node)) return true;
  const parts = node.items.map((item) => (isPair(item) ? item.value : item));
  const areFlat = parts.map(applyLayout).every(Boolean);
  const isShort = JSON.stringify(node).length <= MAX_INLINE_LENGTH;
  const areNames = parts.every((part) => isScalar(part) && !/\s/.test(String(part.value)));
  node.flow = areFlat && isShort && (isMap(node) || areNames);
  return node.flow;
}

const keyOf = (pair: Pair): string => String(isScalar(pair.key) ? pair.key.value : pair.key);

/** Returns the text range of each top-level entry. An unindented comment belongs to the key below it. */
function findEntryRanges(
  document: Document,
  text: string,
): ReadonlyMap<string, { readonly start: number; readonly end: number }> {
  const pairs = isMap(document.contents) ? document.contents.items.filter(isPair) : [];
  const starts = pairs.map(({ key }) => (isScalar(key) ? (key.range?.[0] ?? 0) : 0));
  return new Map(
    pairs.map((pair, index) => {
      const start = starts[index] ?? 0;
      const lines = text.slice(start, starts[index + 1] ?? text.length).split('\n');
      while (lines.length > 1 && /^(?:#|\s*$)/.test(lines.at(-1) ?? '')) lines.pop();
      const { length } = lines.join('\n');
      return [keyOf(pair), { start, end: Math.min(text.length, start + length + 1) }];
    }),
  );
}

/** Serializes an entry without its leading comment, which is already in the file. */
function stringifyPair(pair: Pair): string {
  if (isScalar(pair.key)) {
    pair.key.commentBefore = null;
    pair.key.spaceBefore = false;
  }
  const fragment = new Document();
  const map = new YAMLMap();
  map.items.push(pair);
  fragment.contents = map as never;
  return fragment.toString({ lineWidth: LINE_WIDTH });
}
