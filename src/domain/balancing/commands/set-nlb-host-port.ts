import { z } from 'zod/mini';
import { judge, must, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { World } from '../../core/world.ts';
import { changeHostPort } from '../convergence.ts';
import { hostPort, nlbHostNamed, ruleForPort } from '../hosts.ts';
import type { NlbHostPort } from '../world.ts';
import { coveredPort, knownHost, mostNlbHosts, theNlb } from './nlb-support.ts';

/** Applies to the rule that covers `port`. A null `load` means equal load. Omitted fields are unchanged. */
export interface SetNlbHostPort {
  readonly type: 'setNlbHostPort';
  readonly node: string;
  readonly port: number;
  readonly load?: number | null;
  readonly handlingPriority?: number;
}

const mostLoad = 100;

/** Checks that no other host has this handling priority, as single-host filtering requires (B-14). */
function freePriority(world: World, node: string, port: number, wanted: number): Refusal {
  const nlb = theNlb(world);
  const rule = must(ruleForPort(nlb, port));
  const own = nlbHostNamed(world, node);
  const taken = nlb.hosts.some((host) => host !== own && hostPort(host, rule).handlingPriority === wanted);
  return refuseIf(taken, 'nlb.priorityTaken', { priority: wanted });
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
  place: 'Network Load Balancing Manager ▸ host ▸ Host Properties ▸ Port Rules',
  query: (world, { node, port, load, handlingPriority }) =>
    judge([
      () => refuseIf(world.nlb === undefined, 'nlb.none'),
      () => knownHost(world, node),
      () => coveredPort(world, port),
      () =>
        refuseIf(typeof load === 'number' && (load < 0 || load > mostLoad), 'nlb.loadRange', {
          most: mostLoad,
        }),
      () =>
        refuseIf(
          handlingPriority !== undefined && (handlingPriority < 1 || handlingPriority > mostNlbHosts),
          'nlb.priorityRange',
        ),
      () => (handlingPriority === undefined ? null : freePriority(world, node, port, handlingPriority)),
    ]),
  execute(tx, { node, port, load, handlingPriority }) {
    const rule = must(ruleForPort(theNlb(tx.world), port));
    const host = must(nlbHostNamed(tx.world, node));
    const { load: before, ...rest } = hostPort(host, rule);
    const next = load === undefined ? before : (load ?? undefined);
    const entry: NlbHostPort = {
      ...rest,
      ...(next === undefined ? {} : { load: next }),
      ...(handlingPriority === undefined ? {} : { handlingPriority }),
    };
    changeHostPort(tx, host, [entry]);
  },
};
