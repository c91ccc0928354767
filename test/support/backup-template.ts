import { expect } from 'vitest';
import type { Command, FaultKind } from '#domain';
import { findEvsByName, rows } from '#domain/selectors';
import { ms } from '#kernel';
import type { Session } from '#session';
import { createTemplateSession } from '../../src/app/sandbox/templates/template-level.ts';

let initial: Session | undefined;

const server = { node: 'NODE1', server: 'EVS1' } as const;
export const mailboxStore = {
  ...server,
  storageGroup: 'First Storage Group',
  store: 'Mailbox Store (EVS1)',
} as const;

/** Starts the sandbox template that has a log drive and a nightly backup, on Monday at 09:00. */
export function startBackupTemplate() {
  initial ??= createTemplateSession('backups');
  return operateDatabases(initial.fork(ms(0)));
}

/** Returns the steps of a database recovery for a run in which NODE1 hosts EVS1 on drive S. */
export function operateDatabases(session: Session) {
  const world = () => session.frame().world;
  const submit = (command: Command) =>
    expect(session.submit(command), command.type).toMatchObject({ ok: true });
  const wait = (spanMs: number) => session.advanceTo(ms(world().now + spanMs));
  const inject = (fault: FaultKind) =>
    expect(
      session.submit({ type: 'injectFault', fault, target: { kind: 'evs', evs: 'EVS1' } }, 'instructor'),
    ).toMatchObject({ ok: true });
  const finishJobs = () => {
    const running = rows(world(), 'job').filter(({ state }) => state === 'running');
    session.advanceTo(ms(Math.max(...running.map(({ endsAt }) => endsAt))));
  };
  const restore = () =>
    submit({
      type: 'restoreStore',
      ...mailboxStore,
      folder: 'C:\\Temp',
      lastRestoreSet: true,
      mountAfterRestore: true,
    });
  return {
    session,
    world,
    submit,
    wait,
    inject,
    finishJobs,
    restore,
    restoreInPlace() {
      submit({ type: 'setStoreProperties', ...mailboxStore, canBeOverwritten: true });
      restore();
    },
    /** Deletes the dismounted mailbox database and mounts an empty one. */
    mountDialTone() {
      const path = findEvsByName(world(), 'EVS1')?.storageGroups[0]?.stores[0]?.database ?? '';
      submit({ type: 'deleteDataFile', ...server, path });
      submit({ type: 'mountStore', ...mailboxStore });
    },
    createRecoveryGroup() {
      submit({ type: 'createRecoveryStorageGroup', ...server, logPath: 'S:\\RSG', systemPath: 'S:\\RSG' });
      submit({ type: 'addToRecovery', ...mailboxStore });
    },
    /** A merge writes more logs than the log drive holds, so this turns on circular logging first. */
    merge() {
      const { store, ...group } = mailboxStore;
      submit({ type: 'setStorageGroupProperties', ...group, circularLogging: true });
      submit({ type: 'recoverMailboxData', ...server, store });
    },
  };
}
