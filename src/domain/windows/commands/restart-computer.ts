import { computerChartId } from '../../core/charts.ts';
import { singleNameCommandSchema } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { getNodeByName } from './computer-checks.ts';
import { validateShutdown } from './shut-down-computer.ts';

export interface RestartComputer {
  readonly type: 'restartComputer';
  readonly node: string;
}

/** Shuts down Windows cleanly and restarts the computer. */
export const restartComputer: CommandSpec<RestartComputer> = {
  type: 'restartComputer',
  schema: () => singleNameCommandSchema('node'),
  prompt: 'shutdown /r /m \\\\<node>',
  query: (world, { node }) => validateShutdown(world, node, world.timing.shutdownMs + world.timing.bootMs),
  execute: (tx, { node }) => tx.ask(computerChartId(getNodeByName(tx.world, node).id), { type: 'RESTART' }),
};
