import { z } from 'zod/mini';
import { type CheckResult, checkNameValid, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import {
  type ClusterObjectRef,
  changeStoredProperties,
  detectionProperties,
  findObjectKey,
  type StoredPropertyChange,
} from '../stored-properties.ts';
import {
  checkClusterReachable,
  checkGroupExists,
  checkNodeIsMember,
  checkResourceExists,
  checkResourceTypeExists,
} from './cluster-checks.ts';

export interface StoreProperties {
  readonly type: 'storeProperties';
  readonly object: ClusterObjectRef;
  readonly properties: StoredPropertyChange[];
}

/** The schema of a list of {@link StoredPropertyChange} values. */
export const storedPropertyChangesSchema = () =>
  z.array(
    z.strictObject({
      scope: z.enum(['common', 'private']),
      name: z.string().check(z.minLength(1)),
      format: z.enum(['dword', 'string', 'expandString', 'multiString', 'binary', 'ularge', 'security']),
      value: z.nullable(z.union([z.int().check(z.nonnegative()), z.string(), z.array(z.string())])),
    }),
  );

function checkObjectExists(world: World, object: ClusterObjectRef): CheckResult {
  const checkNetwork = (network: string) =>
    rejectIf(findObjectKey(world, object) === undefined, 'network.unknown', { network });
  if (object.kind === 'cluster') return null;
  if (object.kind === 'netInterface')
    return checkNodeIsMember(world, object.node) ?? checkNetwork(object.network);
  if (object.kind === 'network') return checkNetwork(object.name);
  const checks = {
    node: checkNodeIsMember,
    group: checkGroupExists,
    resource: checkResourceExists,
    resourceType: checkResourceTypeExists,
  };
  return checks[object.kind](world, object.name);
}

function checkDetectionRange({ name, value }: StoredPropertyChange): CheckResult {
  const limits = Object.entries(detectionProperties).find(([known]) => sameName(known, name))?.[1];
  if (limits === undefined || value === null) return null;
  const { low, high } = limits;
  return rejectIf(typeof value !== 'number' || value < low || value > high, 'number.outOfRange', {
    low,
    high,
  });
}

/** Sets or deletes properties that have no property sheet, including user-defined ones (C-9, W-22). */
export const storeProperties: CommandSpec<StoreProperties> = {
  type: 'storeProperties',
  writesDatabase: true,
  schema: () =>
    z.strictObject({
      object: z.discriminatedUnion('kind', [
        z.strictObject({ kind: z.literal('cluster') }),
        z.strictObject({
          kind: z.enum(['node', 'group', 'resource', 'resourceType', 'network']),
          name: z.string(),
        }),
        z.strictObject({ kind: z.literal('netInterface'), node: z.string(), network: z.string() }),
      ]),
      properties: storedPropertyChangesSchema(),
    }),
  prompt: 'cluster [<object> <name>] /priv <property>=<value>[:<format>]',
  query: (world, { object, properties }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkObjectExists(world, object),
      ...properties.map((change) => () => checkNameValid(change.name)),
      ...properties.map((change) => () => (object.kind === 'cluster' ? checkDetectionRange(change) : null)),
    ]),
  execute: (tx, { object, properties }) => changeStoredProperties(tx, object, properties),
};
