import { hours } from '#kernel';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { endRun } from '../run/closing.ts';
import { listCurrentRiskReasons } from '../run/risk.ts';
import { QUARTER_MS, QUARTERS, WEEK_MS } from './calendar.ts';
import { scheduleQuarter } from './quarter-events.ts';
import type { YearRules } from './world.ts';
import { awardYearMedal, countUsersLeftDown } from './year-scores.ts';
import { getYear, updateYear } from './year-state.ts';

/** The time after which a review closes if the trainee lets the clock run. No event occurs this early. */
const REVIEW_MS = hours(72);
/** The customer ends the contract, and with it the run, when an outage has lasted this long. */
const CANCELLATION_MS = WEEK_MS;

export const closeReview = (tx: Tx): void => updateYear(tx, () => ({ isInReview: false }));

/** Begins the next quarter with a review, or ends the run after the last one. */
export function turnQuarter(tx: Tx): void {
  const { quarter, money, rules } = getYear(tx.world);
  if (quarter === QUARTERS) {
    const isPassed = countUsersLeftDown(tx.world) === 0 && awardYearMedal(tx.world) !== 'none';
    endRun(tx, isPassed ? 'won' : 'lost');
    return;
  }
  const next = quarter + 1;
  updateYear(tx, () => ({
    quarter: next,
    isInReview: true,
    money: money + rules.quarterlyBudget,
    purchases: [],
  }));
  tx.emit('year.reviewOpened', 'year', { quarter: next });
  tx.schedule('year', { type: 'REVIEW_OVER' }, REVIEW_MS);
  tx.schedule('year', { type: 'QUARTER_OVER' }, QUARTER_MS);
  scheduleQuarter(tx);
}

/** Schedules the end of the contract when an outage begins, and cancels it when no outage is left. */
export function watchOutages(tx: Tx): void {
  const hasOutage = ({ ledger }: World) => Object.keys(ledger.open).length > 0;
  if (hasOutage(tx.world) === hasOutage(tx.worldBefore)) return;
  if (hasOutage(tx.world)) tx.schedule('year', { type: 'CONTRACT_ENDS' }, CANCELLATION_MS, 'contract');
  else tx.cancel('year', 'contract');
}

export const cancelContract = (tx: Tx): void => endRun(tx, 'lost');

/** Starts a year with the review that precedes its first quarter. */
export function openYear(tx: Tx, rules: YearRules): void {
  tx.setShelf({ ...rules.shelf, devices: [], cards: [] });
  const acceptedRisks = listCurrentRiskReasons(tx.world);
  tx.setYear({
    rules,
    ...(acceptedRisks.length > 0 && { acceptedRisks }),
    quarter: 0,
    isInReview: false,
    money: rules.savings,
    purchases: [],
    isRelaxed: false,
    taken: { software: 0, proposal: 0 },
    incidents: [],
    proposals: [],
    changes: [],
  });
  turnQuarter(tx);
}
