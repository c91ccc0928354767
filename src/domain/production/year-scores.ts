import type { Cause } from '../core/domain-event.ts';
import type { World } from '../core/world.ts';
import { hasLostMail } from '../exchange/databases/recovery-status.ts';
import { CLOSING_MS, countUsersDown } from '../run/closing.ts';
import type { UnsafeAct } from '../run/conduct/unsafe-act.ts';
import { getLossWeightedUserCount } from '../run/downtime.ts';
import { listIntroducedWeaknesses } from '../run/handover/track-weaknesses.ts';
import { medalOrder } from '../run/medal.ts';
import { isClusterRecovering } from '../run/recovery-phase.ts';
import type { Medal, YearScores } from '../run/score-report.ts';
import type { Weakness } from '../run/weaknesses/weakness-id.ts';
import { type BackupGap, findBackupGap } from './backup-gaps.ts';
import { getTimeInFinale, getTimeInWindows, YEAR_MS } from './calendar.ts';
import { type IncidentStatus, listYearIncidents } from './incident-status.ts';
import { isRepairLate } from './repair-tickets.ts';
import type { AnnouncedChange } from './world.ts';
import { getYear } from './year-state.ts';

/** The share at which downtime in a maintenance window counts [SIM]. */
export const WINDOW_WEIGHT = 0.25;

/** The downtime that each medal allows, as a multiple of the target. Best first. */
const yearMedalFactors = [
  ['gold', 1],
  ['silver', 1.5],
  ['bronze', 3],
] as const;

/** An interval of the ledger, with its cost against the downtime budget. */
export interface BudgetEntry {
  readonly from: number;
  readonly to: number;
  readonly cause: Cause;
  /** In minutes per user. */
  readonly minutes: number;
  /** The same, without the weights of maintenance windows and the finale. */
  readonly fullMinutes: number;
}

/** Converts the ledger, including any ongoing outage, to minutes of the downtime budget. */
export function listBudgetEntries(world: World): readonly BudgetEntry[] {
  const { users, finale } = getYear(world).rules;
  const open = Object.values(world.ledger.open).map((outage) => ({ ...outage, to: world.now }));
  return [...world.ledger.entries, ...open].map((entry) => {
    const { from, to, cause } = entry;
    const toMinutes = (ms: number) => (getLossWeightedUserCount(entry) * ms) / users / 60_000;
    const discountMs = getTimeInWindows(from, to) * (1 - WINDOW_WEIGHT);
    const surchargeMs = getTimeInFinale(from, to) * ((finale?.weight ?? 1) - 1);
    const minutes = toMinutes(to - from - discountMs + surchargeMs);
    return { from, to, cause, minutes, fullMinutes: toMinutes(to - from) };
  });
}

export function getYearScores(world: World): YearScores {
  const { rules, money, isRelaxed } = getYear(world);
  const total = listBudgetEntries(world).reduce((sum, { minutes }) => sum + minutes, 0);
  // The result follows from the figure that the trainee sees.
  const downtimeMinutes = Math.round(total * 10) / 10;
  const { targetMinutes } = rules;
  return { downtimeMinutes, targetMinutes, metTarget: downtimeMinutes <= targetMinutes, money, isRelaxed };
}

/**
 * Counts the users whom the trainee has left without service. The end of a year cannot wait for a recovery,
 * as closing a level does, so an outage that has only just begun is excused, unless the trainee caused it
 * and the cluster is not recovering. So is a power or site failure that is not over yet.
 */
export function countUsersLeftDown(world: World): number {
  const outside = listYearIncidents(world).filter(
    ({ source, isOpen }) => isOpen && (source === 'power' || source === 'site'),
  );
  return countUsersDown(world, (service, { began, kind, cause }) => {
    if (cause.kind === 'fault' && outside.some(({ id }) => id === cause.fault)) return true;
    return world.now - began <= CLOSING_MS && (kind !== 'ownAction' || isClusterRecovering(world, service));
  });
}

/** Something that limits the medal, however short the downtime was. */
export type YearLapse =
  | { readonly kind: 'lostMail' | 'overspending' }
  | { readonly kind: 'usersDown'; readonly users: number }
  | { readonly kind: 'unsafeAct'; readonly act: UnsafeAct }
  | { readonly kind: 'weakness'; readonly weakness: Weakness }
  | { readonly kind: 'missedChange'; readonly change: AnnouncedChange }
  | { readonly kind: 'backupGap'; readonly gap: BackupGap }
  | { readonly kind: 'lateRepair'; readonly incident: IncidentStatus };

/** Asks what the verdict asks of any other run: whether the work was safe, and whether the job is finished. */
export function listYearLapses(world: World): readonly YearLapse[] {
  const { money, changes } = getYear(world);
  const users = world.goal.outcome === 'lost' && world.now >= YEAR_MS ? countUsersLeftDown(world) : 0;
  const gap = findBackupGap(world);
  return [
    ...(users > 0 ? [{ kind: 'usersDown', users } as const] : []),
    ...(hasLostMail(world) ? [{ kind: 'lostMail' } as const] : []),
    ...world.goal.unsafeActs.map((act) => ({ kind: 'unsafeAct', act }) as const),
    ...changes
      .filter(({ state }) => state === 'missed')
      .map((change) => ({ kind: 'missedChange', change }) as const),
    ...listYearIncidents(world)
      .filter((incident) => isRepairLate(world, incident))
      .map((incident) => ({ kind: 'lateRepair', incident }) as const),
    ...(gap === undefined ? [] : [{ kind: 'backupGap', gap } as const]),
    ...listIntroducedWeaknesses(world).map((weakness) => ({ kind: 'weakness', weakness }) as const),
    ...(money < 0 ? [{ kind: 'overspending' } as const] : []),
  ];
}

const lapseLimits: Partial<Record<YearLapse['kind'], Medal>> = { usersDown: 'none', lostMail: 'bronze' };

/** Returns the best medal that the downtime so far allows. */
export function awardDowntimeMedal(world: World): Medal {
  const { downtimeMinutes, targetMinutes } = getYearScores(world);
  return yearMedalFactors.find(([, factor]) => downtimeMinutes <= targetMinutes * factor)?.[0] ?? 'none';
}

/** A lapse limits the medal to silver, unless it has a lower limit. */
export function awardYearMedal(world: World): Medal {
  const medal = awardDowntimeMedal(world);
  const limits = listYearLapses(world).map(({ kind }): Medal => lapseLimits[kind] ?? 'silver');
  return medalOrder.find((one) => one === medal || limits.includes(one)) ?? 'none';
}
