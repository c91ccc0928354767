import { type Stage as ProgramStage, parseCommandLine } from '../command-line.ts';
import { checkWritable, readSimulatedFile } from '../files/file-access.ts';
import { resolveTypedPath } from '../files/paths.ts';
import { measureFiles, measureLines } from '../files/user-files.ts';
import { planPipeline } from '../pipeline.ts';
import type { CommandLinePlan, Program, ProgramContext, PromptOutputItem } from '../prompt-types.ts';
import { renderOutput } from '../render.ts';
import { messageLine, outputResponse, rawLine } from '../responses.ts';
import { planProgramInput } from '../shell.ts';
import { parseProgramCall, stripQuotes } from '../tokens.ts';
import { checkSearch } from './event-wording.ts';
import { toLines } from './formatting.ts';
import { checkWusaCall, wusa } from './install-update.ts';
import { createFatalError, ScriptError } from './messages.ts';
import { toProgramName } from './program-names.ts';
import { type Context, createCollector, emit, type Stage, toProgramContext } from './runtime/context.ts';
import type { Task } from './runtime/runtime.ts';
import type { CommandNode, Expression } from './syntax/ast.ts';
import { joinTexts, toText } from './values/convert.ts';
import { checkLength, toList, type Value } from './values/values.ts';

const PROGRAM_STEPS = 400;

/** Opens a text file in the window's editor. */
const notepad: Program = (call) => {
  const [path] = call.words.map(stripQuotes);
  if (path === undefined || path === '/?') return outputResponse([messageLine('powershell:editor.help')]);
  const file = readSimulatedFile(call, path);
  const error = checkWritable(call, path);
  if (error !== null) return outputResponse([error], 1);
  const text = typeof file === 'string' ? '' : file.lines.join('\n');
  return { place: { ...call.at, editing: { path: resolveTypedPath(call.at, path), text } } };
};

const ownPrograms = new Map(Object.entries({ notepad, wusa }));

function planProgram(
  context: ProgramContext,
  stage: ProgramStage,
  input: readonly string[] | null,
): CommandLinePlan {
  if (input !== null)
    return planPipeline(context, [{ text: '', redirections: [] }, stage], outputResponse(input.map(rawLine)));
  const { name, words, rest } = parseProgramCall(stage.text);
  return planPipeline(context, [stage], ownPrograms.get(name)?.({ ...context, words, rest, input: null }));
}

/** Runs a program to its end, and writes its output as lines of text. Returns its exit code. */
function* runProgram(context: Context, stage: ProgramStage, input: readonly string[] | null): Task<number> {
  const { runtime } = context;
  const program = toProgramContext(context);
  const attended = { ...program, at: { ...program.at, isUnattended: false } };
  // Some programs assume consent when they run unattended.
  if (program.at.isUnattended === true && planProgram(attended, stage, input).place.interactive !== undefined)
    throw createFatalError('needsConfirmation');
  function* write(output: readonly PromptOutputItem[]): Task {
    if (context.isDisplayed) runtime.print(...output);
    else yield* emit(context, [...renderOutput(output, program.reader)]);
  }
  let exitCode = 0;
  for (let plan: CommandLinePlan | null = planProgram(program, stage, input); plan !== null;) {
    runtime.spend(PROGRAM_STEPS);
    yield* write(plan.opening);
    const result = yield* runtime.perform({ ...plan, isChained: context.isLast !== true });
    yield* write(result.output);
    exitCode = result.exitCode;
    const { interactive }: ProgramContext['at'] = plan.place;
    const line: string = interactive === undefined ? '' : yield* runtime.ask(interactive);
    const later = toProgramContext(context);
    plan =
      plan.next(later.world, later.at) ??
      planProgramInput({ ...later, at: { ...later.at, interactive } }, line);
  }
  return exitCode;
}

/** Runs a command line on behalf of a cmdlet. Returns its output as an error if it fails. */
export function* tryProgram(context: Context, text: string): Task<ScriptError | null> {
  const plan = planProgram(toProgramContext(context), { text, redirections: [] }, null);
  const { output, exitCode } = yield* context.runtime.perform({ ...plan, isChained: true });
  const lines = renderOutput(output, context.runtime.context.reader).filter((line) => line !== '');
  return exitCode === 0 ? null : new ScriptError(rawLine(lines.join('\n')), exitCode);
}

