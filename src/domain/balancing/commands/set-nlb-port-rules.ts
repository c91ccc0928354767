import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { checkNodeRunning } from '../../windows/commands/computer-checks.ts';
import { startConvergence } from '../convergence.ts';
import { findNlbHostByName } from '../hosts.ts';
import type { NlbHost, NlbPortRule } from '../world.ts';
import { checkNlbHostExists, checkPortRules, getNlbCluster, portRulesSchema } from './nlb-support.ts';

/** Replaces the port rules on all hosts, or only on `node` if it is specified (B-9). */
export interface SetNlbPortRules {
  readonly type: 'setNlbPortRules';
  readonly rules: NlbPortRule[];
  readonly node?: string;
}

const sameRules = (a: readonly NlbPortRule[], b: readonly NlbPortRule[]): boolean =>
  a.length === b.length && a.every((rule) => b.some((other) => isSameRule(rule, other)));

function isSameRule(a: NlbPortRule, b: NlbPortRule): boolean {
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
  const remaining = (ports ?? []).filter(({ from }) => rules.some((rule) => rule.from === from));
  return remaining.length === 0 ? host : { ...host, ports: remaining };
}

/**
 * Sets the port rules on all hosts (B-20) and starts convergence (B-8).
 *
 * Rules edited in a host's connection properties apply only to that host, which cannot converge until its
 * rules match the cluster's again (B-9).
 */
export const setNlbPortRules: CommandSpec<SetNlbPortRules> = {
  type: 'setNlbPortRules',
  schema: () => z.strictObject({ rules: portRulesSchema, node: z.optional(z.string()) }),
  query: (world, { rules, node }) =>
    runChecks([
      () => rejectIf(world.nlb === undefined, 'nlb.none'),
      () => (node === undefined ? null : (checkNlbHostExists(world, node) ?? checkNodeRunning(world, node))),
      () => checkPortRules(rules),
    ]),
  execute(tx, { rules, node }) {
    const nlb = getNlbCluster(tx.world);
    const changed = node === undefined ? undefined : findNlbHostByName(tx.world, node);
    const differsFromCluster = !sameRules(rules, nlb.rules);
    const hosts = nlb.hosts.map((host): NlbHost => {
      if (changed === undefined) return withClusterRules(host, rules);
      if (host !== changed) return host;
      return differsFromCluster ? { ...host, rules } : withClusterRules(host, nlb.rules);
    });
    tx.setNlb({ ...nlb, hosts, ...(changed === undefined ? { rules } : {}) });
    startConvergence(tx);
  },
};
