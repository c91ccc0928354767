import {
  type Command,
  type ComputerNode,
  type NlbCluster,
  type NlbHost,
  type NlbMode,
  type NodeId,
  validateCommand,
  type World,
} from '#domain';
import {
  areHostsSeparated,
  findNodeByName,
  findRuleForPort,
  getHostPortSettings,
  getNlbHostState,
  getNlbPhase,
  isNicOperational,
  nicsOf,
  nlbHostActions,
  nlbHostStatus,
  nlbMacAddress,
  nlbPortActions,
  revealsMacAddress,
} from '#domain/selectors';
import { isDottedQuad } from '../network/addresses.ts';
import type { Program, ProgramResponse, PromptOutputItem } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  rawLine,
  tableOutput,
} from '../responses.ts';
import { stripQuotes } from '../tokens.ts';
import {
  type NlbArguments,
  type NlbPortArgument,
  namesNlbCluster,
  parseNlbArguments,
  selectNlbHosts,
} from './nlb-targets.ts';
import { withNoEffectNote } from './switch-table.ts';

/** An `nlb` command whose target has been resolved. */
interface NlbCall {
  readonly world: World;
  readonly nlb: NlbCluster;
  readonly local: ComputerNode;
  readonly args: NlbArguments;
  /** The addressed hosts that respond. */
  readonly hosts: readonly NlbHost[];
}

const hostName = (world: World, { node }: NlbHost): string => world.entities.node[node]?.name ?? '';

const heading = ({ nlb, local }: NlbCall): PromptOutputItem =>
  messageLine('nlb.heading', { nlb: nlb.name, address: nlb.address, node: local.name });

/** Identifies the host above its response, unless the command is local. */
function hostReport(
  { world, args }: NlbCall,
  host: NlbHost,
  line: PromptOutputItem,
): readonly PromptOutputItem[] {
  const label = messageLine('nlb.host', { priority: host.priority, node: hostName(world, host) });
  return args.isLocal ? [line] : [label, line];
}

/** Reports each cluster that this computer can reach. Each side of a partition converges alone (J-16). */
function convergenceLines({ world, nlb, local }: NlbCall): readonly PromptOutputItem[] {
  const listMembersSeenFrom = (from: NodeId) =>
    nlb.hosts
      .filter(({ node }) => nlb.map.includes(node) && !areHostsSeparated(world, nlb, from, node))
      .toSorted((a, b) => a.priority - b.priority);
  return listMembersSeenFrom(local.id).flatMap((host) => {
    const members = listMembersSeenFrom(host.node);
    const hosts = members.map(({ priority }) => priority).join(', ');
    return members[0] === host ? [messageLine('nlb.converged', { hosts, first: host.priority })] : [];
  });
}

/** Lists the state of the named host or of all hosts, and the result of the last convergence (B-22, B-28a). */
function queryOutput(call: NlbCall): readonly PromptOutputItem[] {
  const { world, nlb, args, local } = call;
  const listed = args.host === null ? nlb.hosts : call.hosts;
  const statusOf = (host: NlbHost) =>
    areHostsSeparated(world, nlb, local.id, host.node) ? 'unreachable' : nlbHostStatus(world, nlb, host);
  const results = getNlbPhase(call.world) === 'converging' ? [] : convergenceLines(call);
  return [
    heading(call),
    blankLine,
    tableOutput(
      [
        { header: 'nlb.columnPriority', width: 8, align: 'right' },
        { header: 'nlb.columnHost', width: 15 },
        { header: 'nlb.columnState', width: 12 },
      ],
      listed.map((host) => [String(host.priority), hostName(world, host), statusOf(host)]),
    ),
    ...(results.length === 0 ? [] : [blankLine, ...results]),
  ];
}

