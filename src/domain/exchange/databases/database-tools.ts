import { hours, seconds } from '#kernel';
import { findEvsByName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { startJob } from '../../windows/jobs.ts';
import type { ComputerNode, JobOf } from '../../windows/world.ts';
import type { ExchangeVirtualServer } from '../world.ts';
import { changeDataFiles, listDatabases, toStreamingLocation, withoutFilesAt } from './data-files.ts';
import {
  countPageErrors,
  withLogicalErrors,
  withNewSignature,
  withPagesRepaired,
  withUnusedSpaceRemoved,
} from './database-files.ts';
import { hardRecover, LOG_REPLAY_MS, planLogReplay } from './hard-recovery.ts';
import {
  type FileLocation,
  isAtLocation,
  type LooseDatabase,
  locateFile,
  setPartialCopy,
  updateDatabaseAt,
} from './loose-files.ts';
import { locateStore, releaseStore, type StoreJobFields } from './operations.ts';
import { signalStore } from './store-actions.ts';
import { getHostName } from './store-host.ts';
import type { DatabaseFile } from './world.ts';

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

/** A tool and the database on which it works. */
export interface ToolRun extends StoreJobFields {
  readonly tool: DatabaseTool;
  /** The location of the new database that defragmentation builds. Defaults to the database's folder. */
  readonly tempPath?: string;
  /** Defragmentation leaves its result at `tempPath`, and does not replace the database. */
  readonly keepsOriginal?: true;
  /** The location of a database that the store is not using. Defaults to the store's own database. */
  readonly copy?: FileLocation;
}

declare module '../../windows/world.ts' {
  interface JobPayloads {
    databaseTool: ToolRun;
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

export const isHardRecovery = (tool: DatabaseTool): boolean => gigabytesPerHour[tool] === undefined;

/** Returns the database on which a tool works, or undefined if it does not exist. */
export function findToolDatabase(
  world: World,
  run: ToolRun,
): (LooseDatabase & { readonly evs: ExchangeVirtualServer }) | undefined {
  const evs = findEvsByName(world, run.server);
  const location = run.copy ?? { path: locateStore(world, run)?.store.database ?? '' };
  const found = evs && listDatabases(world, evs).find((one) => isAtLocation(one, location));
  return evs && found && { ...found, evs };
}

export function estimateToolMs(world: World, run: ToolRun): number {
  const file = findToolDatabase(world, run)?.image.file;
  const speed = gigabytesPerHour[run.tool];
  if (speed !== undefined) return seconds(10) + Math.ceil(((file?.sizeMb ?? 0) * hours(1)) / (speed * 1024));
  const target = locateStore(world, run);
  if (file === undefined || target === undefined) return seconds(10);
  return (
    seconds(10) + planLogReplay(world, target, file, run.tool === 'hardRecoveryToBackup').logs * LOG_REPLAY_MS
  );
}

export function beginDatabaseTool(tx: Tx, node: ComputerNode, run: ToolRun): void {
  const job = startJob(tx, 'databaseTool', node.id, estimateToolMs(tx.world, run), ['database.process'], run);
  const store = run.copy === undefined ? locateStore(tx.world, run)?.store : undefined;
  if (store !== undefined) signalStore(tx, store, { type: 'RUN_TOOL', job });
}

/** A new streaming file is empty, so the messages that were in the old one are lost (D-120). */
function repair(tx: Tx, old: DatabaseFile): DatabaseFile {
  const whole: DatabaseFile = old.streamMb === null ? { ...old, streamMb: 0, itemsDiscarded: true } : old;
  const repaired = { ...withPagesRepaired(whole), repairCount: (old.repairCount ?? 0) + 1 };
  const file = withNewSignature(repaired, tx.nextNumber());
  return file.itemsDiscarded === true ? withLogicalErrors(file, ERRORS_AFTER_REPAIR) : file;
}

/** Returns the number of errors that a tool finds, and the database as the tool leaves it. */
function applyTool(tx: Tx, file: DatabaseFile, tool: DatabaseTool): readonly [number, DatabaseFile] {
  const pageErrors = countPageErrors(file);
  const tableErrors = file.logicalErrors ?? 0;
  if (tool === 'repair') return [pageErrors, repair(tx, file)];
  if (tool === 'defragment' && pageErrors === 0)
    return [0, withNewSignature(withUnusedSpaceRemoved(file), tx.nextNumber())];
  // Fixing a table exposes further errors, so `isinteg` must be repeated until it finds none (D-80).
  if (tool === 'fixTables') return [tableErrors, withLogicalErrors(file, Math.trunc(tableErrors / 12))];
  return [tool === 'checkTables' ? tableErrors : pageErrors, file];
}

/** Leaves a defragmented copy of a database at a location (`/d /p`, D-78). */
function storeCopy(
  tx: Tx,
  evs: ExchangeVirtualServer,
  { storageGroup, image }: LooseDatabase,
  location: FileLocation,
  file: DatabaseFile,
): void {
  const copy = { kind: 'database', ...location, writtenAt: tx.world.now, storageGroup } as const;
  const replaced = [location, toStreamingLocation(location)];
  changeDataFiles(tx, evs, (files) => [
    ...withoutFilesAt(files, replaced),
    { ...copy, image: { ...image, file } },
  ]);
}

function completeTool(tx: Tx, { id, node, payload }: JobOf<'databaseTool'>): string | null {
  const { tool, storageGroup, store, copy, keepsOriginal, tempPath = '' } = payload;
  const database = findToolDatabase(tx.world, payload);
  const target = locateStore(tx.world, payload);
  if (database === undefined) return 'exchange.serverGone';
  if (isHardRecovery(tool) && target !== undefined)
    return hardRecover(tx, target, tool === 'hardRecoveryToBackup');
  const { evs } = database;
  const [errors, file] = applyTool(tx, database.image.file, tool);
  if (tool === 'defragment' && errors === 0) setPartialCopy(tx, evs, database, 0);
  if (keepsOriginal !== true) updateDatabaseAt(tx, evs, database, () => file);
  else if (errors === 0) storeCopy(tx, evs, database, locateFile(tx.get('node', node).name, tempPath), file);
  const names = { server: evs.name, node: getHostName(tx.world, evs), job: id, tool, errors };
  const severity = errors > 0 ? 'warning' : 'info';
  if (copy === undefined)
    tx.emit('database.toolFinished', evs.id, { ...names, storageGroup, store }, severity);
  else tx.emit('database.copyProcessed', evs.id, { ...names, path: copy.path }, severity);
  return tool === 'defragment' && errors > 0 ? 'databaseCorrupt' : null;
}

export function finishDatabaseTool(tx: Tx, job: JobOf<'databaseTool'>): string | null {
  const problem = completeTool(tx, job);
  if (job.payload.copy === undefined) releaseStore(tx, job.payload);
  return problem;
}

/** Leaves the files as an interrupted tool does. Repairs write to the database itself (D-83). */
export function applyToolInterruption(tx: Tx, { payload, startedAt, endsAt }: JobOf<'databaseTool'>): void {
  const { tool, tempPath } = payload;
  const database = findToolDatabase(tx.world, payload);
  if (database === undefined) return;
  if (tool === 'repair' || tool === 'fixTables')
    updateDatabaseAt(tx, database.evs, database, (file) => ({ ...file, damaged: true }));
  const fraction = (tx.world.now - startedAt) / (endsAt - startedAt);
  if (tool === 'defragment' && tempPath === undefined && fraction > 0)
    setPartialCopy(tx, database.evs, database, fraction);
}
