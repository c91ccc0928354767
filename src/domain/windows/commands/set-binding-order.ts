import { z } from 'zod/mini';
import { judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { nicId, portId } from '../../core/ids.ts';
import { nodeNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { nicsOf } from '../computers.ts';
import type { Nic } from '../world.ts';
import { runningNode, theNode } from './computer-checks.ts';

/** `adapters` lists all of the computer's LAN port names, highest priority first (W-37). */
export interface SetBindingOrder {
  readonly type: 'setBindingOrder';
  readonly node: string;
  readonly adapters: string[];
}

/** Maps each adapter name to its connection, or to undefined if the computer has no such adapter. */
function meant(world: World, { node, adapters }: SetBindingOrder): readonly (Nic | undefined)[] {
  const computer = nodeNamed(world, node);
  const device = computer === undefined ? undefined : world.entities.device[computer.device];
  if (computer === undefined || device === undefined) return [];
  const own = nicsOf(world, computer);
  return adapters.map((adapter) => own.find(({ id }) => id === nicId(portId(device.name, adapter))));
}

/**
 * Sets the order in which network services use a computer's connections. The public connection should be
 * first (W-37), which is the reverse of the cluster network priority (W-38).
 */
export const setBindingOrder: CommandSpec<SetBindingOrder> = {
  type: 'setBindingOrder',
  schema: () => z.strictObject({ node: z.string().check(z.minLength(1)), adapters: z.array(z.string()) }),
  place: 'Network Connections ▸ Advanced ▸ Advanced Settings ▸ Adapters and Bindings',
  query: (world, command) =>
    judge([
      () => runningNode(world, command.node),
      () => {
        const unknown = meant(world, command).indexOf(undefined);
        const adapter = command.adapters[unknown] ?? '';
        return refuseIf(unknown >= 0, 'connection.unknown', { node: command.node, adapter });
      },
      () => {
        const found = meant(world, command);
        const all = nicsOf(world, theNode(world, command.node));
        const complete = found.length === all.length && new Set(found).size === all.length;
        return refuseIf(!complete, 'connection.orderIncomplete', { node: command.node });
      },
    ]),
  execute(tx, command) {
    const node = theNode(tx.world, command.node);
    const order = meant(tx.world, command).map((nic) => must(nic));
    const asPortsAre = nicsOf(tx.world, node).every((nic, index) => nic.id === order[index]?.id);
    const { bindingOrder: _before, ...rest } = node;
    tx.put('node', node.id, asPortsAre ? rest : { ...rest, bindingOrder: order.map(({ id }) => id) });
    tx.emit('connection.orderChanged', node.id, { node: node.name, connection: order[0]?.name ?? '' });
  },
};
