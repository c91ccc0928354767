// Reads the work in progress from the event queue. Only the pace depends on it, so it affects no result.
import { minutes, type QueueItem } from '#kernel';
import { isRunningAsClusterMember } from '../cluster/states.ts';
import { chartStatePath, computerChartId, groupChartId, nodeIdFromChartId } from '../core/charts.ts';
import type { Cause, DomainEvent } from '../core/domain-event.ts';
import type { DeviceId, GroupId, JobId, NodeId, ResourceId, ServiceId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { findActiveMaintenanceRun } from '../goexchange/agents.ts';
import { maintenanceEndTime } from '../goexchange/scripts.ts';
import { findRebuild, isFirmwareUpdating, isRequestWorkRunning } from '../repair/pending-repairs.ts';
import { listRaidDisks } from '../repair/raid/raid-sets.ts';
import { computerState } from '../windows/computers.ts';
import type { Job } from '../windows/world.ts';
import { isTraineeCause } from './conduct/unsafe-act.ts';
import { listFailuresBeforeStart } from './node-transitions.ts';
import { isRepairRunning, isSettling } from './recovery-phase.ts';

/** Work that ends within this time is a short wait. */
export const SHORT_WAIT_MS = minutes(10);

export type WorkKind =
  | 'job'
  | 'maintenance'
  | 'colleague'
  | 'visit'
  | 'delivery'
  | 'rebuild'
  | 'installation'
  | 'shutdown'
  | 'restart'
  | 'startup'
  | 'join'
  | 'online'
  | 'offline'
  /** A timeout, check or cache that no console shows. */
  | 'settling';

/** Something that is in progress and ends without further input. */
export interface Work {
  /** Stays the same through the stages of one wait, such as a node's shutdown, startup and join. */
  readonly id: string;
  readonly kind: WorkKind;
  /** The device, node, group, resource, LUN or maintenance job. Empty if the kind says it all. */
  readonly name: string;
  /** The end of the current stage. */
  readonly endsAt: number;
  readonly cause: Cause;
  /** Whether the trainee started it. */
  readonly isOwn: boolean;
  readonly job?: Job;
}

type Subject = Pick<Work, 'id' | 'kind' | 'name'> & Partial<Pick<Work, 'endsAt' | 'job' | 'cause'>>;
type Reader = (world: World, item: QueueItem) => Subject | null;

const unnamed = (kind: WorkKind): Subject => ({ id: kind, kind, name: '' });
const readSettling: Reader = ({ now }, { at }) => (at - now <= SHORT_WAIT_MS ? unnamed('settling') : null);
const getChartSubject = ({ to }: QueueItem): string => to.slice(to.indexOf(':') + 1);

const isScheduledBackup = ({ events }: World, { jobKind, startedAt }: Job): boolean =>
  jobKind === 'backUpStores' &&
  events.findLast(({ type, at }) => at < startedAt || (at === startedAt && type === 'command.accepted'))
    ?.at !== startedAt;

/** The time within which a periodic retry or check responds to a change. */
const RESPONSE_MS = minutes(2);
const REPORTING_COMMANDS = ['pinEvidence', 'unpinEvidence', 'postStatusUpdate', 'startOnYourOwn', 'useAid'];

const isPossibleFix = ({ type, data, cause }: DomainEvent): boolean =>
  type === 'technician.mended' ||
  (type === 'command.accepted' &&
    (data.command === 'healFault' || (isTraineeCause(cause) && !REPORTING_COMMANDS.includes(data.command))));

function findRecentChange({ events, now }: World): DomainEvent | undefined {
  const found = events.findLast((event) => event.at < Math.max(0, now - RESPONSE_MS) || isPossibleFix(event));
  return found !== undefined && found.at >= Math.max(0, now - RESPONSE_MS) ? found : undefined;
}

const readJob: Reader = (world, { event }) => {
  const job = world.entities.job[event.job as JobId];
  if (job?.state !== 'running' || isScheduledBackup(world, job)) return null;
  return {
    id: job.id,
    kind: 'job',
    name: world.entities.node[job.node]?.name ?? '',
    endsAt: job.endsAt,
    job,
  };
};

const readMaintenance: Reader = (world, { event }) => {
  const node = event.type === 'PHASE' ? world.entities.node[event.node as NodeId] : undefined;
  const run = node && findActiveMaintenanceRun(node);
  if (run === undefined) return null;
  return {
    id: `maintenance:${event.node}`,
    kind: 'maintenance',
    name: run.job,
    endsAt: maintenanceEndTime(run),
  };
};

const readDrive: Reader = (world, { at }) => {
  const disk = listRaidDisks(world).find((one) => findRebuild(world, one)?.endsAt === at);
  return disk ? { id: disk.id, kind: 'rebuild', name: String(disk.number) } : unnamed('installation');
};

const readComputer: Reader = (world, { to }) => {
  const id = nodeIdFromChartId(to);
  const name = world.entities.node[id]?.name ?? '';
  if (computerState(world, id) === 'starting') return { id, kind: 'startup', name };
  if (computerState(world, id) !== 'shuttingDown') return null;
  return { id, kind: world.charts[computerChartId(id)]?.context.restart ? 'restart' : 'shutdown', name };
};

const readDevice: Reader = ({ entities }, { event }) => {
  const device = entities.device[event.device as DeviceId];
  return device === undefined ? null : { id: device.id, kind: 'startup', name: device.name };
};

const readClusterService: Reader = (world, item) => {
  const id = nodeIdFromChartId(item.to);
  if (['stopping', 'hung'].includes(chartStatePath(world, item.to))) return readSettling(world, item);
  const name = world.entities.node[id]?.name ?? '';
  const failures = listFailuresBeforeStart(world, id);
  if (failures === null) return null;
  // A service can retry forever, so only its first retry and the one that follows a possible fix are awaited.
  const fix = findRecentChange(world);
  if (fix !== undefined && failures.length > 0 && failures.every((failure) => failure.id < fix.id))
    return { id, kind: 'join', name, cause: fix.cause };
  return failures.every(({ at }) => at === failures[0]?.at) ? { id, kind: 'join', name } : null;
};

/** The directory is checked every minute, and notices a possible fix only then. */
const readDirectoryCheck: Reader = (world) => {
  const fix = findRecentChange(world);
  return fix === undefined ? null : { ...unnamed('settling'), cause: fix.cause };
};

function describeGroup(world: World, id: GroupId): Subject | null {
  const activity = chartStatePath(world, groupChartId(id));
  const kind = activity === 'goingOffline' || activity === 'givingUp' ? 'offline' : 'online';
  return activity === 'idle' ? null : { id, kind, name: world.entities.group[id]?.name ?? '' };
}

const readResource: Reader = (world, item) => {
  const resource = world.entities.resource[getChartSubject(item) as ResourceId];
  const state = chartStatePath(world, item.to);
  // The cluster retries a failed resource for as long as it stays failed, so nobody waits for that.
  if (resource === undefined || state.startsWith('failed')) return null;
  if (!state.includes('Pending')) return readSettling(world, item);
  const kind = state.startsWith('online') ? 'online' : 'offline';
  return describeGroup(world, resource.group) ?? { id: resource.group, kind, name: resource.name };
};

/** A fault that has struck can still take effect or pass. */
const readFault: Reader = (world, item) => {
  if (item.event.type === 'VISIT') return unnamed('visit');
  return item.event.type === 'STRIKE' ? null : readSettling(world, item);
};

const readYear: Reader = (_, { event }) => {
  if (event.type === 'WORK_ENDS') return unnamed('colleague');
  return event.type === 'FIRMWARE_UPDATED' ? unnamed('visit') : null;
};

const settlingRecipients = [
  ...['cluster', 'membership', 'quorum', 'quorumReview', 'witness', 'interface', 'group', 'risk'],
  ...['drain', 'drainFailback', 'failback', 'nlb', 'nlbHost', 'arp', 'dns', 'loops', 'controllers'],
  'reconnect',
];

/** The readers, by the recipient of a queued event. Planned faults, deadlines and schedules are not work. */
const readers: Readonly<Record<string, Reader>> = {
  ...Object.fromEntries(settlingRecipients.map((recipient) => [recipient, readSettling])),
  jobs: readJob,
  goexchange: readMaintenance,
  deliveries: (_, { at }) => ({ ...unnamed('delivery'), id: `delivery:${at}` }),
  year: readYear,
  parts: () => unnamed('installation'),
  drive: readDrive,
  startup: readDevice,
  computer: readComputer,
  clussvc: readClusterService,
  resource: readResource,
  directory: readDirectoryCheck,
  faults: readFault,
};

export const isColleagueWorking = ({ goal }: World): boolean =>
  goal.delegations?.some(({ state }) => state === 'working') === true;

/** Lists the work in progress, in the order of its next events. A colleague's work comes first. */
export function listWork(world: World): readonly Work[] {
  const found = new Map<string, Work>();
  if (isColleagueWorking(world))
    found.set('colleague', {
      ...unnamed('colleague'),
      endsAt: world.now,
      cause: { kind: 'start' },
      isOwn: true,
    });
  for (const item of world.queue) {
    const subject = readers[item.to.split(':', 1).join()]?.(world, item);
    if (subject == null) continue;
    const cause = subject.cause ?? (item.cause as Cause);
    const isOwn = isTraineeCause(cause);
    const key = `${subject.id} ${isOwn}`;
    if (!found.has(key)) found.set(key, { endsAt: item.at, ...subject, cause, isOwn });
  }
  return [...found.values()];
}

const isPlannedWorkRunning = (world: World): boolean =>
  isColleagueWorking(world) ||
  isFirmwareUpdating(world) ||
  isRequestWorkRunning(world) ||
  rows(world, 'node').some((node) => findActiveMaintenanceRun(node) !== undefined);

/** Whether a node is on its way back, because of the trainee or because the whole cluster is starting. */
const isNodeReturning = (world: World, { kind, isOwn }: Work): boolean =>
  (kind === 'join' && isOwn) ||
  (['restart', 'startup', 'join'].includes(kind) &&
    !rows(world, 'node').some(
      ({ id }) => isRunningAsClusterMember(world, id) && computerState(world, id) === 'running',
    ));

/** Lists the services that will stay down until the trainee acts. */
export function listNeglectedServices(world: World): readonly string[] {
  const down = Object.entries(world.ledger.open).filter(
    ([, { kind }]) => kind === 'ownAction' || kind === 'diagnosis',
  );
  if (down.length === 0 || listWork(world).some((work) => isNodeReturning(world, work))) return [];
  return down.flatMap(([service, { kind }]) => {
    if (kind === 'diagnosis') return service;
    const id = service as ServiceId;
    return isSettling(world) || isRepairRunning(world, id) || isPlannedWorkRunning(world) ? [] : service;
  });
}
