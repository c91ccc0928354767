import type { InitialMailboxLayout } from '#domain';
import { durationToMs, sizeToMb } from './units.ts';

interface MailboxesEntry {
  readonly users: number;
  readonly storageGroups: number;
  readonly storeSize?: string | undefined;
  readonly logsSince?: string | undefined;
}

/** Converts a level's `mailboxes` key to the engine's units. */
export const toMailboxLayouts = (
  mailboxes: Readonly<Record<string, MailboxesEntry>>,
): Readonly<Record<string, InitialMailboxLayout>> =>
  Object.fromEntries(
    Object.entries(mailboxes).map(([name, { storeSize, logsSince, ...counts }]) => [
      name,
      {
        ...counts,
        ...(storeSize === undefined ? {} : { storeMb: sizeToMb(storeSize) }),
        ...(logsSince === undefined ? {} : { logsFromMs: 0 - durationToMs(logsSince) }),
      },
    ]),
  );
