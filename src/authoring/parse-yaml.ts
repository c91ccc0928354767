import { type Document, isMap, isNode, isPair, isSeq, LineCounter, type Pair, parseDocument } from 'yaml';
import { findNestingError, findSizeError, yamlLimits } from '#files';
import type { LevelError, LevelErrorCode, LevelValuePath, SourceLocation } from '#levels';
import type { YamlContentKind, YamlError } from './yaml-error.ts';
import { extractCheckedYamlValues, yamlKeyToString } from './yaml-values.ts';

/** A parsed YAML file that can map values back to source locations. */
export interface YamlFile {
  /** The display path, relative to the working directory and with forward slashes. */
  readonly file: string;
  readonly value: unknown;
  /** Errors that prevent the file from being used. */
  readonly problems: readonly LevelError[];
  /** Likely mistakes that do not prevent the file from being used. */
  readonly warnings: readonly LevelError[];
  /** Returns the source location of the value at a path, or of its nearest existing ancestor. */
  readonly locate: (steps: LevelValuePath) => SourceLocation;
}

/** The maximum number of errors, and of warnings, that are reported for one file. */
const MAX_PROBLEMS = 10;

const ambiguities: readonly LevelErrorCode[] = ['yaml.comment', 'yaml.thousands', 'yaml.anchor'];

/** Returns a placeholder for a file that could not be read or parsed, containing only the error. */
export function createUnreadableYamlFile(
  file: string,
  problem: Omit<YamlError, 'offset'> & Omit<SourceLocation, 'file'>,
): YamlFile {
  const { line, column, code, params } = problem;
  const place = { file, line, column };
  return {
    file,
    value: undefined,
    problems: [{ ...place, path: '', code, params }],
    warnings: [],
    locate: () => ({ file, line: 1, column: 1 }),
  };
}

/** Parses YAML text. Also reports valid YAML that probably does not mean what the author intended. */
export function parseYaml(source: string, file: string, kind: YamlContentKind = 'names'): YamlFile {
  const text = normalizeWhitespace(source, kind);
  const limitError = findSizeError(text.length, yamlLimits) ?? findNestingError(text, yamlLimits.depth);
  if (limitError !== null) return createUnreadableYamlFile(file, limitError);
  const counter = new LineCounter();
  const document = parseWithoutStackTraces(text, {
    lineCounter: counter,
    // We check for duplicate keys ourselves. The parser's check is quadratic and treats 01 and 1 as equal.
    uniqueKeys: false,
    stringKeys: true,
    prettyErrors: false,
    schema: 'core',
  });
  const placeAt = (offset: number): SourceLocation => {
    const { line, col } = counter.linePos(offset);
    return { file, line: Math.max(1, line), column: Math.max(1, col) };
  };
  const fatalErrors = findInvalidCharacter(text) ?? findSyntaxErrors(document, text);
  const { value, faults } =
    fatalErrors.length > 0
      ? { value: undefined, faults: fatalErrors }
      : extractCheckedYamlValues(document, text, kind);
  const isWarning = ({ code }: YamlError) => kind === 'mixed' && ambiguities.includes(code);
  const located = (list: readonly YamlError[]) =>
    list
      .slice(0, MAX_PROBLEMS)
      .map(({ offset, code, params }) => ({ ...placeAt(offset), path: '', code, params }));
  const problems = located(faults.filter((problem) => !isWarning(problem)));
  const warnings = located(faults.filter(isWarning));
  const find = createOffsetFinder(document);
  return { file, value, problems, warnings, locate: (steps) => placeAt(find(steps)) };
}

/**
 * Parses with stack traces disabled. The parser creates an Error for each problem, and the unused stacks
 * would dominate its time and memory.
 */
function parseWithoutStackTraces(...args: Parameters<typeof parseDocument>): Document {
  // Not every JavaScript engine supports stackTraceLimit.
  const errors = Error as { stackTraceLimit?: unknown };
  const { stackTraceLimit } = errors;
  errors.stackTraceLimit = 0;
  try {
    return parseDocument(...args);
  } finally {
    errors.stackTraceLimit = stackTraceLimit;
  }
}

