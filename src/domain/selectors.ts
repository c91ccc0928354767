// The functions and constants with which other layers read a world. None of them changes it.

// World tables and statecharts

export {
  addressToBits,
  bitsToAddress,
  isValidMask,
  isValidUnicastAddress,
  networkAddress,
} from './core/addresses.ts';
export {
  chartStatePath,
  clusterServiceChartId,
  computerChartId,
  drainChartId,
  groupChartId,
  interfaceChartId,
  NLB_CHART_ID,
  nlbHostChartId,
  quarantineChartId,
  resourceChartId,
  WITNESS_CHART_ID,
} from './core/charts.ts';
export {
  type BrowserLocation,
  blocksExternalPing,
  browserLocations,
  type FirewallTraffic,
  firewallTrafficKinds,
  isBlockedByFirewall,
  type NlbPlug,
  nlbPlugs,
} from './core/network-environment.ts';
export { type ResourceState, resourceState, resourceStateFromStatePath } from './core/resource-state.ts';
export {
  findCableAtPort,
  findDeviceByName,
  findDiskByLetter,
  findEvsByName,
  findGroupByName,
  findNetworkByName,
  findNodeByName,
  findResourceByName,
  listDevicePorts,
  memoizeByIdentity,
  rows,
  sameName,
} from './core/tables.ts';
export { isSameExceptForTime } from './core/world-equality.ts';
export { addSourceComputerToCommand } from './engine/source-computer.ts';

// Hardware

export { raidSetChartId, upsChartId } from './core/charts.ts';
export { getOtherEnd } from './hardware/cabling.ts';
export { listUnzonedAdapters } from './hardware/commands/set-zones.ts';
export {
  getPortSegmentId,
  hasInputPower,
  hasPower,
  isDeviceOn,
  listLiveFeedsForDevice,
  portLinkState,
  segmentHasUplink,
} from './hardware/devices.ts';
export { getDiskSignature, getExpectedSignature, isSignatureRecognized } from './hardware/disk-signatures.ts';
export { findTargetDevice, isBuildingWithoutPower } from './hardware/faults.ts';
export { serversOnLoop } from './hardware/fibre-channel-loops.ts';
export { listCurrentArrays } from './hardware/mirrors.ts';
export { getScsiPortStatus, listFreeRackPositions, type ScsiPortStatus } from './hardware/parts.ts';
export { getBatteryChargeMs, getRuntimePercentAtLoad, getUpsRuntimeMs } from './hardware/power/batteries.ts';
export { mapDevices, withFullLoad } from './hardware/power/planned-load.ts';
export { getNominalWatts, getOutputWatts, listSourcesWithoutHeadroom } from './hardware/power/watts.ts';
export { findSiteOfRack, listSiteDevices } from './hardware/sites.ts';
export {
  checkCableFits,
  compatibleCableKinds,
  evaluatePlugCandidates,
  type PlugCandidate,
  recommendCableKind,
} from './hardware/wiring.ts';
export { hasPowerButton, isPowerSource, isSwitchOrHub } from './hardware/wiring-graph.ts';
export { raidLevels } from './hardware/world.ts';
export { findCableRoute } from './repair/kinds/cables.ts';
export { getBayOfPart } from './repair/kinds/drives.ts';
export { installTimesMs, type PartState, partStates } from './repair/kinds/part-behavior.ts';
export {
  getPartLed,
  getPowerSourceLed,
  getPowerSourceState,
  type PartLed,
  type PowerSourceState,
  partLeds,
  powerSourceStates,
} from './repair/leds.ts';
export { getPartState, isPartTagged } from './repair/parts.ts';
export {
  findDelivery,
  findRebuild,
  isFirmwareUpdating,
  isRequestWorkRunning,
  listDeliveries,
  listInstallations,
  type TimeSpan,
} from './repair/pending-repairs.ts';
export { getBayChartId, isDriveTooSmall } from './repair/raid/drives.ts';
export { findRaidDiskOfBay, getRaidProtection } from './repair/raid/raid-protection.ts';
export {
  getRaidState,
  getRebuildSpan,
  hasRaidSet,
  listRaidDisks,
  type RaidDisk,
  type RaidState,
  raidLevelRules,
  raidStates,
} from './repair/raid/raid-sets.ts';
export { findPart, listDeviceParts, listParts, listSlots, type Part } from './repair/slots.ts';
export { DELIVERY_MINUTES, getSparesCart } from './repair/spares-cart.ts';
export { partKinds } from './repair/world.ts';

