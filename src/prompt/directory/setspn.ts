import { findAccountByName, listComputerObjects, listPrincipalNames } from '#domain/selectors';
import { getExampleNames } from '../example-names.ts';
import { asksForHelp } from '../programs/switches.ts';
import type { Program, ProgramEntry } from '../prompt-types.ts';
import {
  commandResponse,
  outputResponse,
  preformatted,
  systemErrorResponse,
  systemLine,
} from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { findDirectoryError } from './connection.ts';
import { inDomain } from './distinguished-names.ts';

const actions = new Map([
  ['a', 'add'],
  ['d', 'delete'],
] as const);

/** Simulates `setspn [-L] computer` and `setspn {-A | -D} name computer` (O-121). */
const run: Program = (call) => {
  const words = call.words.map(stripQuotes);
  if (words.length === 0 || asksForHelp(call))
    return outputResponse([systemLine('help.setspn', getExampleNames(call.world))]);
  const option = /^[/-]/.test(words[0] ?? '') ? words.shift()?.slice(1).toLowerCase() : 'l';
  const action = actions.get(option as 'a' | 'd');
  if (words.length !== (action === undefined ? 1 : 2) || (action === undefined && option !== 'l'))
    return outputResponse([systemLine('help.setspn', getExampleNames(call.world))], 87);
  const error = findDirectoryError(call);
  if (error !== null) return systemErrorResponse(error);
  const [principalName = '', account = principalName] = words;
  const name = account.replace(/^.*\\|\$$/g, '');
  const names = listPrincipalNames(call.world, name);
  if (names === undefined && findAccountByName(call.world, name) !== undefined)
    return outputResponse([systemLine('setspn.userAccount', { name })], 1);
  if (names === undefined) return outputResponse([systemLine('setspn.notFound', { name })], 1);
  const object = inDomain(call.world, `CN=${name.toUpperCase()},CN=Computers`);
  if (action === undefined)
    return outputResponse([
      systemLine('setspn.list', { object }),
      preformatted(names.map((one) => `    ${one}`)),
    ]);
  return commandResponse({
    commands: [{ type: 'changePrincipalName', name, principalName, action }],
    getOutput: () => [systemLine(`setspn.${action}`, { object, principalName })],
  });
};

export const setspn: ProgramEntry = {
  run,
  summary: 'prompt-system:summary.setspn',
  complete: (world, words) =>
    words.length === 0 ? ['-A', '-D', '-L'] : listComputerObjects(world).map(({ name }) => name),
  switches: [{ effective: ['a', 'd', 'l'], notSimulated: ['r'] }],
};
