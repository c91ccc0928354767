import { chartStatePath, clusterServiceChartId } from '../core/charts.ts';
import type { DomainEvent } from '../core/domain-event.ts';
import type { NodeId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { computerState } from '../windows/computers.ts';

const startingServiceStates = ['starting', 'joining', 'arbitrating', 'forming'];
const transientServiceStates = [...startingServiceStates, 'stopping'];
const serviceEnds: readonly DomainEvent['type'][] = ['service.stopped', 'service.hung'];
const serviceFailures: readonly DomainEvent['type'][] = [
  ...serviceEnds,
  'node.couldNotJoinOrForm',
  'node.joinDenied',
  'node.joinFailed',
  'quorum.fullAtStart',
  'quorum.logUnusable',
  'service.databaseUnusable',
  'service.accountBlocked',
  'service.logonFailed',
  'service.rightsMissing',
];
/** A period that contains at least two attempts of a Cluster service that keeps failing. */
const RETRY_WINDOW_MS = 180_000;

const listRecentServiceFailures = ({ events, now }: World, node: NodeId): readonly DomainEvent[] =>
  events
    .slice(events.findLastIndex(({ at }) => at < now - RETRY_WINDOW_MS) + 1)
    .filter(({ type, subject }) => subject === node && serviceFailures.includes(type));

/** Whether Windows is restarting a Cluster service that failed (N-23). Retries after a failed start do not count. */
export function isServiceRestarting(world: World, node: NodeId): boolean {
  const state = chartStatePath(world, clusterServiceChartId(node));
  if (state !== 'waitingForRestart' && !transientServiceStates.includes(state)) return false;
  const failures = listRecentServiceFailures(world, node);
  return (
    failures.length > 0 &&
    failures.every(({ at, type }) => at === failures[0]?.at && serviceEnds.includes(type))
  );
}

/** Lists a Cluster service's recent failures, or returns null unless it is starting or about to try again. */
export function listFailuresBeforeStart(world: World, node: NodeId): readonly DomainEvent[] | null {
  const state = chartStatePath(world, clusterServiceChartId(node));
  const isComing = state === 'waitingForRestart' || startingServiceStates.includes(state);
  return isComing ? listRecentServiceFailures(world, node) : null;
}

/** Whether Windows or the Cluster service is starting or stopping on any server. */
export const isAnyNodeInTransition = (world: World): boolean =>
  rows(world, 'node').some(
    ({ id }) =>
      ['starting', 'shuttingDown'].includes(computerState(world, id)) ||
      transientServiceStates.includes(chartStatePath(world, clusterServiceChartId(id))),
  );

/** Whether Windows is starting, or the Cluster service is making its first attempt to start. */
export const isServerStarting = (world: World, node: NodeId): boolean =>
  computerState(world, node) === 'starting' ||
  (startingServiceStates.includes(chartStatePath(world, clusterServiceChartId(node))) &&
    listRecentServiceFailures(world, node).length === 0);

/** Whether a server is starting or stopping. A Cluster service that keeps failing to start does not count. */
export const isNodeChangingState = (world: World, node: NodeId): boolean =>
  isServerStarting(world, node) ||
  computerState(world, node) === 'shuttingDown' ||
  chartStatePath(world, clusterServiceChartId(node)) === 'stopping';

/** Whether a Cluster service is about to start without help, so that it may complete a majority (WS-78). */
export const isAnyServiceReturning = (world: World): boolean =>
  rows(world, 'node').some(({ id }) =>
    ['waitingForRestart', 'starting'].includes(chartStatePath(world, clusterServiceChartId(id))),
  );
