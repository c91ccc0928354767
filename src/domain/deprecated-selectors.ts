// Released names that no other folder uses. To use one, move it to `selectors.ts`.

export { listActiveNlbHostIds } from './balancing/hosts.ts';
export type { DetectedNetwork } from './cluster/analysis/networks.ts';
export type { AnalysisParams } from './cluster/analysis/task.ts';
export {
  canExchangeHeartbeats,
  diagnoseInterface,
  hasUnreachableMembers,
  isInterfaceIsolated,
  listNodeIdsInSamePartition,
} from './cluster/connectivity.ts';
export type { MissingClusterHardware } from './cluster/missing-hardware.ts';
export { INFORMATION_STORE_TYPE, MTA_TYPE } from './cluster/resource-types/exchange-type-names.ts';
export type { MountPointProblem } from './cluster/resources/mount-points.ts';
export { isResourceTypeAtLimit } from './cluster/resources/resource-types.ts';
export { isGroupStopping, listSteppedResources, resourceIdFromChartId } from './cluster/states.ts';
export { canReplaceCluster, isClusterStopped } from './cluster/stopped-cluster.ts';
export { getTopLevelState } from './core/charts.ts';
export { memoizeByText, nextSerial, type Row } from './core/tables.ts';
export { isAffectedOnlyByMailboxMoves } from './exchange/availability.ts';
export { isSslRequired } from './exchange/certificates.ts';
export { type ClientUserCounts, sumWeightedUsers } from './exchange/clients.ts';
export {
  DEFAULT_BACKUP_NUMBER,
  findLastBackedUpLog,
  listRunningBackups,
  savesDatabases,
  truncatesLogs,
} from './exchange/databases/backup-history.ts';
export { toDatabaseImage } from './exchange/databases/database-files.ts';
export { getPartialCopyPath, locateFile } from './exchange/databases/loose-files.ts';
export { findRestoreTarget } from './exchange/databases/restores.ts';
export { getStoreContext, isInMaintenance } from './exchange/databases/store-state.ts';
export { listCommittedLogs, logFolderMb } from './exchange/databases/transaction-logs.ts';
export { isDiskIoSlow } from './exchange/disk-stalls.ts';
export { findInformationStore, ownsMta } from './exchange/exchange-resources.ts';
export { listMonitoredServices, protocolForResourceType } from './exchange/exchange-servers.ts';
export { isLogDriveFull, isSparedByFullDrive } from './exchange/free-space.ts';
export {
  findProtocolService,
  findResourceService,
  isResourceServiceDisabled,
  pop3AndImap4Services,
} from './exchange/protocol-services.ts';
export {
  hasLastPublicStoreInAdminGroup,
  isRoutingGroupRole,
  listRoleTransferCandidates,
  listStoresUsingPublicStore,
} from './exchange/server-roles.ts';
export {
  areAllMailboxesMounted,
  countMailboxesInTransit,
  countStorageGroupsAfterFailover,
  findStorageGroupBlocker,
  folderOfPath,
  isOnSharedDisk,
  isStorageGroupBeingMoved,
  type LocatedStore,
  MAX_STORES_PER_SERVER,
  MAX_STORES_PER_STORAGE_GROUP,
} from './exchange/stores.ts';
export { getLowestInstallablePack } from './exchange/versions.ts';
export { findStoresByName } from './goexchange/agents.ts';
export { computePhaseEndTimes } from './goexchange/scripts.ts';
export { withDeviceSwitchedOff } from './hardware/devices.ts';
export type { ScsiBusProblem } from './hardware/scsi-bus.ts';
export type { PortLinkState } from './hardware/wiring-types.ts';
export type { ClusterLog } from './records/cluster-log.ts';
export { hasProcess, type ProcessUser } from './records/processes.ts';
export {
  type InstalledService,
  listInstalledServices,
  type ServiceCategory,
  type ServiceEntry,
  type ServiceInstallCondition,
  type ServiceLogonAccount,
  serviceCatalog,
} from './records/service-catalog.ts';
export type { ServiceStatus } from './records/service-rows.ts';
export type { MemoryLoad } from './records/system-load.ts';
export type { WindowsLogName } from './records/windows-event-definition.ts';
export { listComplaints } from './run/complaints.ts';
export { timeAtRiskMs } from './run/downtime.ts';
export type { DetectedNodeFailure } from './run/failure-detection.ts';
export type { FaultTargetAndNewOwner } from './run/fault-outcome.ts';
export { isBuiltInAdministrator } from './windows/accounts.ts';
export {
  backupDriveLetter,
  canReadMedia,
  canWriteMedia,
  hasCompleteAsrSet,
  TAPE_MEDIA,
} from './windows/backups.ts';
export { MAX_KERBEROS_SKEW_MS } from './windows/clock.ts';
export { isIisInstalled, missingExchangePrerequisites } from './windows/components.ts';
export type { ComputerState } from './windows/computers.ts';
export type { CableStatus } from './windows/device-status.ts';
export {
  finishControllerRestart,
  isControllerRestarting,
  restartController,
} from './windows/directory/controllers.ts';
export { supportsClustering } from './windows/editions.ts';
export { usesDomainDns } from './windows/network.ts';
export { activeNicPort, findTeamByPort, getNicSegmentId } from './windows/nic-teams.ts';
export { isKeyOrSubkey } from './windows/registry.ts';
export {
  domainPrincipalExists,
  isInDomainGroup,
  listDefaultUserRightHolders,
  requiredClusterServiceRights,
} from './windows/security.ts';
export {
  type DiskUnreachableReason,
  fcAndScsiPorts,
  findActiveDiskDependent,
  isQuorumDisk,
  isQuorumLogOpenOn,
} from './windows/storage.ts';
export { clearDirtyBit } from './windows/volumes.ts';