// Active Directory

export {
  findControllerByName,
  getControllerName,
  listDomainControllers,
} from './windows/directory/controllers.ts';
export {
  hasExchangeGroupToken,
  listExchangeGroupMembers,
  toPlainMemberName,
} from './windows/directory/exchange-groups.ts';
export { isRightDefinedByPolicy, listPolicyRightHolders } from './windows/directory/group-policy.ts';
export { policyScopes } from './windows/directory/world.ts';

// Windows

export {
  DEFAULT_ADMIN_PASSWORD,
  findAccountByName,
  findClusterServiceAccount,
  listDomainAccounts,
} from './windows/accounts.ts';
export { findAddressOwner } from './windows/address-conflicts.ts';
export { findBackupByNumber, findLatestAsrSet, listComputerBackups } from './windows/backups.ts';
export {
  clockOffset,
  clockSkewErrorParams,
  exceedsKerberosSkew,
  parseTimeOfDaySeconds,
  timeOfDayToClockOffsetSeconds,
  withLocalTimestamps,
} from './windows/clock.ts';
export {
  componentsToInstall,
  exchangePrerequisiteComponents,
  withComponentDependencies,
} from './windows/components.ts';
export {
  computerState,
  findComputerByDevice,
  findNicForAddress,
  isWindowsRunning,
  listClusterNodes,
  listJobsByKind,
  nicsInBindingOrder,
  nicsOf,
  runningJobs,
} from './windows/computers.ts';
export {
  cableStatusAtPort,
  type DeviceOperatingStatus,
  deviceOperatingStatus,
  visibleDeviceStatus,
} from './windows/device-status.ts';
export { acceptsDnsUpdates, DNS_TTL_MINUTES, findDnsRecord } from './windows/dns-records.ts';
export { supportsClustering, windowsEditions } from './windows/editions.ts';
export {
  allPortals,
  findIscsiTarget,
  type IscsiPortal,
  initiatorIqn,
  initiatorOf,
  iscsiPathCount,
  listDiscoveredTargets,
  listReachableArrayPortals,
  listStorageArrayPortals,
  targetIqn,
} from './windows/iscsi.ts';
export { type LocalDisk, listUsbDisks } from './windows/local-disks.ts';
export {
  canReachDomainController,
  domainControllerSegments,
  findConflictingNic,
  isNicOperational,
  isNicReachableByUsers,
  isWindowsResponsive,
  listReachableControllers,
  nicHasLink,
  nicReachesDomainController,
  nicsReachEachOther,
} from './windows/network.ts';
export { nicAddresses, portsOfNic } from './windows/nic-teams.ts';
export {
  domainAdministratorGroups,
  exchangeGroups,
  exchangeRoles,
  localAdministratorsGroup,
  simulatedUserRights,
} from './windows/principals.ts';
export {
  findCanonicalRegistryKey,
  findRegistryValue,
  listAllRegistryValues,
  listRegistryKeyValues,
  subkeysOf,
} from './windows/registry.ts';
export {
  domainAdministratorGroupsOf,
  exchangeDelegations,
  exchangeRoleOf,
  hasUserRight,
  isLocalAccountName,
  isLocalAdministrator,
  isServiceAccountLocalAdmin,
  listUserRightHolders,
  localAdministrators,
  loggedOnUser,
  missingClusterServiceRights,
  normalizePrincipalName,
  qualifiedLocalAdminName,
  qualifiedUserName,
} from './windows/security.ts';
export {
  canModifyDisk,
  diskUnreachableReason,
  findDiskResource,
  hasStoragePath,
  isDiskVisible,
  listNodesWithDiskMounted,
  storagePathCount,
  visibleDisks,
} from './windows/storage.ts';
export { findVolumeLock } from './windows/volume-locks.ts';
export {
  diskLetterOrMountPath,
  findDiskByLetterOrMountPath,
  findDiskContainingPath,
  isLetterTakenLocally,
  mountPath,
  volumeAccessPath,
} from './windows/volumes.ts';

