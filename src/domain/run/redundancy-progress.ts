import { memoizeByIdentity } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { RiskReason } from './ledger.ts';
import { listCurrentRiskReasons } from './risk.ts';
import type { FixableWeaknessId } from './weaknesses/weakness-id.ts';
import { listFixableWeaknesses } from './weaknesses/weaknesses.ts';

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

/** Lists the redundancy gaps, with one entry per required fix. */
const listRedundancyGaps = memoizeByIdentity((world: World): readonly string[] => {
  const reasons = listCurrentRiskReasons(world);
  const found = listFixableWeaknesses(world).filter(({ weakness }) => {
    const risk = risks[weakness];
    return risk !== null && reasons.includes(risk);
  });
  // A risk that has no matching weakness also counts as a gap.
  const unexplained = reasons.filter((reason) => !found.some(({ weakness }) => risks[weakness] === reason));
  return [...found.map(({ weakness, subject }) => `${weakness} ${subject}`), ...unexplained];
});

/**
 * Counts the redundancy gaps found in either world (`wanted`) and how many of them are now fixed (`done`).
 */
export function getRedundancyProgress(
  before: World,
  now: World,
): { readonly done: number; readonly wanted: number } {
  const open = listRedundancyGaps(now);
  const wanted = new Set([...listRedundancyGaps(before), ...open]).size;
  return { done: wanted - open.length, wanted };
}
