import type { GroupId, NodeId } from '../../core/ids.ts';
import type { Tx } from '../../core/tx.ts';
import type { Group } from '../world.ts';

/**
 * Returns the node that a group's service depends on. That is its owner, or its failed former owner while
 * another node only holds the group (CM-29).
 */
export const getServingNode = ({ owner, formerOwner }: Group): NodeId => formerOwner ?? owner;

export function stopWaiting(tx: Tx, id: GroupId): void {
  const { formerOwner, ...group } = tx.get('group', id);
  if (formerOwner !== undefined) tx.put('group', id, group);
}
