// The simulation engine: the functions that create and advance a world, and the types of its state and commands.
// The functions with which views read a world are in `selectors.ts`.

// Running the simulation

export {
  type Command,
  type CommandOf,
  type CommandParseError,
  type CommandType,
  commandSpecs,
  isCommandAllowedForActor,
  parseCommand,
} from './engine/command-specs.ts';
export { beginRun, createBaseWorld, createWorld } from './engine/create-world.ts';
export { defaultTiming } from './engine/default-timing.ts';
export { advanceWorldTo, executeCommand, nextEventAt, simVersion } from './engine/engine.ts';
export {
  currentRulesMigrationPlan,
  migrateWorld,
  type OldWorld,
  type RulesMigrationPlan,
} from './engine/migrations.ts';
export { isRedundantRequest, validateCommand } from './engine/validate-command.ts';
export type { DiskSetup, WorldSetup } from './engine/world-setup.ts';

// World state, IDs, events and rejection reasons

export type { ChartTransition, TransitionObserver } from './core/chart-transition.ts';
export type { Cause, DomainEvent } from './core/domain-event.ts';
export type { DomainEventDataByType, DomainEventType } from './core/event-types.ts';
export type { ManualRepair } from './core/fault-spec.ts';
export type { FaultKind, FaultTarget } from './core/faults.ts';
export {
  type CableId,
  type DeviceId,
  type DiskId,
  deviceId,
  type EvsId,
  type FaultId,
  type GroupId,
  type JobId,
  type NetworkId,
  type NicId,
  type NodeId,
  nicId,
  nodeId,
  type PortId,
  portId,
  type ResourceId,
  type ServiceId,
} from './core/ids.ts';
export {
  acceptedResult,
  type CommandResult,
  type Reason,
  type ReasonCode,
  type ReasonParams,
  reasonCodes,
  rejectedResult,
} from './core/reasons.ts';
export type { TimingProfile } from './core/timing.ts';
export { CopyOnWriteTables } from './core/tx.ts';
export type { World } from './core/world.ts';

// Hardware

export { withEquipment } from './engine/equip-world.ts';
export type { DeviceSetup } from './hardware/device-setup.ts';
export type {
  Battery,
  Bay,
  Cable,
  CableKind,
  Device,
  DeviceKind,
  Disk,
  DiskMirror,
  HardwareCertification,
  LooseCable,
  PartPort,
  Port,
  PortKind,
  RaidLevel,
  RaidSet,
  Volume,
  Zone,
} from './hardware/world.ts';
export type { RaidSetup } from './repair/raid/raid-setup.ts';
export type { PartKind, RemovedPart, Spare, SpareStock, SparesCart } from './repair/world.ts';
export type { Shelf, ShelfCard, ShelfDevice } from './shelf/world.ts';

// Windows and Active Directory

export type { InitialComputerConfig } from './windows/clean-install.ts';
export type { ComputerObject, Directory, DomainController, PolicyScope } from './windows/directory/world.ts';
export type { ServerRole } from './windows/directory-roles.ts';
export { withNamedServicesInstalled } from './windows/installed-services.ts';
export type {
  DomainAdministratorGroup,
  ExchangeDelegation,
  ExchangeGroup,
  ExchangeRole,
  UserRight,
} from './windows/principals.ts';
export type { RegistryValue, RegistryValueType } from './windows/registry-values.ts';
export type {
  Account,
  AnswerFile,
  BackupContent,
  BackupKind,
  BackupSet,
  BoundAddress,
  ComputerNode,
  ExchangeComponent,
  Job,
  JobOf,
  JobStep,
  Nic,
  ServicePack,
  ServiceStartType,
  WindowsComponent,
  WindowsEdition,
} from './windows/world.ts';

// Network Load Balancing

export type {
  NlbAffinity,
  NlbCluster,
  NlbFiltering,
  NlbHost,
  NlbHostAction,
  NlbMode,
  NlbPortAction,
  NlbPortRule,
} from './balancing/world.ts';