/**
 * Normalizes line endings and replaces nonbreaking spaces, preserving line and column numbers. In files that
 * contain prose, only spaces in the indentation or directly after a key are replaced.
 */
function normalizeWhitespace(source: string, kind: YamlContentKind): string {
  const text = source.replace(/\r\n?/g, '\n');
  if (kind === 'names') return text.replace(/[\u00a0\u2007\u202f]/g, ' ');
  const syntax = /^[ \u00a0]*(?:-[ \u00a0]+)?(?:\{?[ \u00a0]*[\w-]+:\u00a0)?/gm;
  return text.includes('\u00a0') ? text.replace(syntax, (start) => start.replaceAll('\u00a0', ' ')) : text;
}

/**
 * Reports the first control character or U+FFFD (a sign of encoding damage). Returns null if there is none.
 */
function findInvalidCharacter(text: string): readonly YamlError[] | null {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern detects control characters
  const found = /[\0-\x08\x0b-\x1f\x7f-\x84\x86-\x9f\ufeff\ufffd]/.exec(text);
  if (found === null) return null;
  const { index: offset } = found;
  if (found[0] === '\ufffd') return [{ offset, code: 'file.damaged', params: {} }];
  const character = `U+${found[0].charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
  return [{ offset, code: 'file.character', params: { character } }];
}

const codes: Readonly<Record<string, LevelErrorCode>> = {
  TAB_AS_INDENT: 'yaml.tab',
  BAD_ALIAS: 'yaml.alias',
  BLOCK_AS_IMPLICIT_KEY: 'yaml.colon',
  RESOURCE_EXHAUSTION: 'file.deep',
  BAD_SCALAR_START: 'yaml.start',
  MULTIPLE_DOCS: 'yaml.documents',
};

/** Returns only the first syntax error, because later ones are usually caused by it. */
function findSyntaxErrors({ errors, warnings }: Document, text: string): readonly YamlError[] {
  return [...errors.slice(0, 1), ...warnings].slice(0, 1).map(({ pos: [offset], code, message }) => {
    const start = text.lastIndexOf('\n', offset - 1) + 1;
    const indent = /^ *\t/.exec(text.slice(start, start + 200))?.[0];
    if (indent !== undefined) return { offset: start + indent.length - 1, code: 'yaml.tab', params: {} };
    if (text.startsWith('```', start)) return { offset: start, code: 'yaml.fence', params: {} };
    const params = { detail: message.split('\n')[0] ?? message, limit: yamlLimits.depth };
    return { offset, code: codes[code] ?? 'file.syntax', params };
  });
}

/**
 * Creates a function that maps a path to a text offset. For a map entry, it returns the offset of the key.
 */
function createOffsetFinder(document: Document): (steps: LevelValuePath) => number {
  const pairCache = new WeakMap<object, ReadonlyMap<string, Pair>>();
  const pairOf = (map: { readonly items: readonly Pair[] }, key: string): Pair | undefined => {
    const pairs =
      pairCache.get(map) ??
      new Map(map.items.filter(isPair).map((pair) => [yamlKeyToString(pair.key), pair]));
    pairCache.set(map, pairs);
    return pairs.get(key);
  };
  return (steps) => {
    let node: unknown = document.contents;
    let offset = startOf(node) ?? 0;
    for (const step of steps) {
      if (isMap(node)) {
        const pair = pairOf(node, String(step));
        if (pair === undefined) return offset;
        offset = startOf(pair.key) ?? offset;
        node = pair.value;
      } else if (isSeq(node)) {
        const item: unknown = node.items[Number(step)];
        if (item === undefined) return offset;
        offset = startOf(item) ?? offset;
        node = item;
      } else return offset;
    }
    return offset;
  };
}

function startOf(node: unknown): number | null {
  return isNode(node) && node.range ? node.range[0] : null;
}
