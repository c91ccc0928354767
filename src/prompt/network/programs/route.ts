import type { ComputerNode, Nic, World } from '#domain';
import { networkAddress, nicsOf } from '#domain/selectors';
import { createWildcardTest } from '../../files/paths.ts';
import { columnar, outputResponse, rawLine } from '../../responses.ts';
import { ANY_ADDRESS, clusterAddressesOn, compareAddresses, LOOPBACK_ADDRESS } from '../addresses.ts';
import { macAddressOf } from '../hosts.ts';
import { failWith, line, rejectArgument, serverProgram } from '../output.ts';
import { listWorkingNics } from '../reachability.ts';

type Route = readonly [destination: string, mask: string, gateway: string, via: string, metric: number];

const HOST_MASK = '255.255.255.255';
/** The automatic metric of a gigabit adapter. */
const METRIC = 10;
const rule = rawLine('='.repeat(75));

/** Returns the interface index that `route` and `arp` show for an adapter. */
export function interfaceIndex(world: World, node: ComputerNode, nic: Nic): string {
  return `0x${(0x1_00_03 + nicsOf(world, node).indexOf(nic)).toString(16)}`;
}

function routesOf(world: World, node: ComputerNode, nic: Nic): readonly Route[] {
  const { address, gateway, moreAddresses = [] } = nic;
  const bound = [nic, ...moreAddresses, ...clusterAddressesOn(world, node).filter((one) => one.nic === nic)];
  return [
    ...(gateway === '' ? [] : [[ANY_ADDRESS, ANY_ADDRESS, gateway, address, METRIC] as const]),
    ...bound.flatMap((one): readonly Route[] => [
      [networkAddress(one.address, one.mask), one.mask, address, address, METRIC],
      [one.address, HOST_MASK, LOOPBACK_ADDRESS, LOOPBACK_ADDRESS, METRIC],
    ]),
    ['224.0.0.0', '240.0.0.0', address, address, METRIC],
    [HOST_MASK, HOST_MASK, address, address, 1],
  ];
}

const formatRoute = ([destination, mask, gateway, via, metric]: Route): string =>
  `${destination.padStart(17)}${mask.padStart(17)}${gateway.padStart(17)}${via.padStart(17)}${String(metric).padStart(7)}`;

/** Simulates `route print [destination]`. The table follows from the connections, so it cannot be edited. */
export const route = serverProgram('help.route', ({ world, args }, node) => {
  const [verb, pattern = '*', extra] = args.filter((arg) => !/^-p$/i.test(arg));
  if (verb === undefined) return failWith('help.route');
  if (/^(add|delete|change|-f)$/i.test(verb)) return failWith('route.readOnly');
  if (!/^print$/i.test(verb)) return rejectArgument(verb, 'help.route');
  if (extra !== undefined || !/^[\d.*?]{1,15}$/.test(pattern))
    return rejectArgument(extra ?? pattern, 'help.route');
  const nics = listWorkingNics(world, node);
  const loopback: Route = ['127.0.0.0', '255.0.0.0', LOOPBACK_ADDRESS, LOOPBACK_ADDRESS, 1];
  const routes = [loopback, ...nics.flatMap((nic) => routesOf(world, node, nic))]
    .filter(([destination]) => createWildcardTest(pattern)(destination))
    .toSorted(([one], [other]) => compareAddresses(one, other));
  const gateway = nics.find((nic) => nic.gateway !== '')?.gateway;
  const table = columnar(
    line('route.heading'),
    rule,
    line('route.interfaces'),
    rawLine('0x1 ........................... MS TCP Loopback interface'),
    ...nics.map((nic) =>
      rawLine(
        `${interfaceIndex(world, node, nic)} ...${macAddressOf(world, nic).replaceAll('-', ' ')} ...... ${nic.name}`,
      ),
    ),
    rule,
    line('route.active'),
    ...[...new Set(routes.map(formatRoute))].map(rawLine),
    ...(gateway === undefined ? [] : [line('route.defaultGateway', { address: gateway.padStart(17) })]),
    rule,
    line('route.persistent'),
  );
  return outputResponse(table);
});
