import type { ComputerNode, World } from '#domain';
import {
  chartStatePath,
  clusterServiceChartId,
  findNodeByName,
  getGenerationRules,
  getServiceRefusal,
  listDiagnosticSwitches,
  type ServiceRow,
  sameName,
  serviceRows,
  toStartServiceCommand,
} from '#domain/selectors';
import { isClusterServiceSettled } from '../cluster/node-subcommand.ts';
import type { WindowsErrorCode } from '../errors.ts';
import type { ProgramCall, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, commandResponse, messageLine, outputResponse } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { displayNameOf, lastClusterExitCode, listRunningDependents, toStopCommands } from './services.ts';
import { withNoEffectNote } from './switch-table.ts';

/**
 * Cluster service startup switches and their Windows Server 2003 abbreviations. A `list`
 * switch takes node names.
 */
const switches: Readonly<Record<string, 'alone' | 'list' | 'number'>> = {
  fixquorum: 'alone',
  fq: 'alone',
  noquorumlogging: 'alone',
  nq: 'alone',
  resetquorumlog: 'alone',
  rq: 'alone',
  forcequorum: 'list',
  fo: 'list',
  debug: 'alone',
  loglevel: 'number',
  debugresmon: 'alone',
  dr: 'alone',
  norepevtlogging: 'alone',
  nogroupinfoevtlogging: 'alone',
  ng: 'alone',
};

/** Formats an error as net.exe does. System errors get a heading, and NET errors refer to NET HELPMSG. */
export function netErrorResponse(
  code: WindowsErrorCode,
  ...params: readonly PromptOutputItem[]
): ProgramResponse {
  return outputResponse([...netErrorLines(code), ...params], code);
}

export function netErrorLines(code: WindowsErrorCode): readonly PromptOutputItem[] {
  if (code >= 2100 && code < 4000)
    return [messageLine(`error.e${code}`), blankLine, messageLine('net.moreHelp', { code })];
  return [messageLine('error.netHeading', { code }), blankLine, messageLine(`error.e${code}`)];
}

/** Maps errors to the codes that net.exe uses when a service is already running, not running or disabled. */
function netCode(code: WindowsErrorCode): WindowsErrorCode {
  if (code === 1056) return 2182;
  if (code === 5042) return 1058;
  return code === 1062 ? 3521 : code;
}

const isClusterService = (word: string | undefined): boolean =>
  ['clussvc', 'cluster service'].includes(stripQuotes(word ?? '').toLowerCase());

/** Simulates `net start clussvc [/switch]`. */
export function handleNetStart(call: ProgramCall, args: readonly string[]): ProgramResponse {
  const { world, at } = call;
  const [service, ...rest] = args;
  if (!isClusterService(service)) return otherService(call, service, 'start');
  const read = parseSwitches(rest);
  const command = toStartServiceCommand(world, at.node, (read ?? rest.join(' ')) || undefined);
  // A current node has its own switches, and none of the earlier ones.
  const isValid =
    command.type === 'startClusterNode' ||
    (read !== null && getGenerationRules(world).serviceMachine === 'clusterService');
  if (!isValid) return netErrorResponse(3506);
  const node = findNodeByName(world, at.node);
  if (node === undefined) return netErrorResponse(1058);
  const settled = (now: World): boolean => isClusterServiceSettled(now, node);
  const response = commandResponse({
    commands: [{ ...command, node: node.name }],
    tellsWarnings: command.type === 'startClusterNode',
    opening: [messageLine('net.starting')],
    wait: { timeoutMs: null, done: settled },
    formatError: netErrorLines,
    mapErrorCode: netCode,
    getOutput: (now) => {
      if (!settled(now)) return [messageLine('net.stillStarting')];
      return isStarted(now, at.node) ? [messageLine('net.startedWell')] : [];
    },
    getFailureCode: (now) => {
      if (!settled(now) || isStarted(now, at.node)) return null;
      return lastClusterExitCode(now, node) === 1069 ? 1069 : 1067; // O-24
    },
  });
  return withNoEffectNote(response, listDiagnosticSwitches(read ?? ''));
}

const isYes = (word: string): boolean => /^\/y(es)?$/i.test(word);

