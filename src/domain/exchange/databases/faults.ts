import { addDelay, hours, minutes } from '#kernel';
import { assertDefined } from '../../core/checks.ts';
import type { FaultSpec } from '../../core/fault-spec.ts';
import type { FaultTarget } from '../../core/faults.ts';
import { findEvsByName, sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { findInformationStore } from '../exchange-resources.ts';
import { freeSpaceAtPathMb } from '../free-space.ts';
import { updateDatabase, updateGroup } from '../store-updates.ts';
import type { LocatedStore } from '../stores.ts';
import { folderOfPath, getStoreDismountReason, storesOf } from '../stores.ts';
import { listTargetStores } from '../target-stores.ts';
import type { ExchangeVirtualServer, MessageStore } from '../world.ts';
import { isDatabaseOpen, listMissingLogs } from './database-files.ts';
import { withFullLogDrive, withNearlyFullLogDrive } from './disk-space.ts';
import { startLogHistory } from './log-history.ts';
import { transferLogFiles } from './log-transfers.ts';
import {
  findLooseLogs,
  getArchiveShare,
  locateFile,
  QUARANTINE_FOLDER,
  replaceLooseFile,
} from './loose-files.ts';
import { DATABASE_GROWTH_MB, describeStore, findFileProblem } from './mounting.ts';
import { signalStore } from './store-actions.ts';
import { getHostName } from './store-host.ts';
import { isKeptDismounted } from './store-state.ts';
import { getCurrentLog, getLogPrefix, LOG_FILE_MB, withLogs } from './transaction-logs.ts';

const onServer = { hits: ['evs'], targets: 'virtualServers' } as const;

/** The logs that a mail loop writes by default, which is a week's worth for 500 users (D-7). */
const MAIL_LOOP_MB = 5 * 1024;

/** Builds a fault that affects one store: the first match that is `preferred`, or else the first match. */
function injectIntoStore(
  apply: (tx: Tx, located: LocatedStore, target: FaultTarget) => void,
  preferred: (store: MessageStore) => boolean = ({ mailboxes }) => mailboxes > 0,
): FaultSpec['inject'] {
  return (tx, hit, target) => {
    const id = findEvsByName(tx.world, hit)?.id;
    if (id === undefined) return;
    startLogHistory(tx, id);
    const evs = tx.get('evs', id);
    const matches = listTargetStores(evs, target).filter(({ store }) => store.file !== null);
    const placed = matches.find(({ store }) => preferred(store)) ?? matches[0];
    if (placed !== undefined) apply(tx, { evs, ...placed }, target);
  };
}

const noStore =
  (hasFault: (located: LocatedStore, world: World) => boolean): FaultSpec['healed'] =>
  (world, hit) => {
    const evs = findEvsByName(world, hit);
    return evs === undefined || !storesOf(evs).some((placed) => hasFault({ evs, ...placed }, world));
  };

const withServer =
  (apply: (tx: Tx, evs: ExchangeVirtualServer) => void): NonNullable<FaultSpec['heal']> =>
  (tx, hit) => {
    const evs = findEvsByName(tx.world, hit);
    if (evs !== undefined) apply(tx, evs);
  };

/**
 * Committed logs fill a log drive, which takes its storage group's databases offline. The Information Store
 * resource stays online, so no failover occurs (F-19, D-66). The technician archives the committed logs.
 */
const logDriveFull: FaultSpec = {
  ...onServer,
  visitMs: minutes(10),
  handbookPage: 'log-drive',
  scope: 'storageGroup',
  warning: {
    leadMs: minutes(3), // [SIM]
    begin(tx, hit, target) {
      const evs = findEvsByName(tx.world, hit);
      const group = evs && listTargetStores(evs, target)[0]?.group;
      if (evs === undefined || group === undefined) return;
      startLogHistory(tx, evs.id);
      updateGroup(tx, evs.id, group.name, (one) => withNearlyFullLogDrive(tx.world, one));
    },
    isHeeded: (world, hit) => findEvsByName(world, hit)?.lowSpaceDisks.length === 0,
  },
  inject(tx, hit, target) {
    const evs = findEvsByName(tx.world, hit);
    if (evs === undefined) return;
    startLogHistory(tx, evs.id);
    const group = listTargetStores(evs, target).find((one) => one.group.halted !== true)?.group;
    if (group !== undefined) updateGroup(tx, evs.id, group.name, (one) => withFullLogDrive(tx.world, one));
    tx.emit('exchange.logDriveFull', evs.id, { evs: evs.name, node: getHostName(tx.world, evs) }, 'error');
  },
  heal: withServer((tx, evs) => {
    for (const group of evs.storageGroups.filter(({ halted }) => halted === true)) {
      transferLogFiles(
        tx,
        evs,
        group,
        [{ path: group.logPath }, { path: getArchiveShare(tx.world) }],
        'committed',
      );
      updateGroup(tx, evs.id, group.name, ({ halted: _halted, ...rest }) => rest);
    }
    tx.emit('exchange.remounted', evs.id, { evs: evs.name, node: getHostName(tx.world, evs) });
  }),
  healed: noStore(({ group }) => group.halted === true),
};

/** A database page fails its checksum. Users hardly notice, but every full backup of the store fails (D-93). */
const badPage: FaultSpec = {
  ...onServer,
  handbookPage: 'database-repair',
  scope: 'store',
  inject: injectIntoStore((tx, located) =>
    updateDatabase(tx, located.evs.id, located, (file) => ({ ...file, badPage: true })),
  ),
  healed: noStore(({ store }) => store.file?.badPage === true),
  findManualRepair: () => 'recoverDatabase',
};

/** A database becomes unusable, although its files remain (D-60). */
const storeDamaged: FaultSpec = {
  ...onServer,
  handbookPage: 'store-restore',
  scope: 'store',
  inject: injectIntoStore((tx, located) => {
    const { evs } = located;
    updateDatabase(tx, evs.id, located, (file) => ({ ...file, damaged: true }));
    signalStore(tx, located.store, { type: 'DISMOUNT' });
    const data = { ...describeStore(tx.world, evs, located), path: located.store.database };
    tx.emit('database.damaged', evs.id, data, 'error');
  }),
  healed: noStore(({ store }) => store.file?.damaged === true),
  findManualRepair: () => 'recoverDatabase',
};

/** A virus scanner quarantines the current log, which stops all stores in the group while they are dirty (K-7). */
const logMissing: FaultSpec = {
  ...onServer,
  handbookPage: 'database-repair',
  scope: 'storageGroup',
  leavesStoresDismounted: true,
  inject: injectIntoStore((tx, located) => {
    const { evs, group } = located;
    for (const store of group.stores)
      signalStore(tx, store, { type: isDatabaseOpen(store) ? 'CRASH' : 'DISMOUNT' });
    const current = getCurrentLog(tx.world, group);
    const quarantine = locateFile(getHostName(tx.world, evs), QUARANTINE_FOLDER);
    transferLogFiles(tx, evs, group, [{ path: group.logPath }, quarantine], [[current, current]]);
    const data = { ...describeStore(tx.world, evs, located), file: `${getLogPrefix(evs, group)}.log` };
    tx.emit(
      'logs.quarantined',
      evs.id,
      { ...data, path: group.logPath, folder: QUARANTINE_FOLDER },
      'warning',
    );
    tx.emit('logs.missing', evs.id, data, 'error');
  }),
  heal: withServer((tx, evs) => {
    for (const group of evs.storageGroups)
      for (const node of new Set(evs.looseFiles.flatMap((file) => file.node ?? []))) {
        const quarantine = locateFile(node, QUARANTINE_FOLDER);
        if (findLooseLogs(evs, group, quarantine)?.signature === group.logs.signature)
          transferLogFiles(tx, evs, group, [quarantine, { path: group.logPath }], 'all');
      }
  }),
  healed: noStore((located, world) => listMissingLogs(world, located).length > 0),
};

/** A mail loop writes a large amount of logs within an hour (D-7). */
const mailLoop: FaultSpec = {
  ...onServer,
  handbookPage: 'log-drive',
  scope: 'storageGroup',
  optionalFields: ['writesMb'],
  inject: injectIntoStore((tx, { evs, group }, target) => {
    const mb = (target.kind === 'evs' ? target.writesMb : undefined) ?? MAIL_LOOP_MB;
    const flood = { kbPerHour: mb * 1024, until: addDelay(tx.world.now, hours(1)), cause: tx.cause };
    updateGroup(tx, evs.id, group.name, (one) => withLogs(tx.world, one, () => ({ flood })));
  }),
  heal: withServer((tx, evs) => {
    for (const { name, logs } of evs.storageGroups.filter((group) => group.logs.flood !== undefined)) {
      const flood = { ...assertDefined(logs.flood), until: tx.world.now };
      updateGroup(tx, evs.id, name, (group) => withLogs(tx.world, group, () => ({ flood })));
    }
  }),
  healed: noStore(({ group }, { now }) => (group.logs.flood?.until ?? now) > now),
};

const FILLER_NAME = 'Backup.bkf';

/**
 * A misplaced backup file fills the database drive, so one store cannot grow and is dismounted (D-70). The
 * space that remains is too small for the database but lets logs on the same drive continue for a while.
 */
const dataDriveFull: FaultSpec = {
  ...onServer,
  handbookPage: 'log-drive',
  scope: 'store',
  leavesStoresDismounted: true,
  inject: injectIntoStore((tx, located) => {
    const { evs, store } = located;
    const path = `${folderOfPath(store.database)}\\${FILLER_NAME}`;
    const old = evs.looseFiles.find((file) => sameName(file.path, path));
    const addedMb = Math.max(0, freeSpaceAtPathMb(tx.world, path) - DATABASE_GROWTH_MB + LOG_FILE_MB);
    const sizeMb = addedMb + (old?.kind === 'other' ? old.sizeMb : 0);
    replaceLooseFile(tx, evs, old, { kind: 'other', path, writtenAt: tx.world.now, sizeMb });
    signalStore(tx, store, { type: 'DRIVE_FULL' });
    tx.emit(
      'database.driveFull',
      evs.id,
      { ...describeStore(tx.world, evs, located), path: store.database },
      'error',
    );
  }),
  heal: withServer((tx, evs) => {
    for (const file of evs.looseFiles) if (file.kind === 'other') replaceLooseFile(tx, evs, file, undefined);
  }),
  healed: noStore(
    (located, world) => findFileProblem(world, located.evs, located)?.reason === 'database.driveFull',
  ),
};

/** A store that few users would miss is dismounted, so backups no longer delete any logs (D-18, F2-2). */
const storeLeftDismounted: FaultSpec = {
  ...onServer,
  handbookPage: 'store-backup',
  scope: 'store',
  leavesStoresDismounted: true,
  inject: injectIntoStore(
    (tx, located) => {
      const { evs, group, store } = located;
      signalStore(tx, store, { type: 'DISMOUNT' });
      tx.emit('store.dismounted', evs.id, { server: evs.name, storageGroup: group.name, store: store.name });
    },
    ({ mailboxes }) => mailboxes === 0,
  ),
  healed: noStore(({ store }, world) => isKeptDismounted(world, store)),
  isPresent(world, hit) {
    const evs = findEvsByName(world, hit);
    if (evs === undefined) return false;
    return storesOf(evs).some(
      (placed) =>
        getStoreDismountReason(world, evs, placed) === 'dismounted' &&
        placed.store.file !== null &&
        findFileProblem(world, evs, placed) === null,
    );
  },
};

/** The tape drive fails, so backups to tape fail and the logs accumulate (F2-1). */
const tapeDrive: FaultSpec = {
  ...onServer,
  visitMs: minutes(30),
  handbookPage: 'store-backup',
  inject: withServer((tx, { id }) => tx.patch('evs', id, { tapeFailed: true })),
  heal: withServer((tx, { id }) => tx.patch('evs', id, { tapeFailed: false })),
  healed: (world, hit) => findEvsByName(world, hit)?.tapeFailed !== true,
};

/** The store has uncommitted transaction logs, which it must replay the next time it starts (E-49). */
const replay: FaultSpec = {
  ...onServer,
  handbookPage: 'transaction-logs',
  optionalFields: ['takes'],
  targetFields: () => ({ takesMs: 60_000 }),
  inject(tx, hit, target) {
    const evs = findEvsByName(tx.world, hit);
    const store = evs === undefined ? undefined : findInformationStore(tx.world, evs);
    const durationMs = target.kind === 'evs' ? (target.takesMs ?? 0) : 0;
    if (store !== undefined) tx.patch('resource', store.id, { replayMs: durationMs });
  },
  heal(tx, hit) {
    const evs = findEvsByName(tx.world, hit);
    const store = evs === undefined ? undefined : findInformationStore(tx.world, evs);
    if (store !== undefined) tx.patch('resource', store.id, { replayMs: 0 });
  },
  healed(world, hit) {
    const evs = findEvsByName(world, hit);
    return evs === undefined || (findInformationStore(world, evs)?.replayMs ?? 0) === 0;
  },
};

/** Faults in databases, transaction logs and backups. */
export const databaseFaults = {
  logDriveFull,
  badPage,
  storeDamaged,
  logMissing,
  mailLoop,
  dataDriveFull,
  storeLeftDismounted,
  tapeDrive,
  replay,
};
