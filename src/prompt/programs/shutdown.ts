import { findNodeByName } from '#domain';
import { canReachServer } from '../network/hosts.ts';
import type { Program, PromptOutputItem } from '../prompt-types.ts';
import { blankLine, commandResponse, messageLine, outputResponse, systemErrorLines } from '../responses.ts';
import { stripQuotes } from '../tokens.ts';

type ShutdownOptions = Record<'s' | 'r' | 'a' | 'f' | 'help', boolean> & {
  machine: string;
  seconds: number;
  bad: string;
};

/** The largest value that `-t` accepts. */
const MAX_DELAY_SECONDS = 600;

/**
 * Simulates `shutdown -s|-r [-m \\computer] [-t seconds] [-f] [-c "comment"]`, which shuts down or restarts
 * any reachable server.
 */
export const shutdown: Program = ({ world, at, words }) => {
  const options = parseOptions(words, at.node);
  if (options.help) return outputResponse([messageLine('help.shutdown')]);
  if (options.bad !== '')
    return outputResponse(
      [messageLine('shutdown.bad', { word: options.bad }), messageLine('help.shutdown')],
      87,
    );
  if (options.a) return outputResponse([...errorLines(1116)], 1116);
  if (options.s === options.r) return outputResponse([messageLine('help.shutdown')], 87);
  const from = findNodeByName(world, at.node);
  const target = findNodeByName(world, options.machine);
  if (from === undefined || target === undefined || !canReachServer(world, from, target))
    return outputResponse([messageLine('shutdown.target', { name: options.machine }), ...errorLines(53)], 53);
  return commandResponse({
    commands: [{ type: options.r ? 'restartComputer' : 'shutDownComputer', node: target.name }],
    opening: [
      messageLine(options.r ? 'shutdown.restarting' : 'shutdown.shuttingDown', { name: target.name }),
      ...(options.seconds > 0 ? [blankLine, messageLine('shutdown.noDelay')] : []),
    ],
  });
};

const errorLines = (code: Parameters<typeof systemErrorLines>[0]): readonly PromptOutputItem[] =>
  systemErrorLines(code).slice(1);

function parseOptions(words: readonly string[], local: string): ShutdownOptions {
  const options: ShutdownOptions = {
    s: false,
    r: false,
    a: false,
    f: false,
    help: false,
    machine: local,
    seconds: 0,
    bad: '',
  };
  const rest = words.map(stripQuotes);
  if (rest.length === 0) options.help = true;
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const option = /^[-/]([a-z?])$/i.exec(word)?.[1]?.toLowerCase();
    if (option === 's' || option === 'r' || option === 'a' || option === 'f') options[option] = true;
    else if (option === '?') options.help = true;
    else if (option === 'c' && rest.length > 0) rest.shift();
    else if (option === 'd' && rest.length > 0) rest.shift();
    else if (option === 'm' && /^\\\\[^\\]+$/.test(rest[0] ?? ''))
      options.machine = (rest.shift() ?? '').slice(2);
    else if (option === 't' && /^\d{1,3}$/.test(rest[0] ?? '') && Number(rest[0]) <= MAX_DELAY_SECONDS)
      options.seconds = Number(rest.shift());
    else options.bad = word;
  }
  return options;
}
