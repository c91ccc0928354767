import type { World } from '../../core/world.ts';
import { listScoredEvss } from '../../exchange/availability.ts';
import {
  checksOffWeakness,
  dependencyMissingWeakness,
  hangDetectionOffWeakness,
  quorumLogSmallWeakness,
  quorumOnDataDiskWeakness,
  recoveryModeWeakness,
  resourceOfflineWeakness,
  restartsUnlimitedWeakness,
  timeoutTooShortWeakness,
} from './cluster-weaknesses.ts';
import {
  backupNotScheduledWeakness,
  backupOutdatedWeakness,
  circularLoggingWeakness,
  logsWithDatabaseWeakness,
  publicStoreDismountedWeakness,
  recoveryGroupLeftWeakness,
} from './data-weaknesses.ts';
import {
  adapterDisconnectedWeakness,
  controllerDownWeakness,
  controllerPinnedWeakness,
  frontEndRemovedWeakness,
  frontEndStoppedWeakness,
  heartbeatRoutedWeakness,
  logonWithoutAffinityWeakness,
  networkDownWeakness,
  noDnsServerWeakness,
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
} from './node-weaknesses.ts';
import {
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
import type { FixableWeaknessSpec, RemedyCommand, WeaknessSpec } from './weakness.ts';
import type { FixableWeaknessId, Weakness, WeaknessId } from './weakness-id.ts';
import { singlePowerFeedWeakness, singleStoragePathWeakness } from './wiring-weaknesses.ts';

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
  forceQuorumLeft: forceQuorumLeftWeakness,
  noCertificate: noCertificateWeakness,
  adapterDisconnected: adapterDisconnectedWeakness,
  networkDown: networkDownWeakness,
  teamDissolved: teamDissolvedWeakness,
  noDnsServer: noDnsServerWeakness,
  heartbeatRouted: heartbeatRoutedWeakness,
  controllerDown: controllerDownWeakness,
  controllerPinned: controllerPinnedWeakness,
  frontEndStopped: frontEndStoppedWeakness,
  frontEndRemoved: frontEndRemovedWeakness,
  logonWithoutAffinity: logonWithoutAffinityWeakness,
  resourceOffline: resourceOfflineWeakness,
  dependencyMissing: dependencyMissingWeakness,
  checksOff: checksOffWeakness,
  restartsUnlimited: restartsUnlimitedWeakness,
  timeoutTooShort: timeoutTooShortWeakness,
  hangDetectionOff: hangDetectionOffWeakness,
  recoveryMode: recoveryModeWeakness,
  quorumOnDataDisk: quorumOnDataDiskWeakness,
  quorumLogSmall: quorumLogSmallWeakness,
  backupNotScheduled: backupNotScheduledWeakness,
  circularLogging: circularLoggingWeakness,
  backupOutdated: backupOutdatedWeakness,
  logsWithDatabase: logsWithDatabaseWeakness,
  recoveryGroupLeft: recoveryGroupLeftWeakness,
  publicStoreDismounted: publicStoreDismountedWeakness,
  excessPrivilege: excessPrivilegeWeakness,
  serviceAccountAtRisk: serviceAccountAtRiskWeakness,
  oldPassword: oldPasswordWeakness,
  rightsMissing: rightsMissingWeakness,
  exchangeRightsMissing: exchangeRightsMissingWeakness,
  kerberosBroken: kerberosBrokenWeakness,
  kerberosOff: kerberosOffWeakness,
  sslOff: sslOffWeakness,
};

/** All weakness IDs, in display order. */
export const weaknessIds = Object.keys(specs) as readonly WeaknessId[];

const fixableIds = Object.keys(fixableSpecs) as readonly FixableWeaknessId[];

export interface FixableWeakness extends Weakness {
  readonly weakness: FixableWeaknessId;
}

export const getWeaknessSpec = (weakness: WeaknessId): WeaknessSpec => specs[weakness];

function listOfKinds<Id extends WeaknessId>(world: World, ids: readonly Id[]) {
  if (!listScoredEvss(world).some(({ users }) => users > 0)) return [];
  return ids.flatMap((weakness) =>
    [...new Set(specs[weakness].standing(world))].map((subject) => ({ weakness, subject })),
  );
}

/**
 * Lists the current weaknesses that would make the next failure worse. The list is empty until an EVS with
 * users enters service.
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
