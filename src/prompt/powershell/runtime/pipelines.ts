import { readSimulatedFile } from '../../files/file-access.ts';
import { parentOf, resolveTypedPath } from '../../files/paths.ts';
import { findCmdlet } from '../cmdlets/registry.ts';
import { createError, createFatalError, notSimulated, ScriptError } from '../messages.ts';
import { explainUnknownCommand, isProgramName } from '../program-names.ts';
import { createProgramStage, writeFile } from '../programs.ts';
import type {
  ArgumentNode,
  Block,
  CommandNode,
  Expression,
  Pipeline,
  RedirectionNode,
} from '../syntax/ast.ts';
import { IncompleteInput } from '../syntax/scanner.ts';
import { parseScript } from '../syntax/statements.ts';
import { normalizeType, toText } from '../values/convert.ts';
import { isKind, toList, type Value } from '../values/values.ts';
import { createCmdletStage } from './cmdlet-stage.ts';
import {
  type Argument,
  type Context,
  createCollector,
  emit,
  Jump,
  redirectTo,
  type Sink,
  type Stage,
  toProgramContext,
} from './context.ts';
import { evaluate, evaluateOperand } from './expressions.ts';
import { createBlockStage } from './functions.ts';
import type { Task, Work } from './runtime.ts';

function* evaluateArguments(context: Context, nodes: readonly ArgumentNode[]): Task<readonly Argument[]> {
  const args: Argument[][] = [];
  for (const { name, value: expression, isSplat } of nodes) {
    const value = expression && (yield* evaluate(context, expression));
    if (!isSplat) args.push([{ ...(name !== undefined && { name }), ...(value !== undefined && { value }) }]);
    else if (isKind(value, 'hash'))
      args.push(value.list().map(([key, one]) => ({ name: toText(key), value: one })));
    else args.push(toList(value ?? []).map((one) => ({ value: one })));
  }
  return args.flat();
}

function readScript(context: Context, path: string): Block {
  const file = readSimulatedFile(toProgramContext(context), path);
  if (typeof file === 'string') throw createError('noPath', { path }, 2);
  try {
    return parseScript(file.lines.join('\n'));
  } catch (error) {
    throw error instanceof IncompleteInput ? createFatalError('incomplete') : error;
  }
}

function* toStage(context: Context, command: CommandNode, name: Value, hasInput: boolean): Task<Stage> {
  const text = isKind(name, 'block') ? 'ScriptBlock' : toText(name);
  const block = isKind(name, 'block') ? name.block : context.scope.findFunction(text);
  const cmdlet = findCmdlet(text);
  const isScript = /\.ps1$/i.test(text);
  if (block === undefined && cmdlet === undefined && !isScript) {
    if (!isProgramName(text)) throw explainUnknownCommand(text);
    return yield* createProgramStage(context, text, command, hasInput);
  }
  const invocation = {
    name: text,
    args: yield* evaluateArguments(context, command.args),
    hasInput,
    isDotSourced: command.isDotSourced,
  };
  if (block !== undefined) return createBlockStage(context, block, invocation);
  if (cmdlet !== undefined) return createCmdletStage(context, cmdlet, invocation.args, hasInput);
  const path = text.replaceAll('/', '\\');
  if (!path.includes('\\')) throw createError('scriptPath', { name: text });
  const folder = parentOf(resolveTypedPath(toProgramContext(context).at, path));
  return createBlockStage(context, readScript(context, path), { ...invocation, folder });
}

/** Applies redirections to a context. `close` writes the files. */
function* redirect(context: Context, redirections: readonly RedirectionNode[]) {
  const files: { readonly path: string; readonly values: Value[]; readonly appends: boolean }[] = [];
  let redirected = context;
  for (const { operator, target } of redirections) {
    if (!/^[12*]?>/.test(operator)) throw notSimulated(operator);
    if (target === undefined) continue;
    const path = yield* evaluate(context, target);
    const values: Value[] = [];
    const sink = path === null ? () => [] : createCollector(context, values);
    if (path !== null) files.push({ path: toText(path), values, appends: operator.endsWith('>>') });
    if (!operator.startsWith('2')) redirected = redirectTo(redirected, sink);
    if (/^[2*]/.test(operator)) redirected = { ...redirected, errors: sink };
  }
  if (redirections.some(({ target }) => target === undefined))
    redirected = { ...redirected, errors: redirected.out };
  function* close(): Task {
    for (const { path, values, appends } of files) yield* writeFile(context, path, values, appends);
  }
  return { context: redirected, close };
}

