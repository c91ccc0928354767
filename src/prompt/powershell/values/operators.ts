import { attempt, createError, notSimulated, ScriptError } from '../messages.ts';
import {
  conversionError,
  convertTo,
  isOfType,
  joinTexts,
  toBoolean,
  toInteger,
  toNumber,
  toText,
  tryNumber,
} from './convert.ts';
import { createDate, createSpan, parseDate } from './dates.ts';
import { findMemberNumber } from './enumerations.ts';
import { formatComposite } from './format-strings.ts';
import { findMatch, isLike, type MatchOptions, replaceMatches, splitAtMatches } from './patterns.ts';
import {
  checkLength,
  getSize,
  getTypeName,
  isKind,
  type PsEnum,
  PsHash,
  toList,
  type Value,
} from './values.ts';

function compareTexts(left: string, right: string, isCaseSensitive: boolean): number {
  const [a, b] = [left.toLowerCase(), right.toLowerCase()];
  if (a !== b) return a < b ? -1 : 1;
  return !isCaseSensitive || left === right ? 0 : left > right ? -1 : 1;
}

/** Converts a name or number to a number of the enumeration. Returns NaN if that is impossible. */
export const toMemberNumber = (enumeration: PsEnum, value: Value): number =>
  tryNumber(value) ?? findMemberNumber(enumeration, toText(value)) ?? Number.NaN;

/** Converts the right value to the type of the left one and compares them. Returns NaN if that is impossible. */
export function compare(left: Value, right: Value, isCaseSensitive = false): number {
  if (left === right) return 0;
  if (left === null) return typeof right === 'number' && right < 0 ? 1 : -1;
  if (right === null) return -compare(right, left);
  if (typeof left === 'boolean') return Number(left) - Number(toBoolean(right));
  if (typeof left === 'number') return left - (tryNumber(right) ?? Number.NaN);
  if (isKind(left, 'enum')) return left.number - toMemberNumber(left, right);
  const text = isKind(left, 'object') ? left.traits.text : left;
  if (typeof text === 'string') return compareTexts(text, toText(right), isCaseSensitive);
  if (isKind(left, 'date')) return left.ms - (isKind(right, 'date') ? right : parseDate(toText(right))).ms;
  if (isKind(left, 'span') && !isKind(right, 'span'))
    throw notSimulated(`[timespan]'${toText(right, true)}'`);
  return isKind(left, 'span') && isKind(right, 'span') ? left.ms - right.ms : Number.NaN;
}

type Test = (left: Value, right: Value, options: MatchOptions) => boolean;

/** Each element of an array is compared with the whole of the other operand. */
function compareOperands(left: Value, right: Value, { isCaseSensitive, spend }: MatchOptions): number {
  spend(getSize(right) / 50);
  return compare(left, right, isCaseSensitive);
}

const equals: Test = (...operands) => compareOperands(...operands) === 0;

const ordered =
  (test: (order: number) => boolean): Test =>
  (left, right, options) => {
    const order = compareOperands(left, right, options);
    if (Number.isNaN(order)) throw conversionError(right, getTypeName(left));
    return test(order);
  };

/** With an array on the left, these return the elements that pass. */
const filters = new Map<string, Test>([
  ['eq', equals],
  ['ne', (...operands) => !equals(...operands)],
  ['gt', ordered((order) => order > 0)],
  ['ge', ordered((order) => order >= 0)],
  ['lt', ordered((order) => order < 0)],
  ['le', ordered((order) => order <= 0)],
  ['like', (left, right, options) => isLike(toText(left), toText(right), options)],
  ['match', (left, right, options) => findMatch(toText(left), toText(right), options) !== null],
]);

function add(left: Value, right: Value): Value {
  if (left === null) return right;
  if (isKind(left, 'enum')) throw notSimulated(`[${left.type}] +`);
  if (typeof left === 'string') {
    const text = toText(right);
    checkLength(left.length + text.length);
    return left + text;
  }
  if (Array.isArray(left)) {
    checkLength(left.length + toList(right).length);
    return left.concat(toList(right));
  }
  if (isKind(right, 'span') && isKind(left, 'date')) return createDate(left.ms + right.ms);
  if (isKind(right, 'span') && isKind(left, 'span')) return createSpan(left.ms + right.ms);
  if (!isKind(left, 'hash') || !isKind(right, 'hash')) return toNumber(left) + toNumber(right);
  const [key] = right.list().find(([one]) => left.get(one) !== undefined) ?? [];
  if (key !== undefined) throw createError('duplicateKey', { name: toText(key) });
  return new PsHash([...left.list(), ...right.list()]);
}

