import { memoizeByIdentity } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { RiskReason } from './ledger.ts';
import { listCurrentRiskReasons } from './risk.ts';
import type { FixableWeaknessId } from './weaknesses/weakness-id.ts';
import { type FixableWeakness, listFixableWeaknesses } from './weaknesses/weaknesses.ts';

/** The risk that each weakness causes, or null if the weakness does not affect the redundancy objective. */
const risks: Readonly<Record<FixableWeaknessId, RiskReason | null>> = {
  nodePaused: 'node',
  nodeOff: 'node',
  serviceStopped: 'node',
  exchangeMissing: 'node',
  exchangeVersion: 'node',
  ownerExcluded: 'node',
  protocolDisabled: null,
  singleFeed: 'power',
  singlePath: 'path',
  heartbeatsOff: 'network',
  restartOff: null,
  groupUnaffected: null,
  failoverOff: null,
  noAntiAffinity: null,
  failbackAtOnce: null,
};

/** Lists the weaknesses that explain the current risks. */
export const listRedundancyWeaknesses = memoizeByIdentity((world: World): readonly FixableWeakness[] => {
  const reasons = listCurrentRiskReasons(world);
  return reasons.length === 0
    ? []
    : listFixableWeaknesses(world).filter(({ weakness }) => reasons.some((one) => one === risks[weakness]));
});

/** Lists the weaknesses that explain the current risk in one area. */
export const listRiskWeaknesses = (world: World, area: string): readonly FixableWeakness[] =>
  listRedundancyWeaknesses(world).filter(({ weakness }) => risks[weakness] === area);

/** Lists the redundancy gaps, with one entry per required fix. */
const listRedundancyGaps = memoizeByIdentity((world: World): readonly string[] => {
  const found = listRedundancyWeaknesses(world);
  // A risk that has no matching weakness also counts as a gap.
  const unexplained = listCurrentRiskReasons(world).filter(
    (reason) => !found.some(({ weakness }) => risks[weakness] === reason),
  );
  return [...found.map(({ weakness, subject }) => `${weakness} ${subject}`), ...unexplained];
});

/**
 * Counts the redundancy gaps that the objective opened with (`wanted`) and how many of them are now closed
 * (`done`). A later gap does not change the total.
 */
export function getRedundancyProgress(
  before: World,
  now: World,
): { readonly done: number; readonly wanted: number } {
  const [wanted, open] = [listRedundancyGaps(before), listRedundancyGaps(now)];
  return { done: wanted.filter((gap) => !open.includes(gap)).length, wanted: wanted.length };
}
