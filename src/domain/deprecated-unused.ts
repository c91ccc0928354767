// Released names that no other folder uses. To use one, move it to `index.ts`.

export type { NlbHostPort, NlbHostState, NlbPhase } from './balancing/world.ts';
export type {
  QuorumLog,
  ResourceParameters,
  ResourceProcessFault,
  ResourceTypeOverrides,
} from './cluster/world.ts';
export type { BaseCommand, CommandPayload, CommandSpec } from './core/command-spec.ts';
export type { Severity } from './core/domain-event.ts';
export { type AccountId, type EntityId, nameFromId, type StoreId } from './core/ids.ts';
export type { Entities, EntityKind } from './core/world.ts';
export type { ChallengeState } from './design/world.ts';
export type {
  DatabaseUsage,
  LogStream,
  RestoredLogs,
  ServerDatabaseFields,
  StoreDatabaseFields,
} from './exchange/databases/world.ts';
export type { Complaint, ProtocolSettings } from './exchange/world.ts';
export type {
  GoExchangeAgent,
  IssuedLicense,
  LicenseLimits,
  LicenseProblem,
  MaintenancePass,
  MaintenancePhase,
  MaintenanceSchedule,
  PurchasedLicenses,
  RepeatInterval,
} from './goexchange/world.ts';
export type { InstalledCard, MountPoint, Sites } from './hardware/world.ts';
export { type UnsafeRule, unsafeRules } from './run/conduct/unsafe-act.ts';
export type { Goal, PlannedFault } from './run/goal.ts';
export { evidenceSources, type FixCondition, type Incident } from './run/incident/incident.ts';
export type { DowntimeEntry, IncidentImpact, Ledger } from './run/ledger.ts';
export type { FailoverTest } from './run/own-outages.ts';
export type { CablePurpose, PredicateKind } from './run/predicate.ts';
export type { SlaCreditBand } from './run/score-report.ts';
export type { RemedyCommand } from './run/weaknesses/weakness.ts';
export type { UserRightAssignments } from './windows/directory/world.ts';
export type { RoleHolder } from './windows/directory-roles.ts';
export type { IscsiInitiator, IscsiTarget } from './windows/iscsi-world.ts';
export type { CheckpointCopy } from './windows/registry-values.ts';
export type {
  ExchangeService,
  InstalledExchange,
  JobKind,
  JobPayloads,
  LocalDrive,
  ProtocolService,
  SavedComputer,
  StartMode,
  SystemDiskProblem,
} from './windows/world.ts';
