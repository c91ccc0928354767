import { clusterServiceChartId } from '../../core/charts.ts';
import type { NodeId, ResourceId } from '../../core/ids.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import { getExpectedSignature } from '../../hardware/disk-signatures.ts';
import { clockSkewErrorParams } from '../../windows/clock.ts';
import { quorumResource } from '../members.ts';
import type { ResourceNames } from '../resource-types/resource-type-spec.ts';
import { resourceTypeSpecs } from '../resource-types/resource-type-specs.ts';
import type { Resource } from '../world.ts';
import type { ResourceDll } from './resource-dll.ts';
import { findDiskProblem } from './volume-checks.ts';

type Report = (tx: Tx, resource: Resource, names: ResourceNames) => void;

/** Whether the resource has been online at any earlier time, according to the event log. */
function wasOnline({ world }: Tx, id: ResourceId): boolean {
  return world.events.some(
    (event) => event.type === 'resource.stateChanged' && event.subject === id && event.data.to === 'online',
  );
}

const reportObjectProblem =
  (problem: string): Report =>
  (tx, { id, parameters }, names) =>
    tx.emit(
      'resource.computerObjectUnusable',
      id,
      { ...names, name: parameters.networkName ?? '', problem },
      'error',
    );

/** The additional events that Windows logs for each failure reason. */
const reports: Readonly<Record<string, Report>> = {
  duplicateAddress: (tx, { id, parameters }, names) =>
    tx.emit('resource.duplicateAddress', id, { ...names, address: parameters.address ?? '' }, 'error'),
  duplicateName: (tx, { id, parameters }, names) =>
    tx.emit('resource.duplicateName', id, { ...names, name: parameters.networkName ?? '' }, 'error'),
  dnsFailed: (tx, { id }, names) =>
    tx.emit('resource.dnsNotRegistered', id, { ...names, required: true }, 'error'),
  dnsRecordForeign: (tx, { id, parameters }, names) =>
    tx.emit(
      'resource.dnsUpdateRefused',
      id,
      { ...names, name: parameters.networkName ?? '', required: true },
      'error',
    ),
  winsConflict: (tx, { id, parameters }, names) =>
    tx.emit('resource.winsConflict', id, { ...names, name: parameters.networkName ?? '' }, 'error'),
  noDirectory: (tx, { id }, names) =>
    tx.emit('resource.noComputerObject', id, { ...names, existed: wasOnline(tx, id) }, 'error'),
  kerberosMissing: (tx, { id, parameters }, names) =>
    tx.emit('resource.kerberosMissing', id, { ...names, name: parameters.networkName ?? '' }, 'error'),
  objectDeleted: reportObjectProblem('objectDeleted'),
  objectDisabled: reportObjectProblem('objectDisabled'),
  objectAccessDenied: reportObjectProblem('objectAccessDenied'),
  objectQuotaExceeded: reportObjectProblem('objectQuotaExceeded'),
  clockSkewed: (tx, _resource, { node }) => {
    const row = findNodeByName(tx.world, node);
    if (row !== undefined) tx.emit('clock.skewed', row.id, { ...clockSkewErrorParams(row) }, 'warning');
  },
  nowhereToRegister: (tx, { id }, names) => tx.emit('resource.nowhereToRegister', id, { ...names }, 'error'),
  interfaceFailed: (tx, { id }, names) => tx.emit('resource.interfaceFailed', id, { ...names }, 'error'),
  addressInvalid: (tx, { id }, names) =>
    tx.emit('resource.addressInvalid', id, { ...names, part: 'address' }, 'error'),
  maskInvalid: (tx, { id }, names) =>
    tx.emit('resource.addressInvalid', id, { ...names, part: 'mask' }, 'error'),
  networkMissing: (tx, { id }, names) => tx.emit('resource.adapterInvalid', id, { ...names }, 'error'),
  adapterInvalid: (tx, { id }, names) => tx.emit('resource.adapterInvalid', id, { ...names }, 'error'),
  diskNotFound: (tx, { id }, names) => tx.emit('resource.diskNotFound', id, { ...names }, 'error'),
  signatureChanged: (tx, { id, parameters }, names) =>
    tx.emit(
      'resource.signatureNotFound',
      id,
      { ...names, signature: getExpectedSignature(tx.world, parameters) },
      'error',
    ),
  volumeUnreadable: (tx, { id }, names) => tx.emit('resource.volumeUnreadable', id, { ...names }, 'error'),
  // The new owner of a held quorum disk cannot open the quorum log, so it halts (K-1).
  volumeHeld: (tx, { group }, { node }) => {
    const { owner } = tx.get('group', group);
    tx.emit('node.haltedInconsistent', owner, { node }, 'error');
    tx.ask(clusterServiceChartId(owner), { type: 'CRASH' });
  },
  driveLetterTaken: (tx, { id }, names) => tx.emit('exchange.drivePathMissing', id, { ...names }, 'error'),
  reservationLost: (tx, { id }, names) => tx.emit('resource.reservationLost', id, { ...names }, 'error'),
};

/**
 * Logs a resource failure and its cause (V-9, V-10, V-12, V-15 to V-20, V-25, V-28, V-44 to V-48, V-51, V-73,
 * V-74, V-85).
 */
export function logResourceFailure(
  tx: Tx,
  resource: Resource,
  reason: string,
  names: ResourceNames,
  dll: ResourceDll | null,
): void {
  reports[reason]?.(tx, resource, names);
  resourceTypeSpecs[resource.resourceType].onFailed?.(tx, resource, reason, names);
  dll?.onFailed(tx, resource, reason, names);
  tx.emit('resource.failed', resource.id, { ...names, reason }, 'error');
}

/** Logs why a node cannot form the cluster, if the quorum disk's signature or volume is the cause. */
export function logQuorumDiskProblem(tx: Tx, node: NodeId): void {
  const resource = quorumResource(tx.world);
  if (resource?.resourceType !== 'Physical Disk') return;
  const problem = findDiskProblem(tx.world, resource, node);
  if (problem !== 'signatureChanged' && problem !== 'volumeUnreadable') return;
  reports[problem]?.(tx, resource, {
    resource: resource.name,
    group: tx.get('group', resource.group).name,
    node: tx.get('node', node).name,
  });
}
