import { z } from 'zod/mini';
import { chartStatePath, groupChartId, resourceChartId } from '../../core/charts.ts';
import { assertDefined, type CheckResult, rejectIf, runChecks, withErrorCode } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { ERROR_SUCCESS } from '../../core/protocol.ts';
import type { World } from '../../core/world.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { listFailoverTargets, pickFailoverTarget } from '../groups/failover.ts';
import { listGroupPossibleOwners, listGroupResources } from '../resources/resources.ts';
import { isResourcePending } from '../states.ts';
import type { Group, Resource } from '../world.ts';
import {
  checkClusterReachable,
  checkGroupExists,
  checkNodeIsMember,
  checkNodeState,
  getGroupByName,
  isNodePaused,
  unlessInSetup,
} from './cluster-checks.ts';

/** Moves a group to the node named in `to`. An empty `to` selects the Best Possible node. */
export interface MoveGroup {
  readonly type: 'moveGroup';
  readonly group: string;
  readonly to: string;
}

/** A move to a named node interrupts a start that is younger than this [SIM]. */
const STALLED_START_MS = 60_000;

function isStartStalled(world: World, { id }: Resource): boolean {
  if (chartStatePath(world, resourceChartId(id)) !== 'onlinePending.starting') return false;
  const start = world.events.findLast(({ type, subject }) => type === 'resource.starting' && subject === id);
  return start !== undefined && world.now - start.at >= STALLED_START_MS;
}

/** A move begins by taking the resources offline, which is not possible while one is starting (P-33). */
const isMovingOrStarting = (world: World, group: Group): boolean =>
  chartStatePath(world, groupChartId(group.id)) === 'movingOff' ||
  listGroupResources(world, group).some((resource) => isStartStalled(world, resource));

function checkAnyTarget(world: World, group: Group): CheckResult {
  const params = { group: group.name };
  const isPending = listGroupResources(world, group).some(({ id }) => isResourcePending(world, id));
  return (
    rejectIf(isMovingOrStarting(world, group), 'group.busy', params) ??
    unlessInSetup(world, rejectIf(isPending, 'group.busy', params)) ?? // CM-50
    rejectIf(listFailoverTargets(world, group).length === 0, 'group.noTarget', params) // CM-51
  );
}

function checkTarget(world: World, group: Group, to: string): CheckResult {
  const params = { group: group.name, node: to };
  const target = () => getNodeByName(world, to).id;
  return (
    rejectIf(isMovingOrStarting(world, group), 'group.busy', { group: group.name }) ??
    checkNodeIsMember(world, to) ??
    rejectIf(group.owner === target(), 'group.sameOwner', params) ?? // CM-52
    withErrorCode(70, rejectIf(isNodePaused(world, to), 'node.notUp', { node: to })) ??
    checkNodeState(world, to, ['Up'], 'node.notUp') ?? // CM-53
    rejectIf(!listGroupPossibleOwners(world, group).includes(target()), 'owner.notPossible', params)
  );
}

/**
 * Performs a planned move: takes the group offline, changes its owner and brings it online (P-17, P-18,
 * P-33).
 */
export const moveGroup: CommandSpec<MoveGroup> = {
  type: 'moveGroup',
  schema: () => z.strictObject({ group: z.string(), to: z.string() }),
  prompt: 'cluster group <group> /moveto[:<node>]',
  query: (world, { group, to }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkGroupExists(world, group),
      () =>
        to === ''
          ? checkAnyTarget(world, getGroupByName(world, group))
          : checkTarget(world, getGroupByName(world, group), to),
    ]),
  errorCodes: {
    'group.sameOwner': ERROR_SUCCESS,
    'group.noTarget': 5005,
    'node.notUp': 5005,
    'node.notMember': 5042,
  },
  execute(tx, { group, to }) {
    const row = getGroupByName(tx.world, group);
    const target =
      to === ''
        ? assertDefined(pickFailoverTarget(tx, row, 'bestPossible') ?? undefined)
        : getNodeByName(tx.world, to).id;
    tx.ask(groupChartId(row.id), { type: 'MOVE', target, reason: 'planned' });
  },
};
