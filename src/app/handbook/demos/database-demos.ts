import type { ScenarioStep } from '#scenarios';
import {
  cutPowerStep,
  groupOnlineExpectation,
  type HandbookDemo,
  staysTrueStep,
  waitUntilStep,
} from './demo-definition.ts';

const evs = 'EVS1';
const RECOVERY_GROUP = 'Recovery Storage Group';
const PUBLIC_STORE = 'Public Folder Store (EVS1)';
const DATA_FOLDER = 'E:\\Exchsrvr\\MDBDATA';
const DATABASE = `${DATA_FOLDER}\\priv1.edb`;

/** The store is small, so that each demo fits into a working day. */
const given: HandbookDemo['given'] = {
  servicePack: 1,
  nodes: ['A', 'B'],
  evs: [{ name: evs, owner: 'A', storeSize: '2GB', circularLogging: false }],
};

const store = (mounted: boolean) => ({ store: { evs }, mounted });
const mountedWith = (mail: 'all' | 'partLost' | 'none') => ({ ...store(true), mail });
const copy = { server: evs, storageGroup: RECOVERY_GROUP };
const mount = { systemManager: { do: 'mountStore', server: evs } } as const;
const dismount: ScenarioStep = { systemManager: { do: 'dismountStore', server: evs } };
const mountPublicStore: ScenarioStep = {
  systemManager: { do: 'mountStore', server: evs, store: PUBLIC_STORE },
};
const damageStore: ScenarioStep = { fault: { kind: 'storeDamaged', evs } };

const backUp = (state: 'Completed' | 'Errors' = 'Completed'): readonly ScenarioStep[] => [
  { backUp: { evs } },
  waitUntilStep({ backup: { evs }, state }, '1h'),
];

/** Runs `eseutil` or `isinteg`, and waits for it to end. */
const runTool = (program: 'eseutil' | 'isinteg', parameters: string): readonly ScenarioStep[] => [
  { run: `${program} ${parameters}` },
  waitUntilStep({ running: program, is: false }, '1h'),
];

const fixTables = runTool('isinteg', `-s ${evs} -fix -test alltests`);
const damageAfterBackup: readonly ScenarioStep[] = [...backUp(), { wait: '2h' }, damageStore];

/** Demos of transaction logs, backups, restores and repairs. */
export const databaseDemos = {
  shutdownStates: {
    given,
    before: [{ wait: '1h' }],
    holds: [groupOnlineExpectation('A'), store(true)],
    acts: [
      [dismount, waitUntilStep({ ...store(false), shutdown: 'clean' })],
      [mount, { wait: '30m' }, cutPowerStep('A'), waitUntilStep({ ...store(false), shutdown: 'dirty' })],
      [waitUntilStep({ event: 302, on: 'B', since: 'start' }), waitUntilStep(mountedWith('all'))],
      [
        { systemManager: { do: 'setStorageGroupProperties', server: evs, circularLogging: true } },
        { refused: { step: { backUp: { evs, kind: 'incremental' } }, code: 'storeBackup.circularLogging' } },
      ],
    ],
  },
  truncation: {
    given,
    before: [{ systemManager: { do: 'dismountStore', server: evs, store: PUBLIC_STORE } }, { wait: '2h' }],
    holds: [store(true), { store: { evs, store: PUBLIC_STORE }, mounted: false }],
    acts: [
      [...backUp('Errors'), { expect: { event: 225, since: 'start' } }],
      [mountPublicStore, ...backUp(), { expect: { event: 224, since: 'start' } }],
      [
        { backUp: { evs, daily: '22:00', on: 'A' } },
        waitUntilStep({ backup: { evs, number: 3 }, state: 'Completed' }, '24h'),
      ],
    ],
  },
  logDrive: {
    given,
    before: [{ fault: { kind: 'logDriveFull', evs } }, { wait: '1m' }],
    holds: [groupOnlineExpectation('A'), store(false), { event: 428 }],
    acts: [
      [{ move: { group: evs, to: 'B' } }, { wait: '5m' }, staysTrueStep(store(false))],
      [
        { files: { evs, do: 'move', which: 'committedLogs' } },
        mount,
        mountPublicStore,
        waitUntilStep(mountedWith('all')),
      ],
      backUp(),
    ],
  },
  hardRecovery: {
    given,
    before: damageAfterBackup,
    holds: [groupOnlineExpectation('A'), store(false)],
    acts: [
      [{ refused: { step: { restore: { evs } }, code: 'storeRestore.notOverwritable' } }],
      [
        { systemManager: { do: 'setStoreProperties', server: evs, canBeOverwritten: true } },
        { restore: { evs, lastRestoreSet: false } },
        waitUntilStep({ event: 8003, since: 'start' }, '1h'),
        { refused: { step: mount, code: 'database.needsHardRecovery' } },
      ],
      [...runTool('eseutil', '/cc E:\\Restore'), mount, waitUntilStep(mountedWith('all'))],
    ],
  },
  dialTone: {
    given,
    before: damageAfterBackup,
    holds: [store(false), { backup: { evs }, state: 'Completed' }],
    acts: [
      [{ files: { evs, do: 'move', which: 'database' } }, mount, waitUntilStep(mountedWith('none'))],
      [
        {
          systemManager: {
            do: 'createRecoveryStorageGroup',
            server: evs,
            logPath: 'E:\\RSG',
            systemPath: 'E:\\RSG',
          },
        },
        { systemManager: { do: 'addToRecovery', server: evs } },
        { restore: { evs } },
        waitUntilStep({ event: 8003, since: 'start' }, '1h'),
      ],
      [
        { systemManager: { do: 'setStoreProperties', server: evs, canBeOverwritten: true } },
        { systemManager: { do: 'setStoreProperties', ...copy, canBeOverwritten: true } },
        dismount,
        { run: 'md E:\\Swap' },
        { run: `move ${DATA_FOLDER}\\priv1.* E:\\Swap` },
        { run: `move E:\\RSG\\priv1.* ${DATA_FOLDER}` },
        { run: 'move E:\\Swap\\priv1.* E:\\RSG' },
        mount,
        { systemManager: { do: 'mountStore', ...copy } },
        waitUntilStep(mountedWith('partLost')),
      ],
      [{ systemManager: { do: 'recoverMailboxData', server: evs } }, waitUntilStep(mountedWith('all'), '1h')],
      [
        { systemManager: { do: 'dismountStore', ...copy } },
        { systemManager: { do: 'deleteStore', ...copy } },
        { systemManager: { do: 'deleteStorageGroup', ...copy } },
        ...backUp(),
      ],
    ],
  },
  repair: {
    given,
    before: [damageStore],
    holds: [store(false), { event: 447 }],
    acts: [
      [{ refused: { step: mount, code: 'store.damaged' } }],
      runTool('eseutil', `/p ${DATABASE}`),
      runTool('eseutil', `/d ${DATABASE}`),
      [...fixTables, ...fixTables, ...fixTables],
      [mount, waitUntilStep(mountedWith('partLost')), ...backUp()],
    ],
  },
} satisfies Record<string, HandbookDemo>;
