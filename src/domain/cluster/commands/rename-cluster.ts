import { type CheckResult, rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getGenerationRules } from '../../core/generation.ts';
import type { CommandResult } from '../../core/reasons.ts';
import { rows, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { checkNetbiosName } from '../../windows/commands/computer-checks.ts';
import { clusterNameResource, getActiveNetworkName } from '../network-names.ts';
import { isResourceStopped } from '../states.ts';
import type { Resource } from '../world.ts';
import { checkClusterReachable, unlessInSetup } from './cluster-checks.ts';

export interface RenameCluster {
  readonly type: 'renameCluster';
  readonly name: string;
}

/** Returns the Cluster Name resource if its name is currently registered on the network. */
function registeredName(world: World): Resource | undefined {
  const resource = clusterNameResource(world);
  if (resource === undefined) return undefined;
  return isResourceStopped(world, resource.id) ? undefined : resource;
}

function checkNameStopped(world: World): CheckResult {
  const resource = registeredName(world);
  const isRefused = resource !== undefined && !getGenerationRules(world).protocol.renamesClusterOnline;
  return unlessInSetup(world, rejectIf(isRefused, 'resource.notOffline', { resource: resource?.name ?? '' })); // CM-64
}

/** Adds a warning that the old name stays in use until the resource is restarted. */
function withWarning(world: World, result: CommandResult): CommandResult {
  const resource = registeredName(world);
  if (!result.ok || resource === undefined) return result;
  const params = { resource: resource.name, name: getActiveNetworkName(resource) ?? '' };
  return { ...result, warnings: [{ reason: 'resource.nameTakenLater', params }] };
}

/** Renames the cluster. The name takes effect when the Cluster Name resource next comes online. */
export const renameCluster: CommandSpec<RenameCluster> = {
  type: 'renameCluster',
  writesDatabase: true,
  schema: () => singleNameCommandSchema('name'),
  prompt: 'cluster /rename:<name>',
  query: (world, { name }) =>
    withWarning(
      world,
      runChecks([
        () => checkClusterReachable(world),
        () => checkNetbiosName(name),
        () =>
          rejectIf(
            [...rows(world, 'node').map((node) => node.name), world.cluster?.name ?? '']
              .concat(rows(world, 'resource').flatMap(({ parameters }) => parameters.networkName ?? []))
              .some((taken) => sameName(taken, name)),
            'cluster.nameTaken',
            { name },
          ),
        () => checkNameStopped(world),
      ]),
    ),
  errorCodes: {
    'name.tooLong': 1743,
    'cluster.nameTaken': { 2: 52, 3: 123 },
    'resource.notOffline': 5019,
  },
  execute(tx, { name }) {
    const resource = clusterNameResource(tx.world);
    const registered = registeredName(tx.world);
    tx.patchCluster({ name });
    if (resource === undefined) return;
    const before = registered === undefined ? undefined : getActiveNetworkName(registered);
    tx.patch('resource', resource.id, {
      parameters: { ...resource.parameters, networkName: name },
      ...(before === undefined ? {} : { nameOnNetwork: before === name ? null : before }),
    });
  },
};
