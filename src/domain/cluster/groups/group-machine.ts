import { assign, setup } from 'xstate';
import type { NodeId } from '../../core/ids.ts';

/** Guard inputs for the group state machine, computed for each event. */
export interface GroupFacts {
  /** No resource of the group is pending. */
  readonly settled: boolean;
  /** Every resource is offline or failed. */
  readonly allStopped: boolean;
  /** The failover threshold allows another failover (P-7). The target is chosen separately (P-13 to P-23). */
  readonly withinThreshold: boolean;
}

/** The reason for a group move, which determines the event that is logged. */
export type MoveReason = 'planned' | 'failover' | 'failback';

export type GroupEvent = { readonly facts: GroupFacts } & (
  | { type: 'ONLINE' | 'OFFLINE' | 'RESOURCES' | 'NO_TARGET' }
  | { type: 'MOVE'; target: NodeId; reason: MoveReason }
  | { type: 'FAILOVER' }
  | { type: 'TAKEN_OVER' | 'LOST' }
);

/**
 * Tracks the operation in progress on a group (P-33, P-34). The group state that users see is derived from
 * its resources instead.
 */
export const groupMachine = setup({
  types: { context: {} as { target: NodeId | null }, events: {} as GroupEvent },
  actions: {
    onlineResources() {},
    offlineResources() {},
    announceMove(_, _params: { reason: MoveReason }) {},
    transfer(_, _params: { target: NodeId | null }) {},
    failOver() {},
    giveUp() {},
    stopOthers() {},
    report() {},
  },
  guards: {
    settled: ({ event }) => event.facts.settled,
    allStopped: ({ event }) => event.facts.allStopped,
    withinThreshold: ({ event }) => event.facts.withinThreshold,
  },
}).createMachine({
  id: 'group',
  context: { target: null },
  initial: 'idle',
  on: {
    TAKEN_OVER: { target: '.comingOnline', reenter: true, actions: assign({ target: null }) },
    /** No node can host the group, so any operation in progress is abandoned. */
    LOST: { target: '.idle', actions: assign({ target: null }) },
    FAILOVER: [{ guard: 'withinThreshold', actions: 'failOver' }, { target: '.givingUp' }],
    MOVE: {
      target: '.movingOff',
      actions: [
        assign({ target: ({ event }) => event.target }),
        { type: 'announceMove', params: ({ event }) => ({ reason: event.reason }) },
      ],
    },
  },
  states: {
    idle: { on: { ONLINE: 'comingOnline', OFFLINE: 'goingOffline' } },
    comingOnline: {
      entry: 'onlineResources',
      on: { RESOURCES: { guard: 'settled', target: 'idle', actions: 'report' }, OFFLINE: 'goingOffline' },
    },
    goingOffline: {
      entry: 'offlineResources',
      on: { RESOURCES: { guard: 'allStopped', target: 'idle', actions: 'report' }, ONLINE: 'comingOnline' },
    },
    movingOff: {
      entry: 'offlineResources',
      on: {
        RESOURCES: {
          guard: 'allStopped',
          target: 'comingOnline',
          actions: [
            { type: 'transfer', params: ({ context }) => ({ target: context.target }) },
            assign({ target: null }),
          ],
        },
        MOVE: {},
        FAILOVER: {},
      },
    },
    /** The failover threshold was exceeded. The other resources stop, and the group remains failed (P-7). */
    givingUp: {
      entry: ['giveUp', 'stopOthers'],
      on: { RESOURCES: { guard: 'settled', target: 'idle', actions: 'report' }, FAILOVER: {} },
    },
  },
});
