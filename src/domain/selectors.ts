export { NLB_HEARTBEAT_TIMEOUT_MS } from './balancing/convergence.ts';
export * from './balancing/hosts.ts';
export {
  areHostsSeparated,
  findLearnedHost,
  getBrowserShare,
  isSwitchFlooded,
  resolvesClusterAddress,
  revealsMacAddress,
} from './balancing/lan.ts';
export * from './cluster/analysis/analysis.ts';
export * from './cluster/connectivity.ts';
export { countRecentFailovers } from './cluster/groups/failover.ts';
export * from './cluster/groups/group-policy.ts';
export * from './cluster/members.ts';
export { isQuorumDefended } from './cluster/membership/quorum-actions.ts';
export { quorumKind } from './cluster/membership/quorum-kind.ts';
export { tallyVotes } from './cluster/membership/quorum-votes.ts';
export { isClusterAuthenticationBroken } from './cluster/membership/service-logon.ts';
export * from './cluster/missing-hardware.ts';
export * from './cluster/network-names.ts';
export * from './cluster/resource-types/exchange-type-names.ts';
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
export * from './cluster/resources/mount-points.ts';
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
export { listPrincipalNames } from './cluster/resources/principal-names.ts';
export * from './cluster/resources/resource-types.ts';
export * from './cluster/resources/resources.ts';
export {
  countRecentFailures,
  decideFailureResponse,
  findLastFailureReason,
} from './cluster/resources/restart-policy.ts';
export { findCheckedDisk, findVolumeCheck } from './cluster/resources/volume-checks.ts';
export * from './cluster/states.ts';
export * from './cluster/stopped-cluster.ts';
export {
  type ClusterObjectRef,
  detectionProperties,
  getClusterTiming,
  listStoredProperties,
  type StoredPropertyChange,
} from './cluster/stored-properties.ts';
export * from './cluster/virtual-servers.ts';
export * from './core/charts.ts';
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
export * from './core/tables.ts';
export * from './core/world-equality.ts';
export * from './engine/source-computer.ts';
export * from './exchange/availability.ts';
export * from './exchange/certificates.ts';
export { EMPTY_MAILBOX_WEIGHT_PERCENT } from './exchange/client-kinds.ts';
export { findCachedDnsRecord } from './exchange/client-problems.ts';
export * from './exchange/clients.ts';
export { listBlockedUpgrades } from './exchange/commands/upgrade-virtual-server.ts';
export * from './exchange/connected-users.ts';
export { freeSpaceOnComputerMb } from './exchange/databases/commands/file-support.ts';
export * from './exchange/databases/selectors.ts';
export { hasExchangeAuditingRight, listRespondingControllers } from './exchange/directory-access.ts';
export {
  countUsersUnableToLogOn,
  isMailAwaitingDirectoryLookup,
} from './exchange/directory-outage.ts';
export * from './exchange/disk-stalls.ts';
export { isDiskIoSlow } from './exchange/disk-stalls.ts';
export * from './exchange/exchange-resources.ts';
export * from './exchange/exchange-servers.ts';
export * from './exchange/free-space.ts';
export { answersToOwaName, listActiveHostHeaders } from './exchange/host-headers.ts';
export { areUsersPromptedForPassword } from './exchange/kerberos.ts';
export { serverLoadParameters } from './exchange/load-model.ts';
export * from './exchange/mail-state.ts';
export { findProtocolLogNode } from './exchange/protocol-bindings.ts';
export * from './exchange/protocol-services.ts';
export { exchangeServices } from './exchange/protocol-services.ts';
export { listUsersWithoutAddress } from './exchange/recipient-updates.ts';
export * from './exchange/server-roles.ts';
export * from './exchange/stores.ts';
export * from './exchange/versions.ts';
export * from './goexchange/agents.ts';
export { buildMaintenanceSchedule } from './goexchange/commands/plan-maintenance-job.ts';
export { predictMaintenanceRunStatus } from './goexchange/readiness.ts';
export * from './goexchange/scripts.ts';
export { getBatteryChargeMs } from './hardware/batteries.ts';
export * from './hardware/devices.ts';
export { getDiskSignature, getExpectedSignature, isSignatureRecognized } from './hardware/disk-signatures.ts';
export { findTargetDevice } from './hardware/faults.ts';
export * from './hardware/fibre-channel-loops.ts';
export { listCurrentArrays } from './hardware/mirrors.ts';
export * from './hardware/parts.ts';
export { findSiteOfRack, listSiteDevices } from './hardware/sites.ts';
export { isPowerSource, isSwitchOrHub } from './hardware/wiring-graph.ts';
export * from './records/cluster-log.ts';
export { failureStatus } from './records/failure-status.ts';
export * from './records/pinned-entries.ts';
export * from './records/processes.ts';
export * from './records/service-catalog.ts';
export * from './records/service-rows.ts';
export * from './records/store-memory.ts';
export * from './records/system-load.ts';
export { missingRightsStatus } from './records/windows-event-catalog.ts';
export * from './records/windows-events.ts';
export {
  areObjectivesMet,
  CLOSING_MS,
  countUsersDown,
  hasOpenWork,
  isWrappingUp,
  WRAP_UP_MS,
} from './run/closing.ts';
export { listComplaints } from './run/complaints.ts';
export * from './run/failure-detection.ts';
export * from './run/fault-outcome.ts';
export { findFaultSpec } from './run/faults/fault-specs.ts';
export { listTechnicianCallOptions } from './run/faults/technician-calls.ts';
export * from './run/incident/diagnosis.ts';
export {
  isIncidentCommand,
  isPinned,
  MAX_EVIDENCE,
  MAX_STATUS_UPDATES,
} from './run/incident/incident-commands.ts';
export {
  listUnfixedCauses,
  listUnfixedRequiredCauseIds,
} from './run/incident/incident-state.ts';
export { listLatentDefects } from './run/latent-defects.ts';
export * from './run/monitoring.ts';
export { getGroupOwnerName } from './run/object-conditions.ts';
export * from './run/progress.ts';
export { isSettling } from './run/recovery-phase.ts';
export * from './run/risk.ts';
export * from './run/run-events.ts';
export { isUndone, listUndoneObjectiveIds } from './run/standing-objectives.ts';
export * from './windows/accounts.ts';
export { findAddressOwner } from './windows/address-conflicts.ts';
export * from './windows/backups.ts';
export * from './windows/clock.ts';
export * from './windows/components.ts';
export * from './windows/computers.ts';
export * from './windows/device-status.ts';
export * from './windows/directory/controllers.ts';
export {
  hasExchangeGroupToken,
  listExchangeGroupMembers,
  toPlainMemberName,
} from './windows/directory/exchange-groups.ts';
export { isRightDefinedByPolicy, listPolicyRightHolders } from './windows/directory/group-policy.ts';
export { policyScopes } from './windows/directory/world.ts';
export { acceptsDnsUpdates, DNS_TTL_MINUTES, findDnsRecord } from './windows/dns-records.ts';
export * from './windows/editions.ts';
export * from './windows/iscsi.ts';
export * from './windows/local-disks.ts';
export * from './windows/network.ts';
export * from './windows/nic-teams.ts';
export {
  domainAdministratorGroups,
  exchangeGroups,
  exchangeRoles,
  localAdministratorsGroup,
  simulatedUserRights,
} from './windows/principals.ts';
export * from './windows/registry.ts';
export * from './windows/security.ts';
export * from './windows/storage.ts';
export { findVolumeLock } from './windows/volume-locks.ts';
export * from './windows/volumes.ts';
