// Windows names that earlier releases exported. In new code, use the name before `as`.

export {
  /** @deprecated */
  DEFAULT_ADMIN_PASSWORD as givenPassword,
  /** @deprecated */
  findAccountByName as accountNamed,
  /** @deprecated */
  isBuiltInAdministrator as isBuiltIn,
  /** @deprecated */
  listDomainAccounts as accounts,
} from './windows/accounts.ts';
export {
  /** @deprecated */
  backupDriveLetter as driveOfMedia,
  /** @deprecated */
  findBackupByNumber as backupNumbered,
  /** @deprecated */
  findLatestAsrSet as newestRecoverySet,
  /** @deprecated */
  hasCompleteAsrSet as hasRecoverySet,
  listComputerBackups as backupsOf,
  /** @deprecated */
  TAPE_MEDIA as tape,
} from './windows/backups.ts';
export {
  /** @deprecated */
  clockSkewErrorParams as skewParams,
  /** @deprecated */
  exceedsKerberosSkew as isSkewed,
  /** @deprecated */
  MAX_KERBEROS_SKEW_MS as kerberosSkewMs,
  /** @deprecated */
  parseTimeOfDaySeconds as secondsOfDay,
  /** @deprecated */
  timeOfDayToClockOffsetSeconds as secondsAhead,
  /** @deprecated */
  withLocalTimestamps as byOwnClock,
} from './windows/clock.ts';
export {
  /** @deprecated */
  exchangePrerequisiteComponents as windowsComponents,
  /** @deprecated */
  isIisInstalled as hasInternetServices,
  /** @deprecated */
  missingExchangePrerequisites as missingForExchange,
  /** @deprecated */
  withComponentDependencies as withNeededComponents,
} from './windows/components.ts';
export {
  /** @deprecated */
  findComputerByDevice as computerOn,
  /** @deprecated */
  isWindowsRunning as isRunning,
  /** @deprecated */
  listJobsByKind as jobsOf,
} from './windows/computers.ts';
export {
  /** @deprecated */ cableStatusAtPort as lineState,
  deviceOperatingStatus as deviceStatus,
} from './windows/device-status.ts';
export { /** @deprecated */ supportsClustering as canCluster } from './windows/editions.ts';
export {
  /** @deprecated */
  findIscsiTarget as iscsiTarget,
  /** @deprecated */
  initiatorIqn as initiatorName,
  /** @deprecated */
  listDiscoveredTargets as knownTargets,
  /** @deprecated */
  listReachableArrayPortals as reachedPortals,
  listStorageArrayPortals as portalsOf,
  /** @deprecated */
  targetIqn as targetName,
} from './windows/iscsi.ts';
export {
  /** @deprecated */
  canReachDomainController as reachesDirectory,
  /** @deprecated */
  domainControllerSegments as directorySegments,
  /** @deprecated */
  findConflictingNic as addressConflict,
  /** @deprecated */
  isNicOperational as nicWorks,
  /** @deprecated */
  isNicReachableByUsers as reachesUsers,
  /** @deprecated */
  isWindowsResponsive as windowsAlive,
  /** @deprecated */
  nicHasLink as nicLinked,
  /** @deprecated */
  nicReachesDomainController as nicReachesDirectory,
  /** @deprecated */
  usesDomainDns as asksDirectoryDns,
} from './windows/network.ts';
export {
  /** @deprecated */
  activeNicPort as livePort,
  /** @deprecated */
  findTeamByPort as teamWith,
  /** @deprecated */
  getNicSegmentId as wireOf,
  /** @deprecated */
  nicAddresses as addressesOf,
} from './windows/nic-teams.ts';
export {
  /** @deprecated */ domainAdministratorGroups as domainGroups,
  simulatedUserRights as userRights,
} from './windows/principals.ts';
export {
  /** @deprecated */
  findCanonicalRegistryKey as registryKeySpelled,
  /** @deprecated */
  isKeyOrSubkey as isWithin,
  /** @deprecated */
  listAllRegistryValues as registryOf,
  /** @deprecated */
  listRegistryKeyValues as registryValuesOf,
} from './windows/registry.ts';
export {
  /** @deprecated */
  domainAdministratorGroupsOf as groupsOf,
  domainPrincipalExists as isPrincipal,
  /** @deprecated */
  hasUserRight as hasRight,
  isLocalAccountName as isLocalUser,
  /** @deprecated */
  isServiceAccountLocalAdmin as serviceIsAdministrator,
  /** @deprecated */
  listUserRightHolders as holdersOfRight,
  missingClusterServiceRights as missingServiceRights,
  /** @deprecated */
  normalizePrincipalName as principalName,
  /** @deprecated */
  qualifiedLocalAdminName as localAdministrator,
  /** @deprecated */
  qualifiedUserName as qualifiedName,
  /** @deprecated */
  requiredClusterServiceRights as serviceRights,
} from './windows/security.ts';
export {
  /** @deprecated */
  canModifyDisk as ownsDisk,
  /** @deprecated */
  diskUnreachableReason as blindReason,
  fcAndScsiPorts as storagePorts,
  /** @deprecated */
  findDiskResource as diskResource,
  /** @deprecated */
  isDiskVisible as seesDisk,
  /** @deprecated */
  listNodesWithDiskMounted as diskHolders,
} from './windows/storage.ts';
export {
  /** @deprecated */
  diskLetterOrMountPath as placeOfDisk,
  /** @deprecated */
  findDiskByLetterOrMountPath as diskAt,
  /** @deprecated */
  findDiskContainingPath as diskOfPath,
  /** @deprecated */
  volumeAccessPath as volumeName,
} from './windows/volumes.ts';
