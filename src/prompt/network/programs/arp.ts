import type { ComputerNode, Nic, World } from '#domain';
import { blankLine, columnar, outputResponse } from '../../responses.ts';
import { compareAddresses, isDottedQuad } from '../addresses.ts';
import { listNetworkHosts, type NetworkHost } from '../hosts.ts';
import { failWith, line, rejectArgument, serverProgram } from '../output.ts';
import { listWorkingNics } from '../reachability.ts';
import { interfaceIndex } from './route.ts';

/** Lists the hosts that answer ARP requests from an adapter, one for each address. */
function listNeighbors(world: World, node: ComputerNode, nic: Nic): readonly NetworkHost[] {
  const hosts = listNetworkHosts(world);
  const own = hosts.filter((host) => host.node?.id === node.id).map(({ address }) => address);
  return hosts
    .filter((host) => !own.includes(host.address) && host.isReachableFrom(nic))
    .filter((host, index, all) => all.findIndex(({ address }) => address === host.address) === index)
    .toSorted((one, other) => compareAddresses(one.address, other.address));
}

/** Simulates `arp`. The cache is always current: it lists every host that answers on the local subnet. */
export const arp = serverProgram('help.arp', ({ world, args }, node) => {
  const [option, ...rest] = args;
  if (option === undefined) return failWith('help.arp');
  if (/^[-/]s$/i.test(option)) return failWith('arp.noStaticEntries');
  if (!/^[-/][agd]$/i.test(option)) return rejectArgument(option, 'help.arp');
  const filterAt = rest.findIndex((arg) => /^[-/]n$/i.test(arg));
  const adapter = filterAt < 0 ? undefined : (rest[filterAt + 1] ?? '');
  const [wanted = '*'] = filterAt < 0 ? rest : rest.slice(0, filterAt);
  if (wanted !== '*' && !isDottedQuad(wanted)) return rejectArgument(wanted, 'help.arp');
  const tables = listWorkingNics(world, node)
    .filter(({ address }) => adapter === undefined || address === adapter)
    .flatMap((nic) => {
      const hosts = listNeighbors(world, node, nic).filter(({ address }) => [address, '*'].includes(wanted));
      if (hosts.length === 0) return [];
      return [
        blankLine,
        ...columnar(
          line('arp.heading', { address: nic.address, index: interfaceIndex(world, node, nic) }),
          ...hosts.map(({ address, mac }) => line('arp.entry', { address: address.padEnd(21), mac })),
        ),
      ];
    });
  if (tables.length === 0) return failWith('arp.noEntries');
  return outputResponse(/d/i.test(option) ? [] : tables);
});
