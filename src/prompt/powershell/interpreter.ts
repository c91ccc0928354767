import { createPlan } from '../pipeline.ts';
import type { CommandLinePlan, InteractiveProgram, ProgramContext } from '../prompt-types.ts';
import { outputResponse } from '../responses.ts';
import { createFatalError, formatError, ScriptError } from './messages.ts';
import { type Context, type Interpreter, Jump, recordError } from './runtime/context.ts';
import { evaluate } from './runtime/expressions.ts';
import { callBlock } from './runtime/functions.ts';
import { Runtime, Stop, type Task } from './runtime/runtime.ts';
import { Scope } from './runtime/scope.ts';
import { evaluateOutput, runStatements } from './runtime/statements.ts';
import { createGlobalScope } from './runtime/variables.ts';
import type { Block } from './syntax/ast.ts';
import { IncompleteInput } from './syntax/scanner.ts';
import { parseScript } from './syntax/statements.ts';

const interpreter: Interpreter = { evaluate, evaluateOutput, runStatements, call: callBlock };

function* runInput(context: Context, block: Block): Task {
  const { runtime } = context;
  try {
    try {
      if (block.parameters.length > 0 || block.begin || block.process) yield* callBlock(context, block, []);
      else {
        yield* runStatements(context, block.end.slice(0, -1));
        yield* runStatements({ ...context, isLast: true }, block.end.slice(-1));
      }
    } finally {
      runtime.print();
    }
  } catch (error) {
    if (error instanceof Jump || error instanceof Stop) return;
    if (!(error instanceof ScriptError)) throw error;
    if (error.severity !== 'fatal') recordError(context, error);
    context.scope.set('?', false);
    runtime.errorCode ||= error.exitCode;
    runtime.print(formatError(runtime.context.reader, error));
  }
}

function start({ world, at, reader }: ProgramContext, block: Block): CommandLinePlan {
  const scope = at.scope instanceof Scope ? at.scope.copy() : createGlobalScope();
  const runtime = new Runtime({ world, at: { ...at, scope }, reader });
  const out: Context['out'] = (value) => {
    runtime.display(value);
    return [];
  };
  return runtime.start(
    runInput({ runtime, interpreter, scope, out, item: { value: null }, isDisplayed: true }, block),
  );
}

/** Parses the whole input, and plans it up to its first action. The rest is planned against the world that results. */
export function planScript(context: ProgramContext, text: string): CommandLinePlan {
  if (/^\s*exit\s*$/i.test(text)) return createPlan(context, { effect: 'exit' });
  let block: Block;
  try {
    block = parseScript(text);
  } catch (thrown) {
    if (thrown instanceof IncompleteInput && context.at.isUnattended !== true)
      return continueInput(context, text);
    const error = thrown instanceof IncompleteInput ? createFatalError('incomplete') : thrown;
    if (!(error instanceof ScriptError)) throw error;
    return createPlan(context, outputResponse([formatError(context.reader, error)], error.exitCode));
  }
  return start(context, block);
}

/** Asks for the next line of an incomplete input. */
function continueInput(context: ProgramContext, text: string): CommandLinePlan {
  const readLine: InteractiveProgram['readLine'] = (call) => {
    const plan = planScript(call, `${text}\n${call.rest}`);
    const { interactive } = plan.place;
    return { ...plan, isSequence: true, ...(interactive && { interactive }) };
  };
  return createPlan(context, { interactive: { prompt: '>> ', readLine, isContinuation: true } });
}
