import { createPlan } from '../../pipeline.ts';
import { checkOperands, checkSearch } from '../event-wording.ts';
import { createError, createFatalError, notSimulated } from '../messages.ts';
import { toChangeResponse } from '../operations.ts';
import type { Expression, MemberExpression } from '../syntax/ast.ts';
import { convertTo, joinTexts, toBoolean, toInteger, toNumber, toText } from '../values/convert.ts';
import {
  addEntry,
  callMethod,
  findIndexedKey,
  findProperty,
  readIndex,
  readMember,
  toKey,
} from '../values/members.ts';
import { applyOperator, applyUnaryOperator, toMemberNumber } from '../values/operators.ts';
import { callStaticMethod, readStaticProperty } from '../values/static-members.ts';
import {
  CUSTOM_OBJECT,
  emptyElements,
  fromList,
  getSize,
  isKind,
  PsHash,
  toList,
  type Value,
} from '../values/values.ts';
import { type Context, collect, runWithItem, toProgramContext } from './context.ts';
import type { Task } from './runtime.ts';
import { hasNoOutput, readVariable, writeVariable } from './variables.ts';

/** Each level uses several frames of the JavaScript stack. */
const MAX_DEPTH = 400;

/** Runs a nested part of a script. */
export function* descend<T>({ runtime }: Context, task: Task<T>): Task<T> {
  if (runtime.depth >= MAX_DEPTH) throw createFatalError('tooDeep');
  runtime.depth += 1;
  try {
    return yield* task;
  } finally {
    runtime.depth -= 1;
  }
}

/** Counts the steps of an operation whose work grows with its operands. */
export function spendOn({ runtime }: Context, ...values: readonly Value[]): void {
  for (const value of values)
    runtime.spend(
      toList(value).reduce<number>((sum, item) => sum + getSize(item), 0) / (Array.isArray(value) ? 50 : 5),
    );
}

function* evaluateAll(context: Context, expressions: readonly Expression[]): Task<Value[]> {
  const values: Value[] = [];
  for (const expression of expressions) values.push(yield* evaluate(context, expression));
  return values;
}

/** Implements the methods `Where` and `ForEach`, which run a script block for each element. */
function* mapElements(context: Context, target: Value, name: string, args: readonly Value[]): Task<Value> {
  const [block] = args;
  if (!isKind(block, 'block') || args.length > 1)
    throw createFatalError('method', { name, number: args.length });
  return yield* collect(context, function* ({ out }) {
    for (const item of target === null ? [] : toList(target)) {
      yield* context.runtime.step(context.scope);
      const results = yield* collect(context, (inner) => runWithItem(inner, block.block, item));
      for (const value of /^where$/i.test(name) ? (toBoolean(results) ? [item] : []) : results)
        yield* out(value);
    }
  });
}

/** Returns undefined for a method that has no output. */
export function* evaluateMember(context: Context, node: MemberExpression): Task<Value | undefined> {
  const target = yield* evaluate(context, node.target);
  const key = yield* evaluate(context, node.name);
  const name = toText(key);
  const args = node.args && (yield* evaluateAll(context, node.args));
  if (args !== undefined && /^(?:where|foreach)$/i.test(name))
    return yield* mapElements(context, target, name, args);
  const isCheap = args === undefined ? /^(?:count|length)$/i.test(name) : /^add$/i.test(name);
  const isLookup = isKind(target, 'hash') && /^(?:contains(?:key)?|remove)$/i.test(name);
  if (!isCheap) spendOn(context, isLookup ? null : target, ...(args ?? []));
  context.runtime.spend(5);
  if (args && /^(?:contains|(?:starts|ends)with|(?:last)?indexof)$/i.test(name))
    checkSearch(context.runtime, target, args);
  if (!node.isStatic)
    return args ? callMethod(target, name, args) : readMember(context.runtime.context.world, target, key);
  if (!isKind(target, 'type')) throw notSimulated(`::${name}`);
  return args
    ? callStaticMethod(target.name, name, args)
    : readStaticProperty(toProgramContext(context), target.name, name);
}

