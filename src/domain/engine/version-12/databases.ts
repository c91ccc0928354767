import { type ChartState, ms, type SimTime } from '#kernel';
import type { JobId, NodeId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { getDefaultBackupPolicy } from '../../exchange/databases/backup-policy.ts';
import { BEFORE_ALL_MAIL, getDatabaseCondition } from '../../exchange/databases/database-files.ts';
import { createDatabaseFile } from '../../exchange/databases/database-sizes.ts';
import { queueDefaultBackup } from '../../exchange/databases/default-backup.ts';
import { watchDiskSpace, withFullLogDrive } from '../../exchange/databases/disk-space.ts';
import { getPartialCopyPath } from '../../exchange/databases/loose-files.ts';
import { queueOnlineMaintenance } from '../../exchange/databases/online-maintenance.ts';
import { settleStores } from '../../exchange/databases/store-actions.ts';
import { createLogStream } from '../../exchange/databases/transaction-logs.ts';
import type { DatabaseFile, LogStream } from '../../exchange/databases/world.ts';
import { getStoreId } from '../../exchange/new-stores.ts';
import { updateGroup } from '../../exchange/store-updates.ts';
import type { ExchangeVirtualServer, MessageStore, StorageGroup } from '../../exchange/world.ts';

type File11 = Partial<DatabaseFile>;

interface Store11 extends Partial<Omit<MessageStore, 'file' | 'usage'>> {
  readonly name: string;
  readonly database: string;
  readonly mailboxes: number;
  readonly file?: File11;
  readonly usage?: readonly { readonly sizeMb: number }[];
  readonly dismounted?: boolean;
  readonly filesMissing?: boolean;
  readonly damaged?: boolean;
  readonly defragmented?: boolean;
  readonly needsSpace?: true;
  readonly extraMb?: number;
  readonly halfFileMb?: number;
  readonly correctedAt?: SimTime;
  readonly maintainedBy?: NodeId;
  readonly operation?: JobId;
}

/** A group had `logs` only if the simulation tracked it. */
interface Group11 extends Omit<StorageGroup, 'logs' | 'stores'> {
  readonly logs?: LogStream & { readonly trackedSince: SimTime };
  readonly stores: readonly Store11[];
}

interface Server11 extends Partial<Omit<ExchangeVirtualServer, 'storageGroups' | 'recoveryGroup'>> {
  readonly name: string;
  readonly storageGroups: readonly Group11[];
  readonly recoveryGroup?: Group11;
}

interface Image11 {
  readonly store: string;
  readonly sizeMb: number;
  readonly file: File11;
  readonly damaged?: true;
}

const toFile = (
  now: SimTime,
  sizeMb: number,
  file: File11 | undefined,
  isDamaged?: boolean,
): DatabaseFile => ({
  ...createDatabaseFile(now, sizeMb),
  ...file,
  ...(isDamaged === true ? { damaged: true } : {}),
});

/** Converts the database images in backups, loose files and restore jobs, wherever they are nested. */
function withImages<T>(now: SimTime, value: T): T {
  if (Array.isArray(value)) return value.map((one) => withImages(now, one)) as T;
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).map(([key, inner]) => {
    if (key !== 'image') return [key, withImages(now, inner)];
    const { store, sizeMb, file, damaged } = inner as Image11;
    return [key, { store, file: toFile(now, sizeMb, file, damaged) }];
  });
  return Object.fromEntries(entries);
}

/** Version 11 recorded the mail that an untracked store had lost in the ledger, and not in its database. */
function findLossTime(world: World, server: string): SimTime | undefined {
  const { dataLoss } = world.ledger as { readonly dataLoss?: boolean };
  const loss = world.events.findLast(({ type, data }) => type === 'mail.destroyed' && data.evs === server);
  return dataLoss === true ? loss?.at : undefined;
}

function toStore(world: World, server: string, group: Group11, old: Store11): MessageStore {
  const { name, storeKind = 'mailbox', database, mailboxes, publicServer, correctedAt } = old;
  const lostAt = group.logs === undefined && mailboxes > 0 ? findLossTime(world, server) : undefined;
  const file: DatabaseFile = {
    ...toFile(world.now, 8 + Math.max(0, mailboxes * 40 + (old.extraMb ?? 0)), old.file, old.damaged),
    ...(old.defragmented === true || mailboxes === 0 ? { unusedMb: 0 } : {}),
    ...(correctedAt === undefined ? {} : { correctedAt }),
    ...(lostAt === undefined ? {} : { mailGaps: [[BEFORE_ALL_MAIL, lostAt]] }),
  };
  const usage = (old.usage ?? []).map((one) => {
    const { mailGaps, unusedMb } = createDatabaseFile(world.now, one.sizeMb);
    return { mailGaps, unusedMb, ...one };
  });
  return {
    id: getStoreId(server, group.name, name),
    ...{ name, storeKind, database, mailboxes },
    ...(publicServer === undefined ? {} : { publicServer }),
    corruptMailboxes: old.corruptMailboxes ?? [],
    maintainedAt: old.maintainedAt ?? null,
    file: old.filesMissing === true ? null : file,
    usage: usage as unknown as MessageStore['usage'],
    databaseGuid: old.databaseGuid ?? 0,
    canBeOverwritten: old.canBeOverwritten ?? false,
  };
}

