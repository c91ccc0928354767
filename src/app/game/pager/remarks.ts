import { type DomainEvent, getYearScores, type World } from '#domain';
import { getLossWeightedUserCount } from '#domain/selectors';
import { hours, minutes, ms, type SimTime } from '#kernel';
import type { Outage } from './calls.ts';

/** The length of an outage at which each remark is made, and its text key under `room:pager.call`. */
const remarksByLength = [
  [minutes(20), 'onPaper'],
  [minutes(45), 'byPhone'],
  [hours(1), 'weKnow'],
  [hours(2), 'noPads'],
  [hours(4), 'byBicycle'],
  [hours(8), 'howAreYou'],
] as const;
/** The cost of an outage, in user-ms, at which each remark is made. */
const remarksByCost = [
  [hours(250), 'spreadsheet'],
  [hours(2000), 'workingYear'],
] as const;

const remarkKeys = [
  ...[...remarksByLength, ...remarksByCost].map(([, key]) => key),
  'yearBudget',
  'shiftBudget',
] as const;

/** The text key of something that a person says during a long outage. */
export type RemarkTextKey = (typeof remarkKeys)[number];

/** A remark only comments on a known outage, so it stops no skip and takes no reply. */
export const isRemark = (turn: string): turn is RemarkTextKey => remarkKeys.some((key) => key === turn);

interface Remark {
  readonly event: DomainEvent;
  readonly at: SimTime;
  readonly turn: RemarkTextKey;
}

/** A period in which any user could not work. Overlapping outages of several services are one period. */
interface DownPeriod {
  readonly from: number;
  to: number;
  readonly intervals: Interval[];
}

type Interval = World['ledger']['entries'][number];
type LedgerState = Pick<World, 'ledger' | 'now'>;

/** Lists the ledger's intervals, including the ongoing ones. */
const listIntervals = ({ ledger, now }: LedgerState): readonly Interval[] => [
  ...ledger.entries,
  ...Object.entries(ledger.open).map(([evs, open]) => ({ ...open, evs, to: now }) as Interval),
];

const cutOff = (intervals: readonly Interval[], time: number): readonly Interval[] =>
  intervals.filter(({ from }) => from < time).map((one) => (one.to <= time ? one : { ...one, to: ms(time) }));

const sumLoss = (intervals: readonly Interval[]): number =>
  intervals.reduce((sum, one) => sum + getLossWeightedUserCount(one) * (one.to - one.from), 0);

/** Returns the first time in a period at which a condition holds. Once it holds, it must keep holding. */
function findFirstTime(from: number, to: number, holds: (time: number) => boolean): number | null {
  if (!holds(to)) return null;
  let [early, late] = [from, to];
  while (late - early > 1) {
    const middle = Math.floor((early + late) / 2);
    if (holds(middle)) late = middle;
    else early = middle;
  }
  return late;
}

/** Returns when the downtime budget ran out, or null if it has not. A shift's budget is its par. */
export function findBudgetEnd(world: World, shiftPar: number | null): number | null {
  if (world.year === undefined && shiftPar === null) return null;
  const intervals = listIntervals(world);
  return findFirstTime(0, world.now, (time) => {
    const entries = cutOff(intervals, time);
    if (shiftPar !== null) return sumLoss(entries) > shiftPar;
    return !getYearScores({ ...world, ledger: { ...world.ledger, entries, open: {} } }).metTarget;
  });
}

function listDownPeriods(world: LedgerState): readonly DownPeriod[] {
  const periods: DownPeriod[] = [];
  const intervals = listIntervals(world).filter(({ users }) => users > 0);
  for (const interval of intervals.toSorted((a, b) => a.from - b.from)) {
    const { from, to } = interval;
    const last = periods.at(-1);
    if (last === undefined || from > last.to) periods.push({ from, to, intervals: [interval] });
    else {
      last.to = Math.max(last.to, to);
      last.intervals.push(interval);
    }
  }
  return periods;
}

/** Returns what people have said as the outages grew longer and costlier, and when the budget ran out. */
export function listRemarks(
  world: LedgerState,
  outages: readonly Outage[],
  budget: { readonly endedAt: number | null; readonly turn: RemarkTextKey } | null,
): readonly Remark[] {
  return listDownPeriods(world).flatMap(({ from, to, intervals }) => {
    const findCostTime = (cost: number) =>
      findFirstTime(from, to, (time) => sumLoss(cutOff(intervals, time)) >= cost);
    const due = [
      ...remarksByLength.map(([length, turn]) => ({ at: from + length, turn })),
      ...remarksByCost.map(([cost, turn]) => ({ at: findCostTime(cost), turn })),
      ...(budget === null ? [] : [{ at: budget.endedAt, turn: budget.turn }]),
    ];
    return due.flatMap(({ at, turn }) => {
      if (at === null || at <= from || at > to) return [];
      const outage = outages.find(({ event, until }) => event.at < at && at <= until);
      return outage === undefined ? [] : { event: outage.event, at: ms(at), turn };
    });
  });
}
