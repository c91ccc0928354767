import type { Command } from '#domain';
import { RECOVERY_GROUP_NAME } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import type { Session } from '#session';
import { fullEvsSession } from './session-fixtures.ts';

/** The smaller of the two mailbox stores in level 12, with 60 mailboxes. */
export const smallStore = {
  node: 'NODE2',
  server: 'EVS2',
  storageGroup: 'First Storage Group',
  store: 'Mailbox Store (EVS2)',
} as const;

export const recoveredStore = { ...smallStore, storageGroup: RECOVERY_GROUP_NAME } as const;

const restoreSmallStore: Command = {
  type: 'restoreStore',
  ...smallStore,
  folder: 'T:\\Restore',
  lastRestoreSet: true,
};

/** Submits commands that must be accepted, and waits for the jobs that they start. */
export function submitAndWait(session: Session, ...commands: readonly Command[]): Session {
  for (const command of commands) {
    const result = session.submit(command);
    if (!result.ok) throw new Error(`${command.type} was rejected: ${result.reason}`);
    session.advanceTo(ms(session.frame().world.now + (result.simSeconds ?? 0) * 1000 + minutes(1)));
  }
  return session;
}

/** Level 12 with Service Pack 1 on NODE2 and EVS2, which Recover Mailbox Data requires. */
function updatedEvsSession(): Session {
  const session = fullEvsSession();
  const steps: readonly Command[] = [
    { type: 'offlineGroup', group: 'EVS2' },
    { type: 'installExchangeServicePack', node: 'NODE2', pack: 1 },
    { type: 'moveGroup', group: 'EVS2', to: 'NODE2' },
    { type: 'upgradeVirtualServer', resource: 'EVS2 System Attendant' },
    { type: 'onlineGroup', group: 'EVS2' },
  ];
  for (const step of steps)
    submitAndWait(session, step).advanceTo(ms(session.frame().world.now + minutes(10)));
  return session;
}

/** Level 12 after a backup of EVS2, whose mailbox database has since been deleted. */
export function lostDatabaseSession(): Session {
  const { node, server } = smallStore;
  return submitAndWait(
    updatedEvsSession(),
    { type: 'backUpStores', node, server, backupType: 'normal' },
    { type: 'dismountStore', ...smallStore },
    { type: 'deleteDataFile', node, server, path: 'T:\\Exchsrvr\\MDBDATA\\priv1.edb' },
  );
}

/** Continues `lostDatabaseSession` with a dial-tone database and a restore to the recovery storage group. */
export function restoredToRecoveryGroupSession(): Session {
  const { node, server } = smallStore;
  return submitAndWait(
    lostDatabaseSession(),
    { type: 'mountStore', ...smallStore },
    { type: 'createRecoveryStorageGroup', node, server, logPath: 'T:\\RSG', systemPath: 'T:\\RSG' },
    { type: 'addToRecovery', ...smallStore },
    restoreSmallStore,
    { type: 'mountStore', ...recoveredStore },
  );
}

/** Level 12 while `eseutil` repairs the mailbox database of EVS2. */
export function runningRepairSession(): Session {
  const session = submitAndWait(fullEvsSession(), { type: 'dismountStore', ...smallStore });
  const result = session.submit({ type: 'runDatabaseTool', ...smallStore, tool: 'repair' });
  if (!result.ok) throw new Error(`The repair was rejected: ${result.reason}`);
  session.advanceTo(ms(session.frame().world.now + minutes(1)));
  return session;
}
