import { judge, nameOnly, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { loggedOnUser } from '../security.ts';
import { noJob, runningNode, theNode } from './computer-checks.ts';

export interface LogOff {
  readonly type: 'logOff';
  readonly node: string;
}

/**
 * Logs the user off. Programs close, but services keep running. From then on, the computer requires an
 * interactive logon, even after a restart.
 */
export const logOff: CommandSpec<LogOff> = {
  type: 'logOff',
  schema: () => nameOnly('node'),
  place: 'Start ▸ Log Off',
  prompt: 'logoff',
  query: (world, { node }) =>
    judge([
      () => runningNode(world, node),
      () => refuseIf(loggedOnUser(theNode(world, node)) === null, 'logon.nobody', { node }),
      () => noJob(world, node),
    ]),
  execute(tx, { node: name }) {
    const node = theNode(tx.world, name);
    const account = loggedOnUser(node) ?? '';
    tx.patch('node', node.id, { loggedOn: null });
    tx.emit('account.loggedOff', node.id, { node: node.name, account });
  },
};