// Server cluster

export type {
  NewVirtualServerFields,
  VirtualServerResourceFields,
} from './cluster/commands/configure-application.ts';
export { shouldBeOnline } from './cluster/groups/persistent-state.ts';
export type { ParameterKind } from './cluster/resource-types/parameter-spec.ts';
export type {
  BasicParameterKey,
  Parameter,
  ParameterKey,
  RequiredParameter,
} from './cluster/resource-types/resource-type-specs.ts';
export { findMissingRequirement } from './cluster/resources/completeness.ts';
export type { ResourceParameterFields } from './cluster/resources/parameter-fields.ts';
export type {
  Cluster,
  ClusterNetwork,
  FailbackPolicy,
  Group,
  NetworkRole,
  Resource,
  ResourceTypeName,
  RestartAction,
  ScriptedResourceBehavior,
  StoredProperty,
} from './cluster/world.ts';

// Exchange and store maintenance

export { clientKinds } from './exchange/client-kinds.ts';
export type { ClientKind, ClientShares } from './exchange/client-shares.ts';
export type { StoreRefFields } from './exchange/commands/exchange-support.ts';
export type {
  BackedUpStore,
  BackupPolicy,
  BackupProblem,
  BackupSchedule,
  BackupSelection,
  DatabaseFile,
  DatabaseImage,
  LooseFile,
  Range,
  StoreBackup,
  StoreBackupType,
} from './exchange/databases/world.ts';
export type {
  ExchangeVirtualServer,
  InitialMailboxLayout,
  MailProtocol,
  MessageStore,
  StorageGroup,
} from './exchange/world.ts';
export type {
  MaintenanceJob,
  MaintenanceResult,
  MaintenanceRun,
  MaintenanceScript,
  StoreName,
  StoreReport,
} from './goexchange/world.ts';

// Design challenges

export type {
  Catalog,
  ChallengeRules,
  LicenseKind,
  MaintenanceState,
  Reliability,
} from './design/challenge-rules.ts';
export { designLimits, designSchema } from './design/design-schema.ts';
export { emptyDesignSheet, findCountedAttempt, getChallengeState, readDesign } from './design/read-design.ts';
export type {
  Design,
  DesignAttempt,
  DesignRaidLevel,
  DesignSheet,
  VirtualServerPlan,
} from './design/world.ts';

// Logs

// Faults, objectives and scoring

export { listUnsafeActs } from './run/conduct/record-unsafe-acts.ts';
export { type Constraint, isTraineeCause, type UnsafeAct } from './run/conduct/unsafe-act.ts';
export type { DelegatedStep } from './run/delegation/delegation.ts';
export { faultKinds, faultSpecs, findAffectedObjectName } from './run/faults/fault-specs.ts';
export { type FaultOccurrence, pinFaultsToOccurrences, pinFaultTarget } from './run/faults/pin-faults.ts';
export { type FaultOnTarget, listInjectableFaults } from './run/faults/possible-faults.ts';
export { listUnrepairedFaults } from './run/faults/unrepaired-faults.ts';
export { forecastDowntime, isBackgroundEvent, isFutileAttempt, type LossInterval } from './run/forecast.ts';
export type { ColleagueAction, DelayedTrigger, FlappingCycle, Objective } from './run/goal.ts';
export type { IntroducedWeakness } from './run/handover/handover.ts';
export {
  listAddedWeaknesses,
  listIntroducedWeaknesses,
  listWeaknessesSince,
} from './run/handover/track-weaknesses.ts';
export type { Clue, LocatedClue, StateClue } from './run/incident/clue.ts';
export {
  answersByQuestion,
  type CauseKind,
  type CauseRole,
  type CauseSetup,
  causeKinds,
  causeRoles,
  type Diagnosis,
  type Evidence,
  type IncidentCause,
  incidentStatuses,
  type StatusQuestion,
  type StatusUpdate,
} from './run/incident/incident.ts';
export { listInvariantViolations } from './run/invariants.ts';
export type { DowntimeKind, OngoingOutage, RiskReason } from './run/ledger.ts';
export {
  getMedalLimits,
  isWithinMargin,
  type MedalLimits,
  type MedalMargins,
  medalMargins,
  medalOrder,
} from './run/medal.ts';
export {
  countOwnUsers,
  isVersionMismatch,
  listFailoverTests,
  listOwnOutages,
  type OwnOutage,
} from './run/own-outages.ts';
export type { Predicate } from './run/predicate.ts';
export { buildScoreReport, type EvsDowntimeRow, getSlaCreditBand, listDowntimeRows } from './run/score.ts';
export type {
  Assessment,
  AvoidableOutage,
  DesignScores,
  DowntimeAccount,
  DowntimeCauseRow,
  FailedTest,
  Medal,
  OverdueIncident,
  ScoreReport,
  YearScores,
} from './run/score-report.ts';
export type { FixableWeaknessId, Weakness, WeaknessId } from './run/weaknesses/weakness-id.ts';
export {
  type FixableWeakness,
  getRemedyCommands,
  hasWeakness,
  isAcceptable,
  listFixableWeaknesses,
  listWeaknesses,
  weaknessIds,
} from './run/weaknesses/weaknesses.ts';

