import type { EvsId } from '../../core/ids.ts';
import type { MissingPart } from '../objectives/missing-part.ts';

/** The weaknesses that have a remedy, so that a replay can measure the downtime that they added. */
export type FixableWeaknessId =
  | 'nodePaused'
  | 'nodeOff'
  | 'serviceStopped'
  | 'exchangeMissing'
  | 'exchangeVersion'
  | 'ownerExcluded'
  | 'protocolDisabled'
  | 'singleFeed'
  | 'singlePath'
  | 'heartbeatsOff'
  | 'restartOff'
  | 'groupUnaffected'
  | 'failoverOff'
  | 'noAntiAffinity'
  | 'failbackAtOnce';

/**
 * The kinds of weakness. A weakness does not affect users until the next failure. Each kind is defined in a
 * `*-weaknesses.ts` module.
 */
export type WeaknessId =
  | FixableWeaknessId
  | 'nodeDown'
  | 'nodeEvicted'
  | 'clockSkew'
  | 'wrongStartType'
  | 'forceQuorumLeft'
  | 'noCertificate'
  | 'adapterDisconnected'
  | 'powerFeedLost'
  | 'upsLost'
  | 'partOutOfService'
  | 'raidDegraded'
  | 'noPowerHeadroom'
  | 'networkDown'
  | 'teamDissolved'
  | 'noDnsServer'
  | 'dnsRecordMissing'
  | 'heartbeatRouted'
  | 'publicNetworkFirst'
  | 'controllerDown'
  | 'controllerPinned'
  | 'frontEndStopped'
  | 'frontEndRemoved'
  | 'loadUnbalanced'
  | 'logonWithoutAffinity'
  | 'resourceOffline'
  | 'staysOffline'
  | 'dependencyMissing'
  | 'checksOff'
  | 'restartsUnlimited'
  | 'failoversUnlimited'
  | 'timeoutUnsuitable'
  | 'hangDetectionOff'
  | 'daytimeFailback'
  | 'recoveryMode'
  | 'quorumOnDataDisk'
  | 'quorumInServerGroup'
  | 'quorumLogSmall'
  | 'witnessMissing'
  | 'witnessFailed'
  | 'voteRemoved'
  | 'heartbeatThreshold'
  | 'quarantineLoosened'
  | 'backupNotScheduled'
  | 'backupOnOneNode'
  | 'circularLogging'
  | 'backupOutdated'
  | 'logsWithDatabase'
  | 'recoveryGroupLeft'
  | 'overwriteAllowed'
  | 'publicStoreDismounted'
  | 'monitorRemoved'
  | 'excessPrivilege'
  | 'databaseShared'
  | 'serviceAccountAtRisk'
  | 'oldPassword'
  | 'rightsMissing'
  | 'exchangeRightsMissing'
  | 'kerberosBroken'
  | 'kerberosOff'
  | 'sslOff'
  | 'planDeviation';

/** A weakness found on a specific object. */
export interface Weakness {
  readonly weakness: WeaknessId;
  /** The name of the affected object, such as a node, network, resource or store. */
  readonly subject: string;
  /** For a `planDeviation`, how the object differs from the plan. */
  readonly deviation?: MissingPart;
}

/** Something that protects the service, such as a cluster node. Another one of the same `kind` can replace it. */
export interface Safeguard {
  readonly id: string;
  readonly kind: string;
  readonly name: string;
  /** The server that it protects. It is no longer needed once that server has been removed. */
  readonly evs?: EvsId;
}
