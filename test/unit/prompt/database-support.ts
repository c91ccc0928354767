import { assert } from 'vitest';
import type { Command } from '#domain';
import { findEvsByName, RECOVERY_GROUP_NAME, storesOf } from '#domain/selectors';
import { hours, minutes } from '#kernel';
import { initialShellState, type ShellState } from '#prompt';
import { type CommandLineResult, clusterRun, typeLine } from './support.ts';

export const DATA = 'S:\\Exchsrvr\\MDBDATA';
export const mailboxStore = {
  node: 'NODE1',
  server: 'EVS1',
  storageGroup: 'First Storage Group',
  store: 'Mailbox Store (EVS1)',
} as const;

type FaultKind = Extract<Command, { type: 'injectFault' }>['fault'];

/** A cluster and a Command Prompt window on NODE1 whose current directory is the database folder. */
export function createDatabasePrompt(...faults: readonly FaultKind[]) {
  const run = clusterRun();
  let place: ShellState = { ...initialShellState('NODE1'), cwd: DATA };
  const act = (command: Command, waitMs: number = minutes(1)) => {
    run.do(command);
    run.wait(waitMs);
  };
  const inject = (fault: FaultKind) =>
    act({ type: 'injectFault', fault, target: { kind: 'evs', evs: 'EVS1' } });
  for (const fault of faults) inject(fault);
  return {
    run,
    act,
    inject,
    dismount: () => act({ type: 'dismountStore', ...mailboxStore }),
    backUp: () =>
      act({ type: 'backUpStores', node: 'NODE1', server: 'EVS1', backupType: 'normal' }, hours(2)),
    canMount: () => run.try({ type: 'mountStore', ...mailboxStore }).ok,
    type(line: string): CommandLineResult {
      const result = typeLine(run, line, place);
      place = result.place;
      return result;
    },
    placed() {
      const evs = findEvsByName(run.world, 'EVS1');
      const [placed] = evs === undefined ? [] : storesOf(evs);
      assert(placed !== undefined);
      return placed;
    },
  };
}

/** The mailbox store has been restored to `S:\Restore` without hard recovery. */
export function createRestoredPrompt() {
  const prompt = createDatabasePrompt();
  prompt.backUp();
  prompt.run.wait(hours(3));
  prompt.dismount();
  prompt.act({ type: 'setStoreProperties', ...mailboxStore, canBeOverwritten: true });
  prompt.act(
    { type: 'restoreStore', ...mailboxStore, folder: 'S:\\Restore', lastRestoreSet: false },
    hours(2),
  );
  return prompt;
}

/** The mailbox store and its copy in the recovery storage group, in `S:\RSG`, are both dismounted. */
export function createSwapPrompt() {
  const prompt = createDatabasePrompt();
  const { node, server } = mailboxStore;
  prompt.act({
    type: 'createRecoveryStorageGroup',
    node,
    server,
    logPath: 'S:\\RSG',
    systemPath: 'S:\\RSG',
  });
  prompt.act({ type: 'addToRecovery', ...mailboxStore });
  for (const type of ['mountStore', 'dismountStore'] as const)
    prompt.act({ type, ...mailboxStore, storageGroup: RECOVERY_GROUP_NAME });
  prompt.dismount();
  return prompt;
}
