import type { World } from '#domain';
import { findNodeByName, loggedOnUser, qualifiedUserName } from '#domain/selectors';
import type { Program, ProgramResponse } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse, rawLine } from '../responses.ts';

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
} as const satisfies Readonly<Record<string, Program>>;

/** Prints the logged-on user, or nothing if no user is logged on. */
function whoAmI(world: World, name: string): ProgramResponse {
  const node = findNodeByName(world, name);
  const user = node === undefined ? null : loggedOnUser(node);
  return outputResponse(user === null ? [] : [rawLine(qualifiedUserName(world, user).toLowerCase())]);
}
