import type { World } from '#domain';
import { listInjectedFaults } from '#domain/selectors';
import { t } from '#i18n';
import { formatSimulatedClock } from '../room/clock-text.ts';
import type { EventFormatter } from './event-formatter.ts';

/** Describes the faults that an instructor injected. They stay hidden until the run has ended. */
export function describeInjectedFaults(run: {
  readonly world: World;
  readonly formatEvent: EventFormatter;
}): readonly string[] {
  const { world, formatEvent } = run;
  if (world.goal.outcome === 'running') return [];
  return listInjectedFaults(world).flatMap(({ id, at, isWithdrawn }) => {
    const event = world.events.findLast(
      (one) => one.type === 'fault.struck' && one.data.fault === id && one.at === at,
    );
    if (event === undefined) return [];
    const line = { time: formatSimulatedClock(world, at), fault: formatEvent(event) };
    return t(isWithdrawn ? 'debrief:injected.withdrawn' : 'debrief:injected.line', line);
  });
}
