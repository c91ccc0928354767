import type { NodeId } from '../../core/ids.ts';
import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import { listClusterNodes } from '../members.ts';
import { quorumKind } from './quorum-kind.ts';

const PARAMETERS_KEY = 'SYSTEM\\CurrentControlSet\\Services\\ClusSvc\\Parameters';

/** Applies the ForceQuorum registry value, which works like the switch at every start. */
export function applyForceQuorumValue(tx: Tx, node: NodeId): void {
  const { startMode, registry = [] } = tx.get('node', node);
  const value = registry.find(
    ({ key, name }) => sameName(key, PARAMETERS_KEY) && sameName(name, 'ForceQuorum'),
  );
  if (value === undefined || startMode !== 'normal' || quorumKind(tx.world) !== 'mns') return;
  const forcedNodes = listClusterNodes(tx.world)
    .filter(({ name }) => value.data.split(',').some((listed) => sameName(listed, name)))
    .map(({ id }) => id);
  if (forcedNodes.length > 0) tx.patch('node', node, { startMode: 'forceQuorum', forcedNodes });
}
