import type { Tx } from '../../core/tx.ts';
import { clusterNameResource } from '../network-names.ts';
import { rebindAddressToNetwork } from '../settle-networks.ts';
import type { Resource, ResourceParameters } from '../world.ts';
import { keepDnsRecords } from './name-registration.ts';

/** Returns the parameters in the cluster database. An online resource can still be using older ones (CM-33). */
export const getStoredParameters = ({ parameters, pendingParameters }: Resource): ResourceParameters =>
  pendingParameters === undefined ? parameters : { ...parameters, ...pendingParameters };

/** Puts changed parameters into effect. Selecting a disk also replaces the signature that the resource looks for. */
export function applyParameters(tx: Tx, row: Resource, changes: ResourceParameters): void {
  const { address, mask, network, networkName: name, disk } = changes;
  if ((address ?? row.parameters.address) !== row.parameters.address) keepDnsRecords(tx, row);
  if (name !== undefined && row.id === clusterNameResource(tx.world)?.id) tx.patchCluster({ name }); // G-10
  const { signature: _signature, ...others } = row.parameters;
  tx.patch('resource', row.id, {
    parameters: { ...(disk === undefined ? row.parameters : others), ...changes },
  });
  if ((address ?? mask) !== undefined && network === undefined) rebindAddressToNetwork(tx, row.id);
}

/** Applies the changes that were stored while the resource was online. Call this once it has stopped (CM-33). */
export function applyPendingParameters(tx: Tx, id: Resource['id']): void {
  const { pendingParameters, ...row } = tx.get('resource', id);
  if (pendingParameters === undefined) return;
  tx.put('resource', id, row);
  applyParameters(tx, row, pendingParameters);
}
