import { z } from 'zod';
import type { Command, World } from '#domain';
import {
  findBackupByNumber,
  findEvsByName,
  findNodeByName,
  getBackupState,
  sameName,
  storeBackupTypes,
} from '#domain/selectors';
import {
  defineExpectation,
  defineStep,
  type ExpectationCheckResult,
  type PropertyValues,
} from '../definitions.ts';
import { clockSchema, countSchema, nameSchema, namesSchema } from '../fields.ts';
import { omitUndefined } from '../properties.ts';
import { compareState, stateFields } from '../states.ts';
import { findUnknownStore, findWorkingNode, resolveStoreNames, storeSelectorSchema } from './databases.ts';

const nodeBackupSchema = z.strictObject({
  node: nameSchema,
  kind: z.enum(['asr', 'systemState']),
  media: nameSchema,
});

/** The form of the `backUp` step that backs up a server's stores. */
const storeBackupSchema = z.strictObject({
  evs: nameSchema,
  kind: z.enum(storeBackupTypes).optional(),
  storageGroup: nameSchema.optional(),
  stores: namesSchema.min(1).optional(),
  on: nameSchema.optional(),
  media: nameSchema.optional(),
  daily: clockSchema.optional(),
});

function storeBackupCommand(step: z.output<typeof storeBackupSchema>, world: World): Command {
  const { evs: server, kind: backupType = 'normal', storageGroup, stores, on, media, daily } = step;
  const storageGroups = storageGroup === undefined ? undefined : [storageGroup];
  const fields = {
    node: on ?? findWorkingNode(world, server),
    server,
    backupType,
    ...omitUndefined({ storageGroups, stores, media }),
  };
  if (daily === undefined) return { type: 'backUpStores', ...fields };
  const name = `Job ${(findEvsByName(world, server)?.backupSchedules?.length ?? 0) + 1}`;
  return { type: 'scheduleBackup', ...fields, name, time: daily, followsServer: on === undefined };
}

/** The form of the `restore` step that restores a store. */
const storeRestoreSchema = storeSelectorSchema.extend({
  backup: z.number().int().min(1).optional(),
  lastRestoreSet: z.boolean().optional(),
  folder: nameSchema.optional(),
  on: nameSchema.optional(),
});

function storeRestoreCommand(step: z.output<typeof storeRestoreSchema>, world: World): Command {
  const { evs, backup, lastRestoreSet = true, on } = step;
  const server = findEvsByName(world, evs);
  const drive = server?.dataDirectory.slice(0, 2) ?? 'E:';
  const names = resolveStoreNames(world, step);
  // Backup lists a store under its original storage group, even if the restore is redirected (D-54).
  const original =
    names.storageGroup === server?.recoveryGroup?.name ? server.recoveryGroup.recovers : undefined;
  return {
    type: 'restoreStore',
    node: on ?? findWorkingNode(world, evs),
    ...names,
    storageGroup: original ?? names.storageGroup,
    ...omitUndefined({ backup }),
    folder: step.folder ?? `${drive}\\Restore`,
    lastRestoreSet,
  };
}

/** The steps that back up and restore nodes and stores. */
export const backupSteps = {
  /**
   * Starts a backup of a node to `Tape` or a file, or an online backup of an EVS. By default, the online
   * backup is a normal backup of every store to tape, and it runs `on` the node that hosts the EVS. For a
   * file, set `media` to a `.bkf` path in `\\DC\Archive`. With `daily`, the step schedules the backup
   * instead.
   */
  backUp: defineStep(
    z.union([nodeBackupSchema, storeBackupSchema]),
    (step, { world }) => ['evs' in step ? storeBackupCommand(step, world) : { type: 'backUpNode', ...step }],
    { validate: (step, validator) => validator.requireNames('evs' in step ? step : {}, 'evs') },
  ),
  /** Cancels the backup that is running on a node. */
  cancelBackup: defineStep(nameSchema, (node) => [{ type: 'cancelBackup', node }]),
  /**
   * Writes the floppy disk for a node's latest ASR backup set, or uses `node` to re-create the floppy disk
   * for a backup of `computer`.
   */
  floppy: defineStep(
    z.union([nameSchema, z.strictObject({ node: nameSchema, computer: nameSchema, backup: countSchema })]),
    (step) => [
      typeof step === 'string'
        ? { type: 'writeRecoveryFloppy', node: step }
        : { type: 'recreateRecoveryFloppy', ...step },
    ],
  ),
  /**
   * Runs ASR on a node, by default with the floppy disk and media of backup 1, or starts restoring a store.
   *
   * The store must allow the restore (`setStoreProperties`), and it is not mounted afterward. Each EVS
   * numbers its backups from 1, and `backup` defaults to the latest normal backup that contains the store.
   * `lastRestoreSet` defaults to true, and `folder` to `\Restore` on the EVS disk.
   */
  restore: defineStep(
    z.union([
      nameSchema,
      z.strictObject({ node: nameSchema, floppy: countSchema, media: countSchema }),
      storeRestoreSchema,
    ]),
    (step, { world }) => {
      if (typeof step === 'string') return [{ type: 'restoreNode', node: step, floppy: 1, media: 1 }];
      return ['evs' in step ? storeRestoreCommand(step, world) : { type: 'restoreNode', ...step }];
    },
    {
      validate(step, validator) {
        if (typeof step === 'object' && 'evs' in step) validator.requireNames(step, 'evs');
      },
    },
  ),
  /** Restores the System State while Windows is running. */
  restoreState: defineStep(z.strictObject({ node: nameSchema, backup: countSchema }), (step) => [
    { type: 'restoreSystemState', ...step },
  ]),
};

