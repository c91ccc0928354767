import { matchArguments, type Parameter, resolveParameter } from '../binding.ts';
import { createError, notSimulated } from '../messages.ts';
import type { Block, ParameterNode, Statement } from '../syntax/ast.ts';
import { conversionError, normalizeType, toBoolean, toInteger, toText } from '../values/convert.ts';
import { readProperty } from '../values/members.ts';
import { applyOperator } from '../values/operators.ts';
import { isKind, PsHash, toList, type Value } from '../values/values.ts';
import {
  type Argument,
  type Context,
  catchJump,
  collect,
  createCollector,
  runWithItem,
  type Stage,
} from './context.ts';
import { evaluate } from './expressions.ts';
import type { Task } from './runtime.ts';
import { Scope } from './scope.ts';

interface DeclaredParameter extends Parameter {
  readonly node?: ParameterNode;
  readonly position?: number;
  /** The options of `[Parameter()]` that are true. */
  readonly options?: readonly string[];
  readonly checks?: readonly ((value: Value) => boolean)[];
  /** The blocks of `[ValidateScript()]`. */
  readonly scripts?: readonly Value[];
}

/** An advanced function has these parameters, each of which sets a preference variable. */
const commonParameters: readonly DeclaredParameter[] = [
  { name: 'ErrorAction', type: 'any', aliases: ['ea'] },
  { name: 'Verbose', type: 'switch' },
];

type Holds = (operator: string, left: Value, right: Value) => boolean;

const validators = new Map<string, (value: Value, limits: Value[], holds: Holds) => boolean>([
  ['validateset', (value, choices, holds) => holds('in', value, choices)],
  ['validatenotnull', (value) => value !== null],
  ['validatenotnullorempty', (value) => toText(value) !== ''],
  ['validatepattern', (value, [pattern = ''], holds) => holds('match', value, pattern)],
  ['validaterange', (value, [min = 0, max = 0], holds) => holds('le', min, value) && holds('ge', max, value)],
]);

function* declare(context: Context, node: ParameterNode): Task<DeclaredParameter> {
  const aliases: string[] = [];
  const options: string[] = [];
  const checks: ((value: Value) => boolean)[] = [];
  const scripts: Value[] = [];
  const holds: Holds = (...operation) => toBoolean(applyOperator(...operation, context.runtime.spend));
  let position = Number.MAX_SAFE_INTEGER;
  for (const attribute of node.attributes) {
    const values = toList(yield* evaluate(context, { kind: 'array', items: attribute.values }));
    const validate = validators.get(attribute.name);
    if (validate !== undefined) checks.push((value) => validate(value, [...values], holds));
    else if (attribute.name === 'validatescript') scripts.push(...values);
    else if (attribute.name === 'alias') aliases.push(...values.map((value) => toText(value)));
    else if (!/^(?:parameter|allow\w+|(?:system\.management\.automation\.)?credential)$/.test(attribute.name))
      throw notSimulated(`[${attribute.name}()]`);
    for (const [option, expression] of attribute.options) {
      const value = yield* evaluate(context, expression);
      if (option === 'position') position = toInteger(value);
      else if (toBoolean(value)) options.push(option);
    }
  }
  const type = /^switch$/i.test(node.type ?? '') ? 'switch' : 'any';
  return {
    name: node.name,
    type,
    aliases,
    isPositional: type !== 'switch',
    node,
    position,
    options,
    checks,
    scripts,
  };
}

/** Whether a value is empty, and the parameter requires one that is not. */
function isMissing({ node, options = [] }: DeclaredParameter, value: Value): boolean {
  const { type = '', attributes = [] } = node ?? {};
  const has = (prefix: string) => attributes.some(({ name }) => name.startsWith(prefix));
  const isEmpty = value === null || (Array.isArray(value) && value.length === 0);
  if (isEmpty && has('validatenotnullorempty')) return true;
  if (!options.includes('mandatory') || has('allow')) return false;
  if (normalizeType(type) === 'string') return isEmpty || value === '';
  return type.endsWith('[]') ? isEmpty : type === '' && value === null;
}

function* bindValue(context: Context, parameter: DeclaredParameter, value: Value): Task {
  const { name, node, checks = [], scripts = [] } = parameter;
  const { scope } = context;
  if (isMissing(parameter, value)) throw createError('missingValue', { name });
  // A cast would turn the text 'false' into true, so PowerShell rejects it as an argument.
  if (typeof value === 'string' && normalizeType(node?.type ?? '') === 'boolean')
    throw conversionError(value, 'Boolean');
  for (const item of toList(value)) {
    let isValid = checks.every((check) => check(item));
    for (const script of scripts)
      isValid &&=
        isKind(script, 'block') &&
        toBoolean(yield* collect(context, (inner) => runWithItem(inner, script.block, item)));
    if (!isValid) throw createError('invalidValue', { name, text: toText(item) });
  }
  if (node !== undefined) scope.set(name, value, node.type);
  else scope.set(`${name}Preference`, name === 'Verbose' ? (value ? 'Continue' : 'SilentlyContinue') : value);
}

