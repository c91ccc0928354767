import { sameName } from '#domain/selectors';
import type { Arguments, CmdletCall, CmdletSpec, ParameterName, ParameterSpec } from './cmdlet-spec.ts';
import { createError, createFatalError } from './messages.ts';
import type { Argument } from './runtime/context.ts';
import { toBoolean, toNumber, toText } from './values/convert.ts';
import { hasPrefix } from './values/names.ts';
import { toList, type Value } from './values/values.ts';

/** A parameter of a cmdlet or function. */
export interface Parameter extends Pick<ParameterSpec, 'type' | 'aliases' | 'isRest' | 'takesPosition'> {
  readonly name: string;
  readonly isPositional?: boolean;
}

const actions = ['Continue', 'Stop', 'SilentlyContinue', 'Ignore'];
const commonParameters: readonly ParameterSpec[] = [
  { name: 'ErrorAction', type: 'string', aliases: ['ea'], choices: actions },
  {
    name: 'WarningAction',
    type: 'string',
    aliases: ['wa'],
    choices: actions.filter((one) => one !== 'Stop'),
  },
  { name: 'Verbose', type: 'switch', aliases: ['vb'] },
];
const omittedCommonParameters = [
  'Debug',
  'ErrorVariable',
  'WarningVariable',
  'OutVariable',
  'PipelineVariable',
];
const confirmParameter: ParameterSpec = { name: 'Confirm', type: 'switch', aliases: ['cf'] };
const riskParameters: readonly ParameterSpec[] = [
  { name: 'WhatIf', type: 'switch', aliases: ['wi'] },
  confirmParameter,
];
const inputParameter: ParameterSpec = { name: 'InputObject', type: 'any' };

/** Lists the parameters that a cmdlet has without declaring them. */
const listImplicitParameters = (cmdlet: CmdletSpec): readonly ParameterSpec[] => [
  ...(cmdlet.confirmation ? riskParameters : []),
  ...(cmdlet.inputs === undefined || cmdlet.parameters.some(({ name }) => name === 'InputObject')
    ? []
    : [inputParameter]),
  ...commonParameters,
];

/** Lists the parameters that help and Tab offer. */
export const listParameters = (cmdlet: CmdletSpec): readonly ParameterSpec[] => [
  ...cmdlet.parameters,
  ...listImplicitParameters(cmdlet),
];

/** Resolves a parameter's name, an alias, or a unique prefix of either. Common parameters come last. */
export function resolveParameter<P extends Parameter>(
  typed: string,
  own: readonly P[],
  common: readonly P[],
): P | undefined {
  const filter = (parameters: readonly P[], test: typeof hasPrefix) =>
    parameters.filter(({ name, aliases = [] }) => [name, ...aliases].some((each) => test(each, typed)));
  const matches =
    [filter([...own, ...common], sameName), filter(own, hasPrefix), filter(common, hasPrefix)].find(
      ({ length }) => length > 0,
    ) ?? [];
  if (matches.length > 1)
    throw createError('ambiguousParameter', {
      name: typed,
      names: matches.map(({ name }) => `-${name}`).join(', '),
    });
  return matches[0];
}

/** Assigns arguments to parameters, first by name and then by position. A missing value is undefined. */
export function matchArguments<P extends Parameter>(
  args: readonly Argument[],
  parameters: readonly P[],
  resolve: (typed: string) => P | undefined,
): { readonly matched: ReadonlyMap<P, Value | undefined>; readonly extra: Value[] } {
  const matched = new Map<P, Value | undefined>();
  const extra: Value[] = [];
  const queue = args.toReversed();
  for (let argument = queue.pop(); argument !== undefined; argument = queue.pop()) {
    const { name, value } = argument;
    const parameter = name === undefined ? undefined : resolve(name);
    if (parameter === undefined)
      extra.push(...(name === undefined ? [] : [`-${name}`]), ...(value === undefined ? [] : [value]));
    else if (matched.has(parameter)) throw createError('repeatedParameter', { name: parameter.name });
    else if (value !== undefined || parameter.type === 'switch')
      matched.set(parameter, value === undefined ? true : value);
    else matched.set(parameter, queue.at(-1)?.name === undefined ? queue.pop()?.value : undefined);
  }
  for (const parameter of parameters)
    if (
      parameter.isPositional &&
      !matched.has(parameter) &&
      extra.length > 0 &&
      (parameter.takesPosition?.(extra[0] ?? null) ?? true)
    )
      matched.set(parameter, parameter.isRest && extra.length > 1 ? extra.splice(0) : extra.shift());
  return { matched, extra };
}

