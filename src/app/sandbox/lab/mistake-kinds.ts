import type { CauseKind, CommandType, Generation, WeaknessId } from '#domain';
import type { ConsoleId } from '#levels';

/** How a lab grades a weakness that the instructor has introduced. */
export interface MistakeKind {
  /** The cause in the incident report. Absent if only the command can tell. See `causeKindByCommand`. */
  readonly kind?: CauseKind;
  /** A further correct diagnosis, whichever command made the mistake. */
  readonly otherKind?: CauseKind;
  /** The console that shows the setting on a 2003 cluster. Absent if the clue is a state, such as an empty port. */
  readonly console?: ConsoleId;
  /** The generations in which starting every node and resource fixes it, so that a lab needs a second cause. */
  readonly guessableIn?: readonly Generation[];
}

const inClusterAdministrator = (kind: CauseKind): MistakeKind => ({ kind, console: 'cluster-administrator' });
const policy = inClusterAdministrator('restartPolicy');

/**
 * The weaknesses that the incident report can describe. If one command introduces several with the same diagnosis,
 * the first one names the cause. A loss since the start of the run, such as an evicted node, would not exist in the
 * lab, so it needs a condition of its own in `toFixConditions`.
 */
export const mistakeKinds: { readonly [Id in WeaknessId]?: MistakeKind } = {
  // Nodes
  nodeOff: { kind: 'turnedOff' },
  nodeDown: {},
  controllerDown: {},
  serviceStopped: { kind: 'clusterServiceStopped', guessableIn: ['current'] },
  nodePaused: { kind: 'nodePaused' },
  clockSkew: { kind: 'clockSkew', console: 'date-and-time' },
  exchangeMissing: { kind: 'exchangeMissing', console: 'add-remove-programs' },
  protocolDisabled: { kind: 'serviceDisabled', console: 'services' },

  // Cables and networks
  singleFeed: { kind: 'singlePowerFeed', otherKind: 'singlePowerFeed' },
  adapterDisconnected: { kind: 'adapterSettings', console: 'network-connections' },
  singlePath: { kind: 'lunMasking', console: 'disk-management' },
  heartbeatsOff: inClusterAdministrator('networkRole'),
  networkDown: { kind: 'adapterSettings', console: 'network-connections' },
  noDnsServer: { kind: 'dnsServerAddress', console: 'network-connections' },
  heartbeatRouted: { kind: 'adapterSettings', console: 'network-connections' },
  frontEndStopped: { kind: 'nlbStopped', console: 'nlb-manager' },

  // Groups and resources
  resourceOffline: { kind: 'takenOffline', guessableIn: ['2003', 'current'] },
  ownerExcluded: inClusterAdministrator('possibleOwners'),
  restartOff: policy,
  groupUnaffected: policy,
  restartsUnlimited: policy,
  checksOff: policy,
  timeoutUnsuitable: policy,
  failoverOff: policy,
  failoversUnlimited: policy,
  failbackAtOnce: policy,
  daytimeFailback: policy,

  // Quorum and membership
  quorumLogSmall: inClusterAdministrator('quorumLog'),
  witnessMissing: { kind: 'nodeVotes', console: 'powershell' },
  witnessFailed: { kind: 'takenOffline', console: 'powershell', guessableIn: ['current'] },
  voteRemoved: { kind: 'nodeVotes', console: 'powershell' },
  heartbeatThreshold: { kind: 'heartbeatThreshold', console: 'powershell' },
  quarantineLoosened: { kind: 'heartbeatThreshold', console: 'powershell' },

  // Accounts
  oldPassword: { kind: 'servicePassword', console: 'services' },
  rightsMissing: { kind: 'accountRights', console: 'local-security-policy' },
  exchangeRightsMissing: { kind: 'exchangeGroups', console: 'users-and-computers' },
  kerberosBroken: { kind: 'computerObject', console: 'users-and-computers' },
  kerberosOff: inClusterAdministrator('kerberosDisabled'),

  // Exchange
  controllerPinned: { kind: 'directoryAccess', console: 'exchange-system-manager' },
  publicStoreDismounted: { kind: 'storeDismounted', console: 'exchange-system-manager' },
  recoveryGroupLeft: { kind: 'recoveryStorageGroup', console: 'exchange-system-manager' },
  backupNotScheduled: { kind: 'backupFailure', console: 'backup' },
};

/** The commands that determine the diagnosis, whatever weakness they leave. Null if the report has none that fits. */
export const causeKindByCommand: { readonly [Type in CommandType]?: CauseKind | null } = {
  disconnectCable: 'cableUnplugged',
  pressPowerButton: 'turnedOff',
  holdPowerButton: 'turnedOff',
  shutDownComputer: 'turnedOff',
  removePart: null,
  deleteResource: null,
  deleteGroup: null,
};
