import { z } from 'zod';
import { storeBackupTypes } from '#domain';
import { timeOfDayPattern } from '#levels';

const name = z.string().min(1);
const storeFields = { evs: name, storageGroup: name.optional(), store: name.optional() };

/** The form of the `backUp` step that backs up a server's stores. */
export const storeBackupSchema = z.strictObject({
  evs: name,
  kind: z.enum(storeBackupTypes).optional(),
  storageGroup: name.optional(),
  stores: z.array(name).min(1).optional(),
  on: name.optional(),
  media: name.optional(),
  daily: z.string().regex(timeOfDayPattern, 'timeOfDay').optional(),
});

/** The form of the `restore` step that restores a store. */
export const storeRestoreSchema = z.strictObject({
  ...storeFields,
  backup: z.number().int().min(1).optional(),
  lastRestoreSet: z.boolean().optional(),
  folder: name.optional(),
  on: name.optional(),
});

export const filesStepSchema = z.strictObject({
  ...storeFields,
  do: z.enum(['move', 'delete']),
  which: z.enum(['committedLogs', 'allLogs', 'database']),
});

/** The `expect` fields for databases and their users. */
export const databaseExpectationFields = {
  shutdown: z.enum(['clean', 'dirty']).optional(),
  mail: z.enum(['all', 'partLost', 'none']).optional(),
  running: z.enum(['eseutil', 'isinteg', 'chkdsk']).optional(),
  complaint: z
    .enum([
      'noMailbox',
      'mailGone',
      'passwordPrompt',
      'noNewMail',
      'newColleague',
      'slow',
      'disconnects',
      'serverNotFound',
      'noWebSite',
    ])
    .optional(),
};

export type StoreBackupStep = z.output<typeof storeBackupSchema>;
export type StoreRestoreStep = z.output<typeof storeRestoreSchema>;
export type FilesStep = z.output<typeof filesStepSchema>;
