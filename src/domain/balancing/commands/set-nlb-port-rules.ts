import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { runningNode } from '../../windows/commands/computer-checks.ts';
import { converge } from '../convergence.ts';
import { nlbHostNamed } from '../hosts.ts';
import type { NlbHost, NlbPortRule } from '../world.ts';
import { goodPortRules, knownHost, portRules, theNlb } from './nlb-support.ts';

/** Applies to all hosts, or only to `node` if it is specified (B-9). */
export interface SetNlbPortRules {
  readonly type: 'setNlbPortRules';
  readonly rules: NlbPortRule[];
  readonly node?: string;
}

const sameRules = (a: readonly NlbPortRule[], b: readonly NlbPortRule[]): boolean =>
  a.length === b.length && a.every((rule) => b.some((other) => isSame(rule, other)));

function isSame(a: NlbPortRule, b: NlbPortRule): boolean {
  return (
    a.from === b.from &&
    a.to === b.to &&
    a.protocol === b.protocol &&
    a.filtering === b.filtering &&
    a.affinity === b.affinity
  );
}

/** Returns the host without its rule overrides and without settings for rules that no longer exist. */
function withClusterRules({ rules: _own, ports, ...host }: NlbHost, rules: readonly NlbPortRule[]): NlbHost {
  const kept = (ports ?? []).filter(({ from }) => rules.some((rule) => rule.from === from));
  return kept.length === 0 ? host : { ...host, ports: kept };
}

/**
 * Sets the port rules on all hosts (B-20) and starts convergence (B-8).
 *
 * Rules edited in a host's connection properties apply only to that host, which cannot converge until its
 * rules match the cluster's again (B-9).
 */
export const setNlbPortRules: CommandSpec<SetNlbPortRules> = {
  type: 'setNlbPortRules',
  schema: () => z.strictObject({ rules: portRules, node: z.optional(z.string()) }),
  place: 'Network Load Balancing Manager ▸ cluster ▸ Cluster Properties ▸ Port Rules',
  query: (world, { rules, node }) =>
    judge([
      () => refuseIf(world.nlb === undefined, 'nlb.none'),
      () => (node === undefined ? null : (knownHost(world, node) ?? runningNode(world, node))),
      () => goodPortRules(rules),
    ]),
  execute(tx, { rules, node }) {
    const nlb = theNlb(tx.world);
    const changed = node === undefined ? undefined : nlbHostNamed(tx.world, node);
    const isOwn = !sameRules(rules, nlb.rules);
    const hosts = nlb.hosts.map((host): NlbHost => {
      if (changed === undefined) return withClusterRules(host, rules);
      if (host !== changed) return host;
      return isOwn ? { ...host, rules } : withClusterRules(host, nlb.rules);
    });
    tx.setNlb({ ...nlb, hosts, ...(changed === undefined ? { rules } : {}) });
    converge(tx);
  },
};
