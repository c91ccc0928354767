import { addSourceComputerToCommand } from '#domain/selectors';
import type { Stage } from './command-line.ts';
import { isFailureExitCode } from './errors.ts';
import { fileErrorLine, readSimulatedFile } from './files/file-access.ts';
import { findProgramEntry, programs } from './programs/registry.ts';
import type {
  CommandLinePlan,
  ProgramContext,
  ProgramResponse,
  PromptOutputAndExitCode,
  PromptOutputItem,
} from './prompt-types.ts';
import { renderOutput } from './render.ts';
import { notRecognizedResponse, outputResponse, systemLine } from './responses.ts';
import { connectStreams, findOpenError, listWriteCommands, routeOutput } from './streams.ts';
import { wouldFail } from './submit.ts';
import { parseProgramCall } from './tokens.ts';

/** Converts a program's response to a plan for a single command. */
export function createPlan({ world, at }: ProgramContext, response: ProgramResponse): CommandLinePlan {
  const { output = [], exitCode = 0, opening = [], waitFor = null, effect = 'none', interactive } = response;
  const place = { ...(response.place ?? at), interactive };
  const requested = (response.commands ?? []).map((command) => addSourceComputerToCommand(command, at.node));
  // A program call is all or nothing. If any command would be rejected, submit only that one so that the
  // rejection is logged.
  const validated = response.isSequence === true ? requested.slice(0, 1) : requested;
  const rejected = validated.find((command) => wouldFail(world, command));
  const commands = requested.length > 1 && rejected !== undefined ? [rejected] : requested;
  const outcome = response.outcome ?? (() => ({ output, exitCode }));
  const { opensConsole = null, isChained = false, next = () => null } = response;
  return {
    commands,
    opening,
    waitFor,
    effect,
    opensConsole,
    place,
    outcome,
    isChained,
    next,
  };
}

/**
 * Plans a pipeline. Only its first stage can submit commands; the other stages filter text. A caller that has
 * run the first stage itself passes its response.
 */
export function planPipeline(
  context: ProgramContext,
  stages: readonly Stage[],
  firstResponse?: ProgramResponse,
): CommandLinePlan {
  const [first, ...filters] = stages;
  const error = findPipelineError(context, stages);
  if (first === undefined || error !== null)
    return createPlan(context, outputResponse(error === null ? [] : [error], 1));
  const { resume, ...response } = firstResponse ?? runStage(context, first, null);
  const next: CommandLinePlan['next'] | undefined =
    resume && ((world, at) => planPipeline({ ...context, world, at }, stages, resume(world)));
  const plan = createPlan(context, { ...response, ...(next && { next }) });
  if (filters.length === 0 && first.redirections.length === 0) return plan;
  const keepsWindow = filters.length === 0 && connectStreams(first.redirections).stdout === 'default';
  // The shell opens the output files before it runs the programs.
  const writes = stages.flatMap(({ redirections }) =>
    listWriteCommands(context, connectStreams(redirections)),
  );
  return {
    ...plan,
    commands: [...writes, ...plan.commands],
    // Each stage of a pipeline runs in its own shell, so it cannot change this one.
    ...(filters.length === 0 ? {} : { effect: 'none', place: context.at }),
    opening: keepsWindow ? plan.opening : [],
    outcome: (results, world) => {
      const opening = keepsWindow ? [] : plan.opening;
      const { files = plan.place.files, ...result } = plan.outcome(results.slice(writes.length), world);
      return runFilters({ ...context, world, at: { ...context.at, files } }, stages, { ...result, opening });
    },
  };
}

function findPipelineError(context: ProgramContext, stages: readonly Stage[]): PromptOutputItem | null {
  const unread = stages.slice(1).some(({ text }) => entryOf(text)?.readsInput !== true);
  if (unread) return systemLine('shell.noFilter');
  const errors = stages.flatMap((stage) => {
    const input = readRedirectedInput(context, stage);
    return typeof input === 'string'
      ? fileErrorLine(input)
      : (findOpenError(context, connectStreams(stage.redirections)) ?? []);
  });
  return errors[0] ?? null;
}

const entryOf = (text: string) => findProgramEntry(parseProgramCall(text).name);

function readRedirectedInput(context: ProgramContext, { redirections }: Stage) {
  const path = redirections.findLast(({ mode }) => mode === 'read')?.target;
  if (path === undefined) return null;
  return /^nul$/i.test(path) ? { lines: [] } : readSimulatedFile(context, path);
}

function runStage(context: ProgramContext, stage: Stage, piped: readonly string[] | null): ProgramResponse {
  const { name, first, words, rest } = parseProgramCall(stage.text.trimEnd());
  if (first === '') return outputResponse([], context.at.errorLevel);
  const program = Object.hasOwn(programs, name) ? programs[name] : undefined;
  if (program === undefined) return notRecognizedResponse(first);
  const file = readRedirectedInput(context, stage);
  const input = typeof file === 'object' && file !== null ? file.lines : piped;
  return program({ ...context, input, words, rest });
}

type StageResult = Pick<ProgramResponse, 'opening' | 'output' | 'exitCode'>;

/** Runs a later stage, which cannot submit commands. */
function runFilter(context: ProgramContext, stage: Stage, piped: readonly string[]): StageResult {
  const response = runStage(context, stage, piped);
  return response.commands === undefined ? response : outputResponse([systemLine('shell.pipedChange')], 1);
}

/** Passes the first stage's result through the redirections and the remaining stages. */
function runFilters(
  context: ProgramContext,
  stages: readonly Stage[],
  firstResult: StageResult,
): PromptOutputAndExitCode {
  const window: PromptOutputItem[] = [];
  let stdout: readonly PromptOutputItem[] = [];
  let { at } = context;
  let lastExitCode = 0;
  for (const [index, stage] of stages.entries()) {
    const result =
      index === 0 ? firstResult : runFilter({ ...context, at }, stage, renderOutput(stdout, context.reader));
    const { opening = [], output = [], exitCode = 0 } = result;
    const isError = writesToStderr(stage, exitCode);
    const routed = routeOutput({ ...context, at }, connectStreams(stage.redirections), {
      stdout: isError ? opening : [...opening, ...output],
      stderr: isError ? output : [],
    });
    window.push(...routed.window);
    stdout = routed.stdout;
    at = { ...at, files: routed.files };
    lastExitCode = exitCode;
  }
  return { output: [...window, ...stdout], exitCode: lastExitCode, files: at.files };
}

/** The shell reports its own errors, such as an unknown program or drive, on standard error. */
function writesToStderr({ text }: Stage, exitCode: number): boolean {
  const entry = entryOf(text);
  const from = entry === undefined ? 1 : entry.stderrFromExitCode;
  return from !== undefined && isFailureExitCode(exitCode) && exitCode >= from;
}
