import type { faultTargetSets } from '../run/faults/target-sets.ts';
import type { FaultKind, FaultTarget } from './faults.ts';
import { type NodeId, nodeId } from './ids.ts';
import { findNodeByName } from './tables.ts';
import type { Tx } from './tx.ts';
import type { World } from './world.ts';

/** Defines a fault kind: its valid targets, its effect, and how it is repaired. */
export interface FaultSpec {
  /**
   * The supported target kinds, with the default first. Levels can use any of them; test scenarios use the
   * default.
   */
  readonly hits: readonly [FaultTarget['kind'], ...FaultTarget['kind'][]];
  /** The targets that fault dialogs and random tests offer for this fault. */
  readonly targets: keyof typeof faultTargetSets;
  /** Additional fields for each offered target. */
  readonly targetFields?: (
    world: World,
    target: FaultTarget,
  ) => {
    readonly between?: readonly (readonly string[])[];
    readonly takesMs?: number;
  };
  /** The only resource type for which this fault is offered. Absent if it applies to all types. */
  readonly resourceType?: string;
  /** Whether the fault would have any effect on the named target. Other targets are not offered. */
  readonly appliesTo?: (world: World, hit: string) => boolean;
  /** Target fields that are normally optional but that this fault requires. */
  readonly needs?: readonly 'between'[];
  /**
   * Applies the fault. `hit` is the name of the resolved target, such as a node, device, port or resource.
   */
  readonly inject: (tx: Tx, hit: string, target: FaultTarget) => void;
  /**
   * The resource failure reason, or the type of the event, that this fault causes later, whichever move or
   * failover exposes it. The downtime from then on is attributed to this fault.
   */
  readonly latentFailure?: string;
  /** Whether the damage is repaired. */
  readonly healed: (world: World, hit: string) => boolean;
  /** Repairs the fault, for example by replacing a part. Absent if the trainee must repair it manually. */
  readonly heal?: (tx: Tx, hit: string) => void;
  /**
   * The duration of a technician's visit in ms. Absent if a technician cannot be called for this fault [SIM].
   */
  readonly visitMs?: number;
  /**
   * For a fault that is reported as another fault with the same symptom. Returns this fault's target if it
   * explains the report. Such a fault has no call option of its own, because that would reveal the cause.
   */
  readonly findByReport?: (world: World, reported: FaultKind, hit: string) => string | undefined;
}

/** Returns the node ID for a resolved target name. */
export const nodeIdFromTargetName = (world: World, hit: string): NodeId =>
  findNodeByName(world, hit)?.id ?? nodeId(hit);

/** The target kinds that identify a computer, either by name or as the current owner of an EVS or group. */
export const computerTargetKinds = ['node', 'ownerOfEvs', 'ownerOfGroup'] as const;
