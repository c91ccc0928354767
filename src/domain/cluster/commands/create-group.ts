import { z } from 'zod/mini';
import { spawnStatechart } from '../../core/chart-runner.ts';
import { groupChartId } from '../../core/charts.ts';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getGenerationRules } from '../../core/generation.ts';
import type { GroupId, NodeId } from '../../core/ids.ts';
import { findGroupByName, nextSerial, rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { listOperationalMemberIds } from '../connectivity.ts';
import { groupMachineSpec } from '../groups/group-actions.ts';
import { defaultFailoverPolicy } from '../groups/group-policy.ts';
import { checkClusterReachable, checkNodeIsMember, checkObjectName } from './cluster-checks.ts';

export interface CreateGroup {
  readonly type: 'createGroup';
  readonly group: string;
  readonly description: string;
  readonly preferredOwners: string[];
  /** The node that received the request, which owns the new group (CM-40). By default, a preferred owner. */
  readonly owner?: string;
}

/** Adds an empty group with the default policy (P-1 to P-6, WS-64). */
export function addGroup(
  tx: Tx,
  name: string,
  description: string,
  owner: NodeId,
  preferredOwners: readonly NodeId[] = [],
): GroupId {
  const id: GroupId = `grp:${tx.nextNumber()}`;
  tx.put('group', id, {
    id,
    serial: nextSerial(rows(tx.world, 'group')),
    name,
    description,
    owner,
    preferredOwners,
    ...defaultFailoverPolicy,
    failoverThreshold: getGenerationRules(tx.world).defaultFailoverThreshold.stored,
    antiAffinityClasses: [],
    failovers: [],
  });
  spawnStatechart(tx, groupChartId(id), groupMachineSpec);
  tx.emit('group.created', id, { group: name });
  return id;
}

/** Creates an empty cluster group, as the New Group wizard does (E-25, U-23). */
export const createGroup: CommandSpec<CreateGroup> = {
  type: 'createGroup',
  writesDatabase: true,
  schema: () =>
    z.strictObject({
      group: z.string(),
      description: z.string(),
      preferredOwners: z.array(z.string()),
      owner: z.optional(z.string()),
    }),
  prompt: 'cluster group <group> /create',
  query: (world, { group, preferredOwners, owner }) =>
    runChecks([
      () => checkClusterReachable(world),
      () => checkObjectName(group),
      () => rejectIf(findGroupByName(world, group) !== undefined, 'name.taken', { name: group }),
      ...preferredOwners.map((node) => () => checkNodeIsMember(world, node)),
      () => (owner === undefined ? null : checkNodeIsMember(world, owner)),
    ]),
  errorCodes: { 'name.taken': 5010 },
  execute(tx, { group, description, preferredOwners, owner: receiver }) {
    const preferred = preferredOwners.map((node) => getNodeByName(tx.world, node).id);
    const serving = listOperationalMemberIds(tx.world);
    const candidates = receiver === undefined ? preferred : [getNodeByName(tx.world, receiver).id];
    const owner = assertDefined(candidates.find((node) => serving.includes(node)) ?? serving[0]);
    addGroup(tx, group, description, owner, preferred);
  },
};