// Network Load Balancing

export { NLB_HEARTBEAT_TIMEOUT_MS } from './balancing/convergence.ts';
export {
  canServeOwa,
  defaultPortRule,
  failedOwaConnectionFraction,
  findDefaultNlbHost,
  findNlbHostByName,
  findNlbHostState,
  findRuleForPort,
  findRuleForTcpPort,
  getHostPortSettings,
  getNlbHostState,
  getNlbPhase,
  hostsForPort,
  hostTrafficShare,
  isHostBalancing,
  listNlbHostNodes,
  type NlbHostStatus,
  nlbHostActions,
  nlbHostStatus,
  nlbMacAddress,
  nlbPortActions,
  OWA_PORT,
  trafficSharesForPort,
} from './balancing/hosts.ts';
export {
  areHostsSeparated,
  findLearnedHost,
  getBrowserShare,
  isSwitchFlooded,
  resolvesClusterAddress,
  revealsMacAddress,
} from './balancing/lan.ts';

// Cluster resources and their types

export { isInternalNetwork } from './cluster/commands/set-network-priority.ts';
export { getServingNode } from './cluster/groups/waiting-groups.ts';
export {
  isInformationStore,
  isSystemAttendant,
  SYSTEM_ATTENDANT_TYPE,
} from './cluster/resource-types/exchange-type-names.ts';
export {
  builtInResourceTypeNames,
  isBuiltInResourceType,
  listAllParameters,
  listBasicParameters,
  listParameters,
  listRequiredParameters,
  resourceTypeSpecs,
} from './cluster/resource-types/resource-type-specs.ts';
export {
  COMPUTER_OBJECT_QUOTA,
  countCreatedComputerObjects,
  findComputerObject,
  findComputerObjectProblem,
  isKerberosBroken,
  listComputerObjects,
} from './cluster/resources/computer-objects.ts';
export { findMountPointProblem } from './cluster/resources/mount-points.ts';
export {
  findManagedDnsRecord,
  findNameResource,
  findRegistrationProblem,
  listClusterDnsRecords,
  listNameAddresses,
  listStaticDnsRecords,
  listStaticWinsMappings,
} from './cluster/resources/name-registration.ts';
export { listResourceFolders } from './cluster/resources/parameters.ts';
export { getStoredParameters } from './cluster/resources/pending-parameters.ts';
export { listPrincipalNames } from './cluster/resources/principal-names.ts';
export {
  canCreateResourceOfType,
  findResourceTypeByName,
  getTypePollIntervals,
  isExchangeResourceType,
  listAvailableResourceTypes,
  listRegisteredResourceTypes,
  type RegisteredResourceType,
} from './cluster/resources/resource-types.ts';
export {
  listDirectDependents,
  listGroupPossibleOwners,
  listGroupResources,
} from './cluster/resources/resources.ts';
export {
  countRecentFailures,
  decideFailureResponse,
  findLastFailureReason,
} from './cluster/resources/restart-policy.ts';
export { findCheckedDisk, findVolumeCheck } from './cluster/resources/volume-checks.ts';

// Cluster nodes, networks, groups and quorum