// A year in production

export type { Generation } from './core/generation.ts';
export { migrateEventId } from './engine/version-16/event-ids.ts';
export { migrateSettings, toPropertySettings } from './engine/version-16/settings.ts';
export {
  FINALE,
  findMaintenanceWindow,
  QUARTER_MS,
  QUARTERS,
  WEEK_MS,
  YEAR_MS,
  YEAR_STARTS_AT_MS,
} from './production/calendar.ts';
export {
  FIRMWARE_MS,
  findOpenChange,
  isChangeReminderAhead,
  POWER_WORK_MS,
  YEAR_SERVICE_PACK,
} from './production/changes.ts';
export { findDelegableNode } from './production/delegate-change.ts';
export {
  type ChangeKind,
  changeKinds,
  drawnKinds,
  threatKinds,
  type YearFaultKind,
} from './production/event-kinds.ts';
export { proposalSpecs, yearFaultTargets } from './production/event-pool.ts';
export { type IncidentStatus, listYearIncidents, needsDiagnosis } from './production/incident-status.ts';
export { findOutsideFailureEnd } from './production/incidents.ts';
export { listProposals, toAnswerCommand } from './production/proposals.ts';
export { listAnnouncedThreats, MAX_EVENTS_PER_QUARTER } from './production/quarter-events.ts';
export { getRepairDays, isRepairLate, listRepairTickets } from './production/repair-tickets.ts';
export {
  assessRequest,
  findRequestOfIncident,
  getBestAnswer,
  hasRequest,
  isAnsweredWell,
  isRevisable,
  type ProposalAnswer,
  type RequestAssessment,
  type RequestedProposal,
} from './production/request-state.ts';
export { ROLLBACK_MINUTES } from './production/request-work.ts';
export { PROPOSAL_FAULT, type ShiftProposalId, shiftProposalIds } from './production/shift-proposals.ts';
export { countInStock, EXPRESS_FACTOR, getExpressPrice, serviceFees } from './production/spending.ts';
export type { AnnouncedChange, Offer, YearPlan, YearRules } from './production/world.ts';
export {
  awardDowntimeMedal,
  awardYearMedal,
  type BudgetEntry,
  getYearScores,
  listBudgetEntries,
  listYearLapses,
  WINDOW_WEIGHT,
  type YearLapse,
} from './production/year-scores.ts';
export { getYear } from './production/year-state.ts';
export { emptyHandover } from './run/handover/handover.ts';
export type { Proposal, ProposalId } from './run/incident/proposal.ts';
export {
  listPlannedSettings,
  type PlannedSetting,
  type PropertyName,
  type PropertySetting,
  type PropertyValue,
} from './run/objectives/planned-setting.ts';
