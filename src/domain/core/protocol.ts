import type { ReasonCode } from './reasons.ts';

/** The version of the cluster management protocol, [MS-CMRP]. */
export type ProtocolVersion = 2 | 3;

/** The conditions of cluster operations that differ between the versions of [MS-CMRP]. */
export interface ProtocolRules {
  readonly version: ProtocolVersion;
  /** Whether the dependencies of an online resource can change (CM-21, CM-24). */
  readonly changesDependenciesOnline: boolean;
  /** Whether a stopped resource can move to a group that a different node owns (CM-31). */
  readonly changesGroupAcrossNodes: boolean;
  /** Whether a group's owner stays a possible owner of each resource until the whole group is offline (CM-27). */
  readonly pinsOwnerOfActiveGroup: boolean;
  /** Whether a failure can be initiated for a pending resource (CM-13). */
  readonly failsPendingResources: boolean;
  /** Whether the cluster can be renamed while its name resource is online (CM-64). */
  readonly renamesClusterOnline: boolean;
  /** Whether maintenance mode survives a move or a restart (CM-35). */
  readonly persistsMaintenanceMode: boolean;
}

/** Windows error numbers by rejection reason. A number can depend on the protocol version. */
export type ErrorCodes = Readonly<
  Partial<Record<ReasonCode, number | Readonly<Partial<Record<ProtocolVersion, number>>>>>
>;

/**
 * The error number of a request for a state that already exists. The engine has nothing to execute, so it
 * rejects the command, and a menu disables it. A command line reports success, as the protocol requires.
 */
export const ERROR_SUCCESS = 0;