export { analyzeConfiguration, hasAnalysisErrors } from './cluster/analysis/analysis.ts';
export { detectNetworks } from './cluster/analysis/networks.ts';
export { defaultQuorumDisk, resolveQuorumChoice, suitableQuorumDisks } from './cluster/analysis/storage.ts';
export {
  type AnalysisCode,
  type AnalysisRequest,
  type AnalysisStatus,
  type AnalysisTask,
  analysisCodes,
} from './cluster/analysis/task.ts';
export {
  canReachOverNetwork,
  findNicOnNetwork,
  hasUnreachableMembers,
  interfaceState,
  isNodeOperational,
  isSplitByInjectedPartition,
  listAgreedMemberIds,
  listClusterPartitions,
  listOperationalMemberIds,
  networkState,
  quorumOwner,
} from './cluster/connectivity.ts';
export { countRecentFailovers } from './cluster/groups/failover.ts';
export { defaultFailoverPolicy } from './cluster/groups/group-policy.ts';
export { quorumResource } from './cluster/members.ts';
export { findForceQuorumValue } from './cluster/membership/forced-quorum.ts';
export { isQuorumDefended } from './cluster/membership/quorum-actions.ts';
export { quorumKind } from './cluster/membership/quorum-kind.ts';
export { tallyVotes } from './cluster/membership/quorum-votes.ts';
export { isClusterAuthenticationBroken } from './cluster/membership/service-logon.ts';
export { listDiagnosticSwitches } from './cluster/membership/start-switches.ts';
export { listMissingClusterHardware } from './cluster/missing-hardware.ts';
export { activeClusterName, clusterNameResource, getActiveNetworkName } from './cluster/network-names.ts';
export {
  type GroupState,
  groupState,
  type InterfaceState,
  isGroupBusy,
  isRunningAsClusterMember,
  type NetworkState,
  type NodeState,
  nodeState,
} from './cluster/states.ts';
export {
  type ClusterObjectRef,
  detectionProperties,
  getClusterTiming,
  getQuorumFolder,
  listStoredProperties,
  type StoredPropertyChange,
} from './cluster/stored-properties.ts';
export {
  findClientNetworkForAddress,
  isVirtualServer,
  listVirtualServerGroups,
} from './cluster/virtual-servers.ts';

// Databases, logs and backups

export {
  canRollForward,
  findLastBackupTime,
  findSavedStore,
  getBackupState,
  isBackupInHistory,
  storeBackupTypes,
} from './exchange/databases/backup-history.ts';
export { getDefaultBackupPolicy, isDatabaseFault } from './exchange/databases/backup-policy.ts';
export { findBackupSchedule, msUntilScheduledBackup } from './exchange/databases/backup-schedules.ts';
export { listSelectedStores, RETAINED_BACKUPS } from './exchange/databases/backups.ts';
export { freeSpaceOnComputerMb } from './exchange/databases/commands/file-support.ts';
export {
  type DataFile,
  findStoreAt,
  isDataFileLocked,
  listDatabases,
  listDataFiles,
} from './exchange/databases/data-files.ts';
export {
  countEmptyMailboxes,
  getMailCompleteness,
  getShutdownState,
  listMissingLogs,
  unusedDatabaseMb,
} from './exchange/databases/database-files.ts';
export { toStreamingPath } from './exchange/databases/database-sizes.ts';
export { type DatabaseTool, findToolDatabase, getToolProgram } from './exchange/databases/database-tools.ts';
export { DEFAULT_BACKUP_TIME } from './exchange/databases/default-backup.ts';
export { predictFreeSpaceTime } from './exchange/databases/disk-space.ts';
export { listRunningCopies } from './exchange/databases/file-copies.ts';
export {
  type FileLocation,
  getArchiveShare,
  isAtLocation,
  isInFolder,
  looseFileMb,
  QUARANTINE_FOLDER,
} from './exchange/databases/loose-files.ts';
export { findFileProblem } from './exchange/databases/mounting.ts';
export { countInRanges, intersectRanges, mergeRanges, subtractRanges } from './exchange/databases/ranges.ts';
export {
  areStoresBackedUp,
  hasLostMail,
  listMailLosses,
} from './exchange/databases/recovery-status.ts';
export { getHostName, isStoreRunning } from './exchange/databases/store-host.ts';
export { getStoreState, hasDatabaseJob, isKeptDismounted } from './exchange/databases/store-state.ts';
export {
  formatLogFileName,
  formatLogGeneration,
  getCheckpointLog,
  getCurrentLog,
  getLogPrefix,
  INITIAL_LOGS_MB,
  LOG_FILE_MB,
  listLogFiles,
} from './exchange/databases/transaction-logs.ts';
export type { MailLoss } from './exchange/databases/world.ts';

// Exchange servers and clients

