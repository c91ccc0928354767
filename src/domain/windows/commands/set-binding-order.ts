import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { nicId, portId } from '../../core/ids.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { nicsOf } from '../computers.ts';
import type { Nic } from '../world.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';

/**
 * The command to set the binding order. `adapters` lists all LAN port names, highest priority first (W-37).
 */
export interface SetBindingOrder {
  readonly type: 'setBindingOrder';
  readonly node: string;
  readonly adapters: string[];
}

/** Maps each adapter name to its connection, or to undefined if the computer has no such adapter. */
function resolveAdapters(world: World, { node, adapters }: SetBindingOrder): readonly (Nic | undefined)[] {
  const computer = findNodeByName(world, node);
  const device = computer === undefined ? undefined : world.entities.device[computer.device];
  if (computer === undefined || device === undefined) return [];
  const nics = nicsOf(world, computer);
  return adapters.map((adapter) => nics.find(({ id }) => id === nicId(portId(device.name, adapter))));
}

/**
 * Sets the order in which network services use a computer's connections. The public connection should be
 * first (W-37), which is the reverse of the cluster network priority (W-38).
 */
export const setBindingOrder: CommandSpec<SetBindingOrder> = {
  type: 'setBindingOrder',
  schema: () => z.strictObject({ node: z.string().check(z.minLength(1)), adapters: z.array(z.string()) }),
  query: (world, command) =>
    runChecks([
      () => checkNodeRunning(world, command.node),
      () => {
        const unknown = resolveAdapters(world, command).indexOf(undefined);
        const adapter = command.adapters[unknown] ?? '';
        return rejectIf(unknown >= 0, 'connection.unknown', { node: command.node, adapter });
      },
      () => {
        const found = resolveAdapters(world, command);
        const all = nicsOf(world, getNodeByName(world, command.node));
        const complete = found.length === all.length && new Set(found).size === all.length;
        return rejectIf(!complete, 'connection.orderIncomplete', { node: command.node });
      },
    ]),
  execute(tx, command) {
    const node = getNodeByName(tx.world, command.node);
    const order = resolveAdapters(tx.world, command).map((nic) => assertDefined(nic));
    const isDefaultOrder = nicsOf(tx.world, node).every((nic, index) => nic.id === order[index]?.id);
    const { bindingOrder: _before, ...rest } = node;
    tx.put('node', node.id, isDefaultOrder ? rest : { ...rest, bindingOrder: order.map(({ id }) => id) });
    tx.emit('connection.orderChanged', node.id, { node: node.name, connection: order[0]?.name ?? '' });
  },
};
