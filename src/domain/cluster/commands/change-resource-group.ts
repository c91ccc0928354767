import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getGenerationRules } from '../../core/generation.ts';
import type { GroupId, ResourceId } from '../../core/ids.ts';
import { rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { findWitnessResource } from '../dynamic-quorum/state.ts';
import { listDirectDependents } from '../resources/resources.ts';
import { isGroupBusy, isResourceStopped, resourceState } from '../states.ts';
import type { Group, Resource } from '../world.ts';
import {
  checkClusterReachable,
  checkGroupExists,
  checkResourceExists,
  getGroupByName,
  getResourceByName,
  unlessInSetup,
} from './cluster-checks.ts';

export interface ChangeResourceGroup {
  readonly type: 'changeResourceGroup';
  readonly resource: string;
  readonly group: string;
}

/**
 * Returns the resource and all resources linked to it by dependencies in either direction. They must share a
 * group, so they move together.
 */
export function listDependencyTree(world: World, id: ResourceId): readonly ResourceId[] {
  const linked: ResourceId[] = [id];
  for (const next of linked) {
    const neighbors = [
      ...(world.entities.resource[next]?.dependsOn ?? []),
      ...listDirectDependents(world, next).map((row) => row.id),
    ];
    linked.push(...neighbors.filter((other) => !linked.includes(other)));
  }
  return linked;
}

/** Checks a move to a group that a different node owns (CM-31). */
function checkOwners(world: World, resource: Resource, target: Group): CheckResult {
  const source = assertDefined(world.entities.group[resource.group]);
  if (source.owner === target.owner) return null;
  const tree = listDependencyTree(world, resource.id).flatMap((id) => world.entities.resource[id] ?? []);
  const running = tree.find(({ id }) => !isResourceStopped(world, id));
  const params = {
    source: source.name,
    group: target.name,
    node: world.entities.node[target.owner]?.name ?? '',
  };
  return (
    unlessInSetup(
      world,
      rejectIf(
        !getGenerationRules(world).protocol.changesGroupAcrossNodes,
        'resource.groupOnOtherNode',
        params,
      ),
    ) ??
    rejectIf(running !== undefined, 'resource.notOffline', { resource: running?.name ?? '' }) ??
    unlessInSetup(
      world,
      rejectIf(
        tree.some((row) => !row.possibleOwners.includes(target.owner)),
        'owner.notPossible',
        params,
      ),
    )
  );
}

/** Users reach a server through its resources, so its record follows the resource that provides it (CM-30). */
function moveService(tx: Tx, { resourceType, group: source }: Resource, group: GroupId): void {
  if (resourceType === 'Microsoft Exchange System Attendant')
    for (const evs of rows(tx.world, 'evs')) if (evs.group === source) tx.patch('evs', evs.id, { group });
  const fileServers = tx.world.cluster?.fileServers;
  if (resourceType === 'File Server' && fileServers !== undefined)
    tx.patchCluster({
      fileServers: fileServers.map((one) => (one.group === source ? { ...one, group } : one)),
    });
}

/** Moves a resource and its dependency tree to another group (U-11, E-28). */
export const changeResourceGroup: CommandSpec<ChangeResourceGroup> = {
  type: 'changeResourceGroup',
  writesDatabase: true,
  schema: () => z.strictObject({ resource: z.string(), group: z.string() }),
  prompt: 'cluster res <resource> /moveto:<group>',
  query: (world, { resource, group }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkResourceExists(world, resource),
      () => checkGroupExists(world, group),
      () =>
        rejectIf(
          listDependencyTree(world, getResourceByName(world, resource).id).includes(
            world.cluster?.quorumResource ?? findWitnessResource(world)?.id ?? 'res:',
          ),
          'resource.isCore',
          { resource },
        ),
      () =>
        rejectIf(
          getResourceByName(world, resource).group === getGroupByName(world, group).id,
          'resource.sameGroup',
          { resource, group },
        ),
      () =>
        rejectIf(
          isGroupBusy(world, getResourceByName(world, resource).group) ||
            isGroupBusy(world, getGroupByName(world, group).id),
          'group.busy',
          { group },
        ),
      () => checkOwners(world, getResourceByName(world, resource), getGroupByName(world, group)),
    ]),
  errorCodes: {
    'resource.sameGroup': 183,
    'resource.groupOnOtherNode': 5016,
    'resource.notOffline': 5019,
    'owner.notPossible': 5015,
  },
  execute(tx, { resource, group }) {
    const { id: target, keptOffline } = getGroupByName(tx.world, group);
    const linked = listDependencyTree(tx.world, getResourceByName(tx.world, resource).id);
    for (const id of linked) {
      moveService(tx, tx.get('resource', id), target);
      tx.patch('resource', id, { group: target });
    }
    // The moved resources keep running, so the target group is no longer kept offline (G-11).
    if (keptOffline === true && linked.some((id) => resourceState(tx.world, id) !== 'Offline'))
      tx.patch('group', target, { keptOffline: false });
  },
};
