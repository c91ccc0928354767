import { extname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { publicRoutes } from '#api';
import { listBuiltInLevelIds, loadBuiltInLevelOrTask, type UsageError } from '#courseware';
import type { CompiledLevel } from '#levels';
import {
  ALL_INTERFACES,
  type ClassServer,
  createClassServer,
  type HttpOptions,
  isDataFolderLocked,
  ltiStartupText,
  StallMonitor,
  toOwnUrl,
  VerifierProcess,
} from '#server';
import { createServerLog, type ServerLog } from './class-log.ts';
import {
  dataFolderOf,
  openDatabaseAndRun,
  openStore,
  type StorageOptions,
  snapshotsOf,
} from './class-storage.ts';
import { createCustomLevelSource } from './custom-level-source.ts';
import { createExamSource } from './exam-source.ts';
import { createClassroomStaticHandler } from './game-server.ts';
import { readLtiFile } from './lti-file.ts';
import { openBrowser } from './open-browser.ts';
import { exitCodes, type Output, reportUsageError } from './output.ts';
import { offerPasswordReset, RESET_PROMPT } from './password-prompt.ts';
import { describeForbiddenPort } from './port-errors.ts';
import { probeServer, requireFreeLocalPort } from './probe-server.ts';
import { createScormPackager } from './scorm-packager.ts';

/** How long a server that has locked the data folder can take to start. */
const STARTUP_TIMEOUT_MS = 15_000;
const SHUTDOWN_TIMEOUT_MS = 20_000;
/** On Windows, SIGBREAK is Ctrl+Break and SIGHUP is closing the console window. */
const STOP_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGBREAK'] as const;
const PROXY_COUNT_WARNING =
  'Warning: Without an address, --trust-proxy trusts every computer that can connect to this server, so a client that bypasses the proxy can avoid the rate limits. Specify the address of your proxy, as in "--trust-proxy 10.0.0.5", or "--trust-proxy loopback" for a proxy on this computer.';

export interface ClassCommandOptions extends StorageOptions, Pick<HttpOptions, 'trustProxy' | 'logLevel'> {
  readonly port: number;
  readonly host?: string;
  readonly open: boolean;
  readonly deleteExpired?: boolean;
  readonly allowHttpSignIn?: boolean;
}

/** Performance tasks are excluded, because only exams can grade them. */
const loadBuiltInLevel = (id: string): CompiledLevel | null =>
  listBuiltInLevelIds().includes(id) ? loadBuiltInLevelOrTask(id) : null;

/** Starts listening. Returns null on success, or the reason for the failure. */
async function listen({ app }: ClassServer, port: number, host: string): Promise<UsageError | null> {
  try {
    await requireFreeLocalPort(port, host);
    await app.listen({ port, host });
    return null;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const reasons: Readonly<Record<string, UsageError>> = {
      EADDRINUSE: {
        message: `Port ${port} is already in use by another program.`,
        remedy: 'Close that program, or use --port to choose a different port.',
      },
      EACCES: describeForbiddenPort(port),
      EADDRNOTAVAIL: {
        message: `The address ${host} is not assigned to this computer.`,
        remedy: 'To listen on all network interfaces, omit --host.',
      },
    };
    return (
      reasons[code ?? ''] ?? {
        message: `The server cannot listen on ${host}:${port} (${code}).`,
        remedy: 'Check the values of --host and --port.',
      }
    );
  }
}

/** Finishes pending writes and closes the database when the process is asked to stop. */
function closeOnSignals(server: ClassServer, log: ServerLog): void {
  let isClosing = false;
  const exit = (code: number) => log.close().then(() => process.exit(code));
  const fail = (error: unknown) => {
    server.app.log.error(
      { err: error },
      'The server did not shut down cleanly. Committed data will be recovered at the next startup.',
    );
    void exit(1);
  };
  // `npx` forwards Ctrl+C, so the same signal can arrive twice.
  const close = () => {
    if (isClosing) return;
    isClosing = true;
    setTimeout(() => fail(new Error('Timed out')), SHUTDOWN_TIMEOUT_MS);
    server.close().then(() => exit(0), fail);
  };
  for (const signal of STOP_SIGNALS) process.on(signal, close);
}

/** Elsewhere, reading from the terminal would suspend a server that runs in the background. */
const hasPrompt = (): boolean => process.platform === 'win32' && process.stdin.isTTY;

function signInText({ password }: ClassServer): string {
  if (password !== '')
    return `Use the password ${password} to sign in as admin. This password is shown only once, so store it securely.`;
  return hasPrompt()
    ? RESET_PROMPT
    : 'To reset your password, run "npx cluster-room class reset-password" with the same --data or --postgres option.';
}

const INSTRUCTOR_PAGE = '#/trainer';

/** Names the address for trainees, and the others that the instructor can choose. */
async function describeJoinAddress({ addresses }: ClassServer): Promise<string> {
  const [first, ...others] = await addresses.list();
  if (first === undefined) return addresses.getOwnUrl();
  const alternatives = others.map(({ url, adapter }) => `${url} (${adapter})`).join(', ');
  return others.length === 0
    ? first.url
    : `${first.url} (${first.adapter})\nOther adapters:  ${alternatives}`;
}

/** Whether the server that is using the data folder answers on this port. It may still be starting. */
async function isAlreadyRunning(folder: string, host: string, port: number): Promise<boolean> {
  const url = new URL(publicRoutes.getHealth.path, toOwnUrl(host, port)).href;
  const signal = AbortSignal.timeout(STARTUP_TIMEOUT_MS);
  while (!signal.aborted && isDataFolderLocked(folder)) {
    const response = await probeServer(url, signal);
    if (response !== null) return response.status === 200;
    await sleep(250);
  }
  return false;
}

/** Starts the class server, which runs until it is interrupted. Returns the exit code. */
export async function serveClass(options: ClassCommandOptions, output: Output): Promise<number> {
  const { port, host = ALL_INTERFACES, trustProxy, logLevel, deleteExpired } = options;
  const folder = dataFolderOf(options);
  const instructorPage = toOwnUrl(host, port) + INSTRUCTOR_PAGE;
  // A second double-click opens the page again. A service, which opens no browser, must fail instead.
  if (options.open && options.postgres === undefined && (await isAlreadyRunning(folder, host, port))) {
    output.line(`The class server is already running at ${instructorPage}`);
    await openBrowser(instructorPage);
    return exitCodes.ok;
  }
  return openDatabaseAndRun(options, 'exclusive', output, async (database) => {
    const lti = readLtiFile(folder, output);
    if (!lti.ok) return database.close().then(() => lti.error);
    const log = createServerLog();
    // Errors in custom content are reported while a request is waiting.
    const report = (text: string) => log.write(`${text}\n`);
    const background: Output = { line: report, error: report };
    const custom = createCustomLevelSource(folder, background);
    const load = (id: string) => (custom.ids().includes(id) ? custom.load(id) : loadBuiltInLevel(id));
    const snapshots = snapshotsOf(options);
    const server = await createClassServer({
      store: await openStore(database, options),
      snapshots,
      deleteExpired,
      // The extension is .ts in the sources and .js in the package.
      verifier: new VerifierProcess(
        fileURLToPath(new URL(`./verifier${extname(import.meta.url)}`, import.meta.url)),
      ),
      stalls: new StallMonitor(),
      serveFile: createClassroomStaticHandler(),
      levels: { ids: custom.ids, load },
      exams: createExamSource(folder, (id) => loadBuiltInLevelOrTask(id) ?? custom.load(id), background),
      createScormPackage: createScormPackager(),
      lti: lti.value && { settings: lti.value, loadLevel: load },
      allowHttpSignIn: options.allowHttpSignIn,
      trustProxy,
      logLevel,
      logStream: log,
    });
    const problem = await listen(server, port, host);
    if (problem !== null) {
      await server.close();
      if (server.password !== '') output.line(signInText(server));
      return reportUsageError(output, problem);
    }
    closeOnSignals(server, log);
    if (typeof trustProxy === 'number' && trustProxy > 0) output.error(PROXY_COUNT_WARNING);
    output.line(`For trainees:    ${await describeJoinAddress(server)}
For instructors: ${instructorPage}
${signInText(server)}${lti.value === null ? '' : ltiStartupText(lti.value)}
Classes are stored in ${options.postgres === undefined ? folder : 'PostgreSQL'}. Keep this window open. Press Ctrl+C to stop the server.`);
    if (server.damage !== null) output.error(snapshots.describeDamage(server.damage));
    if (hasPrompt()) void offerPasswordReset(process.stdin, options, output);
    if (options.open) await openBrowser((await server.addresses.takeStartUrl()) + INSTRUCTOR_PAGE);
    return exitCodes.ok;
  });
}