export {
  countAffectedEvsUsers,
  countUnavailableMailboxes,
  countWeightedAffectedEvsUsers,
  countWeightedEmptyMailboxUsers,
  getClientUserCounts,
  listScoredEvss,
} from './exchange/availability.ts';
export { meetsSslRequirement, nodesWithoutCertificate } from './exchange/certificates.ts';
export { EMPTY_MAILBOX_WEIGHT_PERCENT } from './exchange/client-kinds.ts';
export { findCachedDnsRecord } from './exchange/client-problems.ts';
export {
  computeClientUserCounts,
  isInboundMailDelayed,
  isProtocolAvailable,
  splitUsersByClient,
  sumAffectedUsers,
} from './exchange/clients.ts';
export { listBlockedUpgrades } from './exchange/commands/upgrade-virtual-server.ts';
export { type EvsUserCounts, listEvsUserCountsOnNode } from './exchange/connected-users.ts';
export { dailyLogMb, estimateMessagesPerMailbox } from './exchange/databases/log-growth.ts';
export { hasExchangeAuditingRight, listRespondingControllers } from './exchange/directory-access.ts';
export { countUsersUnableToLogOn, isMailAwaitingDirectoryLookup } from './exchange/directory-outage.ts';
export { isDiskIoStalled } from './exchange/disk-stalls.ts';
export { findEvsInGroup, findSystemAttendant, listNonOrphanedEvss } from './exchange/exchange-resources.ts';
export {
  defaultMonitoredServices,
  type EvsMonitoringStatus,
  findEvsResource,
  getEvsIpAddress,
  getEvsMonitoringStatus,
  hasSystemManager,
  isMonitoredServiceRunning,
  listExchangeVirtualServers,
  type MonitoredService,
  mailProtocols,
  protocolResource,
  protocolSettings,
  resourceTypeByProtocol,
} from './exchange/exchange-servers.ts';
export {
  freeDiskSpaceMb,
  freeSpaceAtPathMb,
  requiredDiskSizeMb,
  systemDiskSize,
  usableDiskSpaceMb,
} from './exchange/free-space.ts';
export { answersToOwaName, listActiveHostHeaders } from './exchange/host-headers.ts';
export { areUsersPromptedForPassword } from './exchange/kerberos.ts';
export { serverLoadParameters } from './exchange/load-model.ts';
export { mailServiceState } from './exchange/mail-state.ts';
export { findProtocolLogNode } from './exchange/protocol-bindings.ts';
export { exchangeServices, serviceStartTypes, startTypeOf } from './exchange/protocol-services.ts';
export { listUsersWithoutAddress } from './exchange/recipient-updates.ts';
export {
  type AssignableRole,
  assignableRoles,
  findDefaultPublicStoreServer,
  findEvsHoldingRole,
  hasServerRole,
  publicStoreOf,
  routingGroupHasConnector,
  routingGroupMembers,
} from './exchange/server-roles.ts';
export {
  baseNameOf,
  countDismountedMailboxes,
  countMailboxes,
  type DismountReason,
  databaseMb,
  driveLetterOfPath,
  findMailboxMoveFromStore,
  findOriginalStore,
  findStorageGroupByName,
  findStoreByName,
  getDismountReason,
  getStoreDismountReason,
  isRecoveryGroup,
  listAllowedDataDriveLetters,
  listAllStorageGroups,
  listAllStores,
  logsShareDatabaseDisk,
  MAILBOX_MB,
  MAX_STORAGE_GROUPS,
  RECOVERY_GROUP_NAME,
  type StoreWithStorageGroup,
  storesOf,
} from './exchange/stores.ts';
export {
  canRunExchangeVersion,
  compareExchangeVersions,
  type ExchangeVersion,
  getExchangeBuild,
  hasExchangeServicePack,
} from './exchange/versions.ts';

// Store maintenance

export {
  findActiveMaintenanceRun,
  findDesignatedEvs,
  findLicenseProblem,
  findMaintenanceJobByName,
  findNodeLicense,
  hostsDesignatedEvs,
  listEvssOnNode,
  listIgnoredEvsNames,
  listJobStoreNames,
} from './goexchange/agents.ts';
export { buildMaintenanceSchedule } from './goexchange/commands/plan-maintenance-job.ts';
export { predictMaintenanceRunStatus } from './goexchange/readiness.ts';
export {
  estimateMaintenanceImpact,
  maintenanceEndTime,
  maintenanceScriptIds,
  repeatIntervals,
} from './goexchange/scripts.ts';

