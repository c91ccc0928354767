import type { World } from '#domain';
import {
  chartStatePath,
  clusterServiceChartId,
  computerState,
  isGroupBusy,
  resourceState,
  rows,
} from '#domain/selectors';

/** The jobs that the coach explains individually. */
const explainedJobs = ['formatVolume', 'createCluster', 'addNode', 'installExchange'] as const;

/** An operation that finishes without the trainee, and the name of the node or group that it affects. */
export interface PendingOperation {
  readonly kind: (typeof explainedJobs)[number] | 'job' | 'starting' | 'shuttingDown' | 'joining' | 'group';
  readonly name: string;
}

/** States of a Cluster service that is about to join or form the cluster. */
const JOINING_STATES = ['starting', 'joining', 'arbitrating', 'forming'];

/** Returns a job, startup, shutdown or group transition that is in progress. */
export function findPendingOperation(world: World): PendingOperation | null {
  const job = rows(world, 'job').find(({ state }) => state === 'running');
  if (job !== undefined)
    return {
      kind: explainedJobs.find((kind) => kind === job.jobKind) ?? 'job',
      name: world.entities.node[job.node]?.name ?? '',
    };
  for (const { id, name } of rows(world, 'node')) {
    const state = computerState(world, id);
    if (state === 'starting' || state === 'shuttingDown') return { kind: state, name };
    if (JOINING_STATES.includes(chartStatePath(world, clusterServiceChartId(id))))
      return { kind: 'joining', name };
  }
  const changing = rows(world, 'resource').find(({ id }) => resourceState(world, id).endsWith('Pending'));
  const group = rows(world, 'group').find(({ id }) => id === changing?.group || isGroupBusy(world, id));
  return group === undefined ? null : { kind: 'group', name: group.name };
}
