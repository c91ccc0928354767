import { setup } from 'xstate';
import type { RaidState } from './raid-sets.ts';

export interface RaidSetFacts {
  /** The state that follows from the drives. */
  readonly drives: RaidState;
}

interface RaidSetEvent {
  readonly type: 'SETTLE' | 'ENABLE';
  readonly facts: RaidSetFacts;
}

const drivesAre =
  (...states: readonly RaidState[]) =>
  ({ event }: { readonly event: RaidSetEvent }) =>
    states.includes(event.facts.drives);

/** The lifecycle of a RAID set. Once it has failed, only an administrator can enable it again (HW-4 to HW-7). */
export const raidSetMachine = setup({
  types: { events: {} as RaidSetEvent },
  actions: { stopDisk() {}, startDisk() {} },
  guards: {
    isComplete: drivesAre('Ok'),
    lacksDrive: drivesAre('Degraded', 'Rebuilding'),
    hasReplacement: drivesAre('Rebuilding'),
    lostReplacement: drivesAre('Degraded'),
    lostTooMany: drivesAre('Failed'),
  },
}).createMachine({
  id: 'raidSet',
  initial: 'serving',
  states: {
    serving: {
      initial: 'healthy',
      on: { SETTLE: { guard: 'lostTooMany', target: 'failed' } },
      states: {
        healthy: { on: { SETTLE: { guard: 'lacksDrive', target: 'degraded' } } },
        degraded: {
          on: {
            SETTLE: [
              { guard: 'hasReplacement', target: 'rebuilding' },
              { guard: 'isComplete', target: 'healthy' },
            ],
          },
        },
        rebuilding: {
          on: {
            SETTLE: [
              { guard: 'isComplete', target: 'healthy' },
              { guard: 'lostReplacement', target: 'degraded' },
            ],
          },
        },
      },
    },
    failed: {
      entry: 'stopDisk',
      exit: 'startDisk',
      on: {
        ENABLE: [
          { guard: 'isComplete', target: 'serving.healthy' },
          { guard: 'lacksDrive', target: 'serving.degraded' },
        ],
      },
    },
  },
});