// Event logs, services and performance data

export { buildClusterLog, type ClusterLogLine, MAX_CLUSTER_LOG_LINES } from './records/cluster-log.ts';
export type {
  ClusterLogComponent,
  ClusterLogLevel,
  ClusterLogMessageKey,
} from './records/cluster-log-catalog.ts';
export { getEventProviderName } from './records/failover-events.ts';
export { failureStatus } from './records/failure-status.ts';
export { findPinnedEvent, findPinnedLogLine } from './records/pinned-entries.ts';
export { type Process, type ProcessCategory, runningProcesses } from './records/processes.ts';
export {
  getServiceEntry,
  installedServices,
  type ServiceId,
  type StartType,
} from './records/service-catalog.ts';
export {
  getServiceRefusal,
  listServiceResources,
  type ServiceRow,
  serviceRows,
} from './records/service-rows.ts';
export { restartActionCodes } from './records/state-codes.ts';
export { readStoreMemoryCounters, type StoreMemoryCounters } from './records/store-memory.ts';
export { type ComputerLoad, computerLoad, listNicLoads, type NicLoad } from './records/system-load.ts';
export { missingRightsStatus, type WindowsEventSourceAndId } from './records/windows-event-catalog.ts';
export { type WindowsEventLevel, windowsLogNames } from './records/windows-event-definition.ts';
export { listWindowsEvents, type WindowsEvent } from './records/windows-events.ts';

// Faults, incidents, objectives and downtime

