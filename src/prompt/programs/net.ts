import type { World } from '#domain';
import { findNodeByName, listDomainAccounts, serviceRows } from '#domain/selectors';
import { listAccountNames, listGlobalGroups } from '../directory/groups.ts';
import { type WindowsErrorCode, windowsErrorCodes } from '../errors.ts';
import type { Program, ProgramCall, ProgramResponse } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse, rawLine, systemLine } from '../responses.ts';
import { netGroup } from './net-group.ts';
import { netLocalGroup } from './net-local-group.ts';
import { handleNetStart, handleNetStop, netErrorResponse } from './net-service.ts';
import { netShare } from './net-share.ts';
import { netUse } from './net-use.ts';
import { netUser } from './net-user.ts';
import { netView } from './net-view.ts';
import { listServerNames } from './remote-server.ts';
import { displayNameOf, listServiceNames } from './services.ts';
import { netTime } from './time.ts';

/** The supported net.exe subcommands. */
const subcommands: Readonly<
  Record<string, (call: ProgramCall, words: readonly string[]) => ProgramResponse>
> = {
  start: (call, words) => (words.length === 0 ? listStartedServices(call) : handleNetStart(call, words)),
  stop: (call, words) => handleNetStop(call, words),
  localgroup: (call, words) => netLocalGroup(call, words),
  group: netGroup,
  use: netUse,
  user: netUser,
  share: netShare,
  view: netView,
  time: (call, words) => netTime(call, words),
  helpmsg: (_, words) => helpMessage(words),
  help: () => outputResponse([messageLine('help.net')]),
};

/** Simulates net.exe. */
export const netProgram: Program = (call) => {
  const [subcommand = '', ...words] = call.words;
  const known = Object.hasOwn(subcommands, subcommand.toLowerCase())
    ? subcommands[subcommand.toLowerCase()]
    : undefined;
  const isHelpRequest = words.some((word) => /^[-/](\?|help)$/i.test(word));
  if (isHelpRequest && /^(user|share)$/i.test(subcommand))
    return outputResponse([systemLine(/^user$/i.test(subcommand) ? 'help.netUser' : 'help.netShare')]);
  if (known === undefined || isHelpRequest)
    return outputResponse([messageLine('help.net')], subcommand === '' || !isHelpRequest ? 1 : 0);
  return known(call, words);
};

export function completeNet(world: World, [subcommand]: readonly string[]): readonly string[] {
  if (subcommand === undefined) return Object.keys(subcommands);
  if (/^(start|stop)$/i.test(subcommand)) return listServiceNames(world);
  if (/^user$/i.test(subcommand))
    return [...listDomainAccounts(world).map(({ name }) => name), '/domain', '/add', '/active'];
  if (/^group$/i.test(subcommand))
    return [...listGlobalGroups(world), ...listAccountNames(world), '/domain', '/add', '/delete'];
  return listServerNames(world);
}

function listStartedServices(call: ProgramCall): ProgramResponse {
  const node = findNodeByName(call.world, call.at.node);
  if (node === undefined) return netErrorResponse(53);
  const services = serviceRows(call.world, node)
    .filter(({ status }) => status === 'started')
    .map((row) => displayNameOf(call, row))
    .toSorted();
  return outputResponse([
    messageLine('net.started'),
    blankLine,
    ...services.map((name) => rawLine(`   ${name}`)),
    blankLine,
    messageLine('net.done'),
  ]);
}

function helpMessage(words: readonly string[]): ProgramResponse {
  const code = Number(words[0]);
  const known = windowsErrorCodes.find((one): one is WindowsErrorCode => one === code);
  return known === undefined
    ? netErrorResponse(2351)
    : outputResponse([blankLine, messageLine(`error.e${known}`)]);
}
