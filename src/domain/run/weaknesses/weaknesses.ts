import { isAvailableIn } from '../../core/generation.ts';
import type { World } from '../../core/world.ts';
import { listScoredServices } from '../services/services.ts';
import {
  checksOffWeakness,
  daytimeFailbackWeakness,
  dependencyMissingWeakness,
  failoversUnlimitedWeakness,
  hangDetectionOffWeakness,
  quorumInServerGroupWeakness,
  quorumLogSmallWeakness,
  quorumOnDataDiskWeakness,
  recoveryModeWeakness,
  resourceOfflineWeakness,
  restartsUnlimitedWeakness,
  staysOfflineWeakness,
  timeoutUnsuitableWeakness,
} from './cluster-weaknesses.ts';
import {
  backupNotScheduledWeakness,
  backupOnOneNodeWeakness,
  backupOutdatedWeakness,
  circularLoggingWeakness,
  logsWithDatabaseWeakness,
  overwriteAllowedWeakness,
  publicStoreDismountedWeakness,
  recoveryGroupLeftWeakness,
} from './data-weaknesses.ts';
import {
  adapterDisconnectedWeakness,
  controllerDownWeakness,
  controllerPinnedWeakness,
  dnsRecordMissingWeakness,
  frontEndRemovedWeakness,
  frontEndStoppedWeakness,
  heartbeatRoutedWeakness,
  loadUnbalancedWeakness,
  logonWithoutAffinityWeakness,
  networkDownWeakness,
  noDnsServerWeakness,
  publicNetworkFirstWeakness,
  teamDissolvedWeakness,
} from './network-weaknesses.ts';
import {
  clockSkewWeakness,
  exchangeMissingWeakness,
  exchangeVersionWeakness,
  forceQuorumLeftWeakness,
  noCertificateWeakness,
  nodeDownWeakness,
  nodeEvictedWeakness,
  nodeOffWeakness,
  nodePausedWeakness,
  serviceStoppedWeakness,
  wrongStartTypeWeakness,
} from './node-weaknesses.ts';
import {
  noPowerHeadroomWeakness,
  partOutOfServiceWeakness,
  raidDegradedWeakness,
} from './part-weaknesses.ts';
import { planDeviationWeakness } from './plan-weaknesses.ts';
import { monitorRemovedWeakness, upsLostWeakness } from './protection-weaknesses.ts';
import {
  databaseSharedWeakness,
  excessPrivilegeWeakness,
  exchangeRightsMissingWeakness,
  kerberosBrokenWeakness,
  kerberosOffWeakness,
  oldPasswordWeakness,
  rightsMissingWeakness,
  serviceAccountAtRiskWeakness,
  sslOffWeakness,
} from './security-weaknesses.ts';
import {
  affectGroupOffWeakness,
  failoverOffWeakness,
  immediateFailbackWeakness,
  noAntiAffinityWeakness,
  ownerExcludedWeakness,
  protocolDisabledWeakness,
  restartOffWeakness,
  singleHeartbeatNetworkWeakness,
} from './setting-weaknesses.ts';
import {
  heartbeatThresholdWeakness,
  quarantineLoosenedWeakness,
  voteRemovedWeakness,
  witnessFailedWeakness,
  witnessMissingWeakness,
} from './vote-weaknesses.ts';
import type { FixableWeaknessSpec, RemedyCommand, WeaknessSpec } from './weakness.ts';
import type { FixableWeaknessId, Weakness, WeaknessId } from './weakness-id.ts';
import {
  powerFeedLostWeakness,
  singlePowerFeedWeakness,
  singleStoragePathWeakness,
} from './wiring-weaknesses.ts';

const fixableSpecs: Readonly<Record<FixableWeaknessId, FixableWeaknessSpec>> = {
  nodePaused: nodePausedWeakness,
  nodeOff: nodeOffWeakness,
  serviceStopped: serviceStoppedWeakness,
  exchangeMissing: exchangeMissingWeakness,
  exchangeVersion: exchangeVersionWeakness,
  ownerExcluded: ownerExcludedWeakness,
  protocolDisabled: protocolDisabledWeakness,
  singleFeed: singlePowerFeedWeakness,
  singlePath: singleStoragePathWeakness,
  heartbeatsOff: singleHeartbeatNetworkWeakness,
  restartOff: restartOffWeakness,
  groupUnaffected: affectGroupOffWeakness,
  failoverOff: failoverOffWeakness,
  noAntiAffinity: noAntiAffinityWeakness,
  failbackAtOnce: immediateFailbackWeakness,
};

