import type { ComputerNode, Nic, PortId, World } from '#domain';
import { findConflictingNic, nicHasLink, nicsOf, portsOfNic } from '#domain/selectors';

/** A connection's status. `conflict` means that Windows disabled its duplicate IP address (V-54). */
export type ConnectionStatus = 'connected' | 'disabled' | 'unplugged' | 'conflict';

/** A row in the Network Connections folder. */
export interface ConnectionRow {
  readonly nic: Nic;
  /** The LAN port's name, such as `nic1`, which commands use to identify the connection. */
  readonly adapter: string;
  readonly status: ConnectionStatus;
  /** The rear-panel label of the port or teamed ports, so that the user can find the hardware. */
  readonly portLabel: string;
  /** Whether the connection is an adapter team (W-36). */
  readonly isTeam: boolean;
}

/** Lists a server's connections in port order. */
export function connectionRows(world: World, node: ComputerNode): readonly ConnectionRow[] {
  return nicsOf(world, node).map((nic) => ({
    nic,
    adapter: getPortNameFromId(nic.port),
    status: statusOf(world, nic),
    portLabel: portsOfNic(nic)
      .map((port) => world.entities.port[port]?.label ?? getPortNameFromId(port))
      .join(' + '),
    isTeam: nic.team !== undefined,
  }));
}

/** Counts the connections that have a link. */
export function countLinkedConnections(rows: readonly ConnectionRow[]): number {
  return rows.filter((row) => row.status === 'connected' || row.status === 'conflict').length;
}

function statusOf(world: World, nic: Nic): ConnectionStatus {
  if (nic.disabled === true) return 'disabled';
  if (!nicHasLink(world, nic)) return 'unplugged';
  return findConflictingNic(world, nic) === null ? 'connected' : 'conflict';
}

/** Extracts the port name from a port ID, such as `nic1` from `NODE1/nic1`. */
export function getPortNameFromId(port: PortId): string {
  return port.slice(port.indexOf('/') + 1);
}
