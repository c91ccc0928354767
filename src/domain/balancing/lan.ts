import { hours, minutes, type QueuedEvent } from '#kernel';
import { networkAddress } from '../core/addresses.ts';
import type { NodeId } from '../core/ids.ts';
import { areSeparated, type BrowserLocation, browserLocations } from '../core/network-environment.ts';
import { rows, sameName } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import type { NlbCluster, NlbMode } from './world.ts';

/** How long clients in the subnet and the router keep an ARP entry (J-10) [SIM]. */
const arpLifetimeMs: Readonly<Record<BrowserLocation, number>> = { subnet: minutes(5), outside: hours(4) };

/** Whether a partition of the cluster's subnet separates two hosts (J-16). */
export const areHostsSeparated = (
  world: World,
  { address, mask }: NlbCluster,
  a: NodeId,
  b: NodeId,
): boolean =>
  world.surroundings.cuts.some(
    (cut) => cut.subnet === networkAddress(address, mask) && areSeparated(cut, a, b),
  );

/** Whether a host sends with the cluster's real MAC address, because `MaskSourceMAC` is 0 (J-3, J-4). */
export const revealsMacAddress = (world: World, node: NodeId): boolean =>
  world.entities.node[node]?.registry?.some(
    ({ key, name, data }) =>
      /\\Services\\WLBS\\Parameters(\\|$)/i.test(key) &&
      sameName(name, 'MaskSourceMAC') &&
      Number(data) === 0,
  ) === true;

/** Returns the only host that receives packets because the switch has learned its port, if there is one (J-4). */
export function findLearnedHost(world: World, nlb: NlbCluster): NodeId | undefined {
  if (nlb.mode !== 'unicast' || world.surroundings.nlbPlug === 'hub') return undefined;
  return nlb.map.find((node) => revealsMacAddress(world, node));
}

/** Whether the switch floods the traffic of the given hosts to the other servers (J-2, J-3, J-6, J-9). */
export function floodsTrafficOf(world: World, hosts: readonly NodeId[]): boolean {
  const { nlb, surroundings } = world;
  if (nlb === undefined || nlb.mode === 'igmp' || (surroundings.nlbPlug ?? 'vlan') === 'vlan') return false;
  return (
    hosts.length > 0 && !(nlb.mode === 'unicast' && hosts.some((node) => revealsMacAddress(world, node)))
  );
}

/** Whether the switch is flooding the cluster's traffic now. */
export const isSwitchFlooded = (world: World): boolean => floodsTrafficOf(world, world.nlb?.map ?? []);

/** Whether packets from a location are sent to the cluster's current MAC address (J-7, J-10). */
export function resolvesClusterAddress(
  { mode, staticArp, arpCaches }: NlbCluster,
  from: BrowserLocation,
): boolean {
  if (from === 'outside' && staticArp !== undefined) return staticArp === mode;
  // The router ignores an ARP reply that maps a unicast IP address to a multicast MAC address.
  return (arpCaches?.[from] ?? mode) === mode && (from === 'subnet' || mode === 'unicast');
}

/** Returns the relative share of browsers in a location. */
export const getBrowserShare = (
  { surroundings: { usersFrom = { subnet: 1 } } }: World,
  from: BrowserLocation,
): number => usersFrom[from] ?? 0;

/** Changes the operation mode, and with it the MAC address that clients and the router have cached (J-10). */
export function changeNlbMode(tx: Tx, nlb: NlbCluster, mode: NlbMode): void {
  const arpCaches = { ...nlb.arpCaches };
  for (const from of browserLocations) {
    if (arpCaches[from] !== undefined) continue;
    arpCaches[from] = nlb.mode;
    tx.cancel('arp', from);
    tx.schedule('arp', { type: 'EXPIRE', from }, arpLifetimeMs[from], from);
  }
  tx.setNlb({ ...nlb, mode, arpCaches });
  tx.emit('nlb.modeChanged', nlb.name, { nlb: nlb.name, mode });
}

export function expireArpCache(tx: Tx, { from }: QueuedEvent): void {
  const { nlb } = tx.world;
  if (nlb?.arpCaches === undefined) return;
  const { [from as BrowserLocation]: _expired, ...arpCaches } = nlb.arpCaches;
  tx.setNlb({ ...nlb, arpCaches });
}

/** Whether any users open Outlook Web Access. */
export const hasBrowsers = (world: World): boolean =>
  (world.clients?.owa ?? 0) > 0 && rows(world, 'evs').length > 0;
