import type { CheckResult } from '../../core/checks.ts';
import type { NodeId } from '../../core/ids.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { Group, Resource, ResourceTypeName } from '../world.ts';

/** Returns the problem that prevents a resource from coming online on a node, or null. */
export type OnlineCheck = (world: World, resource: Resource, owner: NodeId) => string | null;

/** The names that an event about a resource reports. */
export type ResourceNames = Readonly<Record<'resource' | 'group' | 'node', string>>;

/**
 * The entry points through which the cluster manages an application's resource types, as the Cluster service does
 * through a resource DLL. They are called for resources of every type. Exchange supplies the only implementation.
 */
export interface ResourceDll {
  /** Validates a resource that is about to be created. */
  readonly checkNew: (world: World, type: ResourceTypeName, dependsOn: readonly Resource[]) => CheckResult;
  readonly onlineChecks: Readonly<Partial<Record<ResourceTypeName, OnlineCheck>>>;
  readonly onCreated: (tx: Tx, resource: Resource, group: Group) => void;
  readonly onOnline: (tx: Tx, resource: Resource, group: Group) => void;
  /** Logs the application's own events, before the cluster logs the failure. */
  readonly onFailed: (tx: Tx, resource: Resource, reason: string, names: ResourceNames) => void;
  readonly onDeleted: (tx: Tx, resource: Resource) => void;
}
