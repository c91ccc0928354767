import {
  canReachDomainController,
  clockOffset,
  findNodeByName,
  parseTimeOfDaySeconds,
  sameName,
  timeOfDayToClockOffsetSeconds,
  type World,
} from '#domain';
import { domainControllerName } from '../network/hosts.ts';
import { qualifyName } from '../network/names.ts';
import type { Program, ProgramCall, ProgramResponse } from '../prompt-types.ts';
import { blankLine, commandResponse, messageLine, outputResponse, rawLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { netErrorResponse } from './net-service.ts';
import { findServer, reachesDomainController } from './remote-server.ts';

const daySeconds = 86_400;

/** Formats a time of day as HH:MM:SS. */
function timeOfDay(atMs: number): string {
  const seconds = ((Math.floor(atMs / 1000) % daySeconds) + daySeconds) % daySeconds;
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return parts.map((part) => String(part).padStart(2, '0')).join(':');
}

const domainTime = (world: World): number => world.startsAtMs + world.now;

/** Simulates `time`, which displays or sets the server's clock. */
export const timeProgram: Program = ({ world, at, words }) => {
  const node = findNodeByName(world, at.node);
  if (node === undefined) return outputResponse([], 1);
  const typed = words.map(stripQuotes).filter((word) => !/^\/t$/i.test(word));
  const [newTime] = typed;
  if (newTime === undefined)
    return outputResponse([rawLine(timeOfDay(domainTime(world) + clockOffset(node)))]);
  const seconds = typed.length > 1 ? null : parseTimeOfDaySeconds(newTime);
  if (seconds === null) return outputResponse([messageLine('time.invalid')], 1);
  return commandResponse({
    commands: [
      { type: 'setClock', node: node.name, aheadSeconds: timeOfDayToClockOffsetSeconds(world, seconds) },
    ],
    tellsWarnings: true,
  });
};

/**
 * Simulates `net time [\\\\computer | /domain] [/set] [/y]`, which displays another computer's time. Only the
 * domain controller can be the source for `/set`.
 */
export function netTime(call: ProgramCall, words: readonly string[]): ProgramResponse {
  const { world, at } = call;
  const node = findNodeByName(world, at.node);
  const controller = domainControllerName(world);
  const args = words.map((word) => stripQuotes(word).toLowerCase());
  const host = args.find((word) => word.startsWith('\\\\'))?.slice(2);
  const sets = args.includes('/set');
  const invalidArg = args.find((word) => !/^(\\\\.+|\/set|\/y|\/yes|\/domain(:.+)?)$/.test(word));
  if (node === undefined || invalidArg !== undefined) return outputResponse([messageLine('help.netTime')], 1);
  const timeAt = (name: string, offsetMs = 0) =>
    messageLine('netTime.current', { host: name, time: timeOfDay(domainTime(world) + offsetMs) });
  const done = [blankLine, messageLine('net.done')];
  const controllerNames = [controller, qualifyName(world, controller), world.directory.controllerAddress];
  if (host !== undefined && !controllerNames.some((name) => sameName(name, host))) {
    const server = findServer(call, host);
    if (server === undefined) return netErrorResponse(53);
    return sets
      ? outputResponse([messageLine('netTime.onlyController', { controller })], 50)
      : outputResponse([timeAt(host.toUpperCase(), clockOffset(server)), ...done]);
  }
  const isReachable = canReachDomainController(world, node.id);
  if (sets)
    return commandResponse({
      commands: [
        { type: 'synchronizeClock', node: node.name, source: host === undefined ? 'domain' : 'controller' },
      ],
      opening: isReachable ? [timeAt(controller)] : [],
      getOutput: () => done,
    });
  const answers = host === undefined ? isReachable : reachesDomainController(call, host);
  return answers
    ? outputResponse([timeAt(controller), ...done])
    : netErrorResponse(host === undefined ? 1355 : 53);
}

/** Simulates `w32tm /resync`, which immediately synchronizes the clock with the domain. */
export const w32tm: Program = ({ world, at, words }) => {
  const node = findNodeByName(world, at.node);
  const [option = ''] = words.map((word) => stripQuotes(word).toLowerCase());
  if (node === undefined || !/^[-/]resync$/.test(option))
    return outputResponse([messageLine('help.w32tm')], option === '/?' ? 0 : 1);
  return commandResponse({
    commands: [{ type: 'synchronizeClock', node: node.name, source: 'domain' }],
    opening: [messageLine('w32tm.sending')],
    getOutput: () => [messageLine('w32tm.done')],
    formatError: () => [messageLine('w32tm.noData')],
  });
};
