import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { homedir, networkInterfaces } from 'node:os';
import { basename, extname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import open from 'open';
import type { CompiledLevel } from '#levels';
import {
  type ClassServer,
  ClassStore,
  JudgeProcess,
  type LtiSettings,
  makeClassServer,
  openPostgres,
  openSqlite,
  toolAddresses,
} from '#server';
import { classFiles } from './game-server.ts';
import { examSource } from './items/exam-source.ts';
import { builtInLevels, loadLevel } from './load-level.ts';
import { readLtiFile } from './lti-file.ts';
import { exitCodes, type Output, reportLevelErrors, reportUsage, type UsageError } from './output.ts';

/** Everybody in the room has to reach it. */
const EVERYWHERE = '0.0.0.0';

export interface ClassOptions {
  readonly port: number;
  readonly host?: string;
  readonly data?: string;
  readonly postgres?: string;
  readonly open: boolean;
}

/** The addresses by which the computers of the room reach this one. */
function addressesOf(host: string, port: number): readonly string[] {
  const hosts =
    host === EVERYWHERE
      ? Object.values(networkInterfaces())
          .flatMap((list) => list ?? [])
          .filter(({ family, internal }) => family === 'IPv4' && !internal)
          .map(({ address }) => address)
      : [host];
  return (hosts.length === 0 ? ['127.0.0.1'] : hosts).map((one) => `http://${one}:${port}/`);
}

/** The levels in a folder beside the data of the classes, each a folder of its own. */
function levelsIn(folder: string, output: Output) {
  const isLevel = (id: string) => existsSync(join(folder, id, 'level.yaml'));
  return {
    ids: () => (existsSync(folder) ? readdirSync(folder).filter(isLevel).sort() : []),
    load(id: string): CompiledLevel | null {
      if (id !== basename(id) || !isLevel(id)) return null;
      const level = loadLevel(join(folder, id));
      if (level.ok) return level.value;
      // Whoever wrote it sits at this computer.
      if (level.error.kind === 'level') reportLevelErrors(output, level.error.errors);
      return null;
    },
  };
}

/** A level of the course. */
function courseLevel(id: string): CompiledLevel | null {
  const level = builtInLevels().includes(id) ? loadLevel(id) : null;
  return level?.ok === true ? level.value : null;
}

/** What has to be entered in a learning platform. */
function ltiText(settings: LtiSettings): string {
  const { login, launch, keys } = toolAddresses(settings);
  return `
For learning platforms (LTI 1.3), ${settings.platforms.length} registered:
  login ${login}  launch ${launch}  keys ${keys}`;
}

/** Why the port cannot be had; null when it is. */
async function listen({ app }: ClassServer, port: number, host: string): Promise<UsageError | null> {
  try {
    await app.listen({ port, host });
    return null;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const reasons: Readonly<Record<string, UsageError>> = {
      EADDRINUSE: {
        message: `Another program uses port ${port}.`,
        remedy: 'End it, or choose another port: --port N.',
      },
      EACCES: { message: `Port ${port} may not be used here.`, remedy: 'Choose one above 1023: --port N.' },
      EADDRNOTAVAIL: { message: `${host} is no address of this computer.`, remedy: 'Leave out --host.' },
    };
    const known = reasons[code ?? ''];
    if (known === undefined) throw error;
    return known;
  }
}

/** Serves classes until it is interrupted; gives the exit code when there is nothing to serve. */
export async function serveClass(options: ClassOptions, output: Output): Promise<number> {
  const { port, host = EVERYWHERE } = options;
  const folder = resolve(options.data ?? join(homedir(), '.cluster-room'));
  const lti = readLtiFile(folder, output);
  if (!lti.ok) return lti.error;
  const { postgres } = options;
  if (postgres === undefined) mkdirSync(folder, { recursive: true });
  const database =
    postgres === undefined ? openSqlite(join(folder, 'classes.db')) : await openPostgres(postgres);
  const levels = levelsIn(join(folder, 'levels'), output);
  const server = await makeClassServer({
    store: await ClassStore.open(database),
    // The same file as source and in the package.
    judge: new JudgeProcess(fileURLToPath(new URL(`./judge${extname(import.meta.url)}`, import.meta.url))),
    serveFile: classFiles(),
    levels,
    exams: examSource(folder, (id) => courseLevel(id) ?? levels.load(id), output),
    lti: lti.value && {
      settings: lti.value,
      loadLevel: (id) => levels.load(id) ?? courseLevel(id),
      tell: output.error,
    },
    report: (error) => output.error(error.stack ?? error.message),
  });
  const problem = await listen(server, port, host);
  if (problem !== null) {
    await server.close();
    return reportUsage(output, problem);
  }
  const addresses = addressesOf(host, port);
  const [first = ''] = addresses;
  output.line(`For the class:   ${addresses.join('  or  ')}
For the trainer: ${first}#/trainer   password ${server.password}${lti.value === null ? '' : ltiText(lti.value)}
Ctrl+C ends it. Classes are kept in ${postgres === undefined ? folder : 'PostgreSQL'}.`);
  if (options.open) await open(`${first}#/trainer`).catch(() => {});
  return exitCodes.ok;
}
