import { judge, must, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { resourceTypeNamed } from '../resources/resource-types.ts';
import { clusterAnswers, knownResourceType } from './cluster-checks.ts';

export interface DeleteResourceType {
  readonly type: 'deleteResourceType';
  readonly resourceType: string;
}

/** Unregisters a custom resource type (C-5). Built-in types cannot be deleted [SIM]. */
export const deleteResourceType: CommandSpec<DeleteResourceType> = {
  type: 'deleteResourceType',
  writesDatabase: true,
  schema: () => nameOnly('resourceType'),
  place: 'Command Prompt',
  prompt: 'cluster restype "<type>" /delete',
  query: (world, { resourceType }) =>
    judge([
      () => clusterAnswers(world),
      () => knownResourceType(world, resourceType),
      () =>
        refuseIf(resourceTypeNamed(world, resourceType)?.isBuiltIn === true, 'resource.typeBuiltIn', {
          resourceType,
        }),
    ]),
  execute(tx, { resourceType }) {
    const { name } = must(resourceTypeNamed(tx.world, resourceType));
    const { [name]: _gone, ...rest } = tx.world.cluster?.resourceTypes ?? {};
    tx.patchCluster({ resourceTypes: rest });
  },
};
