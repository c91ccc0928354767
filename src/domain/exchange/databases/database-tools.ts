import { hours, seconds } from '#kernel';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { startJob } from '../../windows/jobs.ts';
import type { ComputerNode, JobOf } from '../../windows/world.ts';
import { databaseMb, findOriginalStore } from '../stores.ts';
import type { MessageStore } from '../world.ts';
import {
  withDefragmentedDatabase,
  withNewSignature,
  withPagesRepaired,
  withPartialCopy,
} from './database-files.ts';
import { hardRecover, LOG_REPLAY_MS, planLogReplay } from './hard-recovery.ts';
import { describeStore } from './mounting.ts';
import {
  type LocatedStore,
  lockDatabase,
  type StoreJobFields,
  toStoreJobFields,
  unlockDatabase,
} from './operations.ts';
import { updateStore } from './tracking.ts';

/** The modes of `eseutil` (`/p`, `/d`, `/g`, `/k`, `/cc`, `/cc /t`) and of `isinteg` (without and with `-fix`). */
export const databaseTools = [
  'repair',
  'defragment',
  'integrity',
  'checksum',
  'hardRecovery',
  'hardRecoveryToBackup',
  'checkTables',
  'fixTables',
] as const;

export type DatabaseTool = (typeof databaseTools)[number];

declare module '../../windows/world.ts' {
  interface JobPayloads {
    databaseTool: StoreJobFields & {
      readonly tool: DatabaseTool;
      /** The location of the new database that defragmentation builds. Defaults to the database's folder. */
      readonly tempPath?: string;
    };
  }
}

/** The table-level errors that a page-level repair leaves (D-82) [SIM]. */
const ERRORS_AFTER_REPAIR = 24;

/** The speed of each tool that reads the whole database, in GB per hour (D-77 to D-80, D-109). */
const gigabytesPerHour: Readonly<Partial<Record<DatabaseTool, number>>> = {
  repair: 4,
  defragment: 5,
  integrity: 15,
  checksum: 15,
  checkTables: 5,
  fixTables: 5,
};

export const getToolProgram = (tool: DatabaseTool): 'eseutil' | 'isinteg' =>
  tool === 'checkTables' || tool === 'fixTables' ? 'isinteg' : 'eseutil';

export function estimateToolMs(world: World, located: LocatedStore, tool: DatabaseTool): number {
  const { evs, store } = located;
  const speed = gigabytesPerHour[tool];
  if (speed !== undefined) return seconds(10) + Math.ceil((databaseMb(store) * hours(1)) / (speed * 1024));
  if (store.file === undefined) return seconds(10);
  const { logs } = planLogReplay(
    world,
    findOriginalStore(evs, located),
    store.file,
    tool === 'hardRecoveryToBackup',
  );
  return seconds(10) + logs * LOG_REPLAY_MS;
}

export function beginDatabaseTool(
  tx: Tx,
  node: ComputerNode,
  located: LocatedStore,
  options: { readonly tool: DatabaseTool; readonly tempPath?: string },
): void {
  const durationMs = estimateToolMs(tx.world, located, options.tool);
  const payload = { ...toStoreJobFields(located), ...options };
  lockDatabase(tx, located, startJob(tx, 'databaseTool', node.id, durationMs, ['database.process'], payload));
}

export function withLogicalErrors(store: MessageStore, count: number): MessageStore {
  if (store.file === undefined) return store;
  const { logicalErrors: _errors, ...file } = store.file;
  return { ...store, file: count === 0 ? file : { ...file, logicalErrors: count } };
}

/** Counts a database's unreadable pages. A damaged database has 200 [SIM]. */
export const countPageErrors = ({ damaged, file }: MessageStore): number =>
  (damaged === true ? 200 : 0) + (file?.badPage === true ? 1 : 0);

/** Returns the number of errors that a tool finds, and the store as the tool leaves it. */
function applyTool(tx: Tx, store: MessageStore, tool: DatabaseTool): readonly [number, MessageStore] {
  const pageErrors = countPageErrors(store);
  const tableErrors = store.file?.logicalErrors ?? 0;
  if (tool === 'repair') {
    const repaired = withNewSignature(withPagesRepaired(store), tx.nextNumber());
    const hasDiscarded = repaired.file?.itemsDiscarded === true;
    return [pageErrors, withLogicalErrors(repaired, hasDiscarded ? ERRORS_AFTER_REPAIR : tableErrors)];
  }
  if (tool === 'defragment' && pageErrors === 0)
    return [0, withNewSignature(withDefragmentedDatabase(store), tx.nextNumber())];
  // Fixing a table exposes further errors, so `isinteg` must be repeated until it finds none (D-80).
  if (tool === 'fixTables') return [tableErrors, withLogicalErrors(store, Math.trunc(tableErrors / 12))];
  return [tool === 'checkTables' ? tableErrors : pageErrors, store];
}

export function finishDatabaseTool(tx: Tx, { id, payload }: JobOf<'databaseTool'>): string | null {
  const located = unlockDatabase(tx, payload);
  if (located === undefined) return 'exchange.serverGone';
  const { evs } = located;
  const { tool } = payload;
  if (gigabytesPerHour[tool] === undefined)
    return hardRecover(tx, evs, located, tool === 'hardRecoveryToBackup');
  const [errors, store] = applyTool(tx, located.store, tool);
  updateStore(tx, evs.id, located, () => store);
  const data = { ...describeStore(tx.world, evs, located), job: id, tool, errors };
  tx.emit('database.toolFinished', evs.id, data, errors > 0 ? 'warning' : 'info');
  return tool === 'defragment' && errors > 0 ? 'databaseCorrupt' : null;
}

/** Returns the store as an interrupted tool leaves it. Repairs write to the database itself (D-83). */
export function withInterruptedTool(
  store: MessageStore,
  job: JobOf<'databaseTool'>,
  now: number,
): MessageStore {
  const { tool, tempPath } = job.payload;
  if (store.filesMissing === true) return store;
  if (tool === 'repair' || tool === 'fixTables') return { ...store, damaged: true };
  const fraction = (now - job.startedAt) / (job.endsAt - job.startedAt);
  return tool === 'defragment' && tempPath === undefined && fraction > 0
    ? withPartialCopy(store, fraction)
    : store;
}
