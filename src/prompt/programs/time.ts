import {
  clockOffset,
  findNodeByName,
  parseTimeOfDaySeconds,
  timeOfDayToClockOffsetSeconds,
  type World,
} from '#domain';
import type { Program, ProgramCall, ProgramResponse } from '../prompt-types.ts';
import { blankLine, commandResponse, messageLine, outputResponse, rawLine } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { netErrorResponse } from './net-service.ts';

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
 * Simulates `net time [\\computer | /domain] [/set] [/y]`, which displays the domain controller's time or
 * synchronizes with it.
 */
export function netTime({ world, at }: ProgramCall, words: readonly string[]): ProgramResponse {
  const node = findNodeByName(world, at.node);
  const controller = world.entities.device[world.directory.controller]?.name ?? '';
  const args = words.map((word) => stripQuotes(word).toLowerCase());
  const host = args.find((word) => word.startsWith('\\\\'))?.slice(2);
  const sets = args.includes('/set');
  const invalidArg = args.find((word) => !/^(\\\\.+|\/set|\/y|\/yes|\/domain(:.+)?)$/.test(word));
  if (node === undefined || invalidArg !== undefined) return outputResponse([messageLine('help.netTime')], 1);
  if (host !== undefined && host !== controller.toLowerCase() && host !== world.directory.controllerAddress)
    return netErrorResponse(53);
  const current = messageLine('netTime.current', { host: controller, time: timeOfDay(domainTime(world)) });
  if (!sets) return outputResponse([current, blankLine, messageLine('net.done')]);
  return commandResponse({
    commands: [
      { type: 'synchronizeClock', node: node.name, source: host === undefined ? 'domain' : 'controller' },
    ],
    opening: [current],
    getOutput: () => [blankLine, messageLine('net.done')],
  });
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
