import open from 'open';
import { addressOf, type NoServer, serveGame } from './game-server.ts';
import { LAST_PORT } from './option-parsers.ts';
import { exitCodes, type Output, reportUsage } from './output.ts';

export interface ServeOptions {
  readonly port: number;
  readonly open: boolean;
}

/** Serves the game until it is interrupted; gives the exit code when there is nothing to serve. */
export async function serve(options: ServeOptions, output: Output): Promise<number> {
  const { port } = options;
  const server = await serveGame(port);
  if (typeof server === 'string' && server !== 'alreadyRuns')
    return reportUsage(output, whyNot(server, port));
  output.line(
    server === 'alreadyRuns'
      ? `Cluster Room runs already: ${addressOf(port)}`
      : `Cluster Room: ${addressOf(port)}\nCtrl+C ends it.`,
  );
  // Where there is no browser, the address is all that is needed.
  if (options.open) await open(addressOf(port)).catch(() => {});
  return exitCodes.ok;
}

function whyNot(reason: Exclude<NoServer, 'alreadyRuns'>, port: number) {
  if (reason === 'forbidden')
    return { message: `Port ${port} may not be used here.`, remedy: 'Choose one above 1023: --port N.' };
  return {
    message: `Another program uses port ${port}.`,
    remedy: `End it, or choose another port: --port ${port === LAST_PORT ? port - 1 : port + 1}.
  Medals and runs belong to a port: those of ${port} are not seen there, but come back with it.
  To take them along, export the progress in the settings and import it there.`,
  };
}
