import { z } from 'zod';
import type { NlbAffinity, NlbFiltering, NlbPortRule } from '#domain';
import { nlbPlugs } from '#domain/selectors';
import { nameSchema } from './fields.ts';

export const portSchema = z.number().int().min(0).max(65_535);

/** Maps NLB Manager labels to simulator values. Scenarios can use either. */
const affinities = { None: 'none', Single: 'single', 'Class C': 'classC' } as const;
const filterings = {
  'Multiple host': 'multiple',
  'Multiple hosts': 'multiple',
  'Single host': 'single',
  Disabled: 'disabled',
} as const;
const protocols = { TCP: 'tcp', UDP: 'udp', Both: 'both' } as const;

const affinity = z.enum(['none', 'single', 'classC', 'None', 'Single', 'Class C']);
const filtering = z.enum([
  'multiple',
  'single',
  'disabled',
  'Multiple host',
  'Multiple hosts',
  'Single host',
  'Disabled',
]);
export const hostStateSchema = z.enum(['started', 'stopped', 'suspended']);
/** Accepts one value for all hosts, or a map of values by host name. */
const perHost = <T extends z.ZodType>(value: T) => z.union([value, z.record(nameSchema, value)]);

export const nlbModeSchema = z.enum(['unicast', 'multicast', 'igmp']);
export const loadSchema = z.union([z.number().int(), z.literal('equal')]);
const loads = perHost(loadSchema);

const portRule = z.strictObject({
  port: portSchema.optional().describe('A single port.'),
  ports: z
    .union([portSchema, z.string().regex(/^\d{1,5}-\d{1,5}$/)])
    .optional()
    .describe('A port or a port range, such as `443` or `80-443`.'),
  from: portSchema.optional().describe('The first port of a range.'),
  to: portSchema.optional().describe('The last port of a range.'),
  protocol: z
    .enum(['tcp', 'udp', 'both', 'TCP', 'UDP', 'Both'])
    .optional()
    .describe('The protocol. Defaults to TCP if the affinity is `none`, and to both otherwise.'),
  mode: filtering.optional().describe('The filtering mode. Defaults to `multiple`.'),
  filtering: filtering.optional().describe('A synonym for `mode`.'),
  affinity: affinity.optional().describe('The client affinity.'),
  load: loads.optional().describe('One load weight from 0 to 100 for all hosts, or a weight for each host.'),
  loadWeight: loads.optional().describe('A synonym for `load`.'),
  handlingPriority: z
    .record(nameSchema, z.number().int())
    .optional()
    .describe('The handling priority of each host, keyed by host name.'),
});

export const portRulesSchema = z.array(portRule);

const host = z.union([
  nameSchema,
  z.strictObject({
    name: nameSchema.describe('The computer name.'),
    count: z
      .number()
      .int()
      .min(1)
      .max(33)
      .optional()
      .describe('The number of hosts to create. In the name, `{n}` is replaced by 1, 2 and so on.'),
    priority: z
      .number()
      .int()
      .optional()
      .describe("The host priority. Defaults to the host's position in the list."),
    initialState: hostStateSchema.optional().describe('The state after a restart. Defaults to `started`.'),
    state: hostStateSchema.optional().describe('The state at time 0.'),
    retainSuspended: z
      .boolean()
      .optional()
      .describe('Whether a suspended host remains suspended after a restart.'),
    portRules: portRulesSchema
      .optional()
      .describe("This host's own rules, which simulate a configuration mismatch (B-9)."),
  }),
]);

/** The NLB cluster in a scenario's initial state (B-1 to B-34). */
export const nlbSchema = z.strictObject({
  hosts: z
    .array(host)
    .min(1)
    .max(33)
    .describe('The hosts. If their port rules match, they converge before time 0.'),
  portRules: portRulesSchema
    .optional()
    .describe('The port rules. Defaults to the rule of a new cluster (B-15).'),
  affinity: affinity
    .optional()
    .describe('The affinity of rules that do not specify one. Defaults to `single`.'),
  mode: nlbModeSchema.optional().describe('The operation mode. Defaults to `unicast`.'),
  plug: z
    .enum(nlbPlugs)
    .optional()
    .describe(
      'Where the hosts are connected. The default, `switch`, is shared with the other servers. `hub` also sets MaskSourceMAC to 0 (J-3).',
    ),
  staticArp: z
    .boolean()
    .optional()
    .describe('Whether the router has a static ARP entry for the cluster (J-7).'),
  name: nameSchema.optional().describe("The cluster's full Internet name. Defaults to nlb.corp.example."),
  address: nameSchema.optional().describe('The cluster IP address. Defaults to 10.1.0.210.'),
});

export type GivenNlb = z.output<typeof nlbSchema>;
/** A host in object form, as opposed to a bare name. */
type GivenNlbHost = Exclude<GivenNlb['hosts'][number], string>;

/** A port rule as written in a scenario. */
export type GivenPortRule = z.output<typeof portRule>;

const resolveAlias = <T extends string>(value: string, aliases: Readonly<Record<string, T>>): T =>
  aliases[value] ?? (value as T);

/** Returns a rule's first and last port. Defaults to all ports. */
function rangeOf({ port: one, ports, from, to }: GivenPortRule): readonly [number, number] {
  if (typeof ports === 'string') {
    const [first = 0, last = first] = ports.split('-').map(Number);
    return [first, last];
  }
  const single = one ?? ports;
  return [from ?? single ?? 0, to ?? single ?? from ?? 65_535];
}

/**
 * Converts a port rule to the engine's format. Omitted fields match the default port rule (B-15), except that
 * a rule with affinity None defaults to TCP only (B-16).
 */
export function toNlbPortRule(given: GivenPortRule, common: GivenNlb['affinity'] = undefined): NlbPortRule {
  const [first, last] = rangeOf(given);
  const one = resolveAlias<NlbAffinity>(given.affinity ?? common ?? 'single', affinities);
  const protocol = given.protocol ?? (one === 'none' ? 'tcp' : 'both');
  return {
    from: first,
    to: last,
    protocol: resolveAlias(protocol, protocols),
    filtering: resolveAlias<NlbFiltering>(given.mode ?? given.filtering ?? 'multiple', filterings),
    affinity: one,
  };
}

/** Expands host names and templates to full host entries. Priorities default to list order (B-11). */
export function expandNlbHosts({
  hosts,
}: GivenNlb): readonly (GivenNlbHost & { readonly priority: number })[] {
  const all = hosts.flatMap((each): readonly GivenNlbHost[] => {
    if (typeof each === 'string') return [{ name: each }];
    const { count, ...host } = each;
    if (count === undefined) return [host];
    return Array.from({ length: count }, (_, index) => ({
      ...host,
      name: host.name.replaceAll('{n}', String(index + 1)),
    }));
  });
  return all.map((host, index) => ({ ...host, priority: host.priority ?? index + 1 }));
}
