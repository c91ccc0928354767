import type { World } from '#domain';
import {
  chartStatePath,
  clusterServiceChartId,
  computerState,
  findDelivery,
  findRebuild,
  isColleagueWorking,
  isGroupBusy,
  listInstallations,
  listRaidDisks,
  listWork,
  resourceState,
  rows,
} from '#domain/selectors';

/** The jobs that the coach explains individually. */
const explainedJobs = [
  'formatVolume',
  'createCluster',
  'addNode',
  'installExchange',
  'validateCluster',
] as const;

/** The waits for hardware, during which the cluster can be managed as usual. */
const hardwareWaits = ['installation', 'delivery', 'visit', 'rebuild'] as const;

/** An operation that finishes without the trainee, and the name of the node or group that it affects. */
export interface PendingOperation {
  readonly kind:
    | (typeof explainedJobs)[number]
    | 'colleague'
    | 'job'
    | 'starting'
    | 'shuttingDown'
    | 'joining'
    | 'group'
    | (typeof hardwareWaits)[number];
  readonly name: string;
}

/** States of a Cluster service that is about to join or form the cluster. */
const JOINING_STATES = ['starting', 'joining', 'arbitrating', 'forming'];

/** Returns a colleague's work, job, startup, shutdown, group transition or repair that is in progress. */
export function findPendingOperation(world: World): PendingOperation | null {
  if (isColleagueWorking(world)) return { kind: 'colleague', name: '' };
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
  return group === undefined ? findHardwareWait(world) : { kind: 'group', name: group.name };
}

function findHardwareWait(world: World): PendingOperation | null {
  const [installation] = listInstallations(world);
  const rebuilding = listRaidDisks(world).find((disk) => findRebuild(world, disk) !== undefined);
  if (installation !== undefined)
    return { kind: 'installation', name: world.entities.device[installation.part.device]?.name ?? '' };
  if (findDelivery(world) !== undefined) return { kind: 'delivery', name: '' };
  if (listWork(world).some(({ kind }) => kind === 'visit')) return { kind: 'visit', name: '' };
  return rebuilding === undefined ? null : { kind: 'rebuild', name: String(rebuilding.number) };
}
