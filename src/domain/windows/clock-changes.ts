import type { NodeId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';

/** The clock of a computer is so far ahead of the domain's from now on; 0 = it is right. */
export function setClockOf(tx: Tx, id: NodeId, offsetMs: number): void {
  const { clockOffsetMs: from = 0, ...node } = tx.get('node', id);
  tx.put('node', id, offsetMs === 0 ? node : { ...node, clockOffsetMs: offsetMs });
  tx.emit('clock.set', id, { node: node.name, from, to: offsetMs });
}