const specs: Readonly<Record<WeaknessId, WeaknessSpec>> = {
  ...fixableSpecs,
  nodeDown: nodeDownWeakness,
  nodeEvicted: nodeEvictedWeakness,
  clockSkew: clockSkewWeakness,
  wrongStartType: wrongStartTypeWeakness,
  forceQuorumLeft: forceQuorumLeftWeakness,
  noCertificate: noCertificateWeakness,
  adapterDisconnected: adapterDisconnectedWeakness,
  powerFeedLost: powerFeedLostWeakness,
  upsLost: upsLostWeakness,
  partOutOfService: partOutOfServiceWeakness,
  raidDegraded: raidDegradedWeakness,
  noPowerHeadroom: noPowerHeadroomWeakness,
  networkDown: networkDownWeakness,
  teamDissolved: teamDissolvedWeakness,
  noDnsServer: noDnsServerWeakness,
  dnsRecordMissing: dnsRecordMissingWeakness,
  heartbeatRouted: heartbeatRoutedWeakness,
  publicNetworkFirst: publicNetworkFirstWeakness,
  controllerDown: controllerDownWeakness,
  controllerPinned: controllerPinnedWeakness,
  frontEndStopped: frontEndStoppedWeakness,
  frontEndRemoved: frontEndRemovedWeakness,
  loadUnbalanced: loadUnbalancedWeakness,
  logonWithoutAffinity: logonWithoutAffinityWeakness,
  resourceOffline: resourceOfflineWeakness,
  staysOffline: staysOfflineWeakness,
  dependencyMissing: dependencyMissingWeakness,
  checksOff: checksOffWeakness,
  restartsUnlimited: restartsUnlimitedWeakness,
  failoversUnlimited: failoversUnlimitedWeakness,
  timeoutUnsuitable: timeoutUnsuitableWeakness,
  hangDetectionOff: hangDetectionOffWeakness,
  daytimeFailback: daytimeFailbackWeakness,
  recoveryMode: recoveryModeWeakness,
  quorumOnDataDisk: quorumOnDataDiskWeakness,
  quorumInServerGroup: quorumInServerGroupWeakness,
  quorumLogSmall: quorumLogSmallWeakness,
  witnessMissing: witnessMissingWeakness,
  witnessFailed: witnessFailedWeakness,
  voteRemoved: voteRemovedWeakness,
  heartbeatThreshold: heartbeatThresholdWeakness,
  quarantineLoosened: quarantineLoosenedWeakness,
  backupNotScheduled: backupNotScheduledWeakness,
  backupOnOneNode: backupOnOneNodeWeakness,
  circularLogging: circularLoggingWeakness,
  backupOutdated: backupOutdatedWeakness,
  logsWithDatabase: logsWithDatabaseWeakness,
  recoveryGroupLeft: recoveryGroupLeftWeakness,
  overwriteAllowed: overwriteAllowedWeakness,
  publicStoreDismounted: publicStoreDismountedWeakness,
  monitorRemoved: monitorRemovedWeakness,
  excessPrivilege: excessPrivilegeWeakness,
  databaseShared: databaseSharedWeakness,
  serviceAccountAtRisk: serviceAccountAtRiskWeakness,
  oldPassword: oldPasswordWeakness,
  rightsMissing: rightsMissingWeakness,
  exchangeRightsMissing: exchangeRightsMissingWeakness,
  kerberosBroken: kerberosBrokenWeakness,
  kerberosOff: kerberosOffWeakness,
  sslOff: sslOffWeakness,
  planDeviation: planDeviationWeakness,
};

/** All weakness IDs, in display order. */
export const weaknessIds = Object.keys(specs) as readonly WeaknessId[];

const fixableIds = Object.keys(fixableSpecs) as readonly FixableWeaknessId[];

export interface FixableWeakness extends Weakness {
  readonly weakness: FixableWeaknessId;
}

export const getWeaknessSpec = (weakness: WeaknessId): WeaknessSpec => specs[weakness];

function listOfKinds<Id extends WeaknessId>(world: World, ids: readonly Id[]) {
  if (!listScoredServices(world).some(({ users }) => users > 0)) return [];
  return ids
    .filter((id) => isAvailableIn(world, specs[id]))
    .flatMap((weakness) =>
      [...new Set(specs[weakness].standing(world))].map((subject) => ({ weakness, subject })),
    );
}

/**
 * Lists the current weaknesses that would make the next failure worse. The list is empty until a service with
 * users has been up.
 */
export const listWeaknesses = (world: World): readonly Weakness[] => listOfKinds(world, weaknessIds);

/** Lists those of the current weaknesses that have a remedy. */
export const listFixableWeaknesses = (world: World): readonly FixableWeakness[] =>
  listOfKinds(world, fixableIds);

/** Whether the weakness still exists. */
export function hasWeakness(world: World, { weakness, subject }: Weakness): boolean {
  return specs[weakness].standing(world).includes(subject);
}

/** Whether the weakness need not be reported at the handover. */
export const isAcceptable = (world: World, { weakness, subject }: Weakness): boolean =>
  specs[weakness].isAcceptable?.(world, subject) === true;

/** Returns the commands that would fix the weakness now, or an empty list if no fix is available. */
export function getRemedyCommands(
  world: World,
  { weakness, subject }: FixableWeakness,
): readonly RemedyCommand[] {
  return fixableSpecs[weakness].remedy(world, subject);
}