/** Lists a host's parameters under their registry names, followed by its port rules (B-13, B-27). */
function parametersOutput(call: NlbCall, host: NlbHost): readonly PromptOutputItem[] {
  const { world, nlb } = call;
  const nic = world.entities.nic[host.nic];
  const rules = host.rules ?? nlb.rules;
  const parameters = {
    ClusterName: nlb.name,
    ClusterIPAddress: nlb.address,
    ClusterNetworkMask: nlb.mask,
    ClusterNetworkAddress: nlbMacAddress(nlb),
    DedicatedIPAddress: nic?.address ?? '',
    DedicatedNetworkMask: nic?.mask ?? '',
    HostPriority: host.priority,
    ClusterModeOnStart: host.initialState,
    OperationMode: nlb.mode,
    MaskSourceMAC: revealsMacAddress(world, host.node) ? 0 : 1,
    NumberOfRules: rules.length,
  };
  return [
    heading(call),
    blankLine,
    ...Object.entries(parameters).map(([name, value]) => rawLine(`${name.padEnd(22)}= ${value}`)),
    blankLine,
    ...rules.map(({ from, to, protocol, filtering, affinity }) =>
      rawLine(`${from}-${to}  ${protocol}  ${filtering}${filtering === 'multiple' ? `  ${affinity}` : ''}`),
    ),
  ];
}

/** Lists the MAC addresses derived from a cluster IP address (B-18, B-27). */
function macAddressOutput(address: string): readonly PromptOutputItem[] {
  const row = (mode: NlbMode) => [mode, nlbMacAddress({ address, mode })];
  return [
    tableOutput(
      [
        { header: 'nlb.columnMode', width: 12 },
        { header: 'nlb.columnAddress', width: 17 },
      ],
      [row('unicast'), row('multicast'), row('igmp')],
    ),
  ];
}

/** Reports a host's state for the port rule that covers `port` (B-27). */
function portState(nlb: NlbCluster, host: NlbHost, port: number): PromptOutputItem {
  const rule = findRuleForPort(nlb, port);
  if (rule === undefined) return messageLine('nlb.noRule', { port });
  const { closed } = getHostPortSettings(host, rule);
  const isDisabled = rule.filtering === 'disabled' || closed === 'disabled';
  const state = isDisabled ? 'disabled' : (closed ?? 'enabled');
  return messageLine(`nlb.port.${state}`, { from: rule.from, to: rule.to });
}

type ControlCommand = Extract<Command, { type: 'controlNlbHost' | 'controlNlbPort' }>;

/** Enabling a port rule does not make a host accept traffic if the host is stopped or the rule blocks it. */
function describeChange({ world, nlb }: NlbCall, host: NlbHost, command: ControlCommand): PromptOutputItem {
  if (command.type === 'controlNlbPort' && command.action === 'enable') {
    const rules = command.port === 'all' ? nlb.rules : [findRuleForPort(nlb, command.port)];
    if (rules.every((rule) => rule?.filtering === 'disabled')) return messageLine('nlb.stillBlocked');
    if (getNlbHostState(world, host) !== 'started') return messageLine('nlb.stillStopped');
  }
  return messageLine(`nlb.did.${command.action}`);
}

/**
 * Sends a command to each host. A host that is already in the requested state says so, and a host that
 * rejects the command does not affect the others.
 */
function control(call: NlbCall, toCommand: (node: string) => ControlCommand): ProgramResponse {
  const results = call.hosts.map((host) => {
    const command = toCommand(hostName(call.world, host));
    const result = validateCommand(call.world, command);
    const isFailure = !result.ok && !['nlb.alreadySo', 'nlb.notSuspended'].includes(result.reason);
    const line: PromptOutputItem = result.ok
      ? describeChange(call, host, command)
      : { kind: 'reason', reason: result.reason, params: result.params };
    return { command, isAccepted: result.ok, isFailure, output: hostReport(call, host, line) };
  });
  const affectsOtherAddresses = call.args.vip !== null && (call.nlb.moreAddresses ?? []).length > 0;
  const hasFailed = results.every(({ isFailure }) => isFailure);
  return commandResponse({
    commands: results.filter(({ isAccepted }) => isAccepted || hasFailed).map(({ command }) => command),
    opening: affectsOtherAddresses ? [messageLine('nlb.allAddresses')] : [],
    getOutput: () => results.flatMap(({ output }) => output),
  });
}

interface NlbVerb {
  readonly takes: NlbPortArgument;
  /** Whether the command can run only on the local host. */
  readonly isLocal?: boolean;
  readonly run: (call: NlbCall) => ProgramResponse;
}

const localVerb = (getOutput: (call: NlbCall, host: NlbHost) => readonly PromptOutputItem[]): NlbVerb => ({
  takes: 'none',
  isLocal: true,
  run: (call) => outputResponse(call.hosts.flatMap((host) => getOutput(call, host))),
});

