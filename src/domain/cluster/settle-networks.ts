import { interfaceChartId } from '../core/charts.ts';
import type { ResourceId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { networkAddress } from '../windows/network.ts';
import { addDetectedNetworks, startInterfaceMonitoring } from './cluster-setup.ts';
import { findNicOnNetwork, listOperationalMemberIds } from './connectivity.ts';
import { listClusterNodes } from './members.ts';
import type { ClusterNetwork, ResourceParameters } from './world.ts';

/** Finds the cluster network that matches the address and mask. */
function findMatchingNetwork(
  world: World,
  { address = '', mask = '' }: ResourceParameters,
): ClusterNetwork | undefined {
  const subnet = networkAddress(address, mask);
  return rows(world, 'network').find((network) => network.subnet === subnet && network.mask === mask);
}

/**
 * Moves an IP Address resource from its assigned network to the one that matches its subnet, if any. After a
 * subnet mask change, the user therefore has to correct only the mask (I-4).
 */
export function rebindAddressToNetwork(tx: Tx, id: ResourceId): void {
  const { parameters } = tx.get('resource', id);
  const network = findMatchingNetwork(tx.world, parameters)?.id;
  if (parameters.network !== undefined && network !== undefined && network !== parameters.network)
    tx.patch('resource', id, { parameters: { ...parameters, network } });
}

/** Removes the networks on which no node has an adapter (I-1). */
function dropNetworks(tx: Tx): void {
  const nodes = listClusterNodes(tx.world);
  for (const network of rows(tx.world, 'network')) {
    if (nodes.some(({ id }) => findNicOnNetwork(tx.world, id, network) !== undefined)) continue;
    for (const { id } of nodes) tx.setChart(interfaceChartId(id, network.id), null);
    tx.remove('network', network.id);
    tx.emit('network.gone', network.id, { network: network.name });
  }
}

/** Synchronizes the cluster networks with the nodes' adapters. Changes take effect immediately (I-1). */
export function syncNetworksWithAdapters(tx: Tx): void {
  const serving = listOperationalMemberIds(tx.world);
  if (serving.length === 0) return;
  dropNetworks(tx);
  const found = addDetectedNetworks(
    tx,
    serving.map((node) => tx.get('node', node).name),
  );
  for (const { id, name } of found) tx.emit('network.found', id, { network: name });
  startInterfaceMonitoring(tx);
  for (const { id, parameters } of rows(tx.world, 'resource'))
    if (parameters.network !== undefined && tx.find('network', parameters.network) === undefined)
      rebindAddressToNetwork(tx, id); // I-9; if no network matches, an administrator must fix it (I-3)
}
