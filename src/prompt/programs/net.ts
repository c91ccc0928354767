import { findNodeByName, isRunningAsClusterMember } from '#domain';
import { type WindowsErrorCode, windowsErrorCodes } from '../errors.ts';
import { resolveHostName } from '../network/names.ts';
import { sendEchoRequest, serverSender } from '../network/reachability.ts';
import type { Program, ProgramCall, ProgramResponse } from '../prompt-types.ts';
import { blankLine, messageLine, outputResponse, rawLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { netLocalGroup } from './net-local-group.ts';
import { handleNetStart, handleNetStop, netErrorResponse } from './net-service.ts';
import { netTime } from './time.ts';

/** Services that run on every server. */
const standardServices = [
  'COM+ Event System',
  'Computer Browser',
  'DNS Client',
  'Event Log',
  'Net Logon',
  'Network Connections',
  'Plug and Play',
  'Remote Procedure Call (RPC)',
  'Server',
  'Workstation',
];
const exchangeServices = ['Microsoft Exchange System Attendant', 'Microsoft Exchange Information Store'];

/** The supported net.exe subcommands. */
const subcommands: Readonly<
  Record<string, (call: ProgramCall, words: readonly string[]) => ProgramResponse>
> = {
  start: (call, words) => (words.length === 0 ? listStartedServices(call) : handleNetStart(call, words)),
  stop: (call, words) => handleNetStop(call, words),
  localgroup: (call, words) => netLocalGroup(call, words),
  use: (call, words) => netUse(call, words),
  time: (call, words) => netTime(call, words),
  helpmsg: (_, words) => helpMessage(words),
  help: () => outputResponse([messageLine('help.net')]),
};

/** Simulates `net start`, `net stop`, `net use`, `net localgroup`, `net time` and `net helpmsg`. */
export const netProgram: Program = (call) => {
  const [subcommand = '', ...words] = call.words;
  const known = Object.hasOwn(subcommands, subcommand.toLowerCase())
    ? subcommands[subcommand.toLowerCase()]
    : undefined;
  const isHelpRequest = words.some((word) => /^[-/](\?|help)$/i.test(word));
  if (known === undefined || isHelpRequest)
    return outputResponse([messageLine('help.net')], subcommand === '' || !isHelpRequest ? 1 : 0);
  return known(call, words);
};

function listStartedServices({ world, at }: ProgramCall): ProgramResponse {
  const node = findNodeByName(world, at.node);
  if (node === undefined) return netErrorResponse(53);
  const services = [
    ...standardServices.filter((name) => name !== 'Net Logon' || node.domain !== null),
    ...(isRunningAsClusterMember(world, node.id) ? ['Cluster Service'] : []),
    ...(isRunningAsClusterMember(world, node.id) && node.exchange !== null
      ? exchangeServices.slice(0, 1)
      : []),
  ].toSorted();
  return outputResponse([
    messageLine('net.started'),
    blankLine,
    ...services.map((name) => rawLine(`   ${name}`)),
    blankLine,
    messageLine('net.done'),
  ]);
}

/** Simulates `net use`. It only checks that the share is reachable and does not store a mapping. */
function netUse({ world, at }: ProgramCall, words: readonly string[]): ProgramResponse {
  const plain = words.map(stripQuotes);
  if (plain.length === 0) return outputResponse([messageLine('net.noEntries')]);
  if (plain.some((word) => /^\/d(elete)?$/i.test(word))) return netErrorResponse(2250);
  const share = plain.find((word) => word.startsWith('\\\\'));
  const parsed = /^\\\\([^\\]+)\\([^\\]+)$/.exec(share ?? '');
  if (parsed === null)
    return share === undefined ? outputResponse([messageLine('help.net')], 1) : netErrorResponse(67);
  const node = findNodeByName(world, at.node);
  const [, host = '', name = ''] = parsed;
  const address = node === undefined ? null : resolveHostName(world, serverSender(node), host);
  if (
    node === undefined ||
    address === null ||
    sendEchoRequest(world, serverSender(node), address) !== 'replies'
  )
    return netErrorResponse(53);
  return /^(ipc\$|admin\$|[a-z]\$|netlogon|sysvol)$/i.test(name)
    ? outputResponse([messageLine('net.done')])
    : netErrorResponse(67);
}

function helpMessage(words: readonly string[]): ProgramResponse {
  const code = Number(words[0]);
  const known = windowsErrorCodes.find((one): one is WindowsErrorCode => one === code);
  return known === undefined
    ? netErrorResponse(2351)
    : outputResponse([blankLine, messageLine(`error.e${known}`)]);
}
