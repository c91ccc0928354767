import type { NodeId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';

/** Sets how far a computer's clock is ahead of domain time. An offset of 0 synchronizes it. */
export function setClockOffset(tx: Tx, id: NodeId, offsetMs: number): void {
  const { clockOffsetMs: from = 0, ...node } = tx.get('node', id);
  tx.put('node', id, offsetMs === 0 ? node : { ...node, clockOffsetMs: offsetMs });
  tx.emit('clock.set', id, { node: node.name, from, to: offsetMs });
}