function* runSource(context: Context, source: Expression): Task {
  const value = yield* evaluateOperand(context, source);
  const isVoid =
    source.kind === 'increment' || (source.kind === 'cast' && normalizeType(source.type) === 'void');
  if (value !== undefined && !isVoid) yield* emit(context, value);
}

function* nameErrors<T>(source: Value, task: Task<T>): Task<T> {
  try {
    return yield* task;
  } catch (error) {
    if (error instanceof ScriptError && typeof source === 'string')
      error.source ??= findCmdlet(source)?.name ?? source;
    throw error;
  }
}

/** A command in a pipeline. Throwing `stop` ends the commands before it. */
interface RunningStage extends Stage {
  readonly close: () => Task;
  readonly stop: Jump;
}

function toSink({ process, isSatisfied, stop }: RunningStage, hasInput: boolean): Sink {
  if (isSatisfied === undefined || !hasInput) return process;
  return function* (value) {
    yield* process(value);
    if (isSatisfied()) throw stop;
  };
}

/** Runs the parts of a pipeline in order. A command that is stopped skips its remaining parts. */
function* runStages(stages: readonly RunningStage[], feed: Work): Task {
  let first = -1;
  function* runUntilStopped(work: Work): Task {
    try {
      yield* work;
    } catch (error) {
      first = stages.findIndex(({ stop }) => stop === error);
      if (first < 0) throw error;
    }
  }
  for (const [index, stage] of stages.entries())
    if (index >= first) yield* runUntilStopped(stage.begin?.() ?? []);
  if (first < 0) yield* runUntilStopped(feed);
  for (const [index, stage] of stages.entries()) {
    if (index >= first) yield* runUntilStopped(stage.end?.() ?? []);
    yield* stage.close();
  }
}

/** Resolves every command before it runs any, so that a mistake at the end prevents a change at the start. */
export function* runPipeline(context: Context, { source, sourceRedirections, commands }: Pipeline): Task {
  if (source !== undefined && commands.length + sourceRedirections.length === 0)
    return yield* runSource(context, source);
  const { runtime, scope } = context;
  const { errorCount } = runtime;
  const stages: RunningStage[] = [];
  let downstream = context;
  for (const [index, command] of [...commands.entries()].toReversed()) {
    const name = yield* evaluate(context, command.name);
    const isProgram =
      typeof name === 'string' && !findCmdlet(name) && !scope.findFunction(name) && isProgramName(name);
    const { context: own, close } = yield* redirect(downstream, isProgram ? [] : command.redirections);
    const hasInput = index > 0 || source !== undefined;
    const stage = {
      ...(yield* nameErrors(name, toStage(own, command, name, hasInput))),
      close,
      stop: new Jump('stop'),
    };
    stages.unshift(stage);
    const cmdlet = typeof name === 'string' ? findCmdlet(name) : undefined;
    downstream = {
      ...redirectTo(downstream, toSink(stage, hasInput)),
      isLast: downstream.isLast === true && !(cmdlet && 'change' in cmdlet),
      canBeStopped: downstream.canBeStopped === true || stage.isSatisfied !== undefined,
      isReadAsText: isProgram || cmdlet?.name.startsWith('Out-') === true,
    };
  }
  function* feed(): Task {
    if (source === undefined) return void (yield* downstream.out(null));
    const { context: own, close } = yield* redirect(downstream, sourceRedirections);
    yield* runSource(own, source);
    yield* close();
  }
  yield* runStages(stages, feed());
  scope.global.set('?', runtime.errorCount === errorCount);
}