export { findFrontEnd } from './balancing/forms-authentication.ts';
export { maxNodes } from './cluster/analysis/computers.ts';
export { isClusterDatabaseLoaded } from './cluster/commands/replace-cluster-database.ts';
export { getReportedSide, listQuorumSides } from './cluster/dynamic-quorum/majority.ts';
export {
  findDynamicQuorum,
  findWitnessResource,
  getCoreGroup,
  getDynamicQuorum,
  getWitnessState,
  isBuiltInGroup,
  isQuarantined,
  isWaitingForQuorum,
} from './cluster/dynamic-quorum/state.ts';
export { countNeededVotes, countTotalVotes } from './cluster/dynamic-quorum/vote-table.ts';
export {
  canAccessWitness,
  FIRST_STORAGE_KEY,
  getStorageAccessKey,
  hasWitnessShare,
  STORAGE_ACCOUNT_NAME,
  WITNESS_SHARE_NAME,
} from './cluster/dynamic-quorum/witness-access.ts';
export { getFailoverLimit } from './cluster/groups/group-policy.ts';
export { isGroupStopping } from './cluster/states.ts';
export { isClusterStopped } from './cluster/stopped-cluster.ts';
export { getGenerationRules, isAvailableIn } from './core/generation.ts';
export { storageGroupNames } from './exchange/new-stores.ts';
export { CUMULATIVE_UPDATE_ID, getUpdateStatus } from './failover/commands/install-update.ts';
export { defaultMembershipSettings } from './failover/commands/set-membership-settings.ts';
export { findLatestValidation, listValidationReports } from './failover/commands/validate-cluster.ts';
export { getDrainStatus } from './failover/drain-actions.ts';
export { listFileServers } from './failover/file-servers.ts';
export { listRecentDepartures } from './failover/quarantine-actions.ts';
export { isNodeKeptWaiting } from './failover/review-quorum.ts';
export { toStartServiceCommand } from './failover/start-switches.ts';
export {
  getValidationOutcome,
  severityByFinding,
  type ValidationFinding,
  type ValidationReport,
  validationCategories,
} from './failover/validation/report.ts';
export { isAnyPartStarting } from './repair/parts.ts';
export { isCard } from './repair/slots.ts';
export { findStock } from './repair/spares-cart.ts';
export {
  areObjectivesMet,
  CLOSING_MS,
  countUsersDown,
  hasOpenWork,
  isEnding,
  isWrappingUp,
  WRAP_UP_MS,
} from './run/closing.ts';
export {
  findTechnicianVisit,
  getVisitMs,
  isTechnicianBusy,
  listFaultsBehindReport,
} from './run/commands/call-technician.ts';
export { findShippingHours } from './run/commands/order-part.ts';
export {
  findDelegation,
  isDelegationOffered,
  listColleagueMistakes,
} from './run/delegation/delegation-state.ts';
export {
  availabilityOverHorizon,
  countAllAffectedUsers,
  countScoredUsers,
  getLossWeightedUserCount,
  hasMailServiceStarted,
  lostUserMs,
  lostUserMsForEvs,
} from './run/downtime.ts';
export { listDetectedNodeFailures } from './run/failure-detection.ts';
export { getFaultTargetAndNewOwner } from './run/fault-outcome.ts';
export { findFaultSpec } from './run/faults/fault-specs.ts';
export { listInjectedFaults } from './run/faults/injected-faults.ts';
export { canLoseMail, canTraineeRepair } from './run/faults/repairability.ts';
export { findTechnicianCallOption, listTechnicianCallOptions } from './run/faults/technician-calls.ts';
export type { InjectedFault } from './run/goal.ts';
export {
  type DiagnosedIncident,
  type GradedDiagnosis,
  gradeCauseDiagnosis,
  gradeDiagnosis,
  gradeFaultDiagnosis,
  type IncidentComponent,
  listCauseComponents,
  listIncidentComponents,
  listShiftIncidents,
  serviceComponents,
} from './run/incident/diagnosis.ts';
export { causeKindsByFault, listFaultComponents } from './run/incident/fault-causes.ts';
export { listFixGaps, listFixWeaknesses } from './run/incident/fix-conditions.ts';
export {
  isIncidentCommand,
  isPinned,
  MAX_EVIDENCE,
  MAX_STATUS_UPDATES,
} from './run/incident/incident-commands.ts';
export {
  FAULT_EFFECT_MS,
  isFixUnconfirmed,
  isShift,
  listUnfixedCauses,
  listUnfixedRequiredCauseIds,
} from './run/incident/incident-state.ts';
export { isModeCommand } from './run/incident/mode-commands.ts';
export { isRepairOrdered, listNeglectedCauses } from './run/incident/ordered-repairs.ts';
export { isPossibleCause } from './run/incident/possible-causes.ts';
export { listLatentDefects } from './run/latent-defects.ts';
export { listReportedRisks, type RiskReportingMode, riskReportingModes } from './run/monitoring.ts';
export { isMiswired } from './run/node-preparation.ts';
export { isAnyNodeInTransition } from './run/node-transitions.ts';
export { getGroupOwnerName } from './run/object-conditions.ts';
export { findSharedPowerSource, listPowerSourcesOf } from './run/objectives/hardware-conditions.ts';
export { isUnbuiltPart, type MissingPart, type MissingPartCode } from './run/objectives/missing-part.ts';
export {
  isObjectiveUnlocked,
  listOpenMissingParts,
  listVisibleMissingParts,
} from './run/objectives/objective-status.ts';
export { listPlanDeviations } from './run/objectives/plan-deviations.ts';
export type { CablePurpose } from './run/predicate.ts';
export { type ConditionProgress, getConditionProgress, type StepCondition } from './run/progress.ts';
export { isSettling, isWaitingForCaches } from './run/recovery-phase.ts';
export { listRedundancyWeaknesses, listRiskWeaknesses } from './run/redundancy-progress.ts';
export { type DisplayedRisk, listCurrentRiskReasons, toDisplayedRisks } from './run/risk.ts';
export { isMomentaryRisk } from './run/risk-events.ts';
export { eventsSinceRunStart, faultIdStartedBy } from './run/run-events.ts';
export type { ScoredService } from './run/services/scored-service.ts';
export {
  findServiceByName,
  getServiceImpact,
  isServiceUp,
  listScoredServices,
  listServices,
} from './run/services/services.ts';
export { isUndone, listUndoneObjectiveIds } from './run/standing-objectives.ts';
export {
  isColleagueWorking,
  listNeglectedServices,
  listWork,
  SHORT_WAIT_MS,
  type Work,
  type WorkKind,
} from './run/work.ts';
