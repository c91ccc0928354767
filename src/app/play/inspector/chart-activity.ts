import { describeCommand, describeDomainEvent } from '#content';
import type { Cause, World } from '#domain';
import { faultIdStartedBy, getClusterTiming } from '#domain/selectors';
import { formatClock, i18n, t, translate } from '#i18n';
import { type ChartTransition, listTransitions, type Session } from '#session';
import { type ChartLabels, createChartLabels, type TextLookup } from './chart-labels.ts';
import { formatSeconds, type InspectorRow } from './inspection.ts';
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
  'witnessClaimMs',
  'joinTimeoutMs',
  'quarantineMs',
  'serviceRestartMs',
  'serviceHangMs',
  'nlbHeartbeatMs',
  'convergenceMs',
  'rebuildMs',
  'runtimeMs',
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
): readonly InspectorRow[] {
  return world.queue.flatMap(({ to, event, at }) => {
    const delay = to === chart ? parseDelayName(event.type) : null;
    if (delay === null) return [];
    // A fixed delay is exact even if the timer was restarted without a change of state.
    const fixed: unknown = Reflect.get(getClusterTiming(world), delay);
    const startedAt = typeof fixed === 'number' ? at - fixed : last?.at;
    if (startedAt === undefined) return [];
    const elapsed = formatSeconds(world.now - startedAt);
    const value = KNOWN_DELAYS.includes(delay)
      ? t('inspector:value.elapsedOf', { elapsed, limit: formatSeconds(at - startedAt) })
      : t('inspector:value.elapsed', { elapsed });
    return [{ id: delay, label: lookUp(`timer.${delay}.name`) ?? delay, value }];
  });
}

/** Guards that merely permit a transition. The event explains it better. */
const UNINFORMATIVE_GUARDS: readonly string[] = [
  'otherwise',
  'mayStart',
  'canStart',
  'startsByItself',
  'startsWithWindows',
  'startsWindows',
  'quorumSettled',
];

/** Finds a transition's definition and names its trigger: the guard if that explains it, or else the event. */
export function getHighlight(chart: Statechart, last: ChartTransition | undefined): Highlight | null {
  const [definition, ...others] = last === undefined ? [] : findDefinitions(chart, last);
  if (last === undefined || definition === undefined) return null;
  const labels = getChartLabels(chart.machine);
  // If several guards lead to the same state, the trace does not say which one passed.
  const guard = others.length > 0 ? null : definition.guard;
  const text =
    guard === null || UNINFORMATIVE_GUARDS.includes(guard) ? labels.event(definition) : labels.guard(guard);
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
): readonly InspectorRow[] {
  if (last === undefined)
    return [{ id: 'transition', label: t('inspector:last.title'), value: t('inspector:last.none') }];
  const labels = getChartLabels(chart.machine);
  const time = formatClock(session.frame().world.startsAtMs + last.at);
  const nameOf = last.from.split('.')[0] === last.to.split('.')[0] ? labels.state : labels.statePath;
  return [
    {
      id: 'transition',
      label: t('inspector:last.at', { time }),
      value: `${nameOf(last.from)} → ${nameOf(last.to)}`,
    },
    {
      id: 'trigger',
      label: t('inspector:last.trigger'),
      value: getHighlight(chart, last)?.text ?? last.event,
    },
    { id: 'cause', label: t('inspector:last.cause'), value: describeCause(session, last.cause) },
  ];
}
