import type { CheckResult } from '../../core/checks.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { ExchangeResourceTypeName } from '../resource-types/exchange-types.ts';
import type { ResourceCheck, ResourceNames } from '../resource-types/resource-type-spec.ts';
import type { Group, Resource, ResourceTypeName } from '../world.ts';

/**
 * The entry points through which the cluster manages an application's resource types, as the Cluster service does
 * through a resource DLL. They are called for resources of every type. Exchange supplies the only implementation.
 */
export interface ResourceDll {
  /** Validates a resource that is about to be created. */
  readonly checkNew: (world: World, type: ResourceTypeName, dependsOn: readonly Resource[]) => CheckResult;
  readonly onlineChecks: Readonly<Record<ExchangeResourceTypeName, ResourceCheck>>;
  readonly onCreated: (tx: Tx, resource: Resource, group: Group) => void;
  readonly onOnline: (tx: Tx, resource: Resource, group: Group) => void;
  /** Logs the application's own events, before the cluster logs the failure. */
  readonly onFailed: (tx: Tx, resource: Resource, reason: string, names: ResourceNames) => void;
  readonly onDeleted: (tx: Tx, resource: Resource) => void;
}
