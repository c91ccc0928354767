import type { ComputerNode, World } from '#domain';
import {
  clockOffset,
  findControllerByName,
  findNodeByName,
  getControllerName,
  listDomainControllers,
  parseTimeOfDaySeconds,
  sameName,
  timeOfDayToClockOffsetSeconds,
} from '#domain/selectors';
import {
  findControllerByAddress,
  getControllerHostName,
  listControllerNames,
  locateController,
} from '../network/domain-controller.ts';
import type { Program, ProgramCall, ProgramResponse } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  rawLine,
  systemLine,
} from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { netErrorResponse } from './net-service.ts';
import { findRespondingController, findServer } from './remote-server.ts';
import { notSimulatedResponse } from './switch-table.ts';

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
 * Simulates `net time [\\\\computer | /domain] [/set] [/y]`, which displays another computer's time. Only a
 * domain controller can be the source for `/set`.
 */
export function netTime(call: ProgramCall, words: readonly string[]): ProgramResponse {
  const { world, at } = call;
  const node = findNodeByName(world, at.node);
  const args = words.map((word) => stripQuotes(word).toLowerCase());
  const host = args.find((word) => word.startsWith('\\\\'))?.slice(2);
  const sets = args.includes('/set');
  const invalidArg = args.find((word) => !/^(\\\\.+|\/set|\/y|\/yes|\/domain(:.+)?)$/.test(word));
  if (node === undefined || invalidArg !== undefined) return outputResponse([messageLine('help.netTime')], 1);
  const domain = args.find((word) => word.startsWith('/domain:'))?.slice('/domain:'.length);
  const { domain: dnsName, netbiosName } = world.directory;
  if (domain !== undefined && ![dnsName, netbiosName].some((name) => sameName(name, domain)))
    return netErrorResponse(1355);
  const timeAt = (name: string, offsetMs = 0) =>
    messageLine('netTime.current', { host: name, time: timeOfDay(domainTime(world) + offsetMs) });
  const done = [blankLine, messageLine('net.done')];
  if (
    host !== undefined &&
    (findControllerByName(world, host) ?? findControllerByAddress(world, host)) === undefined
  ) {
    const server = findServer(call, host, 'names');
    if (server === undefined) return netErrorResponse(53);
    return sets
      ? outputResponse(
          [messageLine('netTime.onlyController', { controller: listControllerNames(world)[0] ?? '' })],
          50,
        )
      : outputResponse([timeAt(host.toUpperCase(), clockOffset(server)), ...done]);
  }
  const source = host === undefined ? locateController(world, node) : findRespondingController(call, host);
  if (source === undefined && host !== undefined) return netErrorResponse(53);
  const current = source === undefined ? [] : [timeAt(getControllerName(world, source))];
  if (sets)
    return commandResponse({
      commands: [
        { type: 'synchronizeClock', node: node.name, source: host === undefined ? 'domain' : 'controller' },
      ],
      opening: current,
      getOutput: () => done,
    });
  return source === undefined ? netErrorResponse(1355) : outputResponse([...current, ...done]);
}

/** Lists each domain controller and whether it answers time requests. */
function monitorControllers(call: ProgramCall, node: ComputerNode): ProgramResponse {
  const { world } = call;
  if (locateController(world, node) === undefined) return netErrorResponse(1355);
  return outputResponse(
    listDomainControllers(world).map((controller) => {
      const { address } = controller;
      const answers = findRespondingController(call, address) !== undefined;
      const name = getControllerHostName(world, controller);
      return systemLine(answers ? 'w32tm.answers' : 'w32tm.timedOut', { name, address });
    }),
  );
}

/** Simulates `w32tm /resync [/computer:name]`, which synchronizes a clock with the domain, and `w32tm /monitor`. */
export const w32tm: Program = (call) => {
  const { world, at, words } = call;
  const local = findNodeByName(world, at.node);
  const [option = '', ...others] = words.map((word) => stripQuotes(word).toLowerCase());
  if (local !== undefined && /^[-/]monitor$/.test(option))
    return others[0] === undefined
      ? monitorControllers(call, local)
      : notSimulatedResponse('w32tm', `/monitor ${others[0]}`);
  const isValid = others.every((word) => /^[-/](computer:.+|nowait|rediscover|soft)$/.test(word));
  if (!/^[-/]resync$/.test(option) || !isValid)
    return outputResponse([messageLine('help.w32tm')], option === '/?' ? 0 : 1);
  const computer = others.flatMap((word) => /^[-/]computer:(?:\\\\)?(.+)$/.exec(word)?.[1] ?? [])[0];
  const node = findServer(call, computer);
  if (node === undefined) return outputResponse([messageLine('error.e1722')], 1722);
  return commandResponse({
    commands: [{ type: 'synchronizeClock', node: node.name, source: 'domain' }],
    opening: [messageLine('w32tm.sending')],
    getOutput: () => [messageLine('w32tm.done')],
    formatError: () => [messageLine('w32tm.noData')],
  });
};
