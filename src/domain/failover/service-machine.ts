import { setup } from 'xstate';

/** Guard inputs for the Cluster service of a current cluster, computed for each event. */
export interface FailoverServiceFacts {
  /** Windows is running, and the computer is a cluster node. */
  readonly canStart: boolean;
  readonly startsWithWindows: boolean;
  /** A running cluster is reachable and ready to admit the node. */
  readonly canJoin: boolean;
  readonly isPaused: boolean;
  /** The node no longer owns any group with active resources. */
  readonly groupsGone: boolean;
}

export type FailoverServiceEvent = { readonly facts: FailoverServiceFacts } & (
  | { type: 'START' | 'STOP' | 'CLUSTER_STOPPING' | 'PAUSE' | 'RESUME' | 'CREATED' | 'EVICTED' }
  | {
      type:
        | 'CLUSTER_FOUND'
        | 'QUORUM_REACHED'
        | 'CONFIGURATION_OUTDATED'
        | 'QUARANTINED'
        | 'QUARANTINE_ENDED';
    }
  | { type: 'TERMINATE' | 'CRASH' | 'HANG' | 'RECOVER' | 'GROUPS_CHANGED' }
  | { type: 'COMPUTER_STARTED' | 'COMPUTER_STOPPING' }
  | { type: 'COMPUTER_STOPPED'; orderly?: boolean }
);

/** A service that is not a member has nothing to hand over. */
const stopsImmediately = {
  STOP: 'stopped',
  CLUSTER_STOPPING: 'stopped',
  COMPUTER_STOPPING: 'stopped',
  COMPUTER_STOPPED: 'stopped',
  EVICTED: 'stopped',
} as const;

const waits = {
  ...stopsImmediately,
  CRASH: 'waitingForRestart',
  CLUSTER_FOUND: 'joining',
  QUORUM_REACHED: [{ guard: 'isPaused', target: 'paused' }, { target: 'up' }],
} as const;

const leavesAbruptly = {
  TERMINATE: { target: 'waitingForRestart', actions: 'terminate' },
  CRASH: { target: 'waitingForRestart', actions: 'die' },
  COMPUTER_STOPPED: { target: 'stopped', actions: 'die' },
  EVICTED: { target: 'stopped', actions: 'leave' },
} as const;

const runs = {
  ...leavesAbruptly,
  STOP: { target: 'stopping', actions: 'moveGroupsAway' },
  COMPUTER_STOPPING: { target: 'stopping', actions: 'moveGroupsAway' },
  CLUSTER_STOPPING: { target: 'stopping', actions: 'takeGroupsOffline' },
  HANG: 'hung',
} as const;

/**
 * The Cluster service of a current cluster. Unlike its predecessor, it does not compete for a quorum resource.
 * It waits until it finds a running cluster or enough votes are present (WS-35, WS-78).
 */
export const failoverServiceMachine = setup({
  types: { context: {} as Record<string, never>, events: {} as FailoverServiceEvent },
  actions: {
    join() {},
    resume() {},
    reportOutdated() {},
    reportJoinFailure() {},
    clearStartSwitches() {},
    watchdogExpired() {},
    moveGroupsAway() {},
    moveReturnedGroupsAway() {},
    takeGroupsOffline() {},
    leave() {},
    die() {},
    terminate() {},
  },
  guards: {
    canStart: ({ event }) => event.facts.canStart,
    startsWithWindows: ({ event }) => event.facts.startsWithWindows,
    cannotJoin: ({ event }) => !event.facts.canJoin,
    isPaused: ({ event }) => event.facts.isPaused,
    groupsGone: ({ event }) => event.facts.groupsGone,
    orderly: ({ event }) => event.type === 'COMPUTER_STOPPED' && event.orderly === true,
  },
  delays: {
    serviceStartMs: 0,
    joinMs: 0,
    joinTimeoutMs: 0,
    serviceStopMs: 0,
    serviceRestartMs: 0,
    serviceHangMs: 0,
  },
}).createMachine({
  id: 'failoverService',
  context: {},
  initial: 'stopped',
  states: {
    stopped: {
      entry: 'clearStartSwitches',
      on: {
        START: { guard: 'canStart', target: 'starting' },
        COMPUTER_STARTED: { guard: 'startsWithWindows', target: 'starting' },
        CREATED: 'up',
      },
    },
    starting: { after: { serviceStartMs: 'waitingForQuorum' }, on: stopsImmediately },
    waitingForQuorum: {
      after: { joinTimeoutMs: { actions: 'reportJoinFailure' } },
      on: { ...waits, CONFIGURATION_OUTDATED: 'outdated', QUARANTINED: 'quarantined' },
    },
    /** The node can join a cluster, but cannot form one without a node that is up to date (WS-41). */
    outdated: { entry: 'reportOutdated', on: waits },
    quarantined: { on: { ...stopsImmediately, QUARANTINE_ENDED: 'starting' } },
    joining: {
      after: {
        joinMs: [
          { guard: 'cannotJoin', target: 'waitingForQuorum' },
          { guard: 'isPaused', target: 'paused', actions: 'join' },
          { target: 'up', actions: 'join' },
        ],
      },
      on: stopsImmediately,
    },
    up: { on: { ...runs, PAUSE: 'paused' } },
    paused: { on: { ...runs, RESUME: { target: 'up', actions: 'resume' } } },
    hung: {
      after: { serviceHangMs: { target: 'waitingForRestart', actions: ['watchdogExpired', 'die'] } },
      on: {
        ...leavesAbruptly,
        RECOVER: [
          { guard: 'isPaused', target: 'paused' },
          { target: 'up', actions: 'resume' },
        ],
      },
    },
    stopping: {
      after: { serviceStopMs: { guard: 'groupsGone', target: 'stopped', actions: 'leave' } },
      on: {
        ...leavesAbruptly,
        GROUPS_CHANGED: [
          { guard: 'groupsGone', target: 'stopped', actions: 'leave' },
          { actions: 'moveReturnedGroupsAway' },
        ],
        COMPUTER_STOPPED: [
          { guard: 'orderly', target: 'stopped', actions: 'leave' },
          leavesAbruptly.COMPUTER_STOPPED,
        ],
        TERMINATE: { target: 'stopped', actions: 'terminate' },
      },
    },
    waitingForRestart: {
      entry: 'clearStartSwitches',
      after: { serviceRestartMs: [{ guard: 'canStart', target: 'starting' }, { target: 'stopped' }] },
      on: { ...stopsImmediately, START: { guard: 'canStart', target: 'starting' } },
    },
  },
});