/** Simulates `net stop service [/y]`. */
export function handleNetStop(call: ProgramCall, args: readonly string[]): ProgramResponse {
  const { world, at } = call;
  const [service, ...rest] = args;
  if (!isClusterService(service)) return otherService(call, service, 'stop', rest.some(isYes));
  if (!rest.every(isYes)) return netErrorResponse(3506);
  const node = findNodeByName(world, at.node);
  if (node === undefined || !node.clusterMember) return netErrorResponse(3521);
  const settled = (now: World): boolean => isClusterServiceSettled(now, node);
  return commandResponse({
    commands: [{ type: 'stopClusterService', node: node.name }],
    opening: [messageLine('net.stopping')],
    wait: { timeoutMs: null, done: settled },
    formatError: netErrorLines,
    mapErrorCode: netCode,
    getOutput: (now) => [messageLine(settled(now) ? 'net.stoppedWell' : 'net.stillStopping')],
  });
}

function isStarted(world: World, name: string): boolean {
  const node = findNodeByName(world, name);
  const path = node === undefined ? '' : chartStatePath(world, clusterServiceChartId(node.id));
  return !['stopped', 'waitingForRestart', ''].includes(path);
}

/** Stops a service that the cluster manages. `/y` also stops the services that depend on it (C-13). */
function stopClusteredService(
  call: ProgramCall,
  node: ComputerNode,
  row: ServiceRow,
  stopsDependents: boolean,
): ProgramResponse {
  const dependents = listRunningDependents(call.world, node, row);
  if (dependents.length > 0 && !stopsDependents) return netErrorResponse(1051);
  const services = [...dependents, row];
  return commandResponse({
    commands: services.flatMap((one) => toStopCommands(call.world, node, one)),
    formatError: netErrorLines,
    getOutput: () =>
      services.map((one) => messageLine('net.serviceStopped', { service: displayNameOf(call, one) })),
  });
}

/**
 * Starts or stops the virus scanner (K-2), stops a clustered service, and returns an error for any other. A
 * service that others depend on cannot be stopped (C-13).
 */
function otherService(
  call: ProgramCall,
  typed: string | undefined,
  action: 'start' | 'stop',
  stopsDependents = false,
): ProgramResponse {
  const node = findNodeByName(call.world, call.at.node);
  const row = (node === undefined ? [] : serviceRows(call.world, node)).find((each) =>
    [each.name, displayNameOf(call, each)].some((name) => sameName(name, stripQuotes(typed ?? ''))),
  );
  if (node === undefined || row === undefined) return netErrorResponse(2185);
  if ((row.status === 'stopped') === (action === 'stop'))
    return netErrorResponse(action === 'stop' ? 3521 : 2182);
  if (row.id === 'virusScanner')
    return commandResponse({
      commands: [{ type: 'controlVirusScanner', node: call.at.node, action }],
      formatError: netErrorLines,
      getOutput: () => [
        messageLine(action === 'stop' ? 'net.serviceStopped' : 'net.serviceStarted', {
          service: displayNameOf(call, row),
        }),
      ],
    });
  if (action === 'stop' && row.untouchable === 'clustered')
    return stopClusteredService(call, node, row, stopsDependents);
  if (action === 'stop' && row.neededBy.length > 0) return netErrorResponse(1051);
  return outputResponse([messageLine(`consoles-services:untouchable.${getServiceRefusal(row, action)}`)], 50);
}

/**
 * Normalizes startup switches to a form such as `/forcequorum NODE1,NODE2`. Returns null if any switch is
 * invalid.
 */
function parseSwitches(args: readonly string[]): string | null {
  const parts = args
    .map(stripQuotes)
    .flatMap((word) => word.split(/[:=]/))
    .filter((part) => part !== '');
  const read: string[] = [];
  for (let part = parts.shift(); part !== undefined; part = parts.shift()) {
    const name = part.replace(/^[/-]/, '').toLowerCase();
    const kind = Object.hasOwn(switches, name) ? switches[name] : undefined;
    if (kind === undefined) return null;
    read.push(`/${name}`);
    if (kind === 'alone') continue;
    const value = parts.shift();
    if (value === undefined || /^[/-]/.test(value)) return null;
    if (kind === 'number' && !/^\d+$/.test(value)) return null;
    read.push(value);
  }
  return read.join(' ');
}
