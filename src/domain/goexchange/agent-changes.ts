import { assertDefined } from '../core/checks.ts';
import type { NodeId } from '../core/ids.ts';
import { sameName } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { GoExchangeAgent, LicenseLimits, MaintenanceJob } from './world.ts';

/** Updates fields of a node's GOexchange agent. Throws if the node has no agent. */
export function patchAgent(
  tx: Tx,
  node: NodeId,
  change: (agent: GoExchangeAgent) => Partial<GoExchangeAgent>,
): void {
  const agent = assertDefined(tx.get('node', node).goexchange);
  tx.patch('node', node, { goexchange: { ...agent, ...change(agent) } });
}

/** Applies `change` to the named maintenance job on a node. */
export function patchMaintenanceJob(
  tx: Tx,
  node: NodeId,
  name: string,
  change: (job: MaintenanceJob) => MaintenanceJob,
): void {
  patchAgent(tx, node, ({ jobs }) => ({
    jobs: jobs.map((job) => (sameName(job.name, name) ? change(job) : job)),
  }));
}

/** Replaces a node's license, or removes it if `terms` is undefined. */
export function setNodeLicense(tx: Tx, node: NodeId, terms: LicenseLimits | undefined): void {
  const others = (tx.world.issuedLicences ?? []).filter((license) => license.node !== node);
  tx.setIssuedLicences(terms === undefined ? others : [...others, { ...terms, node }]);
}
