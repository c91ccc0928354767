import { rawLine } from '../../responses.ts';
import { createError, notSimulated, ScriptError } from '../messages.ts';
import type { Statement } from '../syntax/ast.ts';
import { normalizeType, toBoolean, toInteger, toText } from '../values/convert.ts';
import { fromList, isKind, toList, type Value } from '../values/values.ts';
import {
  type Context,
  catchJump,
  collect,
  findError,
  Jump,
  recordError,
  redirectTo,
  runWithItem,
  writeError,
} from './context.ts';
import { assign, descend, evaluate, evaluateOperand, operate } from './expressions.ts';
import { runPipeline } from './pipelines.ts';
import { Interruption, type Task, type Work } from './runtime.ts';
import { appendToVariable } from './variables.ts';

type Node<K extends Statement['kind']> = Extract<Statement, { kind: K }>;

function* runAssignment(
  context: Context,
  { target, operator, value: statement }: Node<'assignment'>,
  isResultUsed = false,
): Task<Value | undefined> {
  const right = yield* evaluateOutput(context, statement);
  const canAppend = operator === '+' && target.kind === 'variable' && !isResultUsed;
  if (canAppend && appendToVariable(context, target, right === undefined ? [] : toList(right)))
    return undefined;
  const value = operator === '' ? right : operate(context, operator, yield* evaluate(context, target), right);
  yield* assign(context, target, value);
  return value;
}

export function* evaluateOutput(context: Context, statement: Statement): Task<Value | undefined> {
  if (statement.kind === 'assignment') return yield* runAssignment(context, statement, true);
  const isExpression =
    statement.kind === 'pipeline' && statement.commands.length + statement.sourceRedirections.length === 0;
  if (isExpression && statement.source !== undefined)
    return yield* evaluateOperand(context, statement.source);
  const values = yield* collect(context, (inner) => execute(inner, statement));
  return values.length === 0 ? undefined : fromList(values);
}

function* evaluateStatement(context: Context, statement: Statement): Task<Value> {
  return (yield* evaluateOutput(context, statement)) ?? null;
}

function* holds(context: Context, test: Statement | undefined): Task<boolean> {
  return test === undefined || toBoolean(yield* evaluateStatement(context, test));
}

/** Runs one pass of a loop, and returns whether the loop continues. */
function* runPass(context: Context, body: readonly Statement[]): Task<boolean> {
  yield* context.runtime.step(context.scope);
  return (yield* catchJump(runStatements(context, body), 'break', 'continue')) !== 'break';
}

function* runLoop(context: Context, { start, test, step, body, ending }: Node<'loop'>): Task {
  if (start !== undefined) yield* execute(context, start);
  if (ending === undefined && !(yield* holds(context, test))) return;
  while (yield* runPass(context, body)) {
    if (step !== undefined) yield* execute(context, step);
    if ((yield* holds(context, test)) === (ending === 'until')) return;
  }
}

function* runClauses(context: Context, { operator, clauses }: Node<'switch'>): Task {
  const { value } = context.item;
  let hasMatched = false;
  yield* context.runtime.step(context.scope);
  for (const { test, body } of clauses) {
    if (test === undefined) continue;
    const pattern = yield* evaluate(context, test);
    const result = isKind(pattern, 'block')
      ? yield* collect(context, (inner) => runWithItem(inner, pattern.block, value))
      : operate(context, operator, toText(value), toText(pattern));
    if (!toBoolean(result)) continue;
    hasMatched = true;
    yield* runStatements(context, body);
  }
  if (!hasMatched) yield* runStatements(context, clauses.find(({ test }) => test === undefined)?.body ?? []);
}

function* runHandlers(context: Context, { body, catches }: Node<'try'>): Task {
  // Exception types are not simulated, so a script could otherwise take the wrong branch.
  const typed = catches.flatMap(({ test }) => test).find((type) => normalizeType(type) !== 'exception');
  try {
    yield* runStatements({ ...context, isGuarded: true }, body);
  } catch (error) {
    const [handler] = catches;
    if (!(error instanceof ScriptError) || error.severity === 'fatal' || handler === undefined) throw error;
    context.runtime.spend(200);
    if (typed !== undefined) throw notSimulated(`catch [${typed}]`);
    yield* runStatements({ ...context, item: { value: recordError(context, error) } }, handler.body);
  }
}

function* runTry(context: Context, node: Node<'try'>): Task {
  try {
    yield* runHandlers(context, node);
  } catch (error) {
    // After Ctrl+C, the pipeline has stopped, so only messages such as those of Write-Host still appear.
    if (error instanceof Interruption)
      yield* runStatements(
        redirectTo(context, () => []),
        node.cleanup,
      );
    else if (error instanceof Jump || (error instanceof ScriptError && error.severity !== 'fatal'))
      yield* runStatements(context, node.cleanup);
    throw error;
  }
  yield* runStatements(context, node.cleanup);
}

function* runJump(context: Context, { keyword, value: statement }: Node<'jump'>): Task {
  if (keyword === 'throw') {
    const value = statement === undefined ? context.item.value : yield* evaluateStatement(context, statement);
    const error =
      findError(value) ??
      (value === null ? createError('halted') : new ScriptError(rawLine(toText(value)), 1));
    throw Object.assign(error, { severity: 'script' });
  }
  if (keyword === 'exit') {
    const code = toInteger(statement === undefined ? 0 : yield* evaluateStatement(context, statement));
    context.runtime.programExitCode = code;
    context.scope.global.set('LASTEXITCODE', code);
  } else if (statement !== undefined) yield* execute(context, statement);
  throw new Jump(keyword);
}

const runners: {
  readonly [K in Exclude<Statement['kind'], 'function'>]: (context: Context, node: Node<K>) => Task<unknown>;
} = {
  pipeline: runPipeline,
  assignment: runAssignment,
  loop: runLoop,
  try: runTry,
  jump: runJump,
  *if(context, { clauses }) {
    for (const { test, body } of clauses)
      if (yield* holds(context, test)) return yield* runStatements(context, body);
  },
  *foreach(context, { variable, items, body }) {
    const values = yield* evaluateStatement(context, items);
    for (const value of values === null ? [] : [...toList(values)]) {
      yield* assign(context, variable, value);
      if (!(yield* runPass(context, body))) return;
    }
  },
  *switch(context, node) {
    const values = yield* evaluateOutput(context, node.value);
    for (const value of values === undefined ? [] : [...toList(values)])
      if (
        (yield* catchJump(runClauses({ ...context, item: { value } }, node), 'break', 'continue')) === 'break'
      )
        return;
  },
};

function execute(context: Context, statement: Statement): Work {
  if (statement.kind === 'function') {
    context.scope.defineFunction(statement.name, statement.block);
    return [];
  }
  const isSimple = statement.kind === 'pipeline' || statement.kind === 'assignment';
  const inner = isSimple || context.isLast !== true ? context : { ...context, isLast: false };
  return descend(context, runners[statement.kind](inner, statement as never));
}

/** Outside a `try` block, an error ends only its own statement, and the next one still runs. */
export function* runStatements(context: Context, statements: readonly Statement[]): Task {
  for (const statement of statements) {
    yield* context.runtime.step(context.scope);
    try {
      yield* execute(context, statement);
    } catch (error) {
      if (!(error instanceof ScriptError) || error.severity !== 'statement' || context.isGuarded) throw error;
      yield* writeError(context, error);
      context.scope.global.set('?', false);
    }
  }
}
