import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { checkNodeRunning } from '../../windows/commands/computer-checks.ts';
import { signalNlbHost } from '../convergence.ts';
import { findNlbHostByName, findNlbHostState, nlbHostActions } from '../hosts.ts';
import type { NlbHostAction, NlbHostState } from '../world.ts';
import { checkNlbHostExists } from './nlb-support.ts';

export interface ControlNlbHost {
  readonly type: 'controlNlbHost';
  readonly node: string;
  readonly action: NlbHostAction;
}

const stateAfterAction: Readonly<Record<NlbHostAction, NlbHostState>> = {
  start: 'started',
  stop: 'stopped',
  drainstop: 'draining',
  suspend: 'suspended',
  resume: 'stopped',
};

/** Starts, stops, drains, suspends or resumes an NLB host. A suspended host accepts only Resume (B-25). */
export const controlNlbHost: CommandSpec<ControlNlbHost> = {
  type: 'controlNlbHost',
  schema: () => z.strictObject({ node: z.string(), action: z.enum(nlbHostActions) }),
  prompt: 'nlb start|stop|drainstop|suspend|resume',
  query(world, { node, action }) {
    const state = findNlbHostState(world, node);
    return runChecks([
      () => rejectIf(world.nlb === undefined, 'nlb.none'),
      () => checkNlbHostExists(world, node),
      () => checkNodeRunning(world, node),
      () => rejectIf(state === 'suspended' && action !== 'resume', 'nlb.suspended', { node }),
      () => rejectIf(state !== 'suspended' && action === 'resume', 'nlb.notSuspended', { node }),
      () => rejectIf(state === stateAfterAction[action], 'nlb.alreadySo', { node }),
      () => rejectIf(state === 'stopped' && action === 'drainstop', 'nlb.alreadySo', { node }),
    ]);
  },
  execute(tx, { node, action }) {
    const host = assertDefined(findNlbHostByName(tx.world, node));
    signalNlbHost(tx, host.node, action.toUpperCase() as Uppercase<NlbHostAction>);
    tx.emit('nlb.hostControlled', host.node, { node, action });
  },
};
