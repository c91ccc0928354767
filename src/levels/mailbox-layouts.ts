import type { BackupPolicy, InitialMailboxLayout } from '#domain';
import { durationToMs, sizeToMb } from './units.ts';

interface MailboxesEntry {
  readonly users: number;
  readonly storageGroups: number;
  readonly storeSize?: string | undefined;
  readonly backups?: BackupPolicy | undefined;
  readonly logsSince?: string | undefined;
}

/** Converts a level's `mailboxes` key to the engine's units. */
export const toMailboxLayouts = (
  mailboxes: Readonly<Record<string, MailboxesEntry>>,
): Readonly<Record<string, InitialMailboxLayout>> =>
  Object.fromEntries(
    Object.entries(mailboxes).map(([name, { storeSize, logsSince, backups, ...counts }]) => [
      name,
      {
        ...counts,
        ...(storeSize === undefined ? {} : { storeMb: sizeToMb(storeSize) }),
        ...(backups === undefined ? {} : { backupPolicy: backups }),
        ...(logsSince === undefined ? {} : { logsFromMs: 0 - durationToMs(logsSince) }),
      },
    ]),
  );
