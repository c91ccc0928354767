// Conditions on servers that are being prepared for a cluster. None of them requires a cluster.
import type { PortId } from '../core/ids.ts';
import { findCableAtPort, rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { listLiveFeedsForDevice } from '../hardware/devices.ts';
import { isBuiltInAdministrator } from '../windows/accounts.ts';
import { canReachDomainController, isWindowsResponsive, nicsReachEachOther } from '../windows/network.ts';
import { fcAndScsiPorts } from '../windows/storage.ts';
import type { ComputerNode } from '../windows/world.ts';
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

/** Whether a server has two independent paths for one purpose or, by default, for every purpose. */
export function isCabledRedundantly(world: World, node: ComputerNode, cables?: CablePurpose): boolean {
  const purposes = cables === undefined ? (Object.keys(pathNames) as CablePurpose[]) : [cables];
  return purposes.every((purpose) => countIndependentPaths(world, node, purpose) >= 2);
}

/**
 * Whether a server has addresses on two subnets, finds the domain controller, and reaches every other running
 * server with such addresses over two networks (W-28, W-40, L-46).
 */
export function isNodeNetworked(world: World, node: ComputerNode): boolean {
  const nicsOf = ({ id }: ComputerNode) => rows(world, 'nic').filter((nic) => nic.node === id);
  const countNetworksTo = (other: ComputerNode) =>
    nicsOf(node).filter((nic) => nicsOf(other).some((peer) => nicsReachEachOther(world, nic, peer))).length;
  const peers = rows(world, 'node').filter(
    (other) =>
      other.id !== node.id && isWindowsResponsive(world, other.id) && hasAddressesOnTwoSubnets(world, other),
  );
  return (
    hasAddressesOnTwoSubnets(world, node) &&
    canReachDomainController(world, node.id) &&
    peers.every((other) => countNetworksTo(other) >= 2)
  );
}

/** Whether an account other than Administrator has a password with which a service can keep logging on (F-26). */
export const hasUsableServiceAccount = (world: World): boolean =>
  rows(world, 'account').some(
    (account) =>
      !isBuiltInAdministrator(account) && account.passwordNeverExpires && !account.mustChangePassword,
  );
