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

/**
 * Converts a typed command line to a plan, without side effects. The caller submits the plan's commands,
 * waits if required, calls `finishCommand`, and continues with the plan's `next` command.
 */
export function planCommandLine(
  world: World,
  at: ShellState,
  line: string,
  reader: PipedTextFormatter = untranslatedFormatter,
): CommandLinePlan {
  const context = { world, at, reader };
  if (at.interactive !== undefined)
    return createPlan(
      context,
      at.interactive.readLine({ ...context, input: null, words: tokenize(line), rest: line }),
    );
  const links = parseCommandLine(expandVariables(line.slice(0, 8_191), world, at));
  return (
    planChain(context, links ?? []) ??
    createPlan(context, outputResponse([messageLine('shell.badSyntax')], 1))
  );
}

/** Plans the first pipeline. The others are planned later, against the world that it leaves behind. */
function planChain(context: ProgramContext, [first, ...rest]: readonly ChainLink[]): CommandLinePlan | null {
  if (first === undefined) return null;
  return {
    ...planPipeline(context, first.stages),
    isChained: rest.length > 0,
    next: (world, at) =>
      at.interactive === undefined
        ? planChain({ ...context, world, at }, skipLinks(rest, at.errorLevel))
        : null,
  };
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
