import { listVariables } from '../../programs/environment.ts';
import { createError, notSimulated } from '../messages.ts';
import type { VariableExpression } from '../syntax/ast.ts';
import { toText } from '../values/convert.ts';
import { findByName } from '../values/names.ts';
import { createObject, PsHash, type Value } from '../values/values.ts';
import { type Context, toProgramContext } from './context.ts';
import { copyValue } from './remoting.ts';
import { Scope } from './scope.ts';

const constants: Readonly<Record<string, Value>> = { true: true, false: false, null: null };

/** The automatic variables that would otherwise be null without a warning. */
const omittedVariables =
  /^(?:host|pscmdlet|myinvocation|pid|home|pshome|profile|executioncontext|foreach|switch|ps(?:ui)?culture|pscommandpath|shellid|ofs)$/i;
const omittedEnvironmentVariables =
  /^(?:programdata|(?:local)?appdata|public|homepath|psmodulepath|pathext|number_of_processors|processor_\w+)$/i;

export function createGlobalScope(): Scope {
  const scope = new Scope();
  const version = createObject('Version', { Major: 5, Minor: 1 }, { text: '5.1' });
  scope.set('PSVersionTable', new PsHash(Object.entries({ PSVersion: version, PSEdition: 'Desktop' })));
  scope.set('ErrorActionPreference', 'Continue');
  scope.set('WarningPreference', 'Continue');
  scope.set('VerbosePreference', 'SilentlyContinue');
  scope.set('WhatIfPreference', false);
  scope.set('PSEdition', 'Desktop');
  scope.set('Error', []);
  scope.set('?', true);
  return scope;
}

function selectScope({ scope, remote }: Context, variable: VariableExpression): Scope {
  const prefix = variable.scope;
  if (prefix === 'global' || prefix === 'script') return scope[prefix];
  if (prefix === 'using' && remote !== undefined) return remote.caller;
  if (prefix === '' || prefix === 'local') return scope;
  throw notSimulated(`$${prefix}:${variable.name}`);
}

const isItem = (name: string): boolean => /^(?:_|psitem)$/i.test(name);

/** A remote session has its own environment, which is stored in its global scope. */
function readEnvironmentVariable(context: Context, name: string): Value {
  const { world, at } = toProgramContext(context);
  const variables = listVariables(world, context.remote === undefined ? at : { ...at, variables: [] });
  const value = context.scope.global.get(`env:${name}`) ?? findByName(Object.fromEntries(variables), name);
  if (value === undefined && omittedEnvironmentVariables.test(name)) throw notSimulated(`$env:${name}`);
  return value ?? null;
}

/** Whether a variable was assigned a command that had no output. */
export const hasNoOutput = (context: Context, variable: VariableExpression): boolean =>
  variable.scope !== 'env' && selectScope(context, variable).hasNoOutput(variable.name);

export function readVariable(context: Context, variable: VariableExpression): Value {
  const { name } = variable;
  if (isItem(name)) return context.item.value;
  if (variable.scope === 'env') return readEnvironmentVariable(context, name);
  const scope = selectScope(context, variable);
  const value = variable.scope === 'local' ? scope.getOwn(name) : scope.get(name);
  if (value !== undefined && variable.scope === 'using') return copyValue(context.runtime, value);
  if (value !== undefined) return value;
  if (omittedVariables.test(name)) throw notSimulated(`$${name}`);
  const { cwd } = context.runtime.context.at;
  return /^pwd$/i.test(name)
    ? createObject('PathInfo', { Path: cwd }, { text: cwd })
    : (findByName(constants, name) ?? null);
}

export function writeVariable(
  context: Context,
  variable: VariableExpression,
  value: Value | undefined,
  type?: string,
): void {
  const { name } = variable;
  const { runtime } = context;
  if (/^(?:true|false|host|error|pid|home)$/i.test(name)) throw createError('readOnlyVariable', { name });
  if (/^ofs$/i.test(name)) throw notSimulated(`$${name}`);
  if (isItem(name)) context.item.value = value ?? null;
  else if (variable.scope === 'env' && context.remote !== undefined)
    context.scope.global.set(`env:${name}`, toText(value ?? null));
  else if (variable.scope === 'env') {
    const { at } = runtime.context;
    const others = (at.variables ?? []).filter(([one]) => one.toLowerCase() !== name.toLowerCase());
    runtime.context = {
      ...runtime.context,
      at: { ...at, variables: [...others, [name, toText(value ?? null)]] },
    };
  } else if (!/^null$/i.test(name)) selectScope(context, variable).set(name, value, type);
}

/** Runs `+=` on an array variable in time proportional to the added elements. Returns false for any other variable. */
export function appendToVariable(
  context: Context,
  variable: VariableExpression,
  items: readonly Value[],
): boolean {
  if (variable.scope === 'env' || variable.scope === 'using' || /^error$/i.test(variable.name)) return false;
  const written = selectScope(context, variable).append(variable.name, items);
  context.runtime.spend((written ?? 0) / 25);
  return written !== null;
}
