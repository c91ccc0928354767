import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../../core/checks.ts';
import type { CommandSpec } from '../../../core/command-spec.ts';
import { findEvsByName, sameName } from '../../../core/tables.ts';
import type { Tx } from '../../../core/tx.ts';
import type { World } from '../../../core/world.ts';
import { getNodeByName } from '../../../windows/commands/computer-checks.ts';
import {
  getEvsByName,
  type ServerRefFields,
  serverRefSchemaFields,
} from '../../commands/exchange-support.ts';
import {
  findOriginalStore,
  isStorageGroupBeingMoved,
  listAllStores,
  type StoreWithStorageGroup,
} from '../../stores.ts';
import { getDatabaseFile, getPartialCopyPath, withDatabase, withoutDatabase } from '../database-files.ts';
import {
  isAtLocation,
  isDatabaseOf,
  locateFile,
  looseFileMb,
  replaceLooseFile,
  toLooseDatabase,
} from '../loose-files.ts';
import { isStoreRunning } from '../store-host.ts';
import { updateStore } from '../tracking.ts';
import type { LooseFile } from '../world.ts';
import { checkComputerAndServer, checkDestination, checkPathReachable } from './file-support.ts';

/** Identifies a file on a server's disks. The path of an `.edb` file also stands for its `.stm` file (D-1). */
interface DataFileFields extends ServerRefFields {
  readonly path: string;
}

export interface DeleteDataFile extends DataFileFields {
  readonly type: 'deleteDataFile';
}

export interface MoveDataFile extends DataFileFields {
  readonly type: 'moveDataFile';
  /** The full path that the file receives. */
  readonly destination: string;
}

/** Returns the file at a path, if there is one, and the store that expects its database there. */
function resolve(world: World, { node, server }: ServerRefFields, path: string) {
  const evs = getEvsByName(world, server);
  const location = locateFile(getNodeByName(world, node).name, path);
  const placed = listAllStores(evs).find(({ store }) => sameName(store.database, path));
  const database = placed === undefined ? undefined : getDatabaseFile(world, evs, placed);
  const file: LooseFile | undefined =
    placed === undefined || database === undefined
      ? evs.looseFiles?.find((one) => one.kind !== 'logs' && isAtLocation(one, location))
      : toLooseDatabase(world, evs, placed, database);
  return { evs, location, placed, file };
}

const checkReachable = (world: World, fields: DataFileFields): CheckResult =>
  checkComputerAndServer(world, fields) ?? checkPathReachable(world, fields.node, fields.path);

function checkSource(world: World, fields: DataFileFields): CheckResult {
  const { path } = fields;
  const { evs, placed, file } = resolve(world, fields, path);
  const isLocked =
    placed !== undefined &&
    (isStoreRunning(world, evs, placed) ||
      isStorageGroupBeingMoved(world, evs, placed.group) ||
      (placed.store.operation ?? placed.store.maintainedBy) !== undefined);
  return (
    rejectIf(file === undefined, 'file.notFound', { path }) ?? rejectIf(isLocked, 'file.inUse', { path })
  );
}

function removeFile(tx: Tx, fields: DataFileFields): void {
  const { evs, placed, file } = resolve(tx.world, fields, fields.path);
  if (placed === undefined) replaceLooseFile(tx, evs, file, undefined);
  else updateStore(tx, evs.id, placed, withoutDatabase);
}

/** Finds the store whose interrupted defragmentation left the file at a path. */
function findPartialCopy(world: World, { server, path }: DataFileFields): StoreWithStorageGroup | undefined {
  const evs = findEvsByName(world, server);
  return (evs === undefined ? [] : listAllStores(evs)).find(
    ({ store }) => store.halfFileMb !== undefined && sameName(getPartialCopyPath(store), path),
  );
}

export const deleteDataFile: CommandSpec<DeleteDataFile> = {
  type: 'deleteDataFile',
  schema: () => z.strictObject({ ...serverRefSchemaFields, path: z.string() }),
  place: 'Command Prompt',
  prompt: 'del <path>',
  query: (world, command) =>
    runChecks([
      () => checkReachable(world, command),
      () => (findPartialCopy(world, command) === undefined ? checkSource(world, command) : null),
    ]),
  execute(tx, command) {
    const { id } = getEvsByName(tx.world, command.server);
    const partial = findPartialCopy(tx.world, command);
    if (partial === undefined) removeFile(tx, command);
    else updateStore(tx, id, partial, ({ halfFileMb: _half, ...store }) => store);
    tx.emit('file.deleted', id, { path: command.path }, 'warning');
  },
};

/**
 * Moves or renames a file, which takes no time [SIM]. Moving a store's database away prepares dial-tone
 * recovery (D-60), and moving another one into its place swaps them (D-62).
 */
export const moveDataFile: CommandSpec<MoveDataFile> = {
  type: 'moveDataFile',
  schema: () => z.strictObject({ ...serverRefSchemaFields, path: z.string(), destination: z.string() }),
  place: 'Command Prompt',
  prompt: 'move <path> <path>',
  query(world, command) {
    const known = runChecks([() => checkReachable(world, command), () => checkSource(world, command)]);
    const file = known.ok ? resolve(world, command, command.path).file : undefined;
    if (file === undefined) return known;
    const { node, path, destination } = command;
    const target = resolve(world, command, destination);
    const store = target.placed?.store.name;
    const belongsThere =
      target.placed === undefined || isDatabaseOf(file, findOriginalStore(target.evs, target.placed));
    return runChecks([
      () => checkDestination(world, node, destination, looseFileMb(file), path),
      () => rejectIf(target.file !== undefined, 'file.exists', { path: destination }),
      () => rejectIf(!belongsThere, 'database.otherStore', { path, store: store ?? '' }),
    ]);
  },
  execute(tx, command) {
    const { path, destination } = command;
    const { file } = resolve(tx.world, command, path);
    if (file === undefined) return;
    removeFile(tx, command);
    const { evs, placed, location } = resolve(tx.world, command, destination);
    const { node: _node, ...moved } = file;
    if (placed !== undefined && file.kind === 'database')
      updateStore(tx, evs.id, placed, (store) => withDatabase(store, file.image));
    else replaceLooseFile(tx, evs, undefined, { ...moved, ...location });
    tx.emit('file.moved', evs.id, { path, destination });
  },
};