const takesInput = ({ options = [] }: DeclaredParameter): boolean =>
  options.some((option) => option.startsWith('valuefrompipeline'));

/** Assigns the arguments to the block's variables. Returns the parameters that are left for pipeline input. */
function* bindParameters(context: Context, block: Block, { name, args, hasInput }: Invocation) {
  const declared: DeclaredParameter[] = [];
  for (const node of block.parameters) declared.push(yield* declare(context, node));
  const isAdvanced = [block, ...block.parameters].some(({ attributes }) =>
    attributes.some((attribute) => ['cmdletbinding', 'parameter'].includes(attribute.name)),
  );
  const resolve = (typed: string) => {
    const parameter = resolveParameter(typed, declared, isAdvanced ? commonParameters : []);
    if (parameter === undefined && isAdvanced) throw notSimulated(`${name} -${typed}`);
    return parameter;
  };
  const { matched, extra } = matchArguments(
    args,
    declared.toSorted((a, b) => Number(a.position) - Number(b.position)),
    resolve,
  );
  if (isAdvanced && extra[0] !== undefined) throw createError('extraArgument', { text: toText(extra[0]) });
  context.scope.set('args', extra);
  context.scope.set(
    'PSBoundParameters',
    new PsHash([...matched].map(([parameter, value]) => [parameter.name, value ?? null])),
  );
  for (const [parameter, value] of matched) {
    if (value === undefined) throw createError('missingValue', { name: parameter.name });
    yield* bindValue(context, parameter, value);
  }
  const unbound = declared.filter((parameter) => !matched.has(parameter));
  for (const parameter of unbound) {
    const { node, options = [] } = parameter;
    const isRequired = options.includes('mandatory') && !options.includes('parametersetname');
    if (isRequired && !(hasInput && takesInput(parameter)))
      throw createError('missingValue', { name: parameter.name });
    const value = node?.initial === undefined ? null : yield* evaluate(context, node.initial);
    context.scope.set(
      parameter.name,
      value,
      value === null && /^datetime$/i.test(node?.type ?? '') ? undefined : node?.type,
    );
  }
  return unbound.filter(takesInput);
}

export interface Invocation {
  readonly name: string;
  readonly args: readonly Argument[];
  readonly hasInput: boolean;
  /** A dot-sourced block runs in its caller's scope. */
  readonly isDotSourced?: boolean;
  /** The folder of a script file. */
  readonly folder?: string;
}

/** Prepares a call of a function, script block or script file. */
export function createBlockStage(caller: Context, block: Block, invocation: Invocation): Stage {
  const { folder, hasInput } = invocation;
  const scope = invocation.isDotSourced ? caller.scope : new Scope(caller.scope, folder !== undefined);
  const context = { ...caller, scope, isLast: false };
  const input: Value[] = [];
  const addInput = createCollector(context, input);
  let piped: readonly DeclaredParameter[] = [];
  const run = (statements: readonly Statement[] = [], item = caller.item) =>
    catchJump(
      context.interpreter.runStatements({ ...context, item }, statements),
      'return',
      folder === undefined ? 'return' : 'exit',
    );
  return {
    *begin() {
      if (folder !== undefined) scope.set('PSScriptRoot', folder);
      piped = yield* bindParameters(context, block, invocation);
      yield* run(block.begin);
    },
    *process(value) {
      for (const parameter of hasInput ? piped : []) {
        const isByValue = parameter.options?.includes('valuefrompipeline');
        yield* bindValue(
          context,
          parameter,
          isByValue ? value : readProperty(context.runtime.context.world, value, parameter.name),
        );
      }
      if (block.process !== undefined) yield* run(block.process, { value });
      else if (hasInput) yield* addInput(value);
    },
    end() {
      scope.set('input', input);
      return run(block.end);
    },
  };
}

export function* callBlock(context: Context, block: Block, args: readonly Argument[]): Task {
  const stage = createBlockStage(context, block, { name: 'ScriptBlock', args, hasInput: false });
  yield* stage.begin?.() ?? [];
  yield* stage.process(null);
  yield* stage.end?.() ?? [];
}
