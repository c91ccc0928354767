// Names that earlier releases exported. In new code, use the name before `as`.

export {
  /** @deprecated Import it from `#kernel`. */
  DAY_MS,
} from '#kernel';
export {
  /** @deprecated */
  failedOwaConnectionFraction as lostWebShare,
  /** @deprecated */
  findNlbHostByName as nlbHostNamed,
  findRuleForTcpPort as ruleForPort,
  /** @deprecated */
  getHostPortSettings as hostPort,
  /** @deprecated */
  hostTrafficShare as shareOfHost,
  /** @deprecated */
  listActiveNlbHostIds as nlbLive,
  /** @deprecated */
  nlbHostActions as nlbActions,
  /** @deprecated */
  nlbHostStatus as nlbStatus,
  /** @deprecated */
  trafficSharesForPort as sharesForPort,
} from './balancing/hosts.ts';
export {
  /** @deprecated */
  analyzeConfiguration as analyseConfiguration,
  /** @deprecated */
  hasAnalysisErrors as analysisBlocks,
} from './cluster/analysis/analysis.ts';
export { /** @deprecated */ detectNetworks as detectedNetworks } from './cluster/analysis/networks.ts';
export { /** @deprecated */ resolveQuorumChoice as proposedQuorum } from './cluster/analysis/storage.ts';
export {
  /** @deprecated */
  canExchangeHeartbeats as canHear,
  /** @deprecated */
  canReachOverNetwork as reachOn,
  /** @deprecated */
  diagnoseInterface as interfaceVerdict,
  /** @deprecated */
  findNicOnNetwork as nicOn,
  /** @deprecated */
  hasUnreachableMembers as isSplit,
  /** @deprecated */
  isInterfaceIsolated as isCutOff,
  /** @deprecated */
  isNodeOperational as isServing,
  /** @deprecated */
  isSplitByInjectedPartition as isCut,
  /** @deprecated */
  listAgreedMemberIds as agreedMembers,
  /** @deprecated */
  listClusterPartitions as partitions,
  /** @deprecated */
  listNodeIdsInSamePartition as partitionOf,
  /** @deprecated */
  listOperationalMemberIds as servingMembers,
} from './cluster/connectivity.ts';
export { /** @deprecated */ defaultFailoverPolicy as newGroupPolicy } from './cluster/groups/group-policy.ts';
export { /** @deprecated */ shouldBeOnline as shallBeOnline } from './cluster/groups/persistent-state.ts';
export { /** @deprecated */ listClusterNodes as members } from './cluster/members.ts';
export { /** @deprecated */ listMissingClusterHardware as missingParts } from './cluster/missing-hardware.ts';
export {
  /** @deprecated */ activeClusterName as clusterNetworkName,
  getActiveNetworkName as networkNameOf,
} from './cluster/network-names.ts';
export {
  /** @deprecated */ INFORMATION_STORE_TYPE as storeType,
  isInformationStore as isStore,
  isSystemAttendant as isAttendant,
  MTA_TYPE as mtaType,
  SYSTEM_ATTENDANT_TYPE as attendantType,
} from './cluster/resource-types/exchange-type-names.ts';
export {
  /** @deprecated */ builtInResourceTypeNames as resourceTypeNames,
} from './cluster/resource-types/resource-type-specs.ts';
export {
  /** @deprecated */ findMissingRequirement as missingPart,
} from './cluster/resources/completeness.ts';
export {
  /** @deprecated */ findMountPointProblem as mountProblem,
} from './cluster/resources/mount-points.ts';
export {
  /** @deprecated */
  canCreateResourceOfType as mayBeMade,
  /** @deprecated */
  findResourceTypeByName as resourceTypeNamed,
  /** @deprecated */
  getTypePollIntervals as pollsOfType,
  /** @deprecated */
  isResourceTypeAtLimit as isOnlyOneThere,
  /** @deprecated */
  listRegisteredResourceTypes as resourceTypesOf,
} from './cluster/resources/resource-types.ts';
export {
  /** @deprecated */
  listDirectDependents as dependentsOf,
  /** @deprecated */
  listGroupPossibleOwners as possibleOwnersOf,
  /** @deprecated */
  listGroupResources as resourcesOf,
} from './cluster/resources/resources.ts';
export {
  /** @deprecated */
  isGroupBusy as groupBusy,
  /** @deprecated */
  isGroupStopping as groupLeaves,
  /** @deprecated */
  isRunningAsClusterMember as isActive,
  /** @deprecated */
  resourceIdFromChartId as resourceIn,
  /** @deprecated */
  resourceStateFromStatePath as stateOfPath,
} from './cluster/states.ts';
export {
  /** @deprecated */
  findClientNetworkForAddress as clientNetworkOf,
  /** @deprecated */
  listVirtualServerGroups as virtualServers,
} from './cluster/virtual-servers.ts';
export { /** @deprecated */ isValidUnicastAddress as isValidAddress } from './core/addresses.ts';
export {
  /** @deprecated */
  chartStatePath as chartPath,
  /** @deprecated */
  interfaceChartId as interfaceChart,
  /** @deprecated */
  resourceChartId as resourceChart,
} from './core/charts.ts';
export { /** @deprecated */ nameFromId as nameOf } from './core/ids.ts';
export {
  /** @deprecated */
  acceptedResult as allowed,
  /** @deprecated */
  acceptedResult as allowedVerdict,
  /** @deprecated */
  type CommandResult as Verdict,
  /** @deprecated */
  rejectedResult as refused,
  /** @deprecated */
  rejectedResult as rejectedVerdict,
} from './core/reasons.ts';
export {
  /** @deprecated */
  findCableAtPort as cableAt,
  /** @deprecated */
  findDeviceByName as deviceNamed,
  /** @deprecated */
  findDiskByLetter as diskWithLetter,
  /** @deprecated */
  findEvsByName as evsNamed,
  /** @deprecated */
  findGroupByName as groupNamed,
  /** @deprecated */
  findNetworkByName as networkNamed,
  /** @deprecated */
  findNodeByName as nodeNamed,
  /** @deprecated */
  findResourceByName as resourceNamed,
  /** @deprecated */
  listDevicePorts as portsOf,
  /** @deprecated */
  memoizeByIdentity as keptWith,
} from './core/tables.ts';
export { /** @deprecated */ CopyOnWriteTables as OwnTables } from './core/tx.ts';
export * from './deprecated-databases.ts';
export * from './deprecated-exchange.ts';
export * from './deprecated-unused.ts';
export * from './deprecated-windows.ts';
export { /** @deprecated */ isCommandAllowedForActor as mayGive } from './engine/command-specs.ts';
export { /** @deprecated */ createBaseWorld as bareWorld } from './engine/create-world.ts';
export { /** @deprecated */ advanceWorldTo as drainUntil } from './engine/engine.ts';
export { /** @deprecated */ currentRulesMigrationPlan as currentRules } from './engine/migrations.ts';
export { /** @deprecated */ addSourceComputerToCommand as atDesk } from './engine/source-computer.ts';
export { /** @deprecated */ validateCommand as queryCommand } from './engine/validate-command.ts';
export {
  /** @deprecated */
  freeDiskSpaceMb as freeMb,
  /** @deprecated */
  requiredDiskSizeMb as diskSizeFor,
} from './exchange/free-space.ts';
export { /** @deprecated */ maintenanceScriptIds as maintenanceScripts } from './goexchange/scripts.ts';
export {
  /** @deprecated */
  getPortSegmentId as lanSegment,
  /** @deprecated */
  listLiveFeedsForDevice as powerFeeds,
  /** @deprecated */
  portLinkState as portLink,
} from './hardware/devices.ts';
export {
  /** @deprecated */
  getScsiPortStatus as scsiSetting,
  /** @deprecated */
  listFreeRackPositions as freePlaces,
} from './hardware/parts.ts';
export {
  /** @deprecated */
  checkCableFits as plugFits,
  /** @deprecated */
  compatibleCableKinds as cablesInto,
  /** @deprecated */
  evaluatePlugCandidates as plugTargets,
  /** @deprecated */
  recommendCableKind as cableFor,
} from './hardware/wiring.ts';
export { /** @deprecated */ hasPowerButton as hasButton } from './hardware/wiring-graph.ts';
export {
  /** @deprecated */
  buildClusterLog as clusterLog,
  /** @deprecated */
  MAX_CLUSTER_LOG_LINES as CLUSTER_LOG_LINES,
} from './records/cluster-log.ts';
export { /** @deprecated */ listNicLoads as connectionLoads } from './records/system-load.ts';
export { /** @deprecated */ listWindowsEvents as windowsEvents } from './records/windows-events.ts';
export { /** @deprecated */ listDetectedNodeFailures as noticedFailures } from './run/failure-detection.ts';
export { /** @deprecated */ getFaultTargetAndNewOwner as happened } from './run/fault-outcome.ts';
export {
  /** @deprecated */
  pinFaultsToOccurrences as pinFaults,
  /** @deprecated */
  pinFaultTarget as sameTarget,
} from './run/faults/pin-faults.ts';
export { /** @deprecated */ listInjectableFaults as possibleFaults } from './run/faults/possible-faults.ts';
export {
  /** @deprecated */ listTechnicianCallOptions as technicianCalls,
} from './run/faults/technician-calls.ts';
export { /** @deprecated */ listUnrepairedFaults as unhealedFaults } from './run/faults/unrepaired-faults.ts';
export { /** @deprecated */ listInvariantViolations as checkInvariants } from './run/invariants.ts';
export {
  /** @deprecated */
  listReportedRisks as knownRisks,
  /** @deprecated */
  riskReportingModes as monitoringGrades,
} from './run/monitoring.ts';
export { /** @deprecated */ listFailoverTests as triesOf } from './run/own-outages.ts';
export { /** @deprecated */ getConditionProgress as progressOf } from './run/progress.ts';
export { /** @deprecated */ listCurrentRiskReasons as riskReasons } from './run/risk.ts';
export {
  /** @deprecated */
  eventsSinceRunStart as runEvents,
  /** @deprecated */
  faultIdStartedBy as troubleBegunBy,
} from './run/run-events.ts';
export {
  /** @deprecated */ buildScoreReport as scoreReport,
  getSlaCreditBand as slaBandOf,
} from './run/score.ts';
export {
  /** @deprecated */
  getRemedyCommands as remedyOf,
  /** @deprecated */
  hasWeakness as standsWeak,
  /** @deprecated */
  listWeaknesses as weaknesses,
} from './run/weaknesses/weaknesses.ts';
export { /** @deprecated */ findClusterServiceAccount as serviceAccount } from './windows/accounts.ts';

// Earlier releases also exported the selectors from `#domain`. In new code, import them from `#domain/selectors`.

export {
  /** @deprecated Use `getRepairDays`. */
  REPAIR_DAYS,
} from './production/repair-tickets.ts';
export * from './selectors.ts';
