import type { Command } from '#domain';
import type { Redirection } from './command-line.ts';
import { checkWritable, toTextWriteCommands, writeUserFile } from './files/file-access.ts';
import type { ProgramContext, PromptOutputItem, ShellState } from './prompt-types.ts';
import { renderOutput } from './render.ts';

/** Where a handle's output goes. For standard output, `default` is the next pipeline stage or the window. */
type Destination = 'default' | 'window' | 'nul' | Redirection;

/** A stage's destinations for standard output and standard error. */
export interface Streams {
  readonly stdout: Destination;
  readonly stderr: Destination;
}

/** Applies redirections from left to right, so `> file 2>&1` differs from `2>&1 > file`. */
export function connectStreams(redirections: readonly Redirection[]): Streams {
  let streams: Streams = { stdout: 'default', stderr: 'window' };
  for (const redirection of redirections.filter(({ handle }) => handle !== 0)) {
    const { handle, mode, target } = redirection;
    const duplicated = target === '1' ? streams.stdout : streams.stderr;
    const device = /^nul:?$/i.test(target) ? 'nul' : /^con:?$/i.test(target) ? 'window' : redirection;
    streams = {
      ...streams,
      [handle === 1 ? 'stdout' : 'stderr']: mode === 'duplicate' ? duplicated : device,
    };
  }
  return streams;
}

const filesOf = ({ stdout, stderr }: Streams): readonly Redirection[] =>
  [...new Set([stdout, stderr])].filter((destination) => typeof destination === 'object');

/** Returns the error that prevents the shell from opening an output file, or null. */
export function findOpenError(context: ProgramContext, streams: Streams): PromptOutputItem | null {
  return filesOf(streams).flatMap(({ target }) => checkWritable(context, target) ?? [])[0] ?? null;
}

/** Returns the engine commands for output files that belong to the simulation state. */
export const listWriteCommands = (context: ProgramContext, streams: Streams): readonly Command[] =>
  filesOf(streams).flatMap(({ target }) => toTextWriteCommands(context, target));

/** A stage's output after redirection. */
interface RoutedOutput {
  /** The output that was not redirected, which a pipe would receive. */
  readonly stdout: readonly PromptOutputItem[];
  readonly window: readonly PromptOutputItem[];
  readonly files: ShellState['files'];
}

/** Sends a stage's output to its destinations. */
export function routeOutput(
  context: ProgramContext,
  streams: Streams,
  output: Readonly<Record<keyof Streams, readonly PromptOutputItem[]>>,
): RoutedOutput {
  const sentTo = (destination: Destination) =>
    (['stdout', 'stderr'] as const).flatMap((name) => (streams[name] === destination ? output[name] : []));
  let { at } = context;
  for (const file of filesOf(streams)) {
    const lines = renderOutput(sentTo(file), context.reader);
    at = { ...at, files: writeUserFile({ ...context, at }, file.target, { lines }, file.mode === 'append') };
  }
  return { stdout: sentTo('default'), window: sentTo('window'), files: at.files };
}
