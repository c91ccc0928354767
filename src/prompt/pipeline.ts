import { moreProgram, textSearchProgram } from './programs/text-files.ts';
import type { CommandLinePlan, PipedTextFormatter, Program, ProgramResponse } from './prompt-types.ts';
import { renderOutput } from './render.ts';
import { messageLine, outputResponse } from './responses.ts';
import { splitOnce } from './tokens.ts';

/** The programs that accept piped input. */
const filters: Readonly<Record<string, Program>> = { find: textSearchProgram, more: moreProgram };

/** Splits a command line at unquoted pipe characters. */
export function splitPipeline(line: string): readonly [first: string, ...rest: string[]] {
  const [head, tail] = splitOnce(line, '|');
  return tail === null ? [head] : [head, ...splitPipeline(tail)];
}

/** Returns the named program if it accepts piped input. */
export function findFilterByName(name: string): Program | undefined {
  return Object.hasOwn(filters, name) ? filters[name] : undefined;
}

/**
 * Returns a plan that pipes the complete output of `run` through a filter, such as `find`. Only the filter's
 * output is shown, and window effects are suppressed.
 */
export function pipeThrough(
  run: CommandLinePlan,
  reader: PipedTextFormatter,
  filter: (input: readonly string[]) => ProgramResponse,
): CommandLinePlan {
  return {
    ...run,
    opening: [],
    effect: 'none',
    outcome: (verdicts, world) => {
      const input = renderOutput([...run.opening, ...run.outcome(verdicts, world).output], reader);
      const { output = [], exitCode = 0 } = filter(input);
      return { output, exitCode };
    },
  };
}

/** The response to a pipeline with an empty stage. */
export const pipeSyntaxErrorResponse: ProgramResponse = outputResponse([messageLine('shell.badSyntax')], 1);
