import { type Document, isMap, isNode, isPair, isSeq, LineCounter, type Pair, parseDocument } from 'yaml';
import { nestingFault, sizeFault, yamlLimits } from '#files';
import type { LevelError, LevelErrorCode, LevelPath, Place } from '#levels';
import type { YamlFault, YamlKind } from './yaml-fault.ts';
import { keyText, readValues } from './yaml-values.ts';

/** One parsed YAML file with the means to find its values again. */
export interface YamlFile {
  /** As it is shown: relative to the working folder, with slashes. */
  readonly file: string;
  readonly value: unknown;
  /** What keeps it from being read as it was meant; empty when there is nothing. */
  readonly problems: readonly LevelError[];
  /** Likely mistakes that do not prevent the file from being used. */
  readonly warnings: readonly LevelError[];
  /** Where the value at these keys stands; the nearest thing around it when it does not exist. */
  readonly locate: (steps: LevelPath) => Place;
}

/** More of them at once help nobody. */
const MOST_PROBLEMS = 10;

const ambiguities: readonly LevelErrorCode[] = ['yaml.comment', 'yaml.thousands', 'yaml.anchor'];

/** A file that could not even be parsed. */
export function unreadFile(file: string, fault: Omit<YamlFault, 'offset'> & Omit<Place, 'file'>): YamlFile {
  const { line, column, code, params } = fault;
  const place = { file, line, column };
  return {
    file,
    value: undefined,
    problems: [{ ...place, path: '', code, params }],
    warnings: [],
    locate: () => ({ file, line: 1, column: 1 }),
  };
}

/** Parses YAML text. What YAML would read otherwise than people mean it is a problem with a place, not a surprise. */
export function parseYaml(source: string, file: string, kind: YamlKind = 'names'): YamlFile {
  const text = tidy(source, kind);
  const tooMuch = sizeFault(text.length, yamlLimits) ?? nestingFault(text, yamlLimits.depth);
  if (tooMuch !== null) return unreadFile(file, tooMuch);
  const counter = new LineCounter();
  const document = parseQuickly(text, {
    lineCounter: counter,
    // Both are ours: the parser compares each key with all others, and takes 01 for 1.
    uniqueKeys: false,
    stringKeys: true,
    prettyErrors: false,
    schema: 'core',
  });
  const placeAt = (offset: number): Place => {
    const { line, col } = counter.linePos(offset);
    return { file, line: Math.max(1, line), column: Math.max(1, col) };
  };
  const broken = lostLetters(text) ?? syntaxFaults(document, text);
  const { value, faults } =
    broken.length > 0 ? { value: undefined, faults: broken } : readValues(document, text, kind);
  const isWarning = ({ code }: YamlFault) => kind === 'mixed' && ambiguities.includes(code);
  const located = (list: readonly YamlFault[]) =>
    list
      .slice(0, MOST_PROBLEMS)
      .map(({ offset, code, params }) => ({ ...placeAt(offset), path: '', code, params }));
  const problems = located(faults.filter((fault) => !isWarning(fault)));
  const warnings = located(faults.filter(isWarning));
  const find = finder(document);
  return { file, value, problems, warnings, locate: (steps) => placeAt(find(steps)) };
}

/** The parser makes an error of each stumble. Their stacks, which nobody reads, would take most of its time and memory. */
function parseQuickly(...given: Parameters<typeof parseDocument>): Document {
  // Only some engines have it.
  const errors = Error as { stackTraceLimit?: unknown };
  const { stackTraceLimit } = errors;
  errors.stackTraceLimit = 0;
  try {
    return parseDocument(...given);
  } finally {
    errors.stackTraceLimit = stackTraceLimit;
  }
}

/**
 * One kind of line end, and spaces for what only looks like one. In names no other space is ever meant; in prose it is
 * one where YAML wants a space, at the beginning of a line and after its key. Places stay the same.
 */
function tidy(source: string, kind: YamlKind): string {
  const text = source.replace(/\r\n?/g, '\n');
  if (kind === 'names') return text.replace(/[\u00a0\u2007\u202f]/g, ' ');
  const syntax = /^[ \u00a0]*(?:-[ \u00a0]+)?(?:\{?[ \u00a0]*[\w-]+:\u00a0)?/gm;
  return text.includes('\u00a0') ? text.replace(syntax, (start) => start.replaceAll('\u00a0', ' ')) : text;
}

/** Letters that an editor has lost already, and those that no text has. */
function lostLetters(text: string): readonly YamlFault[] | null {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: these are what is looked for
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

/** The first one: after a slip the parser stumbles over what follows. */
function syntaxFaults({ errors, warnings }: Document, text: string): readonly YamlFault[] {
  return [...errors.slice(0, 1), ...warnings].slice(0, 1).map(({ pos: [offset], code, message }) => {
    const start = text.lastIndexOf('\n', offset - 1) + 1;
    const indent = /^ *\t/.exec(text.slice(start, start + 200))?.[0];
    if (indent !== undefined) return { offset: start + indent.length - 1, code: 'yaml.tab', params: {} };
    if (text.startsWith('```', start)) return { offset: start, code: 'yaml.fence', params: {} };
    const params = { detail: message.split('\n')[0] ?? message, limit: yamlLimits.depth };
    return { offset, code: codes[code] ?? 'file.syntax', params };
  });
}

/** Finds the offset of what stands at some keys; an unknown key itself is found by its own place, not by its value's. */
function finder(document: Document): (steps: LevelPath) => number {
  const known = new WeakMap<object, ReadonlyMap<string, Pair>>();
  const pairOf = (map: { readonly items: readonly Pair[] }, key: string): Pair | undefined => {
    const pairs =
      known.get(map) ?? new Map(map.items.filter(isPair).map((pair) => [keyText(pair.key), pair]));
    known.set(map, pairs);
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
