import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { updateHostPortSettings } from '../convergence.ts';
import { findNlbHostByName, findRuleForPort, getHostPortSettings } from '../hosts.ts';
import type { NlbHostPort } from '../world.ts';
import { checkNlbHostExists, checkPortHasRule, getNlbCluster, MAX_NLB_HOSTS } from './nlb-support.ts';

/**
 * A host's new settings for the rule that covers `port`. A null `load` means equal load. Omitted fields are
 * unchanged.
 */
export interface SetNlbHostPort {
  readonly type: 'setNlbHostPort';
  readonly node: string;
  readonly port: number;
  readonly load?: number | null;
  readonly handlingPriority?: number;
}

const MAX_LOAD_WEIGHT = 100;

/** Checks that no other host has this handling priority, as single-host filtering requires (B-14). */
function checkPriorityAvailable(world: World, node: string, port: number, priority: number): CheckResult {
  const nlb = getNlbCluster(world);
  const rule = assertDefined(findRuleForPort(nlb, port));
  const targetHost = findNlbHostByName(world, node);
  const taken = nlb.hosts.some(
    (host) => host !== targetHost && getHostPortSettings(host, rule).handlingPriority === priority,
  );
  return rejectIf(taken, 'nlb.priorityTaken', { priority });
}

/** Sets one host's load weight and handling priority for a port rule (B-13, B-14). */
export const setNlbHostPort: CommandSpec<SetNlbHostPort> = {
  type: 'setNlbHostPort',
  schema: () =>
    z.strictObject({
      node: z.string(),
      port: z.int(),
      load: z.optional(z.nullable(z.int())),
      handlingPriority: z.optional(z.int()),
    }),
  query: (world, { node, port, load, handlingPriority }) =>
    runChecks([
      () => rejectIf(world.nlb === undefined, 'nlb.none'),
      () => checkNlbHostExists(world, node),
      () => checkPortHasRule(world, port),
      () =>
        rejectIf(typeof load === 'number' && (load < 0 || load > MAX_LOAD_WEIGHT), 'nlb.loadRange', {
          most: MAX_LOAD_WEIGHT,
        }),
      () =>
        rejectIf(
          handlingPriority !== undefined && (handlingPriority < 1 || handlingPriority > MAX_NLB_HOSTS),
          'nlb.priorityRange',
        ),
      () =>
        handlingPriority === undefined ? null : checkPriorityAvailable(world, node, port, handlingPriority),
    ]),
  execute(tx, { node, port, load, handlingPriority }) {
    const rule = assertDefined(findRuleForPort(getNlbCluster(tx.world), port));
    const host = assertDefined(findNlbHostByName(tx.world, node));
    const { load: before, ...rest } = getHostPortSettings(host, rule);
    const next = load === undefined ? before : (load ?? undefined);
    const entry: NlbHostPort = {
      ...rest,
      ...(next === undefined ? {} : { load: next }),
      ...(handlingPriority === undefined ? {} : { handlingPriority }),
    };
    updateHostPortSettings(tx, host, [entry]);
  },
};
