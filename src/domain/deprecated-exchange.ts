// Exchange-related names that earlier releases exported. In new code, use the name before `as`.

export {
  /** @deprecated */
  countUnavailableMailboxes as mailboxesMissing,
  /** @deprecated */
  getClientUserCounts as clientService,
  /** @deprecated */
  hasMailServiceStarted as hasServed,
  /** @deprecated */
  isAffectedOnlyByMailboxMoves as onlyMovesAffect,
  /** @deprecated */
  listScoredEvss as servingEvss,
  /** @deprecated */
  lostUserMsForEvs as lostUserMsOf,
  /** @deprecated */
  weightedUserCount as countedIn,
  /** @deprecated */
  weightedUsersAffected as usersCounted,
} from './exchange/availability.ts';
export { /** @deprecated */ meetsSslRequirement as securelyAnswers } from './exchange/certificates.ts';
export {
  /** @deprecated */
  computeClientUserCounts as clientsOf,
  /** @deprecated */
  isInboundMailDelayed as mailWaitsOutside,
  /** @deprecated */
  splitUsersByClient as usersByClient,
  /** @deprecated */
  sumAffectedUsers as usersWithout,
  /** @deprecated */
  sumWeightedUsers as countedUsers,
} from './exchange/clients.ts';
export { /** @deprecated */ connectedUsersOnNode as connectedHere } from './exchange/connected-users.ts';
export { /** @deprecated */ isDiskIoStalled as disksWait } from './exchange/disk-stalls.ts';
export {
  /** @deprecated */
  findEvsInGroup as evsOf,
  /** @deprecated */
  findInformationStore as storeOf,
  /** @deprecated */
  findSystemAttendant as attendantOf,
  /** @deprecated */
  listEvssWithResources as builtServers,
} from './exchange/exchange-resources.ts';
export {
  /** @deprecated */
  defaultMonitoredServices as watchedServices,
  /** @deprecated */
  findEvsResource as instanceOf,
  /** @deprecated */
  getEvsIpAddress as addressOf,
  /** @deprecated */
  isMonitoredServiceRunning as serviceRuns,
  /** @deprecated */
  listMonitoredServices as watchedOn,
  /** @deprecated */
  protocolForResourceType as protocolOfType,
  /** @deprecated */
  resourceTypeByProtocol as resourceTypeOfProtocol,
} from './exchange/exchange-servers.ts';
export { /** @deprecated */ mailServiceState as mailState } from './exchange/mail-state.ts';
export { /** @deprecated */ serviceForResourceType as serviceBehind } from './exchange/protocol-services.ts';
export {
  /** @deprecated */
  assignableRoles as givenRoles,
  /** @deprecated */
  findDefaultPublicServer as publicServerOf,
  /** @deprecated */
  isRoutingGroupRole as isOfRoutingGroup,
  /** @deprecated */
  listRoleSuccessors as successorsOf,
  /** @deprecated */
  listStoresUsingPublicStore as usersOfPublicStore,
} from './exchange/server-roles.ts';
export {
  /** @deprecated */
  countDismountedMailboxes as mailboxesNotMounted,
  /** @deprecated */
  countMailboxes as mailboxesOf,
  /** @deprecated */
  countMailboxesInTransit as mailboxesOnTheirWay,
  /** @deprecated */
  countStorageGroupsAfterFailover as storageGroupsThatMayMeet,
  /** @deprecated */
  driveLetterOfPath as letterOfPath,
  /** @deprecated */
  findMailboxMoveFromStore as moveOutOf,
  /** @deprecated */
  findStorageGroupByName as storageGroupNamed,
  /** @deprecated */
  findStoreByName as storeNamed,
  /** @deprecated */
  getDismountReason as storeProblem,
  /** @deprecated */
  isStorageGroupBeingMoved as isBeingMoved,
  /** @deprecated */
  listDataDriveLetters as dataLettersOf,
  /** @deprecated */
  logsShareDatabaseDisk as logsBesideData,
} from './exchange/stores.ts';
export {
  /** @deprecated */
  findDesignatedEvs as designatedServer,
  /** @deprecated */
  findLicenseProblem as licenceProblem,
  /** @deprecated */
  findMaintenanceJobByName as maintenanceJobNamed,
  /** @deprecated */
  findNodeLicense as licenceOf,
  /** @deprecated */
  hostsDesignatedEvs as hasDesignatedServer,
  /** @deprecated */
  listEvssOnNode as activeServers,
  /** @deprecated */
  listIgnoredEvsNames as ignoredServers,
  /** @deprecated */
  listJobStoreNames as storesOfJob,
  /** @deprecated */
  resolveStoreNames as storesCalled,
} from './goexchange/agents.ts';
export {
  /** @deprecated */ buildMaintenanceSchedule as maintenancePlanOf,
} from './goexchange/commands/plan-maintenance-job.ts';
export { /** @deprecated */ predictMaintenanceResult as prospect } from './goexchange/readiness.ts';
export {
  /** @deprecated */
  estimateMaintenanceImpact as maintenanceCost,
  /** @deprecated */
  maintenanceEndTime as maintenanceEnd,
  /** @deprecated */
  repeatIntervals as repetitions,
} from './goexchange/scripts.ts';
