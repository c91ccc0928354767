import { setup } from 'xstate';

/** Guard inputs for the Cluster service state machine, computed for each event. */
export interface ClusterServiceFacts {
  readonly computerRunning: boolean;
  /** The node has a cluster configuration, which may be stale. */
  readonly hasConfiguration: boolean;
  readonly automatic: boolean;
  /** An active member responds on a network enabled for internal communication (N-14). */
  readonly sponsorFound: boolean;
  readonly pausedBefore: boolean;
  /** CLUSDB is damaged or missing, which no start switch bypasses (V-22). */
  readonly databaseUnusable: boolean;
  /** The node was evicted without being notified and still has its old configuration (N-28, N-32a). */
  readonly staleConfiguration: boolean;
  /**
   * The service account has a valid password and its rights, and a domain controller responds (F-25, F-27).
   */
  readonly logsOn: boolean;
  /**
   * Joining is blocked by `/fixquorum`, a forced quorum that excludes this node, or clock skew.
   */
  readonly joinBarred: boolean;
  /**
   * The service was started with `/fixquorum` and no other node is active, so it skips arbitration.
   */
  readonly leavesQuorum: boolean;
  /** Another node is active, and arbitration cannot decide between the two because one uses `/fixquorum`. */
  readonly secondCluster: boolean;
  /** The quorum log or quorum disk is unusable. */
  readonly quorumUnusable: boolean;
  /** The cluster IP address or name cannot come online on this node (N-25). */
  readonly coreUnusable: boolean;
  /** The node no longer owns any group with active resources. */
  readonly groupsGone: boolean;
}

type Facts = { readonly facts: ClusterServiceFacts };

export type ClusterServiceEvent = Facts &
  (
    | {
        type:
          | 'START'
          | 'STOP'
          | 'PAUSE'
          | 'RESUME'
          | 'TERMINATE'
          | 'CREATED'
          | 'GROUPS_CHANGED'
          | 'EVICTED'
          | 'CRASH'
          | 'HANG'
          | 'RECOVER';
      }
    | { type: 'QUORUM_WON' | 'QUORUM_REFUSED' }
    | { type: 'COMPUTER_STARTED' | 'COMPUTER_STOPPING' }
    | { type: 'COMPUTER_STOPPED'; orderly?: boolean }
  );

const leaving = {
  STOP: 'stopping',
  COMPUTER_STOPPING: 'stopping',
  TERMINATE: { target: 'waitingForRestart', actions: 'terminate' },
  CRASH: { target: 'waitingForRestart', actions: 'die' },
  COMPUTER_STOPPED: { target: 'stopped', actions: 'die' },
  EVICTED: { target: 'stopped', actions: 'leave' },
} as const;

/** Transitions on eviction: the service stops, or keeps retrying if the node was not notified. */
const evicted = [
  { guard: 'staleConfiguration', target: 'waitingForRestart' },
  { target: 'stopped' },
] as const;

/**
 * The state machine for a node's Cluster service (N-14 to N-25). It always tries to join a cluster before
 * forming one (N-17).
 */
