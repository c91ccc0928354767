import { setup } from 'xstate';

export interface DriveFacts {
  /** What the bay contains, and what the controller uses it for. */
  readonly role: 'absent' | 'failed' | 'unused' | 'receiving' | 'member' | 'failingMember';
}

interface DriveEvent {
  readonly type: 'SETTLE';
  readonly facts: DriveFacts;
}

const hasRole =
  (...roles: readonly DriveFacts['role'][]) =>
  ({ event }: { readonly event: DriveEvent }) =>
    roles.includes(event.facts.role);

/** The lifecycle of the drive in one bay (HW-8 to HW-11, HW-19). */
export const driveMachine = setup({
  types: { events: {} as DriveEvent },
  actions: { finishRebuild() {} },
  guards: {
    isRemoved: hasRole('absent'),
    hasFailed: hasRole('failed'),
    isWorking: hasRole('unused', 'receiving', 'member', 'failingMember'),
    isNeeded: hasRole('receiving'),
    holdsData: hasRole('member', 'failingMember'),
    isReleased: hasRole('unused', 'receiving'),
    isCanceled: hasRole('unused', 'member', 'failingMember'),
    predictsFailure: hasRole('failingMember'),
    isWarningCleared: hasRole('member', 'unused', 'receiving'),
  },
  delays: { spinUpMs: 0, rebuildMs: 0 },
}).createMachine({
  id: 'drive',
  initial: 'working',
  states: {
    absent: {
      on: {
        SETTLE: [
          { guard: 'hasFailed', target: 'failed' },
          { guard: 'isWorking', target: 'working.spinningUp' },
        ],
      },
    },
    working: {
      initial: 'idle',
      on: {
        SETTLE: [
          { guard: 'isRemoved', target: 'absent' },
          { guard: 'hasFailed', target: 'failed' },
        ],
      },
      states: {
        spinningUp: { after: { spinUpMs: 'idle' } },
        idle: {
          on: {
            SETTLE: [
              { guard: 'isNeeded', target: 'rebuilding' },
              { guard: 'holdsData', target: 'online' },
            ],
          },
        },
        rebuilding: {
          after: { rebuildMs: { target: 'online', actions: 'finishRebuild' } },
          on: { SETTLE: { guard: 'isCanceled', target: 'idle' } },
        },
        online: {
          on: {
            SETTLE: [
              { guard: 'predictsFailure', target: 'predictive' },
              { guard: 'isReleased', target: 'idle' },
            ],
          },
        },
        predictive: { on: { SETTLE: { guard: 'isWarningCleared', target: 'online' } } },
      },
    },
    failed: {
      on: {
        SETTLE: [
          { guard: 'isRemoved', target: 'absent' },
          { guard: 'isWorking', target: 'working.spinningUp' },
        ],
      },
    },
  },
});
