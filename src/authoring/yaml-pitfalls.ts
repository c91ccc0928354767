import { isScalar, type Pair, type Scalar } from 'yaml';
import type { YamlContentKind, YamlError } from './yaml-error.ts';

/** Matches a number with German thousands separators, such as 1.000, which YAML parses as 1. */
const thousands = /^[-+]?[1-9]\d{0,2}(?:\.\d{3})+$/;
const typographic = /^[“”„‟«»‘’‚‹›].*[“”‟«»‘’‹›]$/s;

/** Detects an unquoted scalar that YAML parses differently from what the author probably intended. */
export function findUnquotedScalarError(node: Scalar, text: string, kind: YamlContentKind): YamlError | null {
  const { value, source = '', type, range } = node;
  if (type !== 'PLAIN' || !range) return null;
  const [offset, end] = range;
  // In `title: #1`, the value is parsed as a comment.
  const lost = source === '' && /^#\S[^\n]*/.exec(text.slice(offset, offset + 60));
  if (lost) return { offset, code: 'yaml.comment', params: { lost: lost[0] } };
  if (typeof value === 'number') {
    if (!thousands.test(source)) return null;
    return { offset, code: 'yaml.thousands', params: { found: source, meant: source.replaceAll('.', '') } };
  }
  if (typeof value !== 'string') return null;
  if (kind === 'names' && typographic.test(value))
    return { offset, code: 'yaml.quotes', params: { found: value.slice(0, 60) } };
  return findCommentError(text, end, kind);
}

/**
 * Detects a `#` that may have truncated a value. An intentional comment needs a space after the `#` or two
 * spaces before it. In prose files, it needs both.
 */
function findCommentError(text: string, end: number, kind: YamlContentKind): YamlError | null {
  const comment = /([ \t]+)#(.?)[^\n]{0,40}/y;
  comment.lastIndex = end;
  const [lost, { length } = '', next = ''] = comment.exec(text) ?? [];
  if (lost === undefined) return null;
  const signs = [length > 1, /^\s?$/.test(next)];
  if (kind !== 'prose' ? signs.includes(true) : !signs.includes(false)) return null;
  return { offset: end + length, code: 'yaml.comment', params: { lost: lost.trim() } };
}

/** Detects a number split by a comma in a map. YAML parses `{ users: 1,000 }` as two keys. */
export function findCommaSplitNumberInMap(
  { key, value }: Pair,
  before: Pair | null,
  text: string,
): YamlError | null {
  if (!isScalar(key) || !key.range || before === null || !/^\d/.test(key.source ?? '')) return null;
  const isEmpty = value === null || (isScalar(value) && value.value === null);
  return isEmpty && followsDigitAndComma(text, key.range[0])
    ? createCommaError(before.value, key, text)
    : null;
}

/** Detects a number split by a comma in a list. YAML parses `[1,5GB]` as two values. */
export function findCommaSplitNumberInList(item: unknown, before: unknown, text: string): YamlError | null {
  if (!isScalar(item) || !item.range || !isScalar(before) || typeof before.value !== 'number') return null;
  const isRest = /^(?:\d+[A-Za-z]+|0\d\d)$/.test(item.source ?? '');
  return isRest && followsDigitAndComma(text, item.range[0]) ? createCommaError(before, item, text) : null;
}

/** Whether the offset is directly preceded by a digit and a comma. */
function followsDigitAndComma(text: string, offset: number): boolean {
  return text[offset - 1] === ',' && /\d/.test(text[offset - 2] ?? '');
}

function createCommaError(before: unknown, { range }: Scalar, text: string): YamlError | null {
  const offset = isScalar(before) ? before.range?.[0] : undefined;
  if (offset === undefined || !range) return null;
  return { offset, code: 'yaml.comma', params: { found: text.slice(offset, range[1]) } };
}

/** Returns the offset of the `&name` anchor that precedes the value at `offset`. */
export function findPrecedingAnchorOffset(text: string, offset: number, name: string): number {
  const start = text.lastIndexOf(`&${name}`, offset);
  return start === -1 ? offset : start;
}
