import {
  findNodeByName,
  listNodesWithDiskMounted,
  loggedOnUser,
  qualifiedUserName,
  rows,
  type World,
} from '#domain';
import type { Program, ProgramResponse } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse, rawLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { isFolder, resolveWindowsPath } from './folders.ts';

/** The shell's built-in commands. */
export const shellBuiltins = {
  cls: () => ({ effect: 'clear' }),
  ver: () => outputResponse([blankLine, rawLine('Microsoft Windows [Version 5.2.3790]')]),
  hostname: ({ at }) => outputResponse([rawLine(at.node.toLowerCase())]),
  whoami: ({ world, at }) => whoAmI(world, at.node),
  exit: () => ({ effect: 'exit' }),
  echo: ({ rest }) => {
    const text = rest.trim();
    if (text === '') return outputResponse([messageLine('shell.echoIsOn')]);
    return /^(on|off)$/i.test(text) ? outputResponse([]) : outputResponse([rawLine(rest.replace(/^\s/, ''))]);
  },
  'echo.': ({ rest }) => outputResponse([rawLine(rest.replace(/^[.:]/, ''))]),
  rem: () => outputResponse([]),
  cd: ({ at, words }) => changeFolder(at, words.map(stripQuotes).join(' ')),
  'cd..': ({ at }) => changeFolder(at, '..'),
  'cd\\': ({ at }) => changeFolder(at, '\\'),
} as const satisfies Readonly<Record<string, Program>>;

/** Creates the program that switches to a drive, such as `Q:`. The drive must be mounted on this server. */
export const createChangeDriveProgram =
  (letter: string): Program =>
  ({ world, at }) => {
    const node = findNodeByName(world, at.node);
    const isMounted = rows(world, 'disk').some(
      (disk) =>
        disk.volume?.letter === letter &&
        node !== undefined &&
        listNodesWithDiskMounted(world, disk.id).includes(node.id),
    );
    if (letter !== 'C' && !isMounted) return outputResponse([messageLine('shell.noDrive')], 1);
    return { place: { ...at, cwd: `${letter}:\\` } };
  };

function changeFolder(at: Parameters<Program>[0]['at'], typed: string): ReturnType<Program> {
  if (typed === '') return outputResponse([rawLine(at.cwd)]);
  const drive = at.cwd.slice(0, 2);
  if (typed === '\\') return { place: { ...at, cwd: `${drive}\\` } };
  if (typed === '..') {
    const up = at.cwd.split('\\').slice(0, -1).join('\\');
    return { place: { ...at, cwd: up.length <= 2 ? `${drive}\\` : up } };
  }
  const path = resolveWindowsPath(at, typed).toUpperCase();
  if (!isFolder(path)) return outputResponse([messageLine('shell.noFolder')], 1);
  return { place: { ...at, cwd: path.length <= 2 ? `${path}\\` : path } };
}

/** Prints the logged-on user, or nothing if no user is logged on. */
function whoAmI(world: World, name: string): ProgramResponse {
  const node = findNodeByName(world, name);
  const user = node === undefined ? null : loggedOnUser(node);
  return outputResponse(user === null ? [] : [rawLine(qualifiedUserName(world, user).toLowerCase())]);
}
