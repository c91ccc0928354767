import { assert } from 'vitest';
import { type Command, findEvsByName, storesOf } from '#domain';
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
