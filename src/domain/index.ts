export type * from './balancing/world.ts';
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
export type * from './cluster/world.ts';
export type * from './core/chart-transition.ts';
export type * from './core/command-spec.ts';
export type * from './core/domain-event.ts';
export type * from './core/event-types.ts';
export type { ManualRepair } from './core/fault-spec.ts';
export type { FaultKind, FaultTarget } from './core/faults.ts';
export * from './core/ids.ts';
export * from './core/reasons.ts';
export type * from './core/timing.ts';
export { CopyOnWriteTables } from './core/tx.ts';
export type * from './core/world.ts';
export * from './deprecated.ts';
export * from './deprecated-databases.ts';
export * from './deprecated-exchange.ts';
export * from './deprecated-windows.ts';
export type * from './design/challenge-rules.ts';
export { designLimits, designSchema } from './design/design-schema.ts';
export { emptyDesignSheet, findCountedAttempt, getChallengeState, readDesign } from './design/read-design.ts';
export type * from './design/world.ts';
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
export { validateCommand } from './engine/validate-command.ts';
export type * from './engine/world-setup.ts';
export { clientKinds } from './exchange/client-kinds.ts';
export type * from './exchange/client-shares.ts';
export type { StoreRefFields } from './exchange/commands/exchange-support.ts';
export type * from './exchange/databases/world.ts';
export type * from './exchange/world.ts';
export type * from './goexchange/world.ts';
export type { DeviceSetup } from './hardware/device-setup.ts';
export type * from './hardware/world.ts';
export type * from './records/clue.ts';
export { listUnsafeActs } from './run/conduct/record-unsafe-acts.ts';
export {
  type Constraint,
  isTraineeCause,
  type UnsafeAct,
  type UnsafeRule,
  unsafeRules,
} from './run/conduct/unsafe-act.ts';
export { faultKinds, faultSpecs, findAffectedObjectName, findFaultSpec } from './run/faults/fault-specs.ts';
export { type FaultOccurrence, pinFaultsToOccurrences, pinFaultTarget } from './run/faults/pin-faults.ts';
export { type FaultOnTarget, listInjectableFaults } from './run/faults/possible-faults.ts';
export { listUnrepairedFaults } from './run/faults/unrepaired-faults.ts';
export { forecastDowntime, isBackgroundEvent, type LossInterval } from './run/forecast.ts';
export type * from './run/goal.ts';
export type * from './run/incident/incident.ts';
export { causeKinds, causeRoles, incidentStatuses } from './run/incident/incident.ts';
export { listInvariantViolations } from './run/invariants.ts';
export type * from './run/ledger.ts';
export {
  getMedalLimits,
  type MedalLimits,
  type MedalMargins,
  medalMargins,
  medalOrder,
} from './run/medal.ts';
export {
  countOwnUsers,
  type FailoverTest,
  isVersionMismatch,
  listFailoverTests,
  listOwnOutages,
  type OwnOutage,
} from './run/own-outages.ts';
export type * from './run/predicate.ts';
export {
  buildScoreReport,
  type EvsDowntimeRow,
  getSlaCreditBand,
  listDowntimeRows,
} from './run/score.ts';
export type * from './run/score-report.ts';
export type { RemedyCommand } from './run/weaknesses/weakness.ts';
export type { WeaknessId } from './run/weaknesses/weakness-id.ts';
export {
  getRemedyCommands,
  hasWeakness,
  listWeaknesses,
  type Weakness,
  weaknessIds,
} from './run/weaknesses/weaknesses.ts';
export * from './selectors.ts';
export type * from './shelf/world.ts';
export type { InitialComputerConfig } from './windows/clean-install.ts';
export type * from './windows/directory/world.ts';
export type * from './windows/directory-roles.ts';
export { withNamedServicesInstalled } from './windows/installed-services.ts';
export type * from './windows/iscsi-world.ts';
export type * from './windows/principals.ts';
export type * from './windows/registry-values.ts';
export type * from './windows/world.ts';
