import { resourceState } from '../cluster/states.ts';
import type { Group, Resource } from '../cluster/world.ts';
import type { NodeId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { findEvsInGroup } from './exchange-resources.ts';
import { protocolForResourceType, protocolResource, protocolSettings } from './exchange-servers.ts';
import { discardIisHostHeaders } from './host-headers.ts';
import { isOnSharedDisk } from './stores.ts';
import type { ExchangeVirtualServer, MailProtocol } from './world.ts';

/**
 * Whether this protocol resource would compete for a port with another EVS on the node. That happens if
 * either one listens on (All Unassigned) (E-74).
 */
export function hasBindingConflict(world: World, resource: Resource, owner: NodeId): boolean {
  const protocol = protocolForResourceType(resource.resourceType);
  const evs = rows(world, 'evs').find(({ group }) => group === resource.group);
  if (protocol === undefined || evs === undefined) return false;
  const listensEverywhere = (row: ExchangeVirtualServer): boolean =>
    protocolSettings(row, protocol).unassigned === true;
  return rows(world, 'evs').some((other) => {
    if (other.id === evs.id || world.entities.group[other.group]?.owner !== owner) return false;
    const otherResource = protocolResource(world, other, protocol);
    const isOnline = otherResource !== undefined && resourceState(world, otherResource.id) === 'Online';
    return isOnline && (listensEverywhere(evs) || listensEverywhere(other));
  });
}

/**
 * Returns the node on which a protocol currently writes its log, or undefined if the protocol is not online.
 */
export function findProtocolLogNode(
  world: World,
  evs: ExchangeVirtualServer,
  protocol: MailProtocol,
): NodeId | undefined {
  const resource = protocolResource(world, evs, protocol);
  const isOnline = resource !== undefined && resourceState(world, resource.id) === 'Online';
  return isOnline ? world.entities.group[evs.group]?.owner : undefined;
}

/** Applies the effects of a protocol virtual server's start (E-73, I-46). */
export function handleProtocolStarted(tx: Tx, resource: Resource, group: Group): void {
  const evs = findEvsInGroup(tx.world, group);
  if (evs !== undefined && protocolForResourceType(resource.resourceType) === 'http')
    discardIisHostHeaders(tx, evs.id);
  recordProtocolLoggingNode(tx, resource, group);
}

/**
 * Records the group's owner as the node that writes a protocol's log when the protocol comes online. Warns if
 * the earlier log is on another node's local drive (E-73).
 */
export function recordProtocolLoggingNode(tx: Tx, resource: Resource, group: Group): void {
  const protocol = protocolForResourceType(resource.resourceType);
  const evs = findEvsInGroup(tx.world, group);
  if (protocol === undefined || evs === undefined) return;
  const settings = protocolSettings(evs, protocol);
  const { logDirectory, loggedOn } = settings;
  if (logDirectory === undefined || loggedOn === group.owner) return;
  if (loggedOn !== undefined && !isOnSharedDisk(tx.world, logDirectory)) {
    const nameOf = (node: NodeId): string => tx.world.entities.node[node]?.name ?? '';
    const data = { server: evs.name, from: nameOf(loggedOn), to: nameOf(group.owner) };
    tx.emit('protocol.logLeftBehind', evs.id, data, 'warning');
  }
  tx.patch('evs', evs.id, {
    protocols: { ...evs.protocols, [protocol]: { ...settings, loggedOn: group.owner } },
  });
}
