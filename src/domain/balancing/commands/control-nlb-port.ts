import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { checkNodeRunning } from '../../windows/commands/computer-checks.ts';
import { updateHostPortSettings } from '../convergence.ts';
import {
  findNlbHostByName,
  findNlbHostState,
  findRuleForPort,
  getHostPortSettings,
  nlbPortActions,
} from '../hosts.ts';
import type { NlbHostPort, NlbPortAction, NlbPortRule } from '../world.ts';
import { checkNlbHostExists, checkPortHasRule, getNlbCluster } from './nlb-support.ts';

/** Enables, disables or drains the rule that covers `port`, or every rule if `port` is `all`. */
export interface ControlNlbPort {
  readonly type: 'controlNlbPort';
  readonly node: string;
  readonly action: NlbPortAction;
  readonly port: number | 'all';
}

const closedStateByAction: Readonly<Record<NlbPortAction, NlbHostPort['closed']>> = {
  enable: undefined,
  disable: 'disabled',
  drain: 'draining',
};

function selectRules(world: World, port: number | 'all'): readonly NlbPortRule[] {
  const nlb = getNlbCluster(world);
  if (port === 'all') return nlb.rules;
  const rule = findRuleForPort(nlb, port);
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
  prompt: 'nlb enable|disable|drain',
  query: (world, { node, action, port }) =>
    runChecks([
      () => rejectIf(world.nlb === undefined, 'nlb.none'),
      () => checkNlbHostExists(world, node),
      () => checkNodeRunning(world, node),
      () => rejectIf(findNlbHostState(world, node) === 'suspended', 'nlb.suspended', { node }),
      () => (port === 'all' ? null : checkPortHasRule(world, port)),
      () => {
        const host = assertDefined(findNlbHostByName(world, node));
        const isUnchanged = selectRules(world, port).every(
          (rule) => getHostPortSettings(host, rule).closed === closedStateByAction[action],
        );
        return rejectIf(isUnchanged, 'nlb.alreadySo', { node });
      },
    ]),
  execute(tx, { node, action, port }) {
    const host = assertDefined(findNlbHostByName(tx.world, node));
    const closed = closedStateByAction[action];
    const entries = selectRules(tx.world, port).map((rule): NlbHostPort => {
      const { closed: _before, ...rest } = getHostPortSettings(host, rule);
      return closed === undefined ? rest : { ...rest, closed };
    });
    tx.emit('nlb.portControlled', host.node, { node, action, port });
    updateHostPortSettings(tx, host, entries);
  },
};
