import type { PromptOutputItem } from '../../prompt-types.ts';
import { blankLine, outputResponse, rawLine } from '../../responses.ts';
import { isDottedQuad } from '../addresses.ts';
import { findNameOfAddress, hasWorkingDns, qualifyName, resolveHostName } from '../names.ts';
import { failWith, line, networkProgram, rejectArgument } from '../output.ts';
import { findNextHop, findRespondingHost, sendEchoRequest } from '../reachability.ts';

const DEFAULT_MAX_HOPS = 30;
const HIGHEST_TTL = 255;

interface TraceOptions {
  readonly host: string;
  readonly maxHops: number;
  readonly resolvesNames: boolean;
}

/** Returns the options, or the argument that is invalid. */
function parseOptions(args: readonly string[]): TraceOptions | string {
  let options: TraceOptions = { host: '', maxHops: DEFAULT_MAX_HOPS, resolvesNames: true };
  for (let index = 0; index < args.length; index += 1) {
    const arg = args[index] ?? '';
    if (/^[-/]d$/i.test(arg)) options = { ...options, resolvesNames: false };
    else if (/^[-/][hw]$/i.test(arg)) {
      index += 1;
      const value = Number(args[index]);
      if (!Number.isInteger(value) || value < 1) return arg;
      if (/h/i.test(arg)) options = { ...options, maxHops: Math.min(value, HIGHEST_TTL) };
    } else if (/^[-/]/.test(arg) || options.host !== '') return arg;
    else options = { ...options, host: arg };
  }
  return options;
}

/** Simulates `tracert`. No network exists beyond the gateway, so a route has at most one working hop. */
export const tracert = networkProgram('help.tracert', ({ world, from, args }) => {
  const options = parseOptions(args);
  if (typeof options === 'string') return rejectArgument(options, 'help.tracert');
  const { host, maxHops, resolvesNames } = options;
  if (host === '') return failWith('help.tracert');
  const address = resolveHostName(world, from, host);
  if (address === null) return failWith('tracert.noHost', { host });
  const describe = (hop: string): string => {
    const name = resolvesNames && hasWorkingDns(world, from) ? findNameOfAddress(world, hop) : undefined;
    return name === undefined ? hop : `${name} [${hop}]`;
  };
  const reply = (hop: string) => rawLine(`  1    <1 ms    <1 ms    <1 ms  ${describe(hop)}`);
  const echo = sendEchoRequest(world, from, address);
  const nextHop = findNextHop(world, from, address);
  const isRouted = nextHop !== null && findRespondingHost(world, from, nextHop)?.kind === 'gateway';
  const hopsByResult: Readonly<Record<typeof echo, readonly PromptOutputItem[]>> = {
    replies: [reply(address)],
    unreachable: [line('tracert.unreachable')],
    timedOut: Array.from({ length: maxHops }, (_, index) =>
      index === 0 && isRouted
        ? reply(nextHop)
        : line('tracert.timedOut', { hop: String(index + 1).padStart(3) }),
    ),
  };
  const target = isDottedQuad(host) ? describe(address) : `${qualifyName(world, host)} [${address}]`;
  return outputResponse(
    [
      blankLine,
      line('tracert.heading', { target, hops: maxHops }),
      blankLine,
      ...hopsByResult[echo],
      blankLine,
      line('tracert.complete'),
    ],
    echo === 'replies' ? 0 : 1,
  );
});