const backupFields = { ...stateFields, holds: namesSchema, without: namesSchema };
type ExpectedBackup = PropertyValues<typeof backupFields>;

function checkNodeBackup(
  world: World,
  name: string,
  number: number,
  { holds = [], without = [] }: ExpectedBackup,
): ExpectationCheckResult {
  const node = findNodeByName(world, name);
  const set = node === undefined ? undefined : findBackupByNumber(node, number);
  if (set === undefined) return `backup ${number} of ${name} does not exist`;
  const contents: readonly string[] = [...set.contents, ...(set.floppy ? ['floppy'] : [])];
  const isSaved = (part: string) => contents.includes(part);
  return holds.every(isSaved) && !without.some(isSaved) ? null : `the backup contains ${contents.join(', ')}`;
}

const backupStates = { running: 'Running', completed: 'Completed', errors: 'Errors' } as const;

/** Checks an online backup. Defaults to the newest one. */
function checkStoreBackup(
  world: World,
  evs: string,
  number: number | undefined,
  { holds = [], without = [], ...expected }: ExpectedBackup,
): ExpectationCheckResult {
  const backup = findEvsByName(world, evs)?.backups?.findLast((one) => one.number === (number ?? one.number));
  if (backup === undefined)
    return number === undefined ? `${evs} has no backup` : `backup ${number} of ${evs} does not exist`;
  const wrongState = compareState(`backup ${backup.number}`, backupStates[getBackupState(backup)], expected);
  if (wrongState !== null) return wrongState;
  const saved = backup.stores.flatMap(({ store, saved: data }) => (data === undefined ? [] : [store]));
  const isSaved = (name: string) => saved.some((store) => sameName(store, name));
  return holds.every(isSaved) && !without.some(isSaved)
    ? null
    : `the backup contains ${saved.join(', ') || 'no store'}`;
}

/** A backup can list a store that has since been deleted. */
function findUnknownBackedUpStore(
  world: World,
  evs: string,
  names: readonly string[],
): ExpectationCheckResult {
  const listed = findEvsByName(world, evs)?.backups?.flatMap(({ stores }) => stores) ?? [];
  const unlisted = names.filter((name) => !listed.some(({ store }) => sameName(store, name)));
  return unlisted.flatMap((store) => findUnknownStore(world, { evs, store }) ?? [])[0] ?? null;
}

export const backupExpectations = {
  /**
   * A backup `holds` some items and is `without` others. An online backup, by default the latest, has a
   * `state` and holds stores. A node's backup can hold `systemState`, `clusterDatabase`, `quorumLog`,
   * `services`, `systemFiles` and `floppy`.
   */
  backup: defineExpectation({
    schema: z.union([
      z.strictObject({ node: nameSchema, number: countSchema }),
      z.strictObject({ evs: nameSchema, number: countSchema.optional() }),
    ]),
    properties: backupFields,
    findUnknownName: (world, backup, { holds = [], without = [] }) =>
      'evs' in backup ? findUnknownBackedUpStore(world, backup.evs, [...holds, ...without]) : null,
    check: (world, backup, expected) =>
      'evs' in backup
        ? checkStoreBackup(world, backup.evs, backup.number, expected)
        : checkNodeBackup(world, backup.node, backup.number, expected),
  }),
};