export function matchCmdletArguments(cmdlet: CmdletSpec, args: readonly Argument[]) {
  const implicit = listImplicitParameters(cmdlet);
  return matchArguments(args, cmdlet.parameters, (typed) => {
    const omitted = [...(cmdlet.omittedParameters ?? []), ...omittedCommonParameters];
    const parameter = omitted.some((name) => sameName(name, typed))
      ? undefined
      : resolveParameter(typed, cmdlet.parameters, implicit);
    if (parameter !== undefined) return parameter;
    const name = omitted.find((each) => hasPrefix(each, typed));
    throw createFatalError(name === undefined ? 'unknownParameter' : 'omittedParameter', {
      name: name ?? typed,
      cmdlet: cmdlet.name,
    });
  });
}

/** Converts a parameter's value to text, and returns choices in their declared spelling. */
function toTexts({ name, type, choices }: ParameterSpec, value: Value): readonly string[] {
  if (type === 'any' || type === 'switch') return [];
  const texts = toList(value).map((item) => toText(type === 'number' ? toNumber(item) : item, true));
  // An empty variable must not turn into "all objects" or "the local node".
  if (texts.length === 0 || toList(value).includes(null)) throw createError('missingValue', { name });
  if (name === 'Name' && texts.some((text) => hasPrefix(text, 'CN=')))
    throw createFatalError('distinguishedName');
  if (texts.length > 1 && type !== 'list') throw createError('singleValue', { name });
  if (choices === undefined) return texts;
  return texts.map((text) => {
    const choice = choices.find((each) => sameName(each, text));
    if (choice === undefined)
      throw createFatalError('invalidChoice', { name, text, names: choices.join(', ') });
    return choice;
  });
}

export function bindArguments(
  cmdlet: CmdletSpec,
  given: readonly Argument[],
): Pick<CmdletCall, 'args' | 'values'> {
  const { matched, extra } = matchCmdletArguments(cmdlet, given);
  if (extra[0] !== undefined && cmdlet.omittedPosition !== undefined)
    throw createFatalError('omittedParameter', { name: cmdlet.omittedPosition, cmdlet: cmdlet.name });
  if (extra[0] !== undefined) throw createError('extraArgument', { text: toText(extra[0]) });
  const args: Partial<Record<ParameterName, readonly string[]>> = {};
  const values: Partial<Record<ParameterName, Value>> = {};
  for (const [parameter, value] of matched) {
    const { name, type } = parameter;
    if (value === undefined || (type === 'switch' && typeof value === 'string'))
      throw createError('missingValue', { name });
    values[name] = type === 'switch' ? toBoolean(value) : type === 'number' ? toNumber(value) : value;
    if (type !== 'switch' || values[name]) args[name] = toTexts(parameter, value);
  }
  for (const { name, isRequired } of cmdlet.parameters)
    if (isRequired && !args[name]) throw createError('missingValue', { name });
  return { args, values };
}

export function requireValue(args: Arguments, name: ParameterName): string {
  const value = args[name]?.[0];
  if (value === undefined) throw createError('missingValue', { name });
  return value;
}

/** Returns the one parameter of a mutually exclusive set that was given. */
export function requireOneOf<N extends ParameterName>(args: Arguments, names: readonly N[]): N {
  const [given, ...others] = names.filter((name) => name in args);
  if (given === undefined || others.length > 0)
    throw createError('parameterSet', { names: names.map((name) => `-${name}`).join(', ') });
  return given;
}
