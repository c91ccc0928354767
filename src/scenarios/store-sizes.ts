import type { BackupPolicy, InitialMailboxLayout } from '#domain';
import { databaseMb, INITIAL_LOGS_MB, isDatabaseFault, requiredDiskSizeMb } from '#domain/selectors';
import { listProgramCalls } from '#prompt';
import { scenarioSizeToMb } from './fields.ts';
import type { GivenEvs } from './given-schema.ts';
import type { ScenarioStep, TestScenario } from './scenario-schema.ts';

type ScenarioParts = Pick<TestScenario, 'given' | 'steps'>;

const listActions = ({ given, steps }: ScenarioParts): readonly ScenarioStep[] =>
  [...(given.longAgo ?? []), ...steps].map((step: ScenarioStep) => step.colleague?.step ?? step);

/** The arguments with which a program writes to a database. */
const writingArguments: ReadonlyMap<string, RegExp> = new Map([
  ['eseutil', /^[/-](cc|[dpr].)/i],
  ['isinteg', /[/-]fix\b/i],
]);

const changesDatabases = (line: string): boolean =>
  listProgramCalls(line).some(
    ({ name, words }) =>
      !words.some((word) => /^[/-]\?/.test(word)) &&
      writingArguments.get(name)?.test(words.join(' ')) === true,
  );

/** Whether a step works with transaction logs, store backups or database files. */
function usesDatabases({ backUp, files, fault, systemManager, run = '' }: ScenarioStep): boolean {
  return (
    files !== undefined ||
    (backUp !== undefined && 'evs' in backUp) ||
    isDatabaseFault(fault?.kind) ||
    systemManager?.do === 'createRecoveryStorageGroup' ||
    systemManager?.do === 'setStorageGroupProperties' ||
    changesDatabases(typeof run === 'string' ? run : run.line)
  );
}

/** Returns the backup policy of the servers that do not state their own. */
export const getScenarioBackupPolicy = (scenario: ScenarioParts): BackupPolicy =>
  scenario.given.backups ?? (listActions(scenario).some(usesDatabases) ? 'none' : 'nightly');

/** An EVS's mailboxes, and the sizes of its disks in the order in which they are assigned. */
export interface EvsStoragePlan {
  readonly layout: InitialMailboxLayout;
  /** An undefined size selects the default disk. */
  readonly disksMb: readonly (number | undefined)[];
}

/**
 * Plans an EVS's stores and disks, so that the requested space is free at time 0. If the scenario does not
 * depend on sizes, the mailbox count determines them. Expectations never affect the plan.
 */
export function planEvsStorage(evs: GivenEvs, scenario: ScenarioParts): EvsStoragePlan {
  const { users = 500, storageGroups = 1, storeSize, free, logDrive, circularLogging } = evs;
  const actions = listActions(scenario);
  const isMaintained = actions.some(({ install }) => install !== undefined);
  // A GOexchange scenario sets the free space in order to limit defragmentation, and not to let logs fill it.
  const isAboutLogs = (logDrive ?? circularLogging) !== undefined || (free !== undefined && !isMaintained);
  const backupPolicy =
    evs.backups ?? scenario.given.backups ?? (isAboutLogs ? 'none' : getScenarioBackupPolicy(scenario));
  const layout = { users, storageGroups, backupPolicy, logsFromMs: 0 };
  if (storeSize === undefined && !isAboutLogs && !isMaintained && !actions.some(usesDatabases))
    return { layout, disksMb: [undefined] };
  const storeMb = scenarioSizeToMb(storeSize ?? '20GB');
  const logsMb = INITIAL_LOGS_MB * storageGroups;
  const dataMb = storeMb * storageGroups + databaseMb({ mailboxes: 0 }) + scenarioSizeToMb(free ?? '50GB');
  const contentsMb =
    logDrive === undefined ? [dataMb + logsMb] : [dataMb, scenarioSizeToMb(logDrive) + logsMb];
  return { layout: { ...layout, storeMb }, disksMb: contentsMb.map(requiredDiskSizeMb) };
}
