import type { World } from '../../core/world.ts';
import type { RiskReason } from '../../run/ledger.ts';

/** Takes the limits of a year's design from the alert with which the year began, and removes them from its ledger. */
export function migrateAcceptedRisks(world: World): World {
  const { year, ledger, now } = world;
  const alert = world.events.find(
    ({ type, at, cause }) => type === 'risk.began' && at === 0 && cause.kind === 'start',
  );
  if (year === undefined || alert?.type !== 'risk.began') return world;
  const acceptedRisks = alert.data.reasons
    .split(',')
    .map((one) => (one === 'frontEnd' ? 'node' : one)) as RiskReason[];
  const riskReasons = ledger.riskReasons.filter((one) => !acceptedRisks.includes(one));
  const ended = riskReasons.length === 0 && {
    riskMs: ledger.riskMs + now - (ledger.riskSince ?? now),
    riskSince: null,
  };
  return { ...world, year: { ...year, acceptedRisks }, ledger: { ...ledger, riskReasons, ...ended } };
}
