import type { Server } from 'node:http';
import { homedir } from 'node:os';
import { join, resolve, sep } from 'node:path';
import { DIST_FOLDER, type ListenFailure, localGameUrl, serveGame } from './game-server.ts';
import { openBrowser } from './open-browser.ts';
import { MAX_PORT } from './option-parsers.ts';
import { exitCodes, type Output, reportUsageError } from './output.ts';
import { describeForbiddenPort } from './port-errors.ts';
import { createSoloGameHandler } from './progress-routes.ts';

export interface ServeOptions {
  readonly port: number;
  readonly open: boolean;
  readonly data?: string;
}

/** Returns the absolute data folder. If the game would serve it as files, reports that and returns null. */
export function resolveDataFolder(folder: string, output: Output): string | null {
  if (!(resolve(folder) + sep).startsWith(DIST_FOLDER + sep)) return resolve(folder);
  reportUsageError(output, {
    message: 'The data folder cannot be inside the folder that contains the game’s web files.',
    remedy: `Set --data to a folder outside "${DIST_FOLDER}".`,
  });
  return null;
}

/** Starts the game server, which runs until it is interrupted. Returns the exit code. */
export async function runServeCommand(options: ServeOptions, output: Output): Promise<number> {
  const { port } = options;
  const dataFolder = resolveDataFolder(options.data || join(homedir(), '.cluster-room'), output);
  if (dataFolder === null) return exitCodes.badInput;
  const exitCode = reportServerStart(await serveGame(port, createSoloGameHandler(dataFolder)), port, output);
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
  Browsers store progress separately for each port. On the new port, the game offers the copy that it keeps on disk.`,
  };
}
