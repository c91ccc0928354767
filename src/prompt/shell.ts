import type { CommandResult, World } from '#domain';
import { type ChainLink, parseCommandLine, skipLinks } from './command-line.ts';
import { createPlan, planPipeline } from './pipeline.ts';
import { expandVariables } from './programs/environment.ts';
import type {
  CommandLinePlan,
  PipedTextFormatter,
  ProgramContext,
  PromptOutputItem,
  ShellState,
} from './prompt-types.ts';
import { messageLine, outputResponse } from './responses.ts';
import { tokenize } from './tokens.ts';

/** Returns the shell state for a newly opened window. */
export function initialShellState(node: string): ShellState {
  return { node, cwd: 'C:\\', errorLevel: 0 };
}

/** Returns the prompt string, such as `C:\>`. */
export function formatPromptString({ cwd, interactive }: ShellState): string {
  return interactive?.prompt ?? `${cwd}>`;
}

/** The fallback formatter, which returns message keys untranslated. */
export const untranslatedFormatter: PipedTextFormatter = {
  text: (key) => key,
  reason: (reason) => reason,
  logLine: ({ type }) => type,
};

/** Passes a line to the running interactive program. Returns null if there is none. */
export function planProgramInput(context: ProgramContext, line: string): CommandLinePlan | null {
  const response = context.at.interactive?.readLine({
    ...context,
    input: null,
    words: tokenize(line),
    rest: line,
  });
  return response === undefined ? null : createPlan(context, response);
}

export function planCmdLine(context: ProgramContext, line: string): CommandLinePlan {
  const { world, at } = context;
  const links = parseCommandLine(expandVariables(line.slice(0, 8_191), world, at));
  return (
    planProgramInput(context, line) ??
    planChain(context, links ?? []) ??
    createPlan(context, outputResponse([messageLine('shell.badSyntax')], 1))
  );
}

/** Plans the first pipeline. The others are planned later, against the world that it leaves behind. */
function planChain(context: ProgramContext, [first, ...rest]: readonly ChainLink[]): CommandLinePlan | null {
  if (first === undefined) return null;
  const chain = (plan: CommandLinePlan): CommandLinePlan => ({
    ...plan,
    isChained: rest.length > 0,
    next(world, at) {
      if (at.interactive !== undefined) return null;
      const resumed = plan.next(world, at);
      return resumed ? chain(resumed) : planChain({ ...context, world, at }, skipLinks(rest, at.errorLevel));
    },
  });
  return chain(planPipeline(context, first.stages));
}

/** Returns a command's final output and the shell state after it, whose `errorLevel` is the exit code. */
export function finishCommand(
  plan: CommandLinePlan,
  results: readonly CommandResult[],
  world: World,
): { readonly output: readonly PromptOutputItem[]; readonly place: ShellState } {
  const { output, exitCode, files = plan.place.files } = plan.outcome(results, world);
  return { output, place: { ...plan.place, errorLevel: exitCode, files } };
}
