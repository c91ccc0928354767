import { assign, setup } from 'xstate';
import type { NodeId } from '../../core/ids.ts';

/** Guard inputs for the quorum state machine, computed for each event. */
export interface QuorumFacts {
  /**
   * The owner's Cluster service is running and can reach the disk, so it renews its reservation every 3
   * seconds.
   */
  readonly defended: boolean;
  /** The challenger is still running and can reach the disk. */
  readonly challengerAble: boolean;
}

export type QuorumEvent = { readonly facts: QuorumFacts } & (
  | { type: 'CHALLENGE'; challenger: NodeId }
  | { type: 'RELEASE' | 'CHECK_INTERRUPTED' }
  | { type: 'HANDOVER'; owner: NodeId }
);

/** Captures the challenger as an action parameter, because the same transition clears it from the context. */
const challengerParams = ({ context }: { context: { challenger: NodeId | null } }) => ({
  challenger: context.challenger,
});
/** Rejects a challenge while another is in progress. */
const rejectChallenge = {
  actions: {
    type: 'refuse',
    params: ({ event }: { event: { challenger: NodeId } }) => ({ challenger: event.challenger }),
  },
} as const;

/** A challenger that has stopped or cannot access the device is no obstacle to the next one. */
const replaceChallenger = {
  guard: 'challengerGone',
  reenter: true,
  actions: [{ type: 'disappoint', params: challengerParams }, 'recordChallenger'],
} as const;

/** Frees the device because the challenger has stopped or lost access to it. */
const abandonChallenge = {
  guard: 'challengerGone',
  target: 'free',
  actions: [{ type: 'disappoint', params: challengerParams }, 'clearOwners', 'settle'],
} as const;

/** The state machine for the quorum device's challenge/defense protocol. */
export const quorumMachine = setup({
  types: {
    context: {} as { owner: NodeId | null; challenger: NodeId | null },
    events: {} as QuorumEvent,
    input: {} as { owner: NodeId } | undefined,
  },
  actions: {
    resetBus() {},
    checkDisk() {},
    refuse(_, _params: { challenger: NodeId | null }) {},
    acquire() {},
    settle() {},
    recordChallenger: assign({
      challenger: ({ event }) => (event.type === 'CHALLENGE' ? event.challenger : null),
    }),
    clearOwners: assign({ owner: null, challenger: null }),
    disappoint(_, _params: { challenger: NodeId | null }) {},
  },
  guards: {
    defended: ({ event }) => event.facts.defended,
    challengerGone: ({ event }) => !event.facts.challengerAble,
  },
  delays: { arbitrationWaitMs: 0, quorumMountMs: 0 },
}).createMachine({
  id: 'quorum',
  context: ({ input }) => ({ owner: input?.owner ?? null, challenger: null }),
  initial: 'held',
  states: {
    /** The device is reserved by `owner`, and there is no challenger. */
    held: {
      on: {
        CHALLENGE: { target: 'contested', actions: 'recordChallenger' },
        RELEASE: { target: 'free', actions: assign({ owner: null }) },
        HANDOVER: { actions: assign({ owner: ({ event }) => event.owner }) },
      },
    },
    /** The device has no owner, for example because the last node shut down cleanly. */
    free: {
      on: {
        CHALLENGE: { target: 'mounting', actions: 'recordChallenger' },
      },
    },
    contested: {
      entry: 'resetBus',
      after: {
        arbitrationWaitMs: [
          {
            guard: 'defended',
            target: 'held',
            actions: [{ type: 'refuse', params: challengerParams }, assign({ challenger: null }), 'settle'],
          },
          abandonChallenge,
          { target: 'mounting' },
        ],
      },
      on: {
        CHALLENGE: [{ ...replaceChallenger, target: 'contested' }, rejectChallenge],
        RELEASE: { target: 'mounting', actions: assign({ owner: null }) },
        HANDOVER: { actions: assign({ owner: ({ event }) => event.owner }) },
      },
    },
    mounting: {
      entry: 'checkDisk',
      on: {
        CHALLENGE: [{ ...replaceChallenger, target: 'mounting' }, rejectChallenge],
        CHECK_INTERRUPTED: [abandonChallenge, { target: 'mounting', reenter: true }],
      },
      after: {
        quorumMountMs: [
          abandonChallenge,
          {
            target: 'held',
            actions: [
              assign({ owner: ({ context }) => context.challenger }),
              'acquire',
              assign({ challenger: null }),
              'settle',
            ],
          },
        ],
      },
    },
  },
});
