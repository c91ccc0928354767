import { z } from 'zod/mini';
import { judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { runningNode } from '../../windows/commands/computer-checks.ts';
import { setHostState } from '../convergence.ts';
import { nlbActions, nlbHostNamed } from '../hosts.ts';
import type { NlbAction, NlbHostState } from '../world.ts';
import { knownHost } from './nlb-support.ts';

export interface ControlNlbHost {
  readonly type: 'controlNlbHost';
  readonly node: string;
  readonly action: NlbAction;
}

const stateAfter: Readonly<Record<NlbAction, NlbHostState>> = {
  start: 'started',
  stop: 'stopped',
  drainstop: 'draining',
  suspend: 'suspended',
  // A resumed host remains stopped until it receives a separate Start command (B-25).
  resume: 'stopped',
};

/** Starts, stops, drains, suspends or resumes an NLB host. A suspended host accepts only Resume (B-25). */
export const controlNlbHost: CommandSpec<ControlNlbHost> = {
  type: 'controlNlbHost',
  schema: () => z.strictObject({ node: z.string(), action: z.enum(nlbActions) }),
  place: 'Network Load Balancing Manager ▸ host ▸ Control Host',
  prompt: 'nlb start|stop|drainstop|suspend|resume',
  query(world, { node, action }) {
    const state = nlbHostNamed(world, node)?.state;
    return judge([
      () => refuseIf(world.nlb === undefined, 'nlb.none'),
      () => knownHost(world, node),
      () => runningNode(world, node),
      () => refuseIf(state === 'suspended' && action !== 'resume', 'nlb.suspended', { node }),
      () => refuseIf(state !== 'suspended' && action === 'resume', 'nlb.notSuspended', { node }),
      () => refuseIf(state === stateAfter[action], 'nlb.alreadySo', { node }),
      () => refuseIf(state === 'stopped' && action === 'drainstop', 'nlb.alreadySo', { node }),
    ]);
  },
  execute(tx, { node, action }) {
    const host = must(nlbHostNamed(tx.world, node));
    setHostState(tx, host.node, stateAfter[action]);
    tx.emit('nlb.hostControlled', host.node, { node, action });
  },
};