const verbs = new Map<string, NlbVerb>([
  ['query', { takes: 'none', run: (call) => outputResponse(queryOutput(call)) }],
  ['params', localVerb(parametersOutput)],
  [
    'display',
    localVerb((call, host) => [...parametersOutput(call, host), blankLine, ...queryOutput(call).slice(2)]),
  ],
  ['reload', localVerb(() => [messageLine('nlb.reloaded')])],
  [
    'queryport',
    {
      takes: 'port',
      run: (call) =>
        outputResponse(
          call.hosts.flatMap((host) =>
            hostReport(call, host, portState(call.nlb, host, Number(call.args.port))),
          ),
        ),
    },
  ],
  ...nlbHostActions.map((action): [string, NlbVerb] => [
    action,
    { takes: 'none', run: (call) => control(call, (node) => ({ type: 'controlNlbHost', node, action })) },
  ]),
  ...nlbPortActions.map((action): [string, NlbVerb] => [
    action,
    {
      takes: 'portOrAll',
      run: (call) =>
        control(call, (node) => ({ type: 'controlNlbPort', node, action, port: call.args.port })),
    },
  ]),
]);

/** A remote host responds if its cluster adapter works and the sender is connected to a network (B-28). */
function responds(world: World, cluster: NlbCluster, local: ComputerNode, host: NlbHost): boolean {
  if (host.node === local.id) return true;
  if (areHostsSeparated(world, cluster, local.id, host.node)) return false; // J-16
  const nic = world.entities.nic[host.nic];
  const isConnected = nicsOf(world, local).some((own) => isNicOperational(world, own));
  return isConnected && nic !== undefined && isNicOperational(world, nic);
}

export const completeNlb = (world: World, words: readonly string[]): readonly string[] =>
  words.length === 0
    ? [...verbs.keys(), 'ip2mac']
    : ['all', 'local', 'global', ...(world.nlb === undefined ? [] : [world.nlb.address])];

/** Simulates `nlb` (formerly `wlbs`), which queries and controls NLB hosts (B-22 to B-28). */
export const nlb: Program = ({ world, at, words }) => {
  const [name = '', ...rest] = words.map((one) => stripQuotes(one).toLowerCase());
  const usage = [messageLine('help.nlb')];
  if ([name, ...rest].some((word) => /^[/-](\?|h|help)$/.test(word)) || name === '' || name === 'help')
    return outputResponse(usage);
  const cluster = world.nlb;
  const verb = verbs.get(name);
  const parsed = parseNlbArguments(rest, verb?.takes ?? 'none');
  if (name === 'ip2mac') {
    const typed = parsed?.cluster ?? '';
    const address =
      !isDottedQuad(typed) && cluster !== undefined && namesNlbCluster(cluster, typed)
        ? cluster.address
        : typed;
    if (!isDottedQuad(address) || parsed?.host !== null) return outputResponse(usage, 87);
    return withNoEffectNote(outputResponse(macAddressOutput(address)), parsed.ignored);
  }
  if (verb === undefined || parsed === null) return outputResponse(usage, 87);
  if (verb.isLocal === true && !parsed.isLocal && parsed.cluster === null)
    return outputResponse([messageLine('nlb.onlyLocal', { verb: name.toUpperCase() })], 87);
  const args = { ...parsed, isLocal: parsed.isLocal || verb.isLocal === true };
  const local = findNodeByName(world, at.node);
  const isHost = cluster?.hosts.some(({ node }) => node === local?.id) === true;
  if (cluster === undefined || local === undefined || (!isHost && (args.isLocal || args.cluster === null)))
    return outputResponse([messageLine('nlb.notInstalled')], 1060);
  const unknown = [args.cluster, args.vip].find((word) => word !== null && !namesNlbCluster(cluster, word));
  const hosts = selectNlbHosts(world, cluster, local, args).filter((host) =>
    responds(world, cluster, local, host),
  );
  if (unknown !== undefined || hosts.length === 0)
    return outputResponse(
      [messageLine('nlb.noResponse', { target: unknown ?? args.host ?? cluster.name })],
      53,
    );
  return withNoEffectNote(verb.run({ world, nlb: cluster, local, args, hosts }), args.ignored);
};
