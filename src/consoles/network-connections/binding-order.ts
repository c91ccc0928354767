import type { CommandOf, ComputerNode, World } from '#domain';
import { nicsInBindingOrder } from '#domain/selectors';
import { type ConnectionRow, connectionRows } from './connection-list.ts';

/** Lists a server's connections in binding order (W-37). */
export function listConnectionsInBindingOrder(world: World, node: ComputerNode): readonly ConnectionRow[] {
  const rows = connectionRows(world, node);
  return nicsInBindingOrder(world, node).flatMap(({ id }) => rows.find(({ nic }) => nic.id === id) ?? []);
}

/** Moves an adapter up (-1) or down (1). Returns the same array if it cannot move any further. */
export function moveAdapter(order: readonly string[], adapter: string, step: -1 | 1): readonly string[] {
  const from = order.indexOf(adapter);
  const other = order[from + step];
  if (from < 0 || other === undefined) return order;
  return order.map((each) => (each === adapter ? other : each === other ? adapter : each));
}

export function buildSetBindingOrderCommand(
  node: string,
  order: readonly string[],
): CommandOf<'setBindingOrder'> {
  return { type: 'setBindingOrder', node, adapters: [...order] };
}
