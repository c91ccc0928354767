import { z } from 'zod/mini';
import { type CheckResult, rejectIf } from '../../../core/checks.ts';
import { sameName } from '../../../core/tables.ts';
import type { World } from '../../../core/world.ts';
import { TAPE_MEDIA } from '../../../windows/backups.ts';
import {
  checkServerManageable,
  getEvsByName,
  type ServerRefFields,
  serverRefSchemaFields,
} from '../../commands/exchange-support.ts';
import { savesDatabases, storeBackupTypes } from '../backup-history.ts';
import { listSelectedStores } from '../backups.ts';
import { getArchiveShare, isInFolder } from '../loose-files.ts';
import type { BackupSelection } from '../world.ts';

/** Describes an online backup. `node` is the computer that runs Backup. */
export interface BackupFields extends ServerRefFields, BackupSelection {}

export function backupSchemaFields() {
  const names = z.optional(z.array(z.string().check(z.minLength(1))).check(z.maxLength(20)));
  return {
    ...serverRefSchemaFields,
    backupType: z.enum(storeBackupTypes),
    storageGroups: names,
    stores: names,
    media: z.optional(z.string().check(z.minLength(1), z.maxLength(260))),
  };
}

export function checkBackupSelection(world: World, fields: BackupFields): CheckResult {
  const { node, server, storageGroups = [], stores = [], media = TAPE_MEDIA } = fields;
  const unmanageable = checkServerManageable(world, node, server);
  if (unmanageable !== null) return unmanageable;
  const evs = getEvsByName(world, server);
  const storageGroup = storageGroups.find(
    (name) => !evs.storageGroups.some((one) => sameName(one.name, name)),
  );
  const store = stores.find(
    (name) => listSelectedStores(evs, { backupType: 'normal', stores: [name] }).length === 0,
  );
  const selected = listSelectedStores(evs, fields);
  const circular = selected.find(({ group }) => group.circularLogging === true)?.group.name;
  const share = getArchiveShare(world);
  return (
    rejectIf(storageGroup !== undefined, 'storageGroup.unknown', {
      server,
      storageGroup: storageGroup ?? '',
    }) ??
    rejectIf(store !== undefined, 'store.unknown', { server, store: store ?? '' }) ??
    rejectIf(selected.length === 0, 'storeBackup.nothingSelected') ??
    rejectIf(
      media !== TAPE_MEDIA && !(isInFolder(media, share) && /\.bkf$/i.test(media)),
      'storeBackup.mediaInvalid',
      { share },
    ) ??
    rejectIf(circular !== undefined && !savesDatabases(fields.backupType), 'storeBackup.circularLogging', {
      storageGroup: circular ?? '',
    })
  );
}
