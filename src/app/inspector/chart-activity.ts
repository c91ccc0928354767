import { describeCommand, describeDomainEvent } from '#content';
import type { Cause, World } from '#domain';
import { faultIdStartedBy } from '#domain/selectors';
import { formatClock, i18n, t, translate } from '#i18n';
import { type ChartTransition, listTransitions, type Session } from '#session';
import { type ChartLabels, createChartLabels, type TextLookup } from './chart-labels.ts';
import { type Fact, formatSeconds } from './inspection.ts';
import { findDefinitions, parseDelayName, type Statechart, type TransitionDefinition } from './statechart.ts';

/** The transition to highlight, with the state in which it started and a short label. */
export interface Highlight {
  readonly definition: TransitionDefinition;
  readonly from: string;
  readonly text: string;
}

/**
 * The delays that are limits or protocol constants. Any other delay is the time that some work will take,
 * which the cluster cannot know in advance.
 */
const KNOWN_DELAYS: readonly string[] = [
  'pendingTimeoutMs',
  'stopTimeoutMs',
  'retryMs',
  'nodeLostMs',
  'interfaceLostMs',
  'regroupMs',
  'arbitrationWaitMs',
  'quorumMountMs',
  'serviceRestartMs',
  'serviceHangMs',
];

const lookUp: TextLookup = (key) =>
  i18n.exists(`inspector:${key}`) ? translate(`inspector:${key}`, {}) : undefined;

/** Returns a machine's labels in the current language. */
export const getChartLabels = (machine: string): ChartLabels => createChartLabels(machine, lookUp);

export function findLastTransition(session: Session, chart: string): ChartTransition | undefined {
  return listTransitions(session).findLast((transition) => transition.chart === chart);
}

/** Describes a chart's running timers. `last` is the transition that entered the current state. */
export function describeTimers(
  world: World,
  chart: string,
  last: ChartTransition | undefined,
): readonly Fact[] {
  return world.queue.flatMap(({ to, event, at }) => {
    const delay = to === chart ? parseDelayName(event.type) : null;
    if (delay === null) return [];
    // A fixed delay is exact even if the timer was restarted without a change of state.
    const fixed: unknown = Reflect.get(world.timing, delay);
    const startedAt = typeof fixed === 'number' ? at - fixed : last?.at;
    if (startedAt === undefined) return [];
    const elapsed = formatSeconds(world.now - startedAt);
    const value = KNOWN_DELAYS.includes(delay)
      ? t('inspector:value.elapsedOf', { elapsed, limit: formatSeconds(at - startedAt) })
      : t('inspector:value.elapsed', { elapsed });
    return [{ id: delay, label: lookUp(`timer.${delay}.name`) ?? delay, value }];
  });
}

/** Returns the definition that was taken. Its guard is null if it is unknown or adds no information. */
function identify(chart: Statechart, last: ChartTransition) {
  const [definition, ...others] = findDefinitions(chart, last);
  if (definition === undefined) return undefined;
  const guard = others.length > 0 || definition.guard === 'otherwise' ? null : definition.guard;
  return { definition, guard };
}

/** Guards that only permit a request. The request explains the transition better than the guard does. */
const PERMISSION_GUARDS: readonly string[] = [
  'mayStart',
  'canStart',
  'startsByItself',
  'startsWindows',
  'quorumSettled',
];

export function getHighlight(chart: Statechart, last: ChartTransition | undefined): Highlight | null {
  const taken = last && identify(chart, last);
  if (last === undefined || taken === undefined) return null;
  const { definition, guard } = taken;
  const labels = getChartLabels(chart.machine);
  const text =
    guard === null || PERMISSION_GUARDS.includes(guard) ? labels.event(definition) : labels.guard(guard);
  return { definition, from: last.from, text };
}

function describeCause(session: Session, cause: Cause): string {
  if (cause.kind === 'fault') {
    const event = session.frame().world.events.findLast((one) => faultIdStartedBy(one) === cause.fault);
    if (event !== undefined) return describeDomainEvent(event, translate);
  }
  if (cause.kind === 'command') {
    // A level's setup steps have their own sequence numbers and are not in the log.
    const entry = session.log().find(({ seq, actor }) => seq === cause.seq && actor === cause.actor);
    if (entry !== undefined) return describeCommand(entry.command, translate);
  }
  return t('inspector:last.initial');
}

/** Describes a chart's last transition, its trigger and the command or fault that started the chain. */
export function describeLastTransition(
  session: Session,
  chart: Statechart,
  last: ChartTransition | undefined,
): readonly Fact[] {
  const label = t('inspector:last.title');
  if (last === undefined) return [{ id: 'transition', label, value: t('inspector:last.none') }];
  const labels = getChartLabels(chart.machine);
  const time = formatClock(session.frame().world.startsAtMs + last.at);
  const value = t('inspector:last.value', {
    from: labels.statePath(last.from),
    to: labels.statePath(last.to),
    time,
  });
  const taken = identify(chart, last);
  const trigger =
    taken === undefined ? last.event : labels.transition({ ...taken.definition, guard: taken.guard });
  return [
    { id: 'transition', label, value },
    { id: 'trigger', label: t('inspector:last.trigger'), value: trigger },
    { id: 'cause', label: t('inspector:last.cause'), value: describeCause(session, last.cause) },
  ];
}
