import { exresLibrary } from '../cluster/resource-types/exchange-types.ts';
import type { ResourceNames } from '../cluster/resource-types/resource-type-spec.ts';
import { resourceTypeSpecs } from '../cluster/resource-types/resource-type-specs.ts';
import { runtimeFailures } from '../cluster/resources/runtime-failures.ts';
import type { Resource } from '../cluster/world.ts';
import { findNodeByName } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { reportAccessDenied } from './directory-access.ts';
import { findEvsInGroup } from './exchange-resources.ts';
import { getExchangeBuild } from './versions.ts';

type Report = (tx: Tx, resource: Resource, names: ResourceNames) => void;

const reportVersionMismatch: Report = (tx, { id, group }, names) => {
  const evs = findEvsInGroup(tx.world, { id: group });
  const files = findNodeByName(tx.world, names.node)?.exchange;
  if (evs === undefined || files == null) return;
  const builds = { nodeBuild: getExchangeBuild(files), serverBuild: getExchangeBuild(evs) };
  tx.emit('exchange.versionMismatch', id, { ...names, evs: evs.name, ...builds }, 'error');
};

/** The additional events that Exchange logs for each reason why the System Attendant cannot start. */
const reports: Readonly<Record<string, Report>> = {
  exchangeOlder: reportVersionMismatch, // Y-18
  evsNotUpgraded: reportVersionMismatch, // Y-19
  directoryUnreachable: (tx, { id }, names) => tx.emit('exchange.noDirectory', id, { ...names }, 'error'),
  directoryAccessDenied: (tx, { id }, { resource, node }) =>
    reportAccessDenied(tx, id, { resource, node }, true),
  serverRenamed: (tx, { id }, names) => tx.emit('exchange.serverNotInDirectory', id, { ...names }, 'error'),
  notInExchangeGroup: (tx, { id }, names) =>
    tx.emit('exchange.notInDomainServers', id, { ...names }, 'error'),
};

/** Logs the cause of an Exchange resource's failure, and the failure itself (V-51, V-73, V-74, V-85). */
export function logExchangeFailure(tx: Tx, resource: Resource, reason: string, names: ResourceNames): void {
  reports[reason]?.(tx, resource, names);
  if (resourceTypeSpecs[resource.resourceType].library !== exresLibrary) return;
  if (reason === 'crashed') tx.emit('exchange.serviceDied', resource.id, { ...names }, 'error');
  if (runtimeFailures.includes(reason)) tx.emit('exchange.checkFailed', resource.id, { ...names }, 'error');
  else tx.emit('exchange.onlineFailed', resource.id, { ...names }, 'error');
}