/** Formats values into a file. */
export function* writeFile(
  context: Context,
  target: string,
  values: readonly Value[],
  appends: boolean,
): Task {
  const program = toProgramContext(context);
  const lines = toLines(program, values);
  context.runtime.spend(
    PROGRAM_STEPS + checkLength(measureFiles(program.at.files) + measureLines(lines)) / 50,
  );
  const redirection = { handle: 1, mode: appends ? 'append' : 'write', target } as const;
  const plan = planPipeline(
    program,
    [{ text: '', redirections: [redirection] }],
    outputResponse(lines.map(rawLine)),
  );
  const { output, exitCode } = yield* context.runtime.perform(plan);
  if (exitCode !== 0) throw new ScriptError(output[0] ?? rawLine(target), exitCode);
}

/** Rebuilds an argument in the syntax that programs read, which has only double quotes. */
function* toWord(context: Context, node: Expression): Task<string> {
  const pieces: string[] = [];
  if (node.kind === 'array') for (const item of node.items) pieces.push(yield* toWord(context, item));
  else
    for (const { value, isQuoted } of node.kind === 'text'
      ? node.parts
      : [{ value: node, isQuoted: false }]) {
      const texts = toList(yield* context.interpreter.evaluate(context, value)).map((item) => toText(item));
      pieces.push(
        joinTexts(
          texts.map((text) => (isQuoted || /\s/.test(text) ? `"${text}"` : text)),
          ' ',
        ),
      );
    }
  return joinTexts(pieces, node.kind === 'array' ? ',' : '');
}

/** In Windows PowerShell, these names are aliases of cmdlets, whereas the simulator runs the program. */
function checkAlias(
  { isDisplayed, isReadAsText }: Context,
  typed: string,
  { redirections }: CommandNode,
): void {
  const isRedirected = redirections.some(({ operator }) => !operator.startsWith('2'));
  if (/^(?:dir|ls)$/i.test(typed) && !isDisplayed && !isReadAsText && !isRedirected)
    throw createFatalError('directoryObjects');
  if (/^sc$/i.test(typed)) throw createFatalError('scAlias');
}

/** A program applies its own redirections, because only it knows which output goes to standard error. */
export function* createProgramStage(
  context: Context,
  typed: string,
  command: CommandNode,
  hasInput: boolean,
): Task<Stage> {
  checkAlias(context, typed, command);
  if (toProgramName(typed) === 'wusa') checkWusaCall(context);
  const words = [toProgramName(typed) + (/^\w+-\w+$/.test(typed) ? '' : parseProgramCall(typed).rest)];
  for (const { name, value } of command.args) {
    const word = value === undefined ? '' : yield* toWord(context, value);
    words.push(name === undefined ? word : `-${name}${value === undefined ? '' : ':'}${word}`);
  }
  let redirections = '';
  for (const { operator, target } of command.redirections) {
    const path = target && `"${toText(yield* context.interpreter.evaluate(context, target)) || 'nul'}"`;
    redirections += ` ${operator.replace('*', path ? '' : '2')}${path ?? ''}${operator.startsWith('*') ? ' 2>&1' : ''}`;
  }
  const stage = {
    text: joinTexts(words, ' ').slice(0, 8_191),
    redirections: parseCommandLine(`echo${redirections}`)?.[0]?.stages[0]?.redirections ?? [],
  };
  const input: Value[] = [];
  return {
    process: createCollector(context, input),
    *end() {
      const { runtime, scope } = context;
      const lines = hasInput ? toLines(runtime.context, input) : null;
      const { name, rest } = parseProgramCall(stage.text);
      if (lines && name.startsWith('find'))
        checkSearch(runtime, [...lines], rest.replaceAll(/(?:^|\s)\/\w+:?/g, ' '));
      const exitCode = yield* runProgram(context, stage, lines);
      runtime.programExitCode = exitCode;
      runtime.errorCount += Number(exitCode !== 0);
      scope.global.set('LASTEXITCODE', exitCode);
    },
  };
}
