import type { PortId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { getPortSegmentId, portLinkState } from '../hardware/devices.ts';
import type { Nic } from './world.ts';

/** Returns all of a connection's IP addresses, with the primary address first. */
export const nicAddresses = ({ address, moreAddresses = [] }: Nic): readonly string[] => [
  address,
  ...moreAddresses.map((more) => more.address),
];

/** Returns the connection's LAN port, or all member ports if it is a team (W-36). */
export const portsOfNic = ({ port, team = [port] }: Nic): readonly PortId[] => team;

/** Returns the port that carries a connection's traffic. For a team, this is the first port with a link. */
export function activeNicPort(world: World, nic: Nic): PortId {
  return nic.team?.find((port) => portLinkState(world, port) === 'up') ?? nic.port;
}

/** Returns the LAN segment that a connection is on, or null if it has no link. */
export function getNicSegmentId(world: World, nic: Nic): string | null {
  return getPortSegmentId(world, activeNicPort(world, nic));
}

/** Finds the teamed connection that includes the port. */
export function findTeamByPort(world: World, port: PortId): Nic | undefined {
  return rows(world, 'nic').find(({ team }) => team?.includes(port) === true);
}
