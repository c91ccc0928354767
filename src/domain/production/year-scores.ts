import type { Cause } from '../core/domain-event.ts';
import type { World } from '../core/world.ts';
import { getLossWeightedUserCount } from '../exchange/availability.ts';
import { hasLostMail } from '../exchange/databases/recovery-status.ts';
import type { Medal, YearScores } from '../run/score-report.ts';
import { getTimeInWindows } from './calendar.ts';
import { getYear } from './year-state.ts';

/** The share at which downtime in a maintenance window counts [SIM]. */
export const WINDOW_WEIGHT = 0.25;

/** The downtime that each medal allows, as a multiple of the target. Best first. */
export const yearMedalFactors = [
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
}

/** Converts the ledger, including any ongoing outage, to minutes of the downtime budget. */
export function listBudgetEntries(world: World): readonly BudgetEntry[] {
  const { users } = getYear(world).rules;
  const open = Object.values(world.ledger.open).map((outage) => ({ ...outage, to: world.now }));
  return [...world.ledger.entries, ...open].map((entry) => {
    const { from, to, cause } = entry;
    const countedMs = to - from - getTimeInWindows(from, to) * (1 - WINDOW_WEIGHT);
    return { from, to, cause, minutes: (getLossWeightedUserCount(entry) * countedMs) / users / 60_000 };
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

/** As in any other run, lost mail limits the medal to bronze. An overspent budget limits it to silver. */
export function awardYearMedal(world: World, { downtimeMinutes, targetMinutes, money }: YearScores): Medal {
  const [medal = 'none'] =
    yearMedalFactors.find(([, factor]) => downtimeMinutes <= targetMinutes * factor) ?? [];
  if (medal !== 'none' && hasLostMail(world)) return 'bronze';
  return medal === 'gold' && money < 0 ? 'silver' : medal;
}
