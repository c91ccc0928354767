// Conditions on servers that are being prepared for a cluster. None of them requires a cluster.
import type { DeviceId, PortId } from '../core/ids.ts';
import { findCableAtPort, rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { listLiveFeedsForDevice } from '../hardware/devices.ts';
import { isBuiltInAdministrator } from '../windows/accounts.ts';
import { canReachDomainController, isWindowsResponsive, nicsReachEachOther } from '../windows/network.ts';
import { fcAndScsiPorts } from '../windows/storage.ts';
import type { Account, ComputerNode } from '../windows/world.ts';
import { type MissingParts, missing, missingUnless } from './objectives/missing-part.ts';
import type { CablePurpose } from './predicate.ts';
import { hasAddressesOnTwoSubnets } from './step-prerequisites.ts';

/** Returns the cable kind and the far end of each of these ports that has a cable. */
function listFarEnds(world: World, ports: readonly PortId[]) {
  return ports.flatMap((id) => {
    const cable = findCableAtPort(world, id);
    const port = cable && world.entities.port[cable.from === id ? cable.to : cable.from];
    const device = port && world.entities.device[port.device];
    return cable && port && device ? [{ cableKind: cable.cableKind, port, device }] : [];
  });
}

/** Names what each cable of a purpose leads to. Cables with the same name would fail together. */
const pathNames = {
  power: (world, { device }) => listLiveFeedsForDevice(world, device),
  // The letter in a port's label identifies the array controller (L-64).
  storage: (world, node) =>
    listFarEnds(world, fcAndScsiPorts(world, node.device)).flatMap(({ device, port }) => {
      if (device.deviceKind === 'server') return [];
      return device.deviceKind === 'storageArray' ? `${device.id}/${port.label[0]}` : device.id;
    }),
  // Two servers need a crossover cable between them (W-26).
  network: (world, node) => {
    const ports = rows(world, 'nic').flatMap((nic) => (nic.node === node.id ? nic.port : []));
    return listFarEnds(world, ports).flatMap(({ device, cableKind }) => {
      if (device.deviceKind === 'server') return cableKind === 'crossover' ? 'private' : [];
      if (device.deviceKind === 'domainController') return [];
      return device.uplink ? 'public' : 'private';
    });
  },
} satisfies Record<CablePurpose, (world: World, node: ComputerNode) => readonly string[]>;

/** Counts a server's independent power feeds, networks or storage paths. The server can be turned off. */
export const countIndependentPaths = (world: World, node: ComputerNode, cables: CablePurpose): number =>
  new Set(pathNames[cables](world, node)).size;

/** Whether a server's network or storage cables leave it short of two independent paths, even with its free ports. */
export function isMiswired(world: World, id: DeviceId, cables: 'network' | 'storage'): boolean {
  const node = rows(world, 'node').find(({ device }) => device === id);
  if (node === undefined || world.entities.device[id]?.deviceKind !== 'server') return false;
  const adapters = rows(world, 'nic').flatMap((nic) => (nic.node === node.id ? nic.port : []));
  const ports = cables === 'network' ? adapters : fcAndScsiPorts(world, id);
  const cabled = listFarEnds(world, ports);
  // Two switches are two networks, although neither is the public one until its uplink is cabled.
  const switches = cabled.flatMap(({ device }) =>
    device.deviceKind === 'lanSwitch' && !device.uplink ? device.id : [],
  );
  const paths = Math.max(new Set(switches).size, countIndependentPaths(world, node, cables));
  return paths + ports.length - cabled.length < Math.min(2, ports.length);
}

const cablingCodes = { power: 'powerFeeds', network: 'networkCables', storage: 'storagePaths' } as const;

/** Lists the purposes for which a server lacks two independent paths. By default, every purpose is checked. */
export function listCablingGaps(world: World, node: ComputerNode, cables?: CablePurpose): MissingParts {
  const purposes = cables === undefined ? (Object.keys(cablingCodes) as CablePurpose[]) : [cables];
  return purposes.flatMap((purpose) =>
    missingUnless(countIndependentPaths(world, node, purpose) >= 2, cablingCodes[purpose], {
      node: node.name,
    }),
  );
}

/**
 * A server needs addresses on two subnets. It must also find the domain controller, and reach every other running
 * server with such addresses over two networks (W-28, W-40, L-46).
 */
export function listNetworkingGaps(world: World, node: ComputerNode): MissingParts {
  const params = { node: node.name };
  if (!hasAddressesOnTwoSubnets(world, node)) return missing('twoSubnets', params);
  const nicsOf = ({ id }: ComputerNode) => rows(world, 'nic').filter((nic) => nic.node === id);
  const countNetworksTo = (other: ComputerNode) =>
    nicsOf(node).filter((nic) => nicsOf(other).some((peer) => nicsReachEachOther(world, nic, peer))).length;
  const peers = rows(world, 'node').filter(
    (other) =>
      other.id !== node.id && isWindowsResponsive(world, other.id) && hasAddressesOnTwoSubnets(world, other),
  );
  return [
    ...missingUnless(canReachDomainController(world, node.id), 'noDomainController', params),
    ...peers.flatMap((peer) =>
      missingUnless(countNetworksTo(peer) >= 2, 'peerNetworks', { ...params, peer: peer.name }),
    ),
  ];
}

/** Lists the password options that would keep a service from logging on with the account (F-26). */
export const listPasswordGaps = ({
  name,
  passwordNeverExpires,
  mustChangePassword,
}: Account): MissingParts => [
  ...missingUnless(!mustChangePassword, 'mustChangePassword', { account: name }),
  ...missingUnless(passwordNeverExpires, 'passwordExpires', { account: name }),
];

/** Any account other than Administrator can be the service account. If none is usable, the last one is described. */
export function listServiceAccountGaps(world: World): MissingParts {
  const gaps = rows(world, 'account')
    .filter((account) => !isBuiltInAdministrator(account))
    .map(listPasswordGaps);
  return gaps.find(({ length }) => length === 0) ?? gaps.at(-1) ?? missing('noAccount');
}
