import { hours, minutes, type QueuedEvent, shuffled } from '#kernel';
import { assertDefined } from '../core/checks.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import {
  FINALE,
  findMaintenanceWindow,
  getYearTime,
  QUARTERS,
  WEEK_MS,
  WEEKS_PER_QUARTER,
} from './calendar.ts';
import { submitRequest } from './change-requests.ts';
import { announceChange } from './changes.ts';
import { threatKinds, type YearFaultKind } from './event-kinds.ts';
import { beginIncident, failHardware, failOutside, listPossibleFaults } from './incidents.ts';
import { MAX_ROLL, selectByRoll, selectEvenly } from './weighted-choice.ts';
import type { OutsideFailure, PlannedEvent, QuarterPlan, Threat, YearRules } from './world.ts';
import { getYear, updateYear } from './year-state.ts';

type EventSource = 'hardware' | 'software' | 'proposal' | OutsideFailure['source'];

/** Makes the loss of a site likely enough to matter in one year [SIM]. */
const outsideFactors = { power: 1, site: 5 } as const;
/** Planned events are two weeks apart, so that a repair and a delivery fit between them. */
const EVENT_WEEKS = [1, 3, 5, 7, 9, 11];
export const MAX_EVENTS_PER_QUARTER = EVENT_WEEKS.length;
/** A change is due in a week without a planned event. */
const CHANGE_WEEKS = [4, 6, 8, 10];
const STREAM = 'year';

const drawRoll = (tx: Tx): number => tx.draw(STREAM, [0, MAX_ROLL]);

/** Besides its change, a quarter has a hardware failure, a software fault or proposal, and up to two more events. */
function drawSources(tx: Tx, { outside }: YearRules): readonly EventSource[] {
  const others = [
    { source: 'hardware', weight: 2 },
    { source: 'software', weight: 1 },
    { source: 'proposal', weight: 1 },
    ...outside.map(({ source, failuresPerYear }) => ({
      source,
      weight: failuresPerYear * outsideFactors[source],
    })),
  ] as const;
  const drawOther = () => assertDefined(selectByRoll(others, drawRoll(tx))).source;
  const second = getYear(tx.world).quarter % 2 === 1 ? 'proposal' : 'software';
  const [third, fourth] = Array.from({ length: tx.draw(STREAM, [0, 2]) }, drawOther);
  // A second event of the same kind would be dull.
  return ['hardware', second, ...[third ?? [], fourth === third ? [] : (fourth ?? [])].flat()];
}

/** Returns the delay until a time from Tuesday to Thursday of a week, between 08:00 and 17:00. */
const drawDelay = (tx: Tx, week: number): number =>
  getYearTime(week, tx.draw(STREAM, [1, 3]), 8) + minutes(tx.draw(STREAM, [0, 540])) - tx.world.now;

function scheduleRandomEvents(tx: Tx, firstWeek: number): void {
  const { seed } = tx.world;
  const { rules, quarter } = getYear(tx.world);
  const changeWeek = firstWeek + tx.draw(STREAM, [3, WEEKS_PER_QUARTER - 2]);
  const change = shuffled(rules.changes, seed, 'year:changes')[quarter - 1];
  if (change !== undefined) announceChange(tx, change, changeWeek, drawRoll(tx));
  const laterWeeks = Array.from({ length: WEEKS_PER_QUARTER - 1 }, (_, index) => firstWeek + index + 1);
  const weeks = shuffled(laterWeeks, seed, `year:weeks:${quarter}`);
  for (const [index, source] of drawSources(tx, rules).entries()) {
    const delayMs = drawDelay(tx, weeks[index] ?? 0);
    tx.schedule('year', { type: 'EVENT', source, roll: drawRoll(tx) }, delayMs);
  }
}

const isThreat = (event: PlannedEvent): event is Extract<PlannedEvent, Threat> =>
  threatKinds.some((kind) => kind === event.kind);

/** Lists the current quarter's threats, which its review announces without their dates. */
export function listAnnouncedThreats(world: World): readonly Extract<PlannedEvent, Threat>[] {
  const { rules, quarter } = getYear(world);
  return rules.quarters?.[quarter - 1]?.events.filter(isThreat) ?? [];
}

function schedulePlannedEvents(tx: Tx, firstWeek: number, { changes, events }: QuarterPlan): void {
  const change = selectEvenly(changes, drawRoll(tx));
  const changeWeek = firstWeek + assertDefined(selectEvenly(CHANGE_WEEKS, drawRoll(tx)));
  if (change !== undefined) announceChange(tx, change, changeWeek, drawRoll(tx));
  const weeks = shuffled(EVENT_WEEKS, tx.world.seed, `year:weeks:${getYear(tx.world).quarter}`);
  for (const [index, event] of events.entries()) {
    const queued = isThreat(event)
      ? { type: 'THREAT', threat: event }
      : { type: 'EVENT', source: event.kind, faultKind: event.fault ?? null };
    tx.schedule(
      'year',
      { ...queued, roll: drawRoll(tx) },
      drawDelay(tx, firstWeek + assertDefined(weeks[index])),
    );
  }
}

function scheduleFinale(tx: Tx, { weight, threat }: NonNullable<YearRules['finale']>): void {
  const { now } = tx.world;
  tx.schedule(
    'year',
    { type: 'FINALE_AHEAD', weight },
    findMaintenanceWindow(FINALE.from - WEEK_MS).from - now,
  );
  tx.schedule('year', { type: 'FINALE', weight }, FINALE.from - now);
  const at = FINALE.from + hours(1) + minutes(tx.draw(STREAM, [0, 240]));
  tx.schedule('year', { type: 'THREAT', threat, roll: drawRoll(tx) }, at - now);
}

/**
 * Schedules a quarter's events. The draws depend only on the seed and the customer, so that everyone with the
 * same seed gets the same kinds of event at the same times.
 */
export function scheduleQuarter(tx: Tx): void {
  const { rules, quarter } = getYear(tx.world);
  const firstWeek = (quarter - 1) * WEEKS_PER_QUARTER;
  const plan = rules.quarters?.[quarter - 1];
  if (plan === undefined) scheduleRandomEvents(tx, firstWeek);
  else schedulePlannedEvents(tx, firstWeek, plan);
  if (quarter === QUARTERS && rules.finale !== undefined) scheduleFinale(tx, rules.finale);
}

/** Returns the next software fault in the seed's order, so that a year repeats none. */
function takeSoftwareFault(tx: Tx): YearFaultKind | undefined {
  const { rules, taken } = getYear(tx.world);
  updateYear(tx, () => ({ taken: { ...taken, software: taken.software + 1 } }));
  return shuffled(rules.faults, tx.world.seed, 'year:software')[taken.software];
}

export function beginEvent(tx: Tx, event: QueuedEvent): void {
  const [source, roll] = [event.source as EventSource, Number(event.roll)];
  const { outside } = getYear(tx.world).rules;
  if (source === 'hardware') failHardware(tx, roll);
  else if (source === 'software') {
    const fault = (event.faultKind as YearFaultKind | null | undefined) ?? takeSoftwareFault(tx);
    beginIncident(tx, fault && selectEvenly(listPossibleFaults(tx.world, fault), roll), { source });
  } else if (source === 'proposal') submitRequest(tx, roll);
  else failOutside(tx, assertDefined(outside.find((one) => one.source === source)), roll);
}
