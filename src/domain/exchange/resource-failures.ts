import type { Resource } from '../cluster/world.ts';
import { findNodeByName } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import { reportAccessDenied } from './directory-access.ts';
import { findEvsInGroup } from './exchange-resources.ts';
import { getExchangeBuild } from './versions.ts';

type Report = (
  tx: Tx,
  resource: Resource,
  names: Readonly<Record<'resource' | 'group' | 'node', string>>,
) => void;

const reportVersionMismatch: Report = (tx, { id, group }, names) => {
  const evs = findEvsInGroup(tx.world, { id: group });
  const files = findNodeByName(tx.world, names.node)?.exchange;
  if (evs === undefined || files == null) return;
  const builds = { nodeBuild: getExchangeBuild(files), serverBuild: getExchangeBuild(evs) };
  tx.emit('exchange.versionMismatch', id, { ...names, evs: evs.name, ...builds }, 'error');
};

/** The additional events that Exchange logs for each reason why the System Attendant cannot start. */
export const exchangeFailureReports: Readonly<Record<string, Report>> = {
  exchangeOlder: reportVersionMismatch, // Y-18
  evsNotUpgraded: reportVersionMismatch, // Y-19
  directoryUnreachable: (tx, { id }, names) => tx.emit('exchange.noDirectory', id, { ...names }, 'error'),
  directoryAccessDenied: (tx, { id }, { resource, node }) =>
    reportAccessDenied(tx, id, { resource, node }, true),
  notInExchangeGroup: (tx, { id }, names) =>
    tx.emit('exchange.notInDomainServers', id, { ...names }, 'error'),
};
