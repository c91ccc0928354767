import {
  type Command,
  type ComputerNode,
  findNodeByName,
  findRuleForTcpPort,
  getHostPortSettings,
  isNicOperational,
  type NlbCluster,
  type NlbHost,
  type NlbMode,
  nicsOf,
  nlbHostActions,
  nlbHostStatus,
  nlbPortActions,
  validateCommand,
  type World,
} from '#domain';
import { nlbMacAddress } from '#domain/selectors';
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
  findDefaultHost,
  type NlbArguments,
  type NlbPortArgument,
  namesNlbCluster,
  parseNlbArguments,
  selectNlbHosts,
} from './nlb-targets.ts';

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

/** Lists the state of the named host or of all hosts, and the result of the last convergence (B-22, B-28a). */
function queryOutput(call: NlbCall): readonly PromptOutputItem[] {
  const { world, nlb, args } = call;
  const listed = args.host === null ? nlb.hosts : call.hosts;
  const members = nlb.hosts.filter(({ node }) => nlb.map.includes(node)).map(({ priority }) => priority);
  const first = findDefaultHost(nlb)?.priority;
  const hosts = members.toSorted((a, b) => a - b).join(', ');
  return [
    heading(call),
    blankLine,
    tableOutput(
      [
        { header: 'nlb.columnPriority', width: 8, align: 'right' },
        { header: 'nlb.columnHost', width: 15 },
        { header: 'nlb.columnState', width: 12 },
      ],
      listed.map((host) => [String(host.priority), hostName(world, host), nlbHostStatus(world, nlb, host)]),
    ),
    ...(first === undefined || nlb.phase === 'converging'
      ? []
      : [blankLine, messageLine('nlb.converged', { hosts, first })]),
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
    DedicatedIPAddress: nic?.address ?? '',
    DedicatedNetworkMask: nic?.mask ?? '',
    HostPriority: host.priority,
    ClusterModeOnStart: host.initialState,
    OperationMode: nlb.mode,
    NumberOfRules: rules.length,
  };
  return [
    heading(call),
    blankLine,
    ...Object.entries(parameters).map(([name, value]) => rawLine(`${name.padEnd(21)}= ${value}`)),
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
  const rule = findRuleForTcpPort(nlb, port);
  if (rule === undefined) return messageLine('nlb.noRule', { port });
  const { closed } = getHostPortSettings(host, rule);
  const isDisabled = rule.filtering === 'disabled' || closed === 'disabled';
  const state = isDisabled ? 'disabled' : (closed ?? 'enabled');
  return messageLine(`nlb.port.${state}`, { from: rule.from, to: rule.to });
}

type ControlCommand = Extract<Command, { type: 'controlNlbHost' | 'controlNlbPort' }>;

/**
 * Sends a command to each host. A host that is already in the requested state says so, and a host that
 * rejects the command does not affect the others.
 */
function control(call: NlbCall, toCommand: (node: string) => ControlCommand): ProgramResponse {
  const results = call.hosts.map((host) => {
    const command = toCommand(hostName(call.world, host));
    const verdict = validateCommand(call.world, command);
    const isFailure = !verdict.ok && !['nlb.alreadySo', 'nlb.notSuspended'].includes(verdict.reason);
    const line: PromptOutputItem = verdict.ok
      ? messageLine(`nlb.did.${command.action}`)
      : { kind: 'reason', reason: verdict.reason, params: verdict.params };
    return { command, isAccepted: verdict.ok, isFailure, output: hostReport(call, host, line) };
  });
  const hasFailed = results.every(({ isFailure }) => isFailure);
  return commandResponse({
    commands: results.filter(({ isAccepted }) => isAccepted || hasFailed).map(({ command }) => command),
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
function responds(world: World, local: ComputerNode, host: NlbHost): boolean {
  if (host.node === local.id) return true;
  const nic = world.entities.nic[host.nic];
  const isConnected = nicsOf(world, local).some((own) => isNicOperational(world, own));
  return isConnected && nic !== undefined && isNicOperational(world, nic);
}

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
    return isDottedQuad(address) ? outputResponse(macAddressOutput(address)) : outputResponse(usage, 87);
  }
  if (verb === undefined || parsed === null) return outputResponse(usage, 87);
  const args = { ...parsed, isLocal: parsed.isLocal || verb.isLocal === true };
  const local = findNodeByName(world, at.node);
  const isHost = cluster?.hosts.some(({ node }) => node === local?.id) === true;
  if (cluster === undefined || local === undefined || (!isHost && (args.isLocal || args.cluster === null)))
    return outputResponse([messageLine('nlb.notInstalled')], 1060);
  const unknown = [args.cluster, args.vip].find((word) => word !== null && !namesNlbCluster(cluster, word));
  const hosts = selectNlbHosts(world, cluster, local, args).filter((host) => responds(world, local, host));
  if (unknown !== undefined || hosts.length === 0)
    return outputResponse(
      [messageLine('nlb.noResponse', { target: unknown ?? args.host ?? cluster.name })],
      53,
    );
  return verb.run({ world, nlb: cluster, local, args, hosts });
};
