import { z } from 'zod/mini';
import { beginChart } from '../../core/chart-runner.ts';
import { goodName, judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { GroupId, NodeId } from '../../core/ids.ts';
import { groupNamed, nextSerial, rows } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { servingMembers } from '../connectivity.ts';
import { groupSpec } from '../groups/group-actions.ts';
import { newGroupPolicy } from '../groups/group-policy.ts';
import { clusterAnswers, memberNode } from './cluster-checks.ts';

export interface CreateGroup {
  readonly type: 'createGroup';
  readonly group: string;
  readonly description: string;
  readonly preferredOwners: string[];
}

/** Adds an empty group with the Windows Server 2003 defaults (P-1 to P-6). */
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
    ...newGroupPolicy,
    antiAffinityClasses: [],
    failovers: [],
  });
  beginChart(tx, `group:${id}`, groupSpec);
  tx.emit('group.created', id, { group: name });
  return id;
}

/** New Group wizard (E-25, U-23). */
export const createGroup: CommandSpec<CreateGroup> = {
  type: 'createGroup',
  writesDatabase: true,
  schema: () =>
    z.strictObject({
      group: z.string(),
      description: z.string(),
      preferredOwners: z.array(z.string()),
    }),
  place: 'Cluster Administrator ▸ File ▸ New ▸ Group',
  prompt: 'cluster group <group> /create',
  query: (world, { group, preferredOwners }) =>
    judge([
      () => clusterAnswers(world),
      () => goodName(group),
      () => refuseIf(groupNamed(world, group) !== undefined, 'name.taken', { name: group }),
      ...preferredOwners.map((node) => () => memberNode(world, node)),
    ]),
  execute(tx, { group, description, preferredOwners }) {
    const preferred = preferredOwners.map((node) => theNode(tx.world, node).id);
    const serving = servingMembers(tx.world);
    const owner = must(preferred.find((node) => serving.includes(node)) ?? serving[0]);
    addGroup(tx, group, description, owner, preferred);
  },
};
