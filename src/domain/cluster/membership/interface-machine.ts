import { assign, setup } from 'xstate';

/** The result of the cluster's checks on a network interface (W-12 to W-19). */
export type InterfaceDiagnosis = 'unavailable' | 'up' | 'failed' | 'unreachable';

/** Guard inputs for the interface state machine, computed for each event. */
export interface InterfaceFacts {
  readonly verdict: InterfaceDiagnosis;
  /** The link is down. Media sense detects this immediately, before any heartbeat is missed (W-20). */
  readonly mediaLost: boolean;
}

export type InterfaceEvent = { readonly facts: InterfaceFacts; readonly type: 'CONNECTIVITY' };

/**
 * The state machine for a node's interface on a cluster network. After two missed heartbeats, an ICMP echo
 * test determines the state (W-5, W-17 to W-20).
 */
export const interfaceMachine = setup({
  types: { context: {} as { seen: string }, events: {} as InterfaceEvent },
  actions: {
    see: assign({ seen: ({ event }) => `${event.facts.verdict}${event.facts.mediaLost ? '!' : ''}` }),
    failed() {},
    unreachable() {},
  },
  guards: {
    unavailable: ({ event }) => event.facts.verdict === 'unavailable',
    up: ({ event }) => event.facts.verdict === 'up',
    failed: ({ event }) => event.facts.verdict === 'failed',
    unreachable: ({ event }) => event.facts.verdict === 'unreachable',
    failedAtOnce: ({ event }) => event.facts.verdict === 'failed' && event.facts.mediaLost,
    unreachableAtOnce: ({ event }) => event.facts.verdict === 'unreachable' && event.facts.mediaLost,
  },
  delays: { interfaceLostMs: 0 },
}).createMachine({
  id: 'interface',
  context: { seen: '' },
  initial: 'unavailable',
  states: {
    unavailable: {
      on: {
        CONNECTIVITY: [
          { guard: 'up', target: 'up', actions: 'see' },
          { guard: 'failed', target: 'failed', actions: 'see' },
          { guard: 'unreachable', target: 'unreachable', actions: 'see' },
          { actions: 'see' },
        ],
      },
    },
    up: {
      on: {
        CONNECTIVITY: [
          { guard: 'unavailable', target: 'unavailable', actions: 'see' },
          { guard: 'up', actions: 'see' },
          { guard: 'failedAtOnce', target: 'failed', actions: 'see' },
          { guard: 'unreachableAtOnce', target: 'unreachable', actions: 'see' },
          { target: 'checking', actions: 'see' },
        ],
      },
    },
    /** Heartbeats have stopped, but the loss is not reported until two intervals have passed. */
    checking: {
      after: {
        interfaceLostMs: [
          { guard: 'up', target: 'up' },
          { guard: 'unavailable', target: 'unavailable' },
          { guard: 'failed', target: 'failed' },
          { target: 'unreachable' },
        ],
      },
      on: {
        CONNECTIVITY: [
          { guard: 'up', target: 'up', actions: 'see' },
          { guard: 'unavailable', target: 'unavailable', actions: 'see' },
          { actions: 'see' },
        ],
      },
    },
    failed: {
      entry: 'failed',
      on: {
        CONNECTIVITY: [
          { guard: 'up', target: 'up', actions: 'see' },
          { guard: 'unavailable', target: 'unavailable', actions: 'see' },
          { guard: 'unreachable', target: 'unreachable', actions: 'see' },
          { actions: 'see' },
        ],
      },
    },
    unreachable: {
      entry: 'unreachable',
      on: {
        CONNECTIVITY: [
          { guard: 'up', target: 'up', actions: 'see' },
          { guard: 'unavailable', target: 'unavailable', actions: 'see' },
          { guard: 'failed', target: 'failed', actions: 'see' },
          { actions: 'see' },
        ],
      },
    },
  },
});
