export type * from './balancing/world.ts';
export type {
  NewVirtualServerFields,
  VirtualServerPartFields,
} from './cluster/commands/configure-application.ts';
export { shallBeOnline } from './cluster/groups/persistent-state.ts';
export { missingPart } from './cluster/resources/completeness.ts';
export type { ResourceParameterFields } from './cluster/resources/parameter-fields.ts';
export { resourceTypeNames } from './cluster/resources/resource-type-rules.ts';
export type * from './cluster/world.ts';
export type * from './core/command-spec.ts';
export { defaultTiming } from './core/default-timing.ts';
export type * from './core/domain-event.ts';
export type * from './core/event-types.ts';
export * from './core/ids.ts';
export * from './core/reasons.ts';
export type * from './core/timing.ts';
export { OwnTables } from './core/tx.ts';
export type * from './core/world.ts';
export {
  type Command,
  type CommandError,
  type CommandOf,
  type CommandType,
  commandSpecs,
  mayGive,
  parseCommand,
} from './engine/command-specs.ts';
export { bareWorld, beginRun, createWorld } from './engine/create-world.ts';
export { drainUntil, executeCommand, nextEventAt, simVersion } from './engine/engine.ts';
export { currentRules, migrateWorld, type OldWorld, type Rules } from './engine/migrations.ts';
export { queryCommand } from './engine/query-command.ts';
export type * from './engine/world-setup.ts';
export { clientKinds } from './exchange/client-kinds.ts';
export type * from './exchange/client-shares.ts';
export type { StoreFields } from './exchange/commands/exchange-support.ts';
export type * from './exchange/world.ts';
export type * from './goexchange/world.ts';
export type { DeviceSetup } from './hardware/device-building.ts';
export type * from './hardware/shelf.ts';
export type * from './hardware/world.ts';
export { faultSpecs } from './run/faults/fault-specs.ts';
export { pinFaults, type Strike, sameTarget } from './run/faults/pin-faults.ts';
export { type FaultOnTarget, possibleFaults } from './run/faults/possible-faults.ts';
export { unhealedFaults } from './run/faults/unhealed-faults.ts';
export type * from './run/goal.ts';
export { checkInvariants } from './run/invariants.ts';
export type * from './run/ledger.ts';
export { type MedalMargins, scoreReport, slaBandOf } from './run/score.ts';
export type * from './run/score-report.ts';
export { type Try, triesOf } from './run/tries.ts';
export type { Remedy, WeaknessId } from './run/weaknesses/weakness.ts';
export { remedyOf, standsWeak, type Weakness, weaknesses, weaknessIds } from './run/weaknesses/weaknesses.ts';
export * from './selectors.ts';
export type * from './windows/directory-roles.ts';
export type { ComputerSetup } from './windows/fresh-windows.ts';
export type * from './windows/iscsi-world.ts';
export type * from './windows/principals.ts';
export type * from './windows/registry-values.ts';
export type * from './windows/world.ts';