function* evaluateIndex(
  context: Context,
  node: Extract<Expression, { kind: 'index' }>,
): Task<Value | undefined> {
  const [value = null, key = null] = yield* evaluateAll(context, [node.target, node.index]);
  // An ordered table is searched for a position.
  spendOn(context, key, isKind(value, 'hash') && value.isOrdered && typeof key !== 'string' ? value : null);
  return readIndex(value, key);
}

/** Returns undefined for a command without output, and for a variable, property or element that holds its result. */
export function* evaluateOperand(context: Context, node: Expression): Task<Value | undefined> {
  if (node.kind === 'member') return yield* descend(context, evaluateMember(context, node));
  if (node.kind === 'index') return yield* descend(context, evaluateIndex(context, node));
  if (node.kind === 'group')
    return yield* descend(context, context.interpreter.evaluateOutput(context, node.statement));
  const value = yield* evaluate(context, node);
  if (value !== null) return value;
  return node.kind === 'subexpression' || (node.kind === 'variable' && hasNoOutput(context, node))
    ? undefined
    : null;
}

export function operate(context: Context, operator: string, left: Value, operand: Value | undefined): Value {
  // A command without output adds no element to an array.
  const right = operand === undefined && operator === '+' && Array.isArray(left) ? [] : (operand ?? null);
  // The engine links two strings without reading the first one.
  const isAppend = operator === '+' && typeof left === 'string';
  spendOn(context, isAppend ? null : left, right);
  checkOperands(context.runtime, operator, left, right);
  const result = applyOperator(operator, left, right, context.runtime.spend, (groups) =>
    context.scope.set('Matches', groups),
  );
  if (!isAppend) spendOn(context, result);
  return result;
}

type Evaluators = {
  readonly [K in Exclude<Expression['kind'], 'constant' | 'variable' | 'block' | 'type'>]: (
    context: Context,
    node: Extract<Expression, { kind: K }>,
  ) => Task<Value>;
};

const evaluators: Evaluators = {
  *text(context, { parts }) {
    const values = yield* evaluateAll(
      context,
      parts.map(({ value }) => value),
    );
    spendOn(context, ...values);
    return joinTexts(
      values.map((value) => toText(value)),
      '',
    );
  },
  *array(context, { items }) {
    const outputs: (Value | undefined)[] = [];
    for (const item of items) outputs.push(yield* evaluateOperand(context, item));
    const values = outputs.map((output) => output ?? null);
    const empty = outputs.flatMap((output, index) => (output === undefined ? index : []));
    if (empty.length > 0) emptyElements.set(values, new Set(empty));
    return values;
  },
  *hash(context, { entries }) {
    const hash = new PsHash();
    for (const [name, statement] of entries)
      addEntry(
        hash,
        yield* evaluate(context, name),
        yield* context.interpreter.evaluateOutput(context, statement),
      );
    return hash;
  },
  *group(context, { statement }) {
    return (yield* context.interpreter.evaluateOutput(context, statement)) ?? null;
  },
  *subexpression(context, { statements, isArray }) {
    const values = yield* collect({ ...context, isLast: false }, (inner) =>
      inner.interpreter.runStatements(inner, statements),
    );
    return isArray ? values : fromList(values);
  },
  *member(context, node) {
    return (yield* evaluateMember(context, node)) ?? null;
  },
  *index(context, node) {
    return (yield* evaluateIndex(context, node)) ?? null;
  },
  *cast(context, { type, operand }) {
    const value = yield* evaluate(context, operand);
    spendOn(context, value);
    return convertTo(type, value);
  },
  *unary(context, { operator, operand }) {
    const value = yield* evaluate(context, operand);
    spendOn(context, value);
    return applyUnaryOperator(operator, value);
  },
  *increment(context, { target, step, isPrefix }) {
    const before = toNumber(yield* evaluate(context, target));
    yield* assign(context, target, before + step);
    return isPrefix ? before + step : before;
  },
  *binary(context, { operator, left, right }) {
    const first = yield* evaluate(context, left);
    if (operator !== 'and' && operator !== 'or')
      return operate(context, operator, first, yield* evaluateOperand(context, right));
    return toBoolean(first) === (operator === 'or')
      ? toBoolean(first)
      : toBoolean(yield* evaluate(context, right));
  },
};

