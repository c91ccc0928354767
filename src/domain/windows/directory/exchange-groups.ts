import type { NodeId } from '../../core/ids.ts';
import { findNodeByName, rows, sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { ExchangeGroup } from '../principals.ts';

/** Lists a group's members. Setup adds each server, and DomainPrep nests the groups (O-30). */
export function listExchangeGroupMembers(world: World, group: ExchangeGroup): readonly string[] {
  const changed = world.directory.exchangeGroups?.[group];
  if (changed !== undefined) return changed;
  if (group === 'Exchange Enterprise Servers') return ['Exchange Domain Servers'];
  return rows(world, 'node').flatMap(({ name, exchange }) => (exchange === null ? [] : [name]));
}

/** Removes the domain prefix and a computer account's dollar sign, as in `CORP\NODE1$`. */
export const toPlainMemberName = (typed: string): string => typed.trim().replace(/^[^\\]*\\|\$$/g, '');

export const isExchangeGroupMember = (world: World, group: ExchangeGroup, name: string): boolean =>
  listExchangeGroupMembers(world, group).some((member) => sameName(member, name));

/** Whether the node is in Exchange Domain Servers and has restarted since it was added again (O-31). */
export function hasExchangeGroupToken(world: World, id: NodeId): boolean {
  const node = world.entities.node[id];
  return (
    node !== undefined &&
    node.lacksExchangeGroup !== true &&
    isExchangeGroupMember(world, 'Exchange Domain Servers', node.name)
  );
}

export function setExchangeGroupMember(tx: Tx, group: ExchangeGroup, name: string, isMember: boolean): void {
  if (isExchangeGroupMember(tx.world, group, name) === isMember) return;
  const others = listExchangeGroupMembers(tx.world, group).filter((member) => !sameName(member, name));
  const members = isMember ? [...others, name] : others;
  tx.patchDirectory({ exchangeGroups: { ...tx.world.directory.exchangeGroups, [group]: members } });
  const node = group === 'Exchange Domain Servers' && !isMember ? findNodeByName(tx.world, name) : undefined;
  if (node !== undefined) tx.patch('node', node.id, { lacksExchangeGroup: true });
}

/** Gives a computer a token with its current group memberships, as a restart does. */
export function renewComputerToken(tx: Tx, id: NodeId): void {
  const { lacksExchangeGroup, ...node } = tx.get('node', id);
  if (lacksExchangeGroup === true && isExchangeGroupMember(tx.world, 'Exchange Domain Servers', node.name))
    tx.put('node', id, node);
}
