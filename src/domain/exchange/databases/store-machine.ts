import { assign, setup } from 'xstate';
import type { JobId, NodeId } from '../../core/ids.ts';

/** The condition of a closed database. `restored` means that it still needs hard recovery (D-38, D-74). */
export type DatabaseCondition = 'clean' | 'dirty' | 'restored' | 'damaged' | 'missing';

/** Guard inputs for the store state machine, computed for each event. */
export interface StoreFacts {
  /** For an open database, the condition in which it would be left if it closed now. */
  readonly files: DatabaseCondition;
  /** Whether the Information Store is running and can reach the store's disks, and its storage group is running. */
  readonly isServiceReady: boolean;
  /** Whether nothing about the files prevents a mount. */
  readonly areFilesUsable: boolean;
  readonly isInRecoveryGroup: boolean;
}

export type StoreSignal =
  | { readonly type: 'START' | 'STOP' | 'MOUNT' | 'DISMOUNT' | 'CRASH' | 'DRIVE_FULL' }
  | { readonly type: 'FILES_CHANGED' | 'RELEASE' }
  | { readonly type: 'RESTORE' | 'RUN_TOOL' | 'MERGE'; readonly job: JobId }
  | { readonly type: 'MAINTAIN'; readonly agent: NodeId };

export type StoreContext = {
  /** Whether the store is mounted when the Information Store starts. Dismounting it clears the setting. */
  readonly mountsAtStartup: boolean;
  /** The restore, tool or merge that is using the database. */
  readonly job: JobId | null;
  /** The node whose GOexchange agent is maintaining the database (GX-28). */
  readonly agent: NodeId | null;
  /** Whether the database could not grow. It needs free space before it can be mounted (D-70). */
  readonly needsSpace: boolean;
};

const dismountedByCondition = [
  { guard: 'filesMissing', target: '#store.dismounted.missing' },
  { guard: 'filesDamaged', target: '#store.dismounted.damaged' },
  { guard: 'filesRestored', target: '#store.dismounted.restored' },
  { guard: 'filesDirty', target: '#store.dismounted.dirty' },
  { target: '#store.dismounted.clean' },
] as const;

const offlineWork = {
  RESTORE: { target: 'inUse.restoring', actions: ['lock', 'keepDismounted'] },
  RUN_TOOL: { target: 'inUse.tool', actions: 'lock' },
  MAINTAIN: { target: 'inUse.maintenance', actions: 'lock' },
} as const;

/** The state machine for a mailbox or public folder store (D-35, D-52, D-60, D-74, D-83). */
export const storeMachine = setup({
  types: { context: {} as StoreContext, events: {} as StoreSignal & { readonly facts: StoreFacts } },
  actions: {
    keepDismounted: assign({ mountsAtStartup: false }),
    allowMount: assign({ mountsAtStartup: true }),
    requireSpace: assign({ needsSpace: true }),
    clearSpace: assign({ needsSpace: false }),
    lock: assign(({ event }) => ({
      job: 'job' in event ? event.job : null,
      agent: 'agent' in event ? event.agent : null,
    })),
    unlock: assign({ job: null, agent: null }),
    open() {},
    close() {},
    closeDirty() {},
    logMountFailure() {},
  },
  guards: {
    filesUsable: ({ event }) => event.facts.areFilesUsable,
    mountable: ({ event }) => event.facts.isServiceReady && event.facts.areFilesUsable,
    inRecoveryGroup: ({ event }) => event.facts.isInRecoveryGroup,
    remounts: ({ context, event }) => context.mountsAtStartup && event.facts.files !== 'damaged',
    filesMissing: ({ event }) => event.facts.files === 'missing',
    filesDamaged: ({ event }) => event.facts.files === 'damaged',
    filesRestored: ({ event }) => event.facts.files === 'restored',
    filesDirty: ({ event }) => event.facts.files === 'dirty',
  },
}).createMachine({
  id: 'store',
  context: { mountsAtStartup: true, job: null, agent: null, needsSpace: false },
  initial: 'waiting',
  on: { DISMOUNT: { actions: 'keepDismounted' } },
  states: {
    /** The store is mounted as soon as the Information Store and its storage group are running. */
    waiting: {
      on: {
        ...offlineWork,
        START: [
          { guard: 'filesUsable', target: 'mounted' },
          { target: 'dismounted', actions: ['keepDismounted', 'logMountFailure'] },
        ],
        DISMOUNT: { target: 'dismounted', actions: 'keepDismounted' },
        DRIVE_FULL: { target: 'dismounted', actions: ['keepDismounted', 'requireSpace'] },
      },
    },
    mounted: {
      entry: ['clearSpace', 'open'],
      initial: 'idle',
      states: {
        idle: { on: { MERGE: { target: 'merging', actions: 'lock' } } },
        merging: { on: { RELEASE: { target: 'idle', actions: 'unlock' } } },
      },
      on: {
        STOP: [
          // A store in a recovery storage group is never mounted automatically (D-53).
          { guard: 'inRecoveryGroup', target: 'dismounted', actions: ['close', 'keepDismounted'] },
          { target: 'waiting', actions: 'close' },
        ],
        DISMOUNT: { target: 'dismounted', actions: ['close', 'keepDismounted'] },
        DRIVE_FULL: { target: 'dismounted', actions: ['close', 'keepDismounted', 'requireSpace'] },
        CRASH: { target: 'dismounted.dirty', actions: ['closeDirty', 'keepDismounted'] },
        MAINTAIN: { target: 'inUse.maintenance', actions: ['close', 'lock'] },
      },
    },
    dismounted: {
      initial: 'checking',
      states: {
        checking: { always: dismountedByCondition },
        clean: {},
        dirty: {},
        restored: {},
        damaged: {},
        missing: {},
      },
      on: {
        ...offlineWork,
        MOUNT: [
          { guard: 'mountable', target: 'mounted', actions: 'allowMount' },
          { target: 'waiting', actions: 'allowMount' },
        ],
        FILES_CHANGED: { target: '.checking', actions: 'keepDismounted' },
        DRIVE_FULL: { actions: 'requireSpace' },
        // A merge ends after the store that it reads has been dismounted.
        RELEASE: { actions: 'unlock' },
      },
    },
    /** A program has opened the files exclusively. Afterward, the store returns to its previous mount state. */
    inUse: {
      initial: 'restoring',
      states: {
        restoring: {},
        tool: { on: { START: { actions: ['keepDismounted', 'logMountFailure'] } } },
        maintenance: {},
      },
      on: {
        RELEASE: [
          { guard: 'remounts', target: 'waiting', actions: 'unlock' },
          { target: 'dismounted', actions: 'unlock' },
        ],
      },
    },
  },
});
