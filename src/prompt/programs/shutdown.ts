import type { ComputerNode, World } from '#domain';
import { findNodeByName, isBlockedByFirewall } from '#domain/selectors';
import { seconds } from '#kernel';
import { canReachServer } from '../network/hosts.ts';
import { resolveHostName } from '../network/names.ts';
import { findRespondingHost, serverSender } from '../network/reachability.ts';
import type { Program, ProgramCall, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import { commandResponse, messageLine, outputResponse, systemErrorLines } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import { findServer } from './remote-server.ts';

type ShutdownOptions = Record<'s' | 'r' | 'a' | 'f' | 'help', boolean> & {
  machine: string;
  seconds: number;
  bad: string;
};

/** The largest value that `-t` accepts. */
const MAX_DELAY_SECONDS = 600;
const DEFAULT_DELAY_SECONDS = 30;

/**
 * Simulates `shutdown -s|-r [-m \\computer] [-t seconds] [-f] [-c "comment"]`, which shuts down or restarts
 * any reachable server. As in Windows, a cluster name or address leads to the node that owns it.
 */
export const shutdown: Program = (call) => {
  const options = parseOptions(call.words, call.at.node);
  if (options.help) return outputResponse([messageLine('help.shutdown')]);
  if (options.bad !== '')
    return outputResponse(
      [messageLine('shutdown.bad', { word: options.bad }), messageLine('help.shutdown')],
      87,
    );
  if (options.a) return outputResponse([...errorLines(1116)], 1116);
  if (options.s === options.r) return outputResponse([messageLine('help.shutdown')], 87);
  const response = requestShutdown(call, options);
  if (options.seconds === 0 || response.commands === undefined) return response;
  // Windows counts down in the background. Here, the program does, so that the log has the command at its real time.
  const timeoutMs = seconds(options.seconds);
  return {
    opening: [messageLine('shutdown.countdown', { seconds: options.seconds })],
    waitFor: { timeoutMs, done: ({ now }) => now >= call.world.now + timeoutMs, isSleep: true },
    resume: (world) => requestShutdown({ ...call, world }, options),
  };
};

function requestShutdown(call: ProgramCall, options: ShutdownOptions): ProgramResponse {
  const { world, at } = call;
  const from = findNodeByName(world, at.node);
  if (from === undefined) return targetError(options.machine, 53);
  const target = findNodeByName(world, options.machine) ?? findServer(call, options.machine);
  if (target === undefined) return shutDownOtherHost(world, from, options);
  if (
    !canReachServer(world, from, target) ||
    isBlockedByFirewall(world.surroundings, 'rpc', from.id, target.id)
  )
    return targetError(options.machine, 53);
  return commandResponse({
    commands: [{ type: options.r ? 'restartComputer' : 'shutDownComputer', node: target.name }],
    opening: [
      messageLine(options.r ? 'shutdown.restarting' : 'shutdown.shuttingDown', { name: target.name }),
    ],
  });
}

const errorLines = (code: Parameters<typeof systemErrorLines>[0]): readonly PromptOutputItem[] =>
  systemErrorLines(code).slice(1);

const targetError = (name: string, code: 5 | 53): ProgramResponse =>
  outputResponse([messageLine('shutdown.target', { name }), ...errorLines(code)], code);

/** Handles a computer outside the rack room. Only a retired mail server accepts the request (I-41). */
function shutDownOtherHost(
  world: World,
  from: ComputerNode,
  { machine, r }: ShutdownOptions,
): ProgramResponse {
  const address = resolveHostName(world, serverSender(from), machine);
  const host = findRespondingHost(world, serverSender(from), address ?? '', 'rpc');
  if (host === undefined) return targetError(machine, 53);
  if (host.isOldServer !== true) return targetError(machine, 5);
  const name = `${host.name} (${host.address})`;
  // After a restart, the server still has the address, so nothing changes.
  if (r) return outputResponse([messageLine('shutdown.restarting', { name })]);
  return commandResponse({
    commands: [{ type: 'shutDownOldServer', node: from.name, address: host.address }],
    getOutput: () => [messageLine('shutdown.shuttingDown', { name })],
  });
}

function parseOptions(words: readonly string[], local: string): ShutdownOptions {
  const options: ShutdownOptions = {
    s: false,
    r: false,
    a: false,
    f: false,
    help: false,
    machine: local,
    seconds: DEFAULT_DELAY_SECONDS,
    bad: '',
  };
  const rest = words.map(stripQuotes);
  if (rest.length === 0) options.help = true;
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const option = /^[-/]([a-z?])$/i.exec(word)?.[1]?.toLowerCase();
    if (option === 's' || option === 'r' || option === 'a' || option === 'f') options[option] = true;
    else if (option === '?') options.help = true;
    else if (option === 'm' && /^\\\\[^\\]+$/.test(rest[0] ?? ''))
      options.machine = (rest.shift() ?? '').slice(2);
    else if (option === 't' && /^\d{1,3}$/.test(rest[0] ?? '') && Number(rest[0]) <= MAX_DELAY_SECONDS)
      options.seconds = Number(rest.shift());
    else options.bad = word;
  }
  return options;
}
