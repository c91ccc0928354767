import type { Server } from 'node:http';
import { createGameStaticHandler, type ListenFailure, localGameUrl, serveGame } from './game-server.ts';
import { openBrowser } from './open-browser.ts';
import { MAX_PORT } from './option-parsers.ts';
import { exitCodes, type Output, reportUsageError } from './output.ts';
import { describeForbiddenPort } from './port-errors.ts';

export interface ServeOptions {
  readonly port: number;
  readonly open: boolean;
}

/** Starts the game server, which runs until it is interrupted. Returns the exit code. */
export async function runServeCommand(options: ServeOptions, output: Output): Promise<number> {
  const { port } = options;
  const exitCode = reportServerStart(await serveGame(port, createGameStaticHandler()), port, output);
  if (exitCode === exitCodes.ok && options.open) await openBrowser(localGameUrl(port));
  return exitCode;
}

/** Prints the game's URL, or the reason why the server did not start. Returns the exit code. */
export function reportServerStart(server: Server | ListenFailure, port: number, output: Output): number {
  if (typeof server === 'string' && server !== 'alreadyRuns')
    return reportUsageError(output, describeListenFailure(server, port));
  output.line(
    server === 'alreadyRuns'
      ? `Cluster Room is already running at ${localGameUrl(port)}`
      : `Cluster Room: ${localGameUrl(port)}\nPress Ctrl+C to stop the server.`,
  );
  return exitCodes.ok;
}

function describeListenFailure(reason: Exclude<ListenFailure, 'alreadyRuns'>, port: number) {
  if (reason === 'forbidden') return describeForbiddenPort(port);
  return {
    message: `Port ${port} is already in use by another program.`,
    remedy: `Close that program, or specify a different port, such as --port ${port === MAX_PORT ? port - 1 : port + 1}.
  Progress is stored separately for each port. Your medals and saves remain available on port ${port}.
  To transfer your progress, export it from Settings. Then open the game on the new port and import the file.`,
  };
}
