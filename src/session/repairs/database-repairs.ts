import type { Command, World } from '#domain';
import {
  findEvsByName,
  findFileProblem,
  getExpectedSignature,
  isSignatureRecognized,
  listAllStores,
  QUARANTINE_FOLDER,
  rows,
} from '#domain/selectors';
import { getHostOfEvs, getOwnerName, issue, type Procedure } from './procedure.ts';
import { listStoreTargets } from './restore-service.ts';

type StoreTarget = ReturnType<typeof listStoreTargets>[number];

/** Restores a store from its latest backup. Its logs then roll it forward (D-40). */
export const restoreFromBackup = (world: World, { fields, store }: StoreTarget): Procedure =>
  issue(
    world,
    { type: 'dismountStore', ...fields },
    ...(store.canBeOverwritten
      ? []
      : [{ type: 'setStoreProperties', ...fields, canBeOverwritten: true } as const]),
    {
      type: 'restoreStore',
      ...fields,
      folder: `${store.database.slice(0, 2)}\\Restore`,
      lastRestoreSet: true,
      mountAfterRestore: true,
    },
  );

/** Lists the stores that were restored without Last Restore Set, also in a recovery storage group (D-38). */
export const listPendingRestores = (world: World) =>
  rows(world, 'evs').flatMap((evs) =>
    listAllStores(evs)
      .filter(({ store }) => store.file?.pendingRestore !== undefined)
      .map(({ group, store }) => ({
        node: getOwnerName(world, evs.group),
        server: evs.name,
        storageGroup: group.name,
        store: store.name,
      })),
  );

export function* completeRestore(world: World, store: string): Procedure {
  const fields = listPendingRestores(world).find((one) => one.store === store);
  if (fields === undefined) return world;
  yield { type: 'runDatabaseTool', ...fields, tool: 'hardRecovery' };
  return yield { type: 'mountStore', ...fields };
}

export function* restoreDamagedStores(world: World, server: string): Procedure {
  let latest = world;
  for (const target of listStoreTargets(world))
    if (target.evs.name === server && (target.store.file?.damaged ?? target.store.file?.badPage))
      latest = yield* restoreFromBackup(latest, target);
  return latest;
}

/** Whether a store cannot be mounted with its mail until it has been restored. */
export const needsRestore = (world: World, { evs, group, store }: StoreTarget): boolean =>
  store.file === null
    ? store.mailboxes > 0 || world.events.some(({ type }) => /^(raid\.f|array\.raidF)ailed$/.test(type))
    : findFileProblem(world, evs, { group, store })?.reason === 'database.logMissing';

/** Moves back the log that a virus scanner has quarantined. */
export const returnQuarantinedLogs = (world: World, server: string): Procedure =>
  issue(
    world,
    ...(findEvsByName(world, server)?.storageGroups ?? []).map(
      ({ name, logPath }): Command => ({
        type: 'moveLogFiles',
        node: getHostOfEvs(world, server),
        server,
        storageGroup: name,
        folder: QUARANTINE_FOLDER,
        logs: 'all',
        destination: logPath,
      }),
    ),
  );

/** Lists the cluster's disks that are empty or have an unknown signature, each with its first resource. */
export const listUnusableDisks = (world: World) =>
  rows(world, 'disk').flatMap((disk) => {
    const resources = rows(world, 'resource').filter(({ parameters }) => parameters.disk === disk.id);
    const [resource] = resources;
    const isUsable =
      disk.volume !== null && resources.some(({ parameters }) => isSignatureRecognized(world, parameters));
    return resource === undefined || disk.broken || isUsable ? [] : { disk, resource };
  });

/** Gives a disk the volume and the signature that its resource expects (H-31, H-32). */
export function prepareDisk(world: World, name: string, start: World): Procedure {
  const found = listUnusableDisks(world).find(({ resource }) => resource.name === name);
  if (found === undefined) return issue(world);
  const { disk, resource } = found;
  const target = { node: getOwnerName(world, resource.group), disk: disk.number };
  const { letter = '', label = '' } = start.entities.disk[disk.id]?.volume ?? {};
  const format: readonly Command[] = [
    { type: 'initialiseDisk', ...target },
    { type: 'formatVolume', ...target, fileSystem: 'NTFS', label, letter },
  ];
  return issue(world, ...(disk.volume === null ? format : []), {
    type: 'writeDiskSignature',
    ...target,
    signature: getExpectedSignature(world, resource.parameters),
  });
}
