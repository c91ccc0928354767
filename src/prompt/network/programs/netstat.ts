import type { ClientKind, ComputerNode, World } from '#domain';
import { getEvsIpAddress, listRespondingControllers, rows, runningProcesses } from '#domain/selectors';
import { blankLine, columnar, outputResponse, rawLine } from '../../responses.ts';
import { ANY_ADDRESS, compareAddresses } from '../addresses.ts';
import { findMailSymptom, listClientKindsInUse, listMailboxes, SAMPLE_MAILBOXES } from '../mailboxes.ts';
import { findNameOfAddress, hasWorkingDns } from '../names.ts';
import { failWith, line, rejectArgument, serverProgram } from '../output.ts';
import { type Listener, listListeners, STORE_RPC_PORT } from '../ports.ts';
import { primaryAddress, serverSender, workstationAddress } from '../reachability.ts';
import { route } from './route.ts';

/** A row of the table: a listener, or an established connection if it has a peer. */
interface Socket extends Pick<Listener, 'transport' | 'address' | 'port' | 'image'> {
  readonly peer?: { readonly address: string; readonly port: number };
}

/** The names in the Windows `services` file. */
const serviceNames: Readonly<Record<number, string>> = {
  25: 'smtp',
  80: 'http',
  102: 'iso-tsap',
  110: 'pop3',
  135: 'epmap',
  137: 'netbios-ns',
  138: 'netbios-dgm',
  139: 'netbios-ssn',
  143: 'imap',
  389: 'ldap',
  443: 'https',
  445: 'microsoft-ds',
};

/** The first port that Windows assigns to outgoing connections. */
const FIRST_DYNAMIC_PORT = 1025;
const directoryPorts = [389, 3268];
const isOutlook = (client: ClientKind): boolean => client === 'outlook' || client === 'outlookCached';

/** Lists the lasting connections: Exchange to Active Directory, and a sample of the Outlook sessions. */
function listConnections(world: World, node: ComputerNode): readonly Socket[] {
  const hasAttendant = runningProcesses(world, node).some(({ image }) => image === 'mad.exe');
  const hosted = rows(world, 'evs').find(({ group }) => world.entities.group[group]?.owner === node.id);
  const [controller] = hasAttendant ? listRespondingControllers(world, hosted, node.id) : [];
  const directory =
    controller === undefined ? [] : directoryPorts.map((port) => ({ address: controller.address, port }));
  const mailboxes = listClientKindsInUse(world).some(isOutlook) ? listMailboxes(world, SAMPLE_MAILBOXES) : [];
  return [
    ...directory.map(
      (peer, index): Socket => ({
        transport: 'TCP',
        address: primaryAddress(world, serverSender(node)),
        port: FIRST_DYNAMIC_PORT + 100 + index,
        image: 'mad.exe',
        peer,
      }),
    ),
    ...mailboxes
      .filter(({ evs }) => world.entities.group[evs.group]?.owner === node.id)
      // Existing sessions continue while new logons fail (O-53).
      .filter((mailbox) => [null, 'logonFailed'].includes(findMailSymptom(world, mailbox, 'outlook')))
      .map(
        ({ evs, user }): Socket => ({
          transport: 'TCP',
          address: getEvsIpAddress(world, evs),
          port: STORE_RPC_PORT,
          image: 'store.exe',
          peer: {
            address: workstationAddress(world, user),
            port: FIRST_DYNAMIC_PORT + ((user * 37) % 3_900),
          },
        }),
      ),
  ];
}

const compareSockets = (one: Socket, other: Socket): number =>
  Number(one.transport === 'UDP') - Number(other.transport === 'UDP') ||
  compareAddresses(one.address, other.address) ||
  one.port - other.port;

function formatSockets(world: World, node: ComputerNode, sockets: readonly Socket[], flags: string) {
  const processes = runningProcesses(world, node);
  const hasDns = hasWorkingDns(world, serverSender(node));
  const endpoint = (address: string, port: number, isLocal: boolean): string => {
    if (flags.includes('n')) return `${address}:${port}`;
    const remote = hasDns ? findNameOfAddress(world, address) : undefined;
    return `${isLocal ? node.name.toLowerCase() : (remote ?? address)}:${serviceNames[port] ?? port}`;
  };
  return sockets.flatMap(({ transport, address, port, image, peer }) => {
    const isUdp = transport === 'UDP';
    const remote = isUdp
      ? '*:*'
      : endpoint(peer?.address ?? ANY_ADDRESS, peer?.port ?? 0, peer === undefined);
    const state = peer === undefined ? 'LISTENING' : 'ESTABLISHED';
    const pid = /[ob]/.test(flags) ? (processes.find((one) => one.image === image)?.pid ?? 0) : '';
    const addresses = `${endpoint(address, port, true).padEnd(22)} ${remote.padEnd(22)}`;
    const row = `  ${transport}    ${addresses} ${(isUdp ? '' : state).padEnd(15)} ${pid}`.trimEnd();
    return [rawLine(row), ...(flags.includes('b') ? [rawLine(`  [${image}]`)] : [])];
  });
}

/** Simulates `netstat [-a] [-b] [-n] [-o] [-p protocol] [-r]`. Switches can be combined, as in `-ano`. */
export const netstat = serverProgram('help.netstat', (call, node) => {
  const { world, args } = call;
  const isProtocol = (arg: string, index: number) =>
    /^(tcp|udp)$/i.test(arg) && /p$/i.test(args[index - 1] ?? '');
  const switches = args.filter((arg, index) => !isProtocol(arg, index));
  const invalid = switches.find((arg) => !/^[-/][abenoprs]+$/i.test(arg));
  if (invalid !== undefined) return rejectArgument(invalid, 'help.netstat');
  const flags = switches.join('').toLowerCase();
  const transport = args.find(isProtocol)?.toUpperCase();
  if (flags.includes('p') && transport === undefined) return rejectArgument('-p', 'help.netstat');
  if (/[es]/.test(flags)) return failWith('netstat.noStatistics');
  if (flags.includes('r')) return route({ ...call, words: ['print'] });
  const sockets = [
    ...(flags.includes('a') ? listListeners(world, node) : []),
    ...listConnections(world, node),
  ]
    .filter((socket) => transport === undefined || socket.transport === transport)
    .toSorted(compareSockets);
  return outputResponse([
    blankLine,
    line('netstat.heading'),
    blankLine,
    ...columnar(
      line(/[ob]/.test(flags) ? 'netstat.columnsWithPid' : 'netstat.columns'),
      ...formatSockets(world, node, sockets, flags),
    ),
  ]);
});