export function subtract(left: Value, right: Value): Value {
  if (isKind(left, 'enum')) throw notSimulated(`[${left.type}] -`);
  if (isKind(left, 'date') && isKind(right, 'date')) return createSpan(left.ms - right.ms);
  return isKind(right, 'span') ? add(left, createSpan(-right.ms)) : toNumber(left) - toNumber(right);
}

function multiply(left: Value, right: Value): Value {
  if (typeof left === 'boolean') throw conversionError(left, 'Double');
  if (typeof left !== 'string' && !Array.isArray(left))
    return left === null ? null : toNumber(left) * toNumber(right);
  const length = checkLength(left.length * toInteger(right, 0));
  if (typeof left === 'string') return left.repeat(toInteger(right));
  return Array.from({ length }, (_, index) => left[index % left.length] ?? null);
}

function toDivisor(value: Value): number {
  if (toNumber(value) === 0) throw createError('divideByZero');
  return toNumber(value);
}

function createRange(left: Value, right: Value): Value {
  const [from, to] = [toInteger(left), toInteger(right)];
  const length = checkLength(Math.abs(to - from) + 1);
  return Array.from({ length }, (_, index) => from + Math.sign(to - from) * index);
}

function replace(left: Value, right: Value, options: MatchOptions): Value {
  if (toList(right).length > 2) throw createError('replaceOperands');
  const [pattern = '', replacement = ''] = toList(right).map((one) => toText(one));
  const change = (item: Value) => replaceMatches(toText(item), pattern, replacement, options);
  return Array.isArray(left) ? left.map(change) : change(left);
}

function split(left: Value, right: Value, options: MatchOptions): Value {
  const [pattern = '', limit = 0, mode] = toList(right);
  if (mode !== undefined || isKind(pattern, 'block')) throw notSimulated(`-split ${toText(right)}`);
  return toList(left).flatMap((item) =>
    splitAtMatches(toText(item), toText(pattern), toInteger(limit), options),
  );
}

export const join = (items: Value, separator: Value): string =>
  joinTexts(
    toList(items).map((item) => toText(item, true)),
    toText(separator),
  );

function convertOrNull(left: Value, right: Value): Value {
  const result = attempt(() => convertTo(toText(right), left));
  return result instanceof ScriptError ? null : result;
}

const contains: Test = (list, item, options) => toList(list).some((one) => equals(one, item, options));

const operators = new Map<string, (left: Value, right: Value, options: MatchOptions) => Value>([
  ['+', add],
  ['-', subtract],
  ['*', multiply],
  ['/', (left, right) => toNumber(left) / toDivisor(right)],
  ['%', (left, right) => toNumber(left) % toDivisor(right)],
  ['..', createRange],
  ['f', (left, right) => formatComposite(toText(left), toList(right))],
  ['xor', (left, right) => toBoolean(left) !== toBoolean(right)],
  ['band', (left, right) => toInteger(left) & toInteger(right)],
  ['bor', (left, right) => toInteger(left) | toInteger(right)],
  ['bxor', (left, right) => toInteger(left) ^ toInteger(right)],
  ['join', join],
  ['is', (left, right) => isOfType(left, toText(right))],
  ['isnot', (left, right) => !isOfType(left, toText(right))],
  ['as', convertOrNull],
  ['contains', contains],
  ['in', (left, right, options) => contains(right, left, options)],
  ['replace', replace],
  ['split', split],
]);

/** Applies a binary operator other than `-and` and `-or`. `onMatch` receives the groups of a scalar `-match`. */
export function applyOperator(
  operator: string,
  left: Value,
  right: Value,
  spend: MatchOptions['spend'],
  onMatch?: (groups: PsHash) => void,
): Value {
  const [, prefix, negation, name = operator] = operators.has(operator)
    ? []
    : (/^([ci])?(not)?(.+)$/.exec(operator) ?? []);
  const [options, isNegated] = [{ isCaseSensitive: prefix === 'c', spend }, negation !== undefined];
  const filter = filters.get(name);
  if (filter === undefined) {
    const result = operators.get(name)?.(left, right, options) ?? null;
    return isNegated ? !result : result;
  }
  if (Array.isArray(left)) return left.filter((item) => filter(item, right, options) !== isNegated);
  if (name !== 'match') return filter(left, right, options) !== isNegated;
  const groups = findMatch(toText(left), toText(right), options);
  if (groups !== null) onMatch?.(groups);
  return (groups !== null) !== isNegated;
}

const splitAtSpaces = (text: string): readonly string[] => text.match(/[^\t-\r\x85\p{Z}]+/gu) ?? [''];

export function applyUnaryOperator(operator: string, value: Value): Value {
  if (operator === '-join') return join(value, '');
  if (operator === '-split') return toList(value).flatMap((item) => splitAtSpaces(toText(item)));
  if (operator === '+') return toNumber(value);
  return operator === '-' ? 0 - toNumber(value) : !toBoolean(value);
}
