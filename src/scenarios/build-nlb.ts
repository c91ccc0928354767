import type { Command, World } from '#domain';
import {
  defaultPortRule,
  findNlbHostState,
  getNlbPhase,
  isWindowsRunning,
  nlbHostStatus,
} from '#domain/selectors';
import type { LabBuilder } from './lab-builder.ts';
import { getAdapterPortForNetwork, getPublicNetworkName, type LabInventory } from './lab-setup.ts';
import { expandNlbHosts, type GivenNlb, type GivenPortRule, toNlbPortRule } from './nlb-schema.ts';
import { omitUndefined } from './properties.ts';

type GivenHost = ReturnType<typeof expandNlbHosts>[number];
type HostFields = Omit<Extract<Command, { type: 'addNlbHost' }>, 'type'>;

/** The default NLB cluster IP address. */
const clusterAddress = '10.1.0.210';

export function hostFields(plan: LabInventory, host: Omit<GivenHost, 'portRules' | 'state'>): HostFields {
  const { name, priority, initialState = 'started', retainSuspended } = host;
  const adapter = getAdapterPortForNetwork(plan, getPublicNetworkName(plan));
  return { node: name, adapter, priority, initialState, ...omitUndefined({ retainSuspended }) };
}

/**
 * Builds the scenario's NLB cluster. Hosts with the common port rules converge first. Hosts with their own
 * rules are added next (B-9), and then hosts are stopped or suspended as specified.
 */
export function buildNlb(builder: LabBuilder, nlb: GivenNlb): void {
  const rules = (nlb.portRules ?? [{}]).map((rule) => toNlbPortRule(rule, nlb.affinity));
  const hosts = expandNlbHosts(nlb);
  const matchingHosts = hosts.filter(({ portRules }) => portRules === undefined);
  const [first, ...others] = [...matchingHosts, ...hosts.filter((host) => !matchingHosts.includes(host))];
  if (first === undefined) return;
  builder.submitWhenAllowed({
    type: 'createNlbCluster',
    name: nlb.name ?? 'nlb.corp.example',
    address: nlb.address ?? clusterAddress,
    mask: '255.255.0.0',
    mode: nlb.mode ?? 'unicast',
    rules: nlb.portRules === undefined && nlb.affinity === undefined ? [defaultPortRule] : rules,
    ...hostFields(builder.plan, first),
  });
  const usesCommonRules = (host: GivenHost): boolean => matchingHosts.includes(host);
  for (const host of others.filter(usesCommonRules))
    builder.submitWhenAllowed({ type: 'addNlbHost', ...hostFields(builder.plan, host) });
  for (const [index, rule] of (nlb.portRules ?? []).entries())
    for (const command of hostPortCommands(hosts, rule, rules[index]?.from ?? 0))
      builder.submitWhenAllowed(command);
  waitForConvergence(builder);
  for (const host of others.filter((each) => !usesCommonRules(each)))
    builder.submitWhenAllowed({ type: 'addNlbHost', ...hostFields(builder.plan, host) });
  for (const { name, portRules } of hosts)
    if (portRules !== undefined)
      builder.submitWhenAllowed({
        type: 'setNlbPortRules',
        node: name,
        rules: portRules.map((rule) => toNlbPortRule(rule, nlb.affinity)),
      });
  if (nlb.plug === 'hub')
    for (const command of maskCommands(builder.world, false)) builder.submitWhenAllowed(command);
  if (nlb.staticArp === true) builder.submitWhenAllowed({ type: 'changeRouterArp', action: 'addStaticArp' });
  for (const host of hosts) setState(builder, host);
  if (matchingHosts.length === hosts.length) waitForConvergence(builder);
}

/** Returns the commands that set each host's load weight and handling priority for a port rule. */
function hostPortCommands(
  hosts: readonly GivenHost[],
  { loadWeight, load = loadWeight, handlingPriority }: GivenPortRule,
  port: number,
): readonly Command[] {
  return hosts.flatMap(({ name }): readonly Command[] => {
    const weight = typeof load === 'object' ? load[name] : load;
    const priority = handlingPriority?.[name];
    if (weight === undefined && priority === undefined) return [];
    const fields = omitUndefined({ load: weight === 'equal' ? null : weight, handlingPriority: priority });
    return [{ type: 'setNlbHostPort', node: name, port, ...fields }];
  });
}

/** In a scenario, `hub` stands for the whole remedy, which includes setting `MaskSourceMAC` to 0 (J-3). */
export function maskCommands(world: World, isMasked: boolean): readonly Command[] {
  return (world.nlb?.hosts ?? [])
    .filter(({ node }) => isWindowsRunning(world, node))
    .map(({ node }) => ({
      type: 'setRegistryValue',
      node: world.entities.node[node]?.name ?? node,
      key: 'SYSTEM\\CurrentControlSet\\Services\\WLBS\\Parameters',
      name: 'MaskSourceMAC',
      valueType: 'REG_DWORD',
      data: isMasked ? '1' : '0',
    }));
}

function setState(builder: LabBuilder, { name, state }: GivenHost): void {
  const now = findNlbHostState(builder.world, name);
  if (state === undefined || state === now) return;
  const action = { started: 'start', stopped: 'stop', suspended: 'suspend' } as const;
  builder.submitWhenAllowed({ type: 'controlNlbHost', node: name, action: action[state] });
}

function waitForConvergence(builder: LabBuilder): void {
  builder.waitUntil('the hosts have converged', () => {
    const { nlb } = builder.world;
    return (
      nlb !== undefined &&
      getNlbPhase(builder.world) === 'converged' &&
      nlb.hosts.every((host) => isSettled(builder.world, nlb, host))
    );
  });
}

type Nlb = NonNullable<World['nlb']>;

function isSettled(world: World, nlb: Nlb, host: Nlb['hosts'][number]): boolean {
  return nlbHostStatus(world, nlb, host) !== 'converging';
}
