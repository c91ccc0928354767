import type { ScoreReport, World } from '#domain';
import { listInjectedFaults } from '#domain/selectors';
import { t } from '#i18n';
import { sumLoss } from '#session';
import { formatSimulatedClock } from '../room/clock-text.ts';
import type { EventFormatter } from './event-formatter.ts';

interface Run {
  readonly world: World;
  readonly formatEvent: EventFormatter;
}

/** Lists the faults that an instructor injected, with their descriptions. They stay hidden until the run has ended. */
function listRevealedFaults({ world, formatEvent }: Run) {
  if (world.goal.outcome === 'running') return [];
  return listInjectedFaults(world).flatMap((fault) => {
    const event = world.events.findLast(
      (one) => one.type === 'fault.struck' && one.data.fault === fault.id && one.at === fault.at,
    );
    return event === undefined ? [] : { ...fault, text: formatEvent(event) };
  });
}

export const describeInjectedFaults = (run: Run): readonly string[] =>
  listRevealedFaults(run).map(({ at, text, isWithdrawn }) =>
    t(isWithdrawn ? 'debrief:injected.withdrawn' : 'debrief:injected.line', {
      time: formatSimulatedClock(run.world, at),
      fault: text,
    }),
  );

/** Describes the injected faults that were still in effect when the run ended. */
export const describeOpenInjectedFaults = (run: Run): readonly string[] =>
  listRevealedFaults(run)
    .filter(({ hasTakenEffect, repairedAt }) => hasTakenEffect && repairedAt === null)
    .map(({ text }) => text);

const measureFault = ({ causes }: ScoreReport, id: string): number =>
  sumLoss(causes.filter(({ cause }) => cause.kind === 'fault' && cause.fault === id));

/** Returns the user-milliseconds of downtime that injected faults caused. */
export const sumInjectedDowntime = (world: World, report: ScoreReport): number =>
  listInjectedFaults(world).reduce((sum, { id }) => sum + measureFault(report, id), 0);

/** Returns the injected fault that caused the most downtime, if any caused some. */
export const findCostliestInjectedFault = (run: Run, report: ScoreReport) =>
  listRevealedFaults(run)
    .map((fault) => ({ ...fault, userMs: measureFault(report, fault.id) }))
    .filter(({ userMs }) => userMs > 0)
    .toSorted((a, b) => b.userMs - a.userMs)[0];