export function* evaluate(context: Context, node: Expression): Task<Value> {
  context.runtime.spend(1);
  if (node.kind === 'constant') return node.value;
  if (node.kind === 'variable') return readVariable(context, node);
  if (node.kind === 'block' || node.kind === 'type') return node;
  return yield* descend(context, evaluators[node.kind](context, node as never));
}

/** An array passes the reading of a property on to its elements, but not an assignment. */
function* assignProperty(context: Context, target: Value, key: Value, value: Value): Task {
  if (isKind(target, 'hash')) return target.set(toKey(key), value);
  const name = toText(key);
  if (target === null) throw createError('noObject');
  if (Array.isArray(target)) throw createError('arrayAssignment', { name });
  if (findProperty(context.runtime.context.world, target, name) === undefined)
    throw createError('noProperty', { name });
  if (isKind(target, 'object') && target.type === CUSTOM_OBJECT) return target.set(name, value);
  // A parameter is a copy, which takes effect when it is piped to Set-ClusterParameter.
  if (isKind(target, 'object') && target.type === 'ClusterParameter' && /^value$/i.test(name))
    return target.set(name, value);
  if (!isKind(target, 'object') || target.traits.toCommands === undefined) throw createFatalError('readOnly');
  const program = toProgramContext(context);
  const current = target.get(name);
  const converted = isKind(current, 'enum') ? toMemberNumber(current, value) : value;
  if (Number.isNaN(converted)) throw createError('invalidProperty', { name, text: toText(value) }, 87);
  const commands = target.traits.toCommands(program.world, target.findKey(name) ?? name, converted);
  const operations = commands.map((command) => ({ command }));
  const { response, listErrors } = toChangeResponse(program, { operations }, true);
  const { output } = yield* context.runtime.perform(createPlan(program, response));
  context.runtime.print(...output);
  target.refresh(context.runtime.context.world);
  for (const error of listErrors()) throw Object.assign(error, { source: name });
}

function assignElement(target: Value, key: Value, value: Value): void {
  if (isKind(target, 'hash')) {
    const found = findIndexedKey(target, key);
    if (found === undefined) throw createError('outOfRange');
    target.set(found, value);
  } else if (!Array.isArray(target)) throw createError(target === null ? 'nullIndex' : 'notAssignable');
  else if (target.at(toInteger(key)) === undefined) throw createError('outOfRange');
  else {
    target.splice(toInteger(key), 1, value);
    emptyElements.get(target)?.delete((toInteger(key) + target.length) % target.length);
  }
}

export function* assign(context: Context, node: Expression, output: Value | undefined): Task {
  const value = output ?? null;
  if (node.kind === 'variable') writeVariable(context, node, output);
  else if (node.kind === 'cast' && node.operand.kind === 'variable')
    writeVariable(context, node.operand, output, node.type);
  else if (node.kind === 'array') {
    const values = toList(value);
    for (const [index, item] of node.items.entries())
      yield* assign(
        context,
        item,
        fromList(values.slice(index, index === node.items.length - 1 ? undefined : index + 1)),
      );
  } else if (node.kind === 'index')
    assignElement(yield* evaluate(context, node.target), yield* evaluate(context, node.index), value);
  else if (node.kind === 'member' && !node.isStatic) {
    const target = yield* evaluate(context, node.target);
    yield* assignProperty(context, target, yield* evaluate(context, node.name), value);
  } else throw createError('notAssignable');
}
