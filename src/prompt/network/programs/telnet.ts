import type { World } from '#domain';
import type { InteractiveProgram, ProgramResponse } from '../../prompt-types.ts';
import { blankLine, outputResponse, rawLine } from '../../responses.ts';
import { stripQuotes } from '../../tokens.ts';
import { resolveHostName } from '../names.ts';
import { failWith, line, networkProgram, rejectArgument } from '../output.ts';
import { connectTcp, portByProtocol } from '../ports.ts';
import { greetings, type ProtocolReply } from '../protocols.ts';
import type { Sender } from '../reachability.ts';

const TELNET_PORT = 23;
const portsByName = new Map(Object.entries({ ...portByProtocol, imap: portByProtocol.imap4, https: 443 }));

/** The remote end of a session, and the computer that answered when the session was opened. */
interface Peer {
  readonly from: Sender;
  readonly address: string;
  readonly port: number;
  readonly server: string;
}

/** Prints the server's reply, and keeps the session open if the server expects more. */
function printReply(peer: Peer, { lines, next }: ProtocolReply): ProgramResponse {
  const output = lines.map(rawLine);
  if (next === undefined) return outputResponse([...output, blankLine, line('telnet.closed')]);
  const interactive: InteractiveProgram = {
    prompt: '',
    readLine: ({ world, rest }) => {
      // A failover or a stopped service breaks the connection, even if another server now has the address.
      const connection = connectTcp(world, peer.from, peer.address, peer.port);
      if (connection?.host.name !== peer.server) return failWith('telnet.closed');
      if (connection.listener.isHung === true) return failWith('telnet.noResponse');
      return printReply(peer, next({ world, from: peer.from, ...connection }, rest));
    },
  };
  return { output, interactive };
}

function open(world: World, from: Sender, args: readonly string[]): ProgramResponse {
  const [host = '', service = String(TELNET_PORT), extra] = args;
  const port = portsByName.get(service.toLowerCase()) ?? (/^\d+$/.test(service) ? Number(service) : 0);
  if (/^[-/]/.test(host)) return rejectArgument(host, 'help.telnet');
  if (extra !== undefined || port < 1 || port > 65_535)
    return rejectArgument(extra ?? service, 'help.telnet');
  const address = resolveHostName(world, from, host);
  const connection = address === null ? null : connectTcp(world, from, address, port);
  if (address === null || connection === null) return failWith('telnet.failed', { host, port });
  const { protocol, isHung } = connection.listener;
  const connected = line('telnet.connected', { host, port });
  // A web server waits for the client's request, so a hang shows only after the user has typed one.
  if (isHung === true && protocol !== 'http')
    return outputResponse([connected, line('telnet.noResponse')], 1);
  // A service with a binary protocol closes the connection when it receives text.
  const greeting: ProtocolReply =
    protocol === undefined
      ? { lines: [], next: () => ({ lines: [] }) }
      : greetings[protocol]({ world, from, ...connection });
  const response = printReply({ from, address, port, server: connection.host.name }, greeting);
  return { ...response, output: [connected, ...(response.output ?? [])] };
}

function commandMode(from: Sender): InteractiveProgram {
  return {
    prompt: 'Telnet> ',
    readLine: ({ world, words }) => {
      const [verb = '', ...args] = words.map(stripQuotes);
      if (/^q(uit)?$/i.test(verb)) return {};
      const needsHelp = verb !== '' && !/^(un)?set$/i.test(verb);
      const response =
        /^o(pen)?$/i.test(verb) && args.length > 0
          ? open(world, from, args)
          : outputResponse(needsHelp ? [line('help.telnet')] : []);
      return { interactive: commandMode(from), ...response };
    },
  };
}

/** Simulates `telnet [host [port]]`. */
export const telnet = networkProgram('help.telnet', ({ world, from, args }) =>
  args.length === 0
    ? { output: [line('telnet.welcome')], interactive: commandMode(from) }
    : open(world, from, args),
);
