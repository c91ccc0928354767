import { z } from 'zod/mini';
import { chartPath } from '../../core/charts.ts';
import { judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { availableTargets, pickTarget } from '../groups/failover.ts';
import { possibleOwnersOf } from '../resources/resources.ts';
import { clusterAnswers, knownGroup, memberNode, nodeIn, theGroup } from './cluster-checks.ts';

/** An empty `to` selects the Best Possible node. */
export interface MoveGroup {
  readonly type: 'moveGroup';
  readonly group: string;
  readonly to: string;
}

/**
 * Performs a planned move: takes the group offline, changes its owner and brings it online (P-17, P-18,
 * P-33).
 */
export const moveGroup: CommandSpec<MoveGroup> = {
  type: 'moveGroup',
  schema: () => z.strictObject({ group: z.string(), to: z.string() }),
  place: 'Cluster Administrator ▸ group ▸ Move Group',
  prompt: 'cluster group <group> /moveto[:<node>]',
  query: (world, { group, to }) =>
    judge([
      () => clusterAnswers(world),
      () => knownGroup(world, group),
      () =>
        refuseIf(chartPath(world, `group:${theGroup(world, group).id}`) === 'movingOff', 'group.busy', {
          group,
        }),
      () =>
        to === ''
          ? refuseIf(availableTargets(world, theGroup(world, group)).length === 0, 'group.noTarget', {
              group,
            })
          : memberNode(world, to),
      () =>
        refuseIf(to !== '' && theGroup(world, group).owner === theNode(world, to).id, 'group.sameOwner', {
          group,
          node: to,
        }),
      () => (to === '' ? null : nodeIn(world, to, ['Up'], 'node.notUp')), // N-7
      () =>
        refuseIf(
          to !== '' && !possibleOwnersOf(world, theGroup(world, group)).includes(theNode(world, to).id),
          'owner.notPossible',
          {
            group,
            node: to,
          },
        ),
    ]),
  execute(tx, { group, to }) {
    const row = theGroup(tx.world, group);
    const target =
      to === '' ? must(pickTarget(tx, row, 'bestPossible') ?? undefined) : theNode(tx.world, to).id;
    tx.ask(`group:${row.id}`, { type: 'MOVE', target, reason: 'planned' });
  },
};
