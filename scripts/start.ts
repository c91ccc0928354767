// Usage: npx tsx scripts/start.ts [--port <number>] [--data <folder>]
// Opens the game's port, and then builds the game if necessary. Until it is built, browsers see the progress.
import { localGameUrl, serveGame } from '../src/cli/game-server.ts';
import { exitCodes, type Output } from '../src/cli/output.ts';
import { createSoloGameHandler } from '../src/cli/progress-routes.ts';
import { createRootCliCommand } from '../src/cli/run.ts';
import { runCliCommand } from '../src/cli/run-command.ts';
import { reportServerStart, resolveDataFolder, type ServeOptions } from '../src/cli/serve.ts';
import { createStdioOutput } from '../src/cli/stdio.ts';
import { productRoot } from '../src/courseware/product-root.ts';
import { openBuildRecords } from './build-records.ts';
import { type BuildProgress, buildInChildProcess } from './start/build-process.ts';
import { createProgressHandler } from './start/progress-handler.ts';

async function serveAndBuild({ port, data }: ServeOptions, output: Output): Promise<number> {
  // A logoff can wipe the home folder, but the repository must survive for the game to start again.
  const dataFolder = resolveDataFolder(data || productRoot, output);
  if (dataFolder === null) return exitCodes.badInput;
  let progress: BuildProgress | null = null;
  const server = await serveGame(
    port,
    createProgressHandler(() => progress, createSoloGameHandler(dataFolder)),
  );
  const exitCode = reportServerStart(server, port, output);
  // This check is synchronous, so no request can be answered from an outdated build.
  if (exitCode !== exitCodes.ok || openBuildRecords().isUpToDate('game')) return exitCode;
  // A server that is already running picks up a new build, unless it is busy with its own.
  if (server === 'alreadyRuns' && !(await fetch(localGameUrl(port))).ok) return exitCode;
  const isBuilt = await buildInChildProcess((latest) => {
    progress = latest;
  });
  if (!isBuilt) {
    output.error('Correct the error. Then stop the server with Ctrl+C, and run "npm start" again.');
    return exitCodes.notWon;
  }
  progress = null;
  output.line(`The game is ready at ${localGameUrl(port)}`);
  return exitCodes.ok;
}

process.exitCode = await runCliCommand(
  (invocation) =>
    createRootCliCommand(invocation).action(async (options: ServeOptions) => {
      invocation.exitCode = await serveAndBuild(options, invocation.output);
    }),
  process.argv.slice(2),
  createStdioOutput(),
);
