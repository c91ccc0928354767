import { judge, must, nameOnly } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { mustAdministerNode } from '../../windows/commands/logon-support.ts';
import { putPlan } from '../plans.ts';
import { idleAgent } from './agent-checks.ts';

export interface UninstallGoExchange {
  readonly type: 'uninstallGoExchange';
  readonly node: string;
}

/**
 * Uninstalls GOexchange Server and deletes its jobs and history. The license remains issued to the node
 * (GX-51).
 */
export const uninstallGoExchange: CommandSpec<UninstallGoExchange> = {
  type: 'uninstallGoExchange',
  schema: () => nameOnly('node'),
  place: 'GOexchange Setup ▸ Remove',
  query: (world, { node }) =>
    judge([() => idleAgent(world, node), () => mustAdministerNode(world, node, node)]),
  execute(tx, { node }) {
    const { goexchange, ...rest } = theNode(tx.world, node);
    for (const { name } of must(goexchange).jobs) putPlan(tx, rest.id, name, undefined);
    tx.put('node', rest.id, rest);
    tx.emit('goexchange.removed', rest.id, { node: rest.name });
  },
};
