import type { CommandOf, NlbCluster, NlbHost, NlbPortAction, NlbPortRule } from '#domain';
import { getHostPortSettings } from '#domain/selectors';

/** The per-host settings of a port rule (B-13, B-14). */
export interface HostRuleSettings {
  /** The load weight, or null for Equal. */
  readonly load: number | null;
  readonly handlingPriority: number;
}

/** A port rule as displayed in Host Properties. */
export interface HostRule {
  readonly id: string;
  readonly rule: NlbPortRule;
  readonly share: HostRuleSettings;
  readonly ports: 'enabled' | 'disabled' | 'draining';
}

/** Lists a host's port rules with its own settings. The handling priority defaults to the host priority. */
export function listHostPortRules(nlb: NlbCluster, host: NlbHost): readonly HostRule[] {
  return (host.rules ?? nlb.rules).map((rule) => {
    const {
      load = null,
      handlingPriority = host.priority,
      closed = 'enabled',
    } = getHostPortSettings(host, rule);
    return { id: String(rule.from), rule, share: { load, handlingPriority }, ports: closed };
  });
}

/** A port rule and whether it is enabled, disabled or draining. The state is `mixed` if hosts differ. */
export interface PortRuleStatusRow {
  readonly id: string;
  readonly rule: NlbPortRule;
  readonly ports: HostRule['ports'] | 'mixed';
}

/** Lists the port rules that all the given hosts have in common, with their combined state (B-26). */
export function listCommonPortRules(
  nlb: NlbCluster,
  hosts: readonly NlbHost[],
): readonly PortRuleStatusRow[] {
  const [first = [], ...others] = hosts.map((host) => listHostPortRules(nlb, host));
  return first.flatMap(({ id, rule, ports }): readonly PortRuleStatusRow[] => {
    const same = others.map((rules) => rules.find((other) => other.id === id));
    if (same.includes(undefined)) return [];
    return [{ id, rule, ports: same.every((other) => other?.ports === ports) ? ports : 'mixed' }];
  });
}

/** Builds the command that applies changed host settings to a rule, or returns null if nothing changed. */
export function buildHostRuleCommand(
  node: string,
  { rule, share }: HostRule,
  { load, handlingPriority }: HostRuleSettings,
): CommandOf<'setNlbHostPort'> | null {
  const isLoad = load !== share.load;
  const isPriority = handlingPriority !== share.handlingPriority;
  if (!isLoad && !isPriority) return null;
  return {
    type: 'setNlbHostPort',
    node,
    port: rule.from,
    ...(isLoad ? { load } : {}),
    ...(isPriority ? { handlingPriority } : {}),
  };
}

export type RuleReadOnlyReason = 'ownRules' | 'ruleDisabled' | 'udpRule';

/**
 * Returns why a rule's host settings are read-only, or null. The rule may be disabled or UDP-only (only TCP
 * is simulated), or the host's rules may differ from the cluster's (B-9).
 */
export function getRuleReadOnlyReason(host: NlbHost, { rule }: HostRule): RuleReadOnlyReason | null {
  if (host.rules !== undefined) return 'ownRules';
  if (rule.filtering === 'disabled') return 'ruleDisabled';
  return rule.protocol === 'udp' ? 'udpRule' : null;
}

/** Builds the command that enables, disables or drains a rule, or all rules if `chosen` is null (B-26). */
export function buildControlPortsCommand(
  node: string,
  action: NlbPortAction,
  chosen: Pick<HostRule, 'rule'> | null,
): CommandOf<'controlNlbPort'> {
  return { type: 'controlNlbPort', node, action, port: chosen === null ? 'all' : chosen.rule.from };
}
