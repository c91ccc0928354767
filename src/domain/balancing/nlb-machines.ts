import { assign, setup } from 'xstate';
import type { NlbHost, NlbHostState } from './world.ts';

/** Guard inputs for the NLB host state machine, computed for each event. */
export type NlbHostFacts = Required<Pick<NlbHost, 'initialState' | 'retainSuspended'>>;

export type NlbHostSignal = {
  readonly type:
    | 'START'
    | 'STOP'
    | 'DRAINSTOP'
    | 'SUSPEND'
    | 'RESUME'
    | 'CONVERGE'
    | 'CONVERGED'
    | 'COMPUTER_STARTED'
    | 'COMPUTER_STOPPED';
};

const remember = (state: NlbHostState) => ({ type: 'remember', params: { state } }) as const;

/** The state machine for a host in an NLB cluster (B-19, B-23 to B-25). */
export const nlbHostMachine = setup({
  types: {
    /** `lastState` is the present state or, while Windows is down, the state before it stopped. */
    context: {} as { lastState: NlbHostState },
    events: {} as NlbHostSignal & { readonly facts: NlbHostFacts },
  },
  actions: {
    remember: assign((_, { state }: { state: NlbHostState }) => ({ lastState: state })),
    drained() {},
  },
  guards: {
    startsSuspended: ({ context, event: { facts } }) =>
      facts.initialState === 'suspended' || (facts.retainSuspended && context.lastState === 'suspended'),
    startsStopped: ({ event }) => event.facts.initialState === 'stopped',
  },
  delays: { drainMs: 0 },
}).createMachine({
  id: 'nlbHost',
  context: { lastState: 'stopped' },
  initial: 'down',
  states: {
    down: {
      on: {
        COMPUTER_STARTED: [
          { guard: 'startsSuspended', target: 'suspended' },
          { guard: 'startsStopped', target: 'stopped' },
          { target: 'started' },
        ],
      },
    },
    started: {
      entry: remember('started'),
      initial: 'converging',
      states: {
        converging: { on: { CONVERGED: 'converged' } },
        converged: { on: { CONVERGE: 'converging' } },
      },
      on: { STOP: 'stopped', DRAINSTOP: 'draining', SUSPEND: 'suspended', COMPUTER_STOPPED: 'down' },
    },
    /** The host serves its existing connections, but accepts no new ones (B-24). */
    draining: {
      entry: remember('draining'),
      after: { drainMs: { target: 'stopped', actions: 'drained' } },
      on: { START: 'started', STOP: 'stopped', SUSPEND: 'suspended', COMPUTER_STOPPED: 'down' },
    },
    stopped: {
      entry: remember('stopped'),
      on: { START: 'started', SUSPEND: 'suspended', COMPUTER_STOPPED: 'down' },
    },
    /** A resumed host remains stopped until it receives a separate Start command (B-25). */
    suspended: { entry: remember('suspended'), on: { RESUME: 'stopped', COMPUTER_STOPPED: 'down' } },
  },
});

/** Guard inputs for the convergence state machine, computed for each event. */
export interface ConvergenceFacts {
  /** Whether the active hosts are those of the last convergence. */
  readonly sameHosts: boolean;
  /** Whether all active hosts have the cluster's port rules (B-9). */
  readonly rulesMatch: boolean;
}

/** The state machine with which the hosts of an NLB cluster agree on its membership (B-3 to B-10). */
export const convergenceMachine = setup({
  types: { events: {} as { readonly type: 'CONVERGE' | 'HOST_SILENT'; readonly facts: ConvergenceFacts } },
  actions: { begin() {}, keepHosts() {}, distributeTraffic() {} },
  guards: {
    hostsReturned: ({ event }) => event.facts.sameHosts && event.facts.rulesMatch,
    rulesMatch: ({ event }) => event.facts.rulesMatch,
  },
  delays: { nlbHeartbeatMs: 0, convergenceMs: 0 },
}).createMachine({
  id: 'convergence',
  initial: 'converged',
  states: {
    converged: { on: { HOST_SILENT: 'missing', CONVERGE: 'converging' } },
    /** A host has missed heartbeats, but has not timed out yet. */
    missing: {
      after: {
        nlbHeartbeatMs: [
          { guard: 'hostsReturned', target: 'converged', actions: 'keepHosts' },
          { target: 'converging' },
        ],
      },
      on: { CONVERGE: 'converging' },
    },
    /** Existing hosts keep their connections, and new hosts get no traffic yet (B-8). */
    converging: {
      entry: 'begin',
      after: { convergenceMs: { guard: 'rulesMatch', target: 'converged', actions: 'distributeTraffic' } },
      on: { HOST_SILENT: 'missing', CONVERGE: { target: 'converging', reenter: true } },
    },
  },
});
