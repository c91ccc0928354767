import type { ProgramContext } from '../../prompt-types.ts';
import { describeError, formatError, type ScriptError } from '../messages.ts';
import type { Block, Expression, Statement } from '../syntax/ast.ts';
import { toText } from '../values/convert.ts';
import {
  createObject,
  emptyElements,
  getSize,
  isKind,
  type PsObject,
  toList,
  type Value,
} from '../values/values.ts';
import type { Runtime, Task, Work } from './runtime.ts';
import type { Scope } from './scope.ts';

/** Receives the output of a statement or command, one value at a time. */
export type Sink = (value: Value) => Work;

/** An evaluated argument: a value, `-Name`, or `-Name:value`. */
export interface Argument {
  readonly name?: string;
  readonly value?: Value;
}

/** A command in a running pipeline. `process` is called once with null if the command has no input. */
export interface Stage {
  readonly begin?: () => Work;
  readonly process: Sink;
  readonly end?: () => Work;
  /** Whether the command needs no more input, so that the commands before it stop. */
  readonly isSatisfied?: () => boolean;
}

/** The points at which the interpreter is recursive. */
export interface Interpreter {
  readonly evaluate: (context: Context, expression: Expression) => Task<Value>;
  /** Evaluates the right side of an assignment, or a condition. Returns undefined if it has no output. */
  readonly evaluateOutput: (context: Context, statement: Statement) => Task<Value | undefined>;
  readonly runStatements: (context: Context, statements: readonly Statement[]) => Task;
  /** Calls a script block in a new scope. */
  readonly call: (context: Context, block: Block, args: readonly Argument[]) => Task;
}

/** Where a statement runs, and where its output and errors go. */
export interface Context {
  readonly runtime: Runtime;
  readonly interpreter: Interpreter;
  readonly scope: Scope;
  readonly out: Sink;
  /** Holds `$_`. */
  readonly item: { value: Value };
  /** Whether `out` is the window, so that a program's output needs no conversion. */
  readonly isDisplayed: boolean;
  /** Whether `out` is a command that would receive objects as formatted text, such as `findstr`. */
  readonly isReadAsText?: boolean;
  /** Whether a later command can stop the pipeline, so that a cmdlet must not work ahead. */
  readonly canBeStopped?: boolean;
  /** Whether a `try` block is running. */
  readonly isGuarded?: boolean;
  /** Whether this is the input's last statement. A test scenario does not wait for its last operation. */
  readonly isLast?: boolean;
  /** Receives the errors after a redirection. */
  readonly errors?: Sink;
  /** Receives the errors of a remote block, which its caller reports. */
  readonly onError?: (error: ScriptError) => void;
  /** Present inside `Invoke-Command`. */
  readonly remote?: { readonly node: string; readonly caller: Scope };
}

export function toProgramContext({ runtime: { context }, remote }: Context): ProgramContext {
  return remote === undefined
    ? context
    : { ...context, at: { ...context.at, node: remote.node, cwd: 'C:\\' } };
}

export const redirectTo = (context: Context, out: Sink): Context => ({
  ...context,
  out,
  isDisplayed: false,
  isReadAsText: false,
});

/** Returns a sink that adds to a list. */
export function createCollector({ runtime }: Context, values: Value[]): Sink {
  let words = 0;
  return (value) => {
    words += getSize(value);
    runtime.checkMemory(words);
    values.push(value);
    return [];
  };
}

export function* collect(context: Context, run: (context: Context) => Work): Task<Value[]> {
  const values: Value[] = [];
  yield* run(redirectTo(context, createCollector(context, values)));
  return values;
}

/** Writes a value to the output. An array is written one element at a time. */
export function* emit({ runtime, scope, out }: Context, value: Value): Task {
  const empty = emptyElements.get(toList(value));
  for (const item of toList(value).filter((_, index) => !empty?.has(index))) {
    yield* runtime.step(scope);
    yield* out(item);
  }
}

/** Leaves a loop, function or script. It is thrown, but is not an `Error`, whose stack trace would be slow. */
export class Jump {
  /** With `stop`, `Select-Object -First` ends the commands before it. */
  readonly keyword: 'return' | 'exit' | 'break' | 'continue' | 'stop';

  constructor(keyword: Jump['keyword']) {
    this.keyword = keyword;
  }
}

/** Runs a task until it ends or jumps with one of the keywords, which is then returned. */
export function* catchJump(
  work: Work,
  ...keywords: readonly Jump['keyword'][]
): Task<Jump['keyword'] | null> {
  try {
    yield* work;
    return null;
  } catch (error) {
    if (error instanceof Jump && keywords.includes(error.keyword)) return error.keyword;
    throw error;
  }
}

/** Runs a script block in the current scope, with a value in `$_`. */
export function runWithItem(context: Context, { end }: Block, value: Value): Work {
  const inner = { ...context, item: { value }, isLast: false };
  return catchJump(context.interpreter.runStatements(inner, end), 'return');
}

const errorsByRecord = new WeakMap<PsObject, ScriptError>();
const MAX_RECORDED_ERRORS = 32;

export const findError = (value: Value): ScriptError | undefined =>
  isKind(value, 'object') ? errorsByRecord.get(value) : undefined;

/** Adds an error to `$Error`, and returns its record. */
export function recordError({ runtime, scope }: Context, error: ScriptError): PsObject {
  const text = describeError(runtime.context.reader, error);
  const Exception = createObject('Exception', { Message: text }, { text, view: 'text' });
  const record = createObject('ErrorRecord', { Exception }, { text, view: 'text' });
  const earlier = scope.global.get('Error');
  scope.global.set(
    'Error',
    [record, ...(Array.isArray(earlier) ? earlier : [])].slice(0, MAX_RECORDED_ERRORS),
  );
  errorsByRecord.set(record, error);
  return record;
}

export const getPreference = (
  { scope }: Context,
  name: 'ErrorAction' | 'Warning' | 'Verbose' | 'WhatIf',
): string => toText(scope.get(`${name}Preference`) ?? null).toLowerCase();

export const isSilent = (preference: string): boolean => ['silentlycontinue', 'ignore'].includes(preference);

/** Reports an error that does not end its statement, unless the error action says so. */
export function* writeError(
  context: Context,
  error: ScriptError,
  action = getPreference(context, 'ErrorAction'),
): Task {
  const { runtime, errors } = context;
  if (action === 'stop') throw Object.assign(error, { severity: 'script' });
  runtime.errorCount += 1;
  runtime.spend(200);
  const record = action === 'ignore' ? null : recordError(context, error);
  if (isSilent(action)) return;
  if (context.onError !== undefined) return context.onError(error);
  runtime.errorCode ||= error.exitCode;
  if (errors === undefined) runtime.write(formatError(runtime.context.reader, error));
  else yield* errors(record);
}
