import { printed, say } from './answers.ts';
import { find, more } from './programs/text-files.ts';
import type { Answer, Program, PromptReader, PromptRun } from './prompt-types.ts';
import { renderOutput } from './render.ts';
import { cut } from './tokens.ts';

/** The programs that accept piped input. */
const filters: Readonly<Record<string, Program>> = { find, more };

/** Splits a command line at unquoted pipe characters. */
export function partsOf(line: string): readonly [first: string, ...rest: string[]] {
  const [head, tail] = cut(line, '|');
  return tail === null ? [head] : [head, ...partsOf(tail)];
}

/** Returns the named program if it accepts piped input. */
export function filterNamed(name: string): Program | undefined {
  return Object.hasOwn(filters, name) ? filters[name] : undefined;
}

/**
 * Pipes a run's complete output through a filter. Only the filter's output is shown, and window effects are
 * suppressed.
 */
export function piped(
  run: PromptRun,
  reader: PromptReader,
  filter: (input: readonly string[]) => Answer,
): PromptRun {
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
export const badPipe: Answer = printed([say('shell.badSyntax')], 1);
