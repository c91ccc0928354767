import {
  assertDefined,
  rejectIf,
  runChecks,
  singleNameCommandSchema,
  withErrorCode,
} from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { rows, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { findResourceTypeByName } from '../resources/resource-types.ts';
import { changeStoredProperties, listStoredProperties } from '../stored-properties.ts';
import { checkClusterReachable, checkResourceTypeExists } from './cluster-checks.ts';

export interface DeleteResourceType {
  readonly type: 'deleteResourceType';
  readonly resourceType: string;
}

/** Only a built-in type can have resources (CM-37). */
const isInUse = (world: World, name: string): boolean =>
  rows(world, 'resource').some(({ resourceType }) => sameName(resourceType, name));

/** Unregisters a custom resource type (C-5). Built-in types cannot be deleted [SIM]. */
export const deleteResourceType: CommandSpec<DeleteResourceType> = {
  type: 'deleteResourceType',
  writesDatabase: true,
  schema: () => singleNameCommandSchema('resourceType'),
  prompt: 'cluster restype "<type>" /delete',
  query: (world, { resourceType }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkResourceTypeExists(world, resourceType),
      () =>
        withErrorCode(145, rejectIf(isInUse(world, resourceType), 'resource.typeBuiltIn', { resourceType })),
      () =>
        rejectIf(findResourceTypeByName(world, resourceType)?.isBuiltIn === true, 'resource.typeBuiltIn', {
          resourceType,
        }),
    ]),
  execute(tx, { resourceType }) {
    const { name } = assertDefined(findResourceTypeByName(tx.world, resourceType));
    const object = { kind: 'resourceType', name } as const;
    const deletions = listStoredProperties(tx.world, object).map((property) => ({
      ...property,
      value: null,
    }));
    changeStoredProperties(tx, object, deletions);
    const { [name]: _gone, ...rest } = tx.world.cluster?.resourceTypes ?? {};
    tx.patchCluster({ resourceTypes: rest });
  },
};
