import type { ComputerNode, DomainEvent, Job, JobOf, StoreBackup, World } from '#domain';
import { findEvsByName, findStoreByName, isStoreRunning, RECOVERY_GROUP_NAME, rows } from '#domain/selectors';

/**
 * Identifies a store backup or restore. A backup is identified by its number, because its report outlives
 * its job. The backups of the default job share a number, so they also need their start time.
 */
export type StoreJobRef =
  | { readonly kind: 'backup'; readonly server: string; readonly number: number; readonly startedAt?: number }
  | { readonly kind: 'restore'; readonly job: Job['id'] };

export type StoreJob = JobOf<'backUpStores' | 'restoreStore'>;

export const isStoreJob = (job: Job): job is StoreJob =>
  job.jobKind === 'backUpStores' || job.jobKind === 'restoreStore';

export const toStoreJobRef = (job: StoreJob): StoreJobRef =>
  job.jobKind === 'backUpStores' ? { kind: 'backup', ...job.payload } : { kind: 'restore', job: job.id };

export const findBackup = (world: World, ref: StoreJobRef): StoreBackup | undefined =>
  ref.kind === 'backup'
    ? findEvsByName(world, ref.server)?.backups.find(
        ({ number, startedAt }) => number === ref.number && startedAt === (ref.startedAt ?? startedAt),
      )
    : undefined;

export function findStoreJob(world: World, ref: StoreJobRef): StoreJob | undefined {
  const id = ref.kind === 'restore' ? ref.job : findBackup(world, ref)?.job;
  const job = id == null ? undefined : world.entities.job[id];
  return job !== undefined && isStoreJob(job) ? job : undefined;
}

/**
 * Lists the running store jobs on every computer, followed by this computer's latest restore if it has ended
 * since the level started.
 */
export function listVisibleStoreJobs(world: World, computer: ComputerNode): readonly StoreJob[] {
  const jobs = rows(world, 'job').filter(isStoreJob);
  const restore = jobs.findLast(({ jobKind, node }) => jobKind === 'restoreStore' && node === computer.id);
  const running = jobs.filter(({ state }) => state === 'running');
  return restore === undefined || restore.state === 'running' || restore.endsAt < 0
    ? running
    : [...running, restore];
}

/** What a restore did. */
export interface RestoreResult {
  /** The event that reports why the job failed, if it did. */
  readonly failure: DomainEvent | undefined;
  /** Whether the backup was read completely. Hard recovery can still have failed. */
  readonly isRestored: boolean;
  readonly isInRecoveryGroup: boolean;
  /** The path of the database. Absent if the store has since been deleted. */
  readonly path: string | undefined;
  /** The number of logs that hard recovery replayed. Absent if it did not run or did not finish. */
  readonly replayedLogs: number | undefined;
  /** The missing log generations that stopped hard recovery (D-42). */
  readonly gap: { readonly first: number; readonly last: number } | undefined;
  /** The present state of the store, which later actions can have changed. */
  readonly state: 'mounted' | 'dismounted' | 'awaitingRecovery';
}

/** Reads the result of a finished restore from the events that it logged. */
export function getRestoreResult(world: World, { id, payload }: JobOf<'restoreStore'>): RestoreResult {
  const { events } = world;
  const index = events.findLastIndex(
    ({ type, subject }) => subject === id && (type === 'job.finished' || type === 'job.failed'),
  );
  const end = events[index];
  const first = events.findLastIndex(({ at }) => at < (end?.at ?? 0)) + 1;
  const own = events
    .slice(first, Math.max(first, index))
    .filter(
      ({ data }) =>
        'store' in data &&
        'storageGroup' in data &&
        'server' in data &&
        data.store === payload.store &&
        data.storageGroup === payload.storageGroup &&
        data.server === payload.server,
    );
  const evs = findEvsByName(world, payload.server);
  const placed = evs === undefined ? undefined : findStoreByName(evs, payload.storageGroup, payload.store);
  const isMounted = evs !== undefined && placed !== undefined && isStoreRunning(world, evs, placed);
  const idleState = placed?.store.file?.pendingRestore === undefined ? 'dismounted' : 'awaitingRecovery';
  return {
    failure: end?.type === 'job.failed' ? end : undefined,
    isRestored: own.some(({ type }) => type === 'database.restored'),
    isInRecoveryGroup: payload.storageGroup === RECOVERY_GROUP_NAME,
    path: placed?.store.database,
    replayedLogs: own.find((event) => event.type === 'logs.replayed')?.data.logs,
    gap: own.find((event) => event.type === 'logs.gapFound')?.data,
    state: isMounted ? 'mounted' : idleState,
  };
}