function toChart(world: World, old: Store11, { file }: MessageStore): ChartState {
  const { operation: job = null, maintainedBy: agent = null, needsSpace = false, dismounted = false } = old;
  const context = { mountsAtStartup: !dismounted, job, agent, needsSpace };
  const inState = (value: ChartState['value']): ChartState => ({ machine: 'store', value, context });
  if (file?.openedAtLog !== undefined) return inState({ mounted: job === null ? 'idle' : 'merging' });
  if (agent !== null) return inState({ inUse: 'maintenance' });
  if (job !== null)
    return inState({ inUse: world.entities.job[job]?.jobKind === 'restoreStore' ? 'restoring' : 'tool' });
  return inState(dismounted || old.damaged === true ? { dismounted: getDatabaseCondition(file) } : 'waiting');
}

function toServer(world: World, old: Server11, charts: Record<string, ChartState>): ExchangeVirtualServer {
  const { now } = world;
  const toGroup = (group: Group11): StorageGroup => {
    const { trackedSince = now, ...logs } = group.logs ?? {};
    const stores = group.stores.map((one) => {
      const store = toStore(world, old.name, group, one);
      charts[store.id] = toChart(world, one, store);
      return store;
    });
    return { ...group, stores, hasCheckpoint: true, logs: { ...createLogStream(ms(trackedSince)), ...logs } };
  };
  const partialCopies = [
    ...old.storageGroups,
    ...(old.recoveryGroup === undefined ? [] : [old.recoveryGroup]),
  ]
    .flatMap(({ stores }) => stores)
    .flatMap((store) =>
      store.halfFileMb === undefined
        ? []
        : [
            {
              kind: 'temporary',
              path: getPartialCopyPath(store),
              writtenAt: now,
              sizeMb: store.halfFileMb,
            } as const,
          ],
    );
  return {
    ...(old as unknown as ExchangeVirtualServer),
    storageGroups: old.storageGroups.map(toGroup),
    ...(old.recoveryGroup === undefined ? {} : { recoveryGroup: toGroup(old.recoveryGroup) }),
    backupPolicy: old.storageGroups.every(({ logs }) => logs !== undefined) ? 'none' : world.backupPolicy,
    backups: withImages(now, old.backups ?? []),
    backupSchedules: old.backupSchedules ?? [],
    looseFiles: [...withImages(now, old.looseFiles ?? []), ...partialCopies],
    tapeFailed: old.tapeFailed ?? false,
    lowSpaceDisks: old.lowSpaceDisks ?? [],
  };
}

/** Mounts the stores that were not tracked, and starts the timers that only tracked servers had. */
function startServers(world: World, servers: readonly Server11[]): World {
  const tx = new Tx(world, { kind: 'start' });
  for (const evs of rows(world, 'evs')) {
    const groups = servers.find(({ name }) => name === evs.name)?.storageGroups ?? [];
    // Version 10 marked a log drive as full without any logs on it.
    for (const { name, halted, logs } of groups)
      if (halted === true && logs === undefined)
        updateGroup(tx, evs.id, name, (one) => withFullLogDrive(tx.world, one));
    settleStores(tx, evs.id);
    queueDefaultBackup(tx, evs);
    if (groups.some(({ logs }) => logs !== undefined)) continue;
    queueOnlineMaintenance(tx, evs.id);
    watchDiskSpace(tx, evs.id);
  }
  return { ...tx.world, events: world.events };
}

/** Gives every storage group its logs and every store its statechart. */
export function migrateDatabases(old: World): World {
  const { goal, mailboxes, entities } = old;
  const world = { ...old, backupPolicy: getDefaultBackupPolicy([goal, mailboxes, entities.fault]) };
  const servers = Object.values(entities.evs) as unknown as readonly Server11[];
  const charts = { ...old.charts };
  const evs = Object.fromEntries(servers.map((one) => [one.id, toServer(world, one, charts)]));
  const { dataLoss: _lost, ...ledger } = old.ledger as World['ledger'] & { readonly dataLoss?: boolean };
  const queue = old.queue.filter(({ to, event }) => to !== 'databases' || event.type !== 'TRACK');
  const job = withImages(old.now, entities.job);
  return startServers({ ...world, entities: { ...entities, evs, job }, charts, ledger, queue }, servers);
}
