import type { NodeId } from '../../core/ids.ts';
import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { ComputerNode } from '../../windows/world.ts';
import { listClusterNodes } from '../members.ts';
import { quorumKind } from './quorum-kind.ts';

const PARAMETERS_KEY = 'SYSTEM\\CurrentControlSet\\Services\\ClusSvc\\Parameters';

export const findForceQuorumValue = ({ registry = [] }: ComputerNode) =>
  registry.find(({ key, name }) => sameName(key, PARAMETERS_KEY) && sameName(name, 'ForceQuorum'));

/** Applies the ForceQuorum registry value, which works like the switch at every start. */
export function applyForceQuorumValue(tx: Tx, node: NodeId): void {
  const { startMode } = tx.get('node', node);
  const value = findForceQuorumValue(tx.get('node', node));
  if (value === undefined || startMode !== 'normal' || quorumKind(tx.world) !== 'mns') return;
  const forcedNodes = listClusterNodes(tx.world)
    .filter(({ name }) => value.data.split(',').some((listed) => sameName(listed, name)))
    .map(({ id }) => id);
  if (forcedNodes.length > 0) tx.patch('node', node, { startMode: 'forceQuorum', forcedNodes });
}
