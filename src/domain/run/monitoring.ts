import { networkState } from '../cluster/connectivity.ts';
import { listClusterNodes } from '../cluster/members.ts';
import { nodeState } from '../cluster/states.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { RiskReason } from './ledger.ts';
import { listCurrentRiskReasons } from './risk.ts';

/** The modes that select which risks are reported to the trainee: all, only those with an alarm, or none. */
export const riskReportingModes = ['full', 'alarms', 'none'] as const;

export type RiskReportingMode = (typeof riskReportingModes)[number];

/**
 * Tests whether each kind of risk currently raises an alarm. Hardware failures and cluster state changes do.
 * Settings do not, because they are assumed to be intentional [SIM].
 */
const alarms: Readonly<Record<RiskReason, (world: World) => boolean>> = {
  node: (world) => listClusterNodes(world).some(({ id }) => nodeState(world, id) !== 'Up'),
  network: (world) =>
    rows(world, 'network').some(({ id, role }) => role !== 'disabled' && networkState(world, id) !== 'Up'),
  path: () => true,
  power: () => true,
  quorum: () => false,
  load: () => false,
  raid: () => true,
};

/** Lists the risks that monitoring reports to the trainee. Unreported risks still count toward the score. */
export function listReportedRisks(world: World, monitoring: RiskReportingMode): readonly RiskReason[] {
  if (monitoring === 'none') return [];
  return listCurrentRiskReasons(world).filter((reason) => monitoring === 'full' || alarms[reason](world));
}