export const clusterServiceMachine = setup({
  types: { context: {} as Record<string, never>, events: {} as ClusterServiceEvent },
  actions: {
    arbitrate() {},
    join() {},
    form() {},
    couldNotStart() {},
    logonFailed() {},
    databaseUnusable() {},
    quorumUnusable() {},
    coreUnusable() {},
    tooLate() {},
    watchdogExpired() {},
    resume() {},
    moveGroupsAway() {},
    moveReturnedGroupsAway() {},
    leave() {},
    die() {},
    terminate() {},
    cleanUp() {},
  },
  guards: {
    canStart: ({ event }) =>
      event.facts.computerRunning && event.facts.hasConfiguration && event.facts.logsOn,
    cannotLogOn: ({ event }) =>
      event.facts.computerRunning && event.facts.hasConfiguration && !event.facts.logsOn,
    startsByItself: ({ event }) =>
      event.facts.hasConfiguration && event.facts.automatic && event.facts.logsOn,
    cannotStartByItself: ({ event }) =>
      event.facts.hasConfiguration && event.facts.automatic && !event.facts.logsOn,
    staleConfiguration: ({ event }) => event.facts.staleConfiguration,
    hearsOfEviction: ({ event }) => event.facts.staleConfiguration && event.facts.sponsorFound,
    joinBarred: ({ event }) => event.facts.sponsorFound && event.facts.joinBarred,
    leavesQuorum: ({ event }) => event.facts.leavesQuorum,
    secondCluster: ({ event }) => event.facts.secondCluster,
    databaseUnusable: ({ event }) => event.facts.databaseUnusable,
    quorumUnusable: ({ event }) => event.facts.quorumUnusable,
    coreUnusable: ({ event }) => event.facts.coreUnusable,
    sponsorFound: ({ event }) => event.facts.sponsorFound,
    sponsorFoundPaused: ({ event }) => event.facts.sponsorFound && event.facts.pausedBefore,
    pausedBefore: ({ event }) => event.facts.pausedBefore,
    groupsGone: ({ event }) => event.facts.groupsGone,
    orderly: ({ event }) => event.type === 'COMPUTER_STOPPED' && event.orderly === true,
  },
  delays: {
    serviceStartMs: 0,
    joinMs: 0,
    formMs: 0,
    serviceStopMs: 0,
    serviceRestartMs: 0,
    serviceHangMs: 0,
  },
}).createMachine({
  id: 'clusterService',
  context: {},
  initial: 'stopped',
  states: {
    stopped: {
      on: {
        START: [
          { guard: 'canStart', target: 'starting' },
          { guard: 'cannotLogOn', actions: 'logonFailed' },
        ],
        COMPUTER_STARTED: [
          { guard: 'startsByItself', target: 'starting' },
          { guard: 'cannotStartByItself', actions: 'logonFailed' },
          { guard: 'staleConfiguration', actions: 'couldNotStart' },
        ],
        CREATED: 'up',
      },
    },
    starting: {
      after: {
        serviceStartMs: [
          { guard: 'databaseUnusable', target: 'waitingForRestart', actions: 'databaseUnusable' },
          { guard: 'hearsOfEviction', target: 'stopped', actions: 'cleanUp' },
          { guard: 'staleConfiguration', target: 'waitingForRestart', actions: 'couldNotStart' },
          { guard: 'joinBarred', target: 'waitingForRestart', actions: 'couldNotStart' },
          { guard: 'sponsorFound', target: 'joining' },
          { guard: 'leavesQuorum', target: 'forming' },
          { target: 'arbitrating' },
        ],
      },
      on: {
        STOP: 'stopped',
        COMPUTER_STOPPED: 'stopped',
        COMPUTER_STOPPING: 'stopped',
        EVICTED: evicted,
      },
    },
    joining: {
      after: {
        joinMs: [
          { guard: 'sponsorFoundPaused', target: 'paused', actions: 'join' },
          { guard: 'sponsorFound', target: 'up', actions: 'join' },
          { target: 'waitingForRestart', actions: 'couldNotStart' },
        ],
      },
      on: { STOP: 'stopped', COMPUTER_STOPPED: 'stopped', COMPUTER_STOPPING: 'stopped', EVICTED: 'stopped' },
    },
    arbitrating: {
      entry: 'arbitrate',
      on: {
        QUORUM_WON: 'forming',
        QUORUM_REFUSED: { target: 'waitingForRestart', actions: 'couldNotStart' },
        STOP: 'stopped',
        COMPUTER_STOPPED: 'stopped',
        COMPUTER_STOPPING: 'stopped',
        EVICTED: evicted,
      },
    },
    forming: {
      after: {
        formMs: [
          { guard: 'secondCluster', target: 'waitingForRestart', actions: 'tooLate' },
          { guard: 'quorumUnusable', target: 'waitingForRestart', actions: 'quorumUnusable' },
          { guard: 'coreUnusable', target: 'waitingForRestart', actions: 'coreUnusable' },
          { guard: 'pausedBefore', target: 'paused', actions: 'form' },
          { target: 'up', actions: 'form' },
        ],
      },
      on: { ...leaving, STOP: 'stopped', COMPUTER_STOPPING: 'stopped' },
    },
    up: { on: { ...leaving, PAUSE: 'paused', HANG: 'hung' } },
    paused: { on: { ...leaving, RESUME: { target: 'up', actions: 'resume' }, HANG: 'hung' } },
    /**
     * The service is unresponsive until the watchdog terminates it. The network driver still sends heartbeats
     * (N-34, N-36).
     */
    hung: {
      after: { serviceHangMs: { target: 'waitingForRestart', actions: ['watchdogExpired', 'die'] } },
      on: {
        RECOVER: [
          { guard: 'pausedBefore', target: 'paused' },
          /** Starts any groups that moved to this node while the service was hung. */
          { target: 'up', actions: 'resume' },
        ],
        TERMINATE: leaving.TERMINATE,
        CRASH: leaving.CRASH,
        COMPUTER_STOPPED: leaving.COMPUTER_STOPPED,
        EVICTED: leaving.EVICTED,
      },
    },
    stopping: {
      entry: 'moveGroupsAway',
      after: { serviceStopMs: { guard: 'groupsGone', target: 'stopped', actions: 'leave' } },
      on: {
        /** If a group returns because its target node failed, it is moved again. */
        GROUPS_CHANGED: [
          { guard: 'groupsGone', target: 'stopped', actions: 'leave' },
          { actions: 'moveReturnedGroupsAway' },
        ],
        COMPUTER_STOPPED: [
          { guard: 'orderly', target: 'stopped', actions: 'leave' },
          { target: 'stopped', actions: 'die' },
        ],
        TERMINATE: { target: 'waitingForRestart', actions: 'terminate' },
        CRASH: { target: 'waitingForRestart', actions: 'die' },
        EVICTED: { target: 'stopped', actions: 'leave' },
      },
    },
    waitingForRestart: {
      after: {
        serviceRestartMs: [
          { guard: 'canStart', target: 'starting' },
          { guard: 'cannotLogOn', target: 'waitingForRestart', reenter: true, actions: 'logonFailed' },
          { target: 'stopped' },
        ],
      },
      on: {
        START: [
          { guard: 'canStart', target: 'starting' },
          { guard: 'cannotLogOn', actions: 'logonFailed' },
        ],
        STOP: 'stopped',
        COMPUTER_STOPPED: 'stopped',
        COMPUTER_STOPPING: 'stopped',
        EVICTED: evicted,
      },
    },
  },
});
