import { databaseMb, INITIAL_LOGS_MB, type InitialMailboxLayout, requiredDiskSizeMb } from '#domain';
import type { Expectation } from './expectations.ts';
import { scenarioSizeToMb } from './fields.ts';
import type { GivenEvs } from './given-schema.ts';
import type { ScenarioStep, TestScenario } from './scenario-schema.ts';

type ScenarioParts = Pick<TestScenario, 'given' | 'steps'>;

const databaseFaults: readonly string[] = [
  'badPage',
  'storeDamaged',
  'logMissing',
  'mailLoop',
  'dataDriveFull',
  'storeLeftDismounted',
  'tapeDrive',
];

const listActions = ({ given, steps }: ScenarioParts): readonly ScenarioStep[] =>
  [...(given.longAgo ?? []), ...steps].map(
    (step: ScenarioStep) => step.colleague?.step ?? step.refused?.step ?? step,
  );

/** Whether a step works with transaction logs, store backups or database files. */
function usesDatabases({ backUp, files, fault, systemManager, run = '' }: ScenarioStep): boolean {
  return (
    files !== undefined ||
    (backUp !== undefined && 'evs' in backUp) ||
    databaseFaults.includes(fault?.kind ?? '') ||
    systemManager?.do === 'createRecoveryStorageGroup' ||
    systemManager?.do === 'setStorageGroupProperties' ||
    /\b(eseutil|isinteg)\b/i.test(typeof run === 'string' ? run : run.line)
  );
}

/** Online maintenance events, which the engine logs only for storage groups whose logs accumulate (D-99). */
const maintenanceEvents: readonly unknown[] = [700, 701, 1221];

const listExpectations = ({ steps }: ScenarioParts): readonly Expectation[] =>
  steps.flatMap(
    (step) =>
      step.expect ??
      (step.within ?? step.always ?? step.never)?.expect ??
      (step.fault ?? step.colleague)?.when ??
      [],
  );

/** An EVS's mailboxes, and the sizes of its disks in the order in which they are assigned. */
export interface EvsStoragePlan {
  readonly layout: InitialMailboxLayout;
  /** An undefined size selects the default disk. */
  readonly disksMb: readonly (number | undefined)[];
}

/**
 * Plans an EVS's stores and disks, so that the requested space is free at time 0. If the scenario does not
 * depend on sizes, the mailbox count determines them. Logs accumulate if it depends on databases or on free
 * space, except that a GOexchange scenario without database steps assumes a nightly backup.
 */
export function planEvsStorage(evs: GivenEvs, scenario: ScenarioParts): EvsStoragePlan {
  const { users = 500, storageGroups = 1, storeSize, free, logDrive, circularLogging } = evs;
  const actions = listActions(scenario);
  const isMaintained = actions.some(({ install }) => install !== undefined);
  const expectations = listExpectations(scenario);
  const dependsOnSpace =
    free !== undefined || expectations.some(({ volume }) => volume?.resource === `Disk (${evs.name})`);
  const hasLogs =
    actions.some(usesDatabases) ||
    expectations.some(({ event }) => maintenanceEvents.includes(event)) ||
    (logDrive ?? circularLogging) !== undefined ||
    (dependsOnSpace && !isMaintained);
  if (storeSize === undefined && !hasLogs && !isMaintained)
    return { layout: { users, storageGroups }, disksMb: [undefined] };
  const storeMb = scenarioSizeToMb(storeSize ?? '20GB');
  const logsMb = hasLogs ? INITIAL_LOGS_MB * storageGroups : 0;
  const dataMb = storeMb * storageGroups + databaseMb({ mailboxes: 0 }) + scenarioSizeToMb(free ?? '50GB');
  const contentsMb =
    logDrive === undefined ? [dataMb + logsMb] : [dataMb, scenarioSizeToMb(logDrive) + logsMb];
  return {
    layout: { users, storageGroups, storeMb, ...(hasLogs ? { logsFromMs: 0 } : {}) },
    disksMb: contentsMb.map(requiredDiskSizeMb),
  };
}
