import { resourceChartId } from '../../core/charts.ts';
import { rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { isExchangeResourceType } from '../resources/resource-types.ts';
import { resourceState } from '../states.ts';
import type { Resource } from '../world.ts';
import { checkClusterReachable, checkResourceExists, getResourceByName } from './cluster-checks.ts';

export interface StopResourceService {
  readonly type: 'stopResourceService';
  readonly resource: string;
}

const isService = ({ resourceType }: Resource): boolean =>
  ['Generic Service', 'Distributed Transaction Coordinator'].includes(resourceType) ||
  isExchangeResourceType(resourceType);

/**
 * Stops a resource's Windows service without the cluster's knowledge, which treats that as a failure
 * (C-13). A start that is pending fails immediately. An online resource fails at its next health check.
 */
export const stopResourceService: CommandSpec<StopResourceService> = {
  type: 'stopResourceService',
  schema: () => singleNameCommandSchema('resource'),
  prompt: 'net stop <service>',
  query(world, { resource }) {
    const getRow = () => getResourceByName(world, resource);
    return runChecks([
      () => checkClusterReachable(world),
      () => checkResourceExists(world, resource),
      () =>
        rejectIf(
          !isService(getRow()) || !resourceState(world, getRow().id).startsWith('Online'),
          'resource.noRunningService',
          { resource },
        ),
      () => rejectIf(getRow().ailment?.kind === 'hung', 'resource.serviceHung', { resource }),
    ]);
  },
  execute(tx, { resource }) {
    const { id } = getResourceByName(tx.world, resource);
    if (resourceState(tx.world, id) === 'Online') tx.patch('resource', id, { ailment: { kind: 'crashed' } });
    else tx.ask(resourceChartId(id), { type: 'FAIL', reason: 'crashed' });
  },
};
