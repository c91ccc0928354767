import { assertDefined, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { checkLocalAdmin } from '../../windows/commands/permission-checks.ts';
import { setJobSchedule } from '../schedules.ts';
import { checkAgentIdle } from './agent-checks.ts';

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
  schema: () => singleNameCommandSchema('node'),
  query: (world, { node }) =>
    runChecks([() => checkAgentIdle(world, node), () => checkLocalAdmin(world, node, node)]),
  execute(tx, { node }) {
    const { goexchange, ...rest } = getNodeByName(tx.world, node);
    for (const { name } of assertDefined(goexchange).jobs) setJobSchedule(tx, rest.id, name, undefined);
    tx.put('node', rest.id, rest);
    tx.emit('goexchange.removed', rest.id, { node: rest.name });
  },
};
