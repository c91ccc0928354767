import { deviceId, type NodeId, nicId, nodeId, type PortId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { Device } from '../hardware/world.ts';
import type { ComputerNode, Nic, WindowsComponent, WindowsEdition } from './world.ts';

/** The initial configuration of a Windows computer. */
export interface InitialComputerConfig {
  readonly name: string;
  /** The name of the server device on which it runs. */
  readonly device: string;
  /** `none` if Windows is not installed yet. */
  readonly edition: WindowsEdition | 'none';
  readonly windowsComponents: readonly WindowsComponent[];
  /** How far the clock is ahead of domain time (negative if behind). Defaults to 0. */
  readonly clockOffsetMs?: number;
  /** True if the computer has not joined a domain. */
  readonly outsideDomain?: boolean;
}

/**
 * Returns the default settings for a newly detected adapter. The connection uses DHCP but gets no address,
 * because the simulation has no DHCP server (W-29).
 */
export function defaultConnectionSettings(index: number): Omit<Nic, 'id' | 'node' | 'port'> {
  const name = index === 0 ? 'Local Area Connection' : `Local Area Connection ${index + 1}`;
  return { name, address: '', mask: '', gateway: '', dns: [], registerInDns: true, netbios: true };
}

/** Adds a connection with default settings for a network adapter. */
export function addNic(tx: Tx, computer: string, port: PortId): void {
  const node = nodeId(computer);
  const usedNames = rows(tx.world, 'nic').flatMap((nic) => (nic.node === node ? [nic.name] : []));
  let index = 0;
  while (usedNames.includes(defaultConnectionSettings(index).name)) index += 1;
  tx.put('nic', nicId(port), { id: nicId(port), node, port, ...defaultConnectionSettings(index) });
}

/** Creates an unconfigured connection for each adapter, as after a clean installation. */
export function createDefaultConnections(tx: Tx, node: NodeId, device: Device): void {
  const lanPorts = device.ports.filter((port) => tx.get('port', port).portKind === 'rj45');
  for (const [index, port] of lanPorts.entries())
    tx.put('nic', nicId(port), { id: nicId(port), node, port, ...defaultConnectionSettings(index) });
}

/** Default fields for a computer without cluster membership or Exchange. */
const cleanInstallDefaults = {
  clusterMember: false,
  nodeNumber: null,
  paused: false,
  serviceAutomatic: true,
  startMode: 'normal',
  servicePasswordStale: false,
  staleConfiguration: false,
  exchange: null,
} as const satisfies Partial<ComputerNode>;

/** Erases all software and settings when Setup formats the system drive. Backups are preserved. */
export function wipeComputer(
  tx: Tx,
  { id, device, name, backups, clockOffsetMs, localDrives }: ComputerNode,
): void {
  tx.put('node', id, {
    id,
    name,
    device,
    edition: 'none',
    domain: null,
    ...cleanInstallDefaults,
    windowsComponents: [],
    ...(localDrives === undefined ? {} : { localDrives }),
    ...(backups === undefined ? {} : { backups }),
    ...(clockOffsetMs === undefined ? {} : { clockOffsetMs }),
  });
  createDefaultConnections(tx, id, tx.get('device', device));
}

/** Adds a nonclustered Windows computer, with one connection for each network adapter. */
export function addComputer(
  tx: Tx,
  computer: Omit<InitialComputerConfig, 'outsideDomain'> & { readonly domain: string | null },
): void {
  const id = nodeId(computer.name);
  const device = tx.get('device', deviceId(computer.device));
  tx.put('node', id, {
    id,
    name: computer.name,
    device: device.id,
    edition: computer.edition,
    domain: computer.domain,
    ...cleanInstallDefaults,
    windowsComponents: computer.windowsComponents,
    ...(computer.clockOffsetMs === undefined ? {} : { clockOffsetMs: computer.clockOffsetMs }),
  });
  createDefaultConnections(tx, id, device);
}
