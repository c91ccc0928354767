import { z } from 'zod/mini';
import { judge, must, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { runningNode } from '../../windows/commands/computer-checks.ts';
import { changeHostPort } from '../convergence.ts';
import { hostPort, nlbHostNamed, nlbPortActions, ruleForPort } from '../hosts.ts';
import type { NlbHostPort, NlbPortAction, NlbPortRule } from '../world.ts';
import { coveredPort, knownHost, theNlb } from './nlb-support.ts';

/** Applies to the rule that covers `port`, or to every rule if `port` is `all`. */
export interface ControlNlbPort {
  readonly type: 'controlNlbPort';
  readonly node: string;
  readonly action: NlbPortAction;
  readonly port: number | 'all';
}

const closedBy: Readonly<Record<NlbPortAction, NlbHostPort['closed']>> = {
  enable: undefined,
  disable: 'disabled',
  drain: 'draining',
};

function rulesOf(world: World, port: number | 'all'): readonly NlbPortRule[] {
  const nlb = theNlb(world);
  if (port === 'all') return nlb.rules;
  const rule = ruleForPort(nlb, port);
  return rule === undefined ? [] : [rule];
}

/** Enables, disables or drains a port rule on one host. Other hosts take the traffic it declines (B-26). */
export const controlNlbPort: CommandSpec<ControlNlbPort> = {
  type: 'controlNlbPort',
  schema: () =>
    z.strictObject({
      node: z.string(),
      action: z.enum(nlbPortActions),
      port: z.union([z.int(), z.literal('all')]),
    }),
  place: 'Network Load Balancing Manager ▸ host ▸ Control Ports',
  prompt: 'nlb enable|disable|drain',
  query: (world, { node, action, port }) =>
    judge([
      () => refuseIf(world.nlb === undefined, 'nlb.none'),
      () => knownHost(world, node),
      () => runningNode(world, node),
      () => refuseIf(nlbHostNamed(world, node)?.state === 'suspended', 'nlb.suspended', { node }),
      () => (port === 'all' ? null : coveredPort(world, port)),
      () => {
        const host = must(nlbHostNamed(world, node));
        const isSo = rulesOf(world, port).every((rule) => hostPort(host, rule).closed === closedBy[action]);
        return refuseIf(isSo, 'nlb.alreadySo', { node });
      },
    ]),
  execute(tx, { node, action, port }) {
    const host = must(nlbHostNamed(tx.world, node));
    const closed = closedBy[action];
    const entries = rulesOf(tx.world, port).map((rule): NlbHostPort => {
      const { closed: _before, ...rest } = hostPort(host, rule);
      return closed === undefined ? rest : { ...rest, closed };
    });
    tx.emit('nlb.portControlled', host.node, { node, action, port });
    changeHostPort(tx, host, entries);
  },
};
