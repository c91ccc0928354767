import { rejectIf, runChecks, singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { loggedOnUser } from '../security.ts';
import { checkNodeRunning, checkNoRunningJob, getNodeByName } from './computer-checks.ts';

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
  schema: () => singleNameCommandSchema('node'),
  prompt: 'logoff',
  query: (world, { node }) =>
    runChecks([
      () => checkNodeRunning(world, node),
      () => rejectIf(loggedOnUser(getNodeByName(world, node)) === null, 'logon.nobody', { node }),
      () => checkNoRunningJob(world, node),
    ]),
  execute(tx, { node: name }) {
    const node = getNodeByName(tx.world, name);
    const account = loggedOnUser(node) ?? '';
    tx.patch('node', node.id, { loggedOn: null });
    tx.emit('account.loggedOff', node.id, { node: node.name, account });
  },
};
