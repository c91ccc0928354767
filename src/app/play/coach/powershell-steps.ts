import type { Command, CommandOf, CommandType, World } from '#domain';
import { CUMULATIVE_UPDATE_ID, getGenerationRules } from '#domain/selectors';
import { findAdminNode, findOwnNode } from './command-targets.ts';
import { listPromptLines } from './prompt-steps.ts';

/** A line to type, and the server on which to type it. */
export interface PowerShellStep {
  readonly node: string;
  readonly line: string;
}

type Formatter<T extends CommandType> = (command: CommandOf<T>) => string | undefined;

const quote = (name: string): string => (/^[\w-]+$/.test(name) ? name : `"${name}"`);
const formatList = (names: readonly string[] = []): string => names.map(quote).join(',');

/** Formats an optional parameter or switch, with its leading space. */
const optional = (name: string, value: string | boolean | undefined): string =>
  value ? ` -${name}${value === true ? '' : ` ${value}`}` : '';

function formatWitness({ witness }: CommandOf<'setWitness'>): string {
  if (witness.kind === 'none') return '-NoWitness';
  if (witness.kind === 'disk') return `-DiskWitness ${quote(witness.resource)}`;
  if (witness.kind === 'share') return `-FileShareWitness ${witness.path}`;
  return `-CloudWitness -AccountName ${witness.account} -AccessKey ${witness.accessKey}`;
}

const failbackNames = { immediate: 'Immediate', policy: 'Policy' };

const startSwitches = { forceQuorum: ' -ForceQuorum', preventQuorum: ' -PreventQuorum' };

/** Formats an assignment to each property that has a value. */
const assign = (
  object: string,
  properties: Readonly<Record<string, number | undefined>>,
): readonly string[] =>
  Object.entries(properties).flatMap(([name, value]) =>
    value === undefined ? [] : `(${object}).${name} = ${value}`,
  );

const formatGroupProperties: Formatter<'setGroupProperties'> = (command) => {
  const { group, preferredOwners = [], failoverThreshold, failoverPeriodHours } = command;
  const owners = `Set-ClusterOwnerNode -Group ${quote(group)} -Owners ${formatList(preferredOwners)}`;
  return [
    ...(preferredOwners.length === 0 ? [] : [owners]),
    ...assign(`Get-ClusterGroup ${quote(group)}`, {
      FailoverThreshold: failoverThreshold,
      FailoverPeriod: failoverPeriodHours,
    }),
  ].join('; ');
};

const formatters: { readonly [T in CommandType]?: Formatter<T> } = {
  validateCluster: ({ nodes, include, ignore }) =>
    `Test-Cluster -Node ${formatList(nodes)}${optional('Include', formatList(include))}${optional('Ignore', formatList(ignore))}`,
  createFailoverCluster: ({ cluster, nodes, address, noStorage }) =>
    `New-Cluster -Name ${cluster} -Node ${formatList(nodes)} -StaticAddress ${address}${optional('NoStorage', noStorage)}`,
  addFileServerRole: ({ group, disks, address }) =>
    `Add-ClusterFileServerRole -Name ${group} -Storage ${formatList(disks)} -StaticAddress ${address}`,
  moveGroup: ({ group, to }) => `Move-ClusterGroup ${quote(group)}${optional('Node', to)}`,
  onlineResource: ({ resource }) => `Start-ClusterResource ${quote(resource)}`,
  setResourceProperties: ({ resource, possibleOwners }) =>
    possibleOwners &&
    `Set-ClusterOwnerNode -Resource ${quote(resource)} -Owners ${formatList(possibleOwners)}`,
  setWitness: (command) => `Set-ClusterQuorum ${formatWitness(command)}`,
  drainNode: ({ node, to, force }) =>
    `Suspend-ClusterNode ${node} -Drain -Wait${optional('TargetNode', to)}${optional('ForceDrain', force)}`,
  installUpdate: () => `wusa C:\\Updates\\${CUMULATIVE_UPDATE_ID}.msu /quiet /norestart`,
  restartComputer: ({ node }) => `Restart-Computer ${node} -Force`,
  resumeClusterNode: ({ node, failback }) =>
    `Resume-ClusterNode ${node}${optional('Failback', failback && failbackNames[failback])}`,
  onlineGroup: ({ group }) => `Start-ClusterGroup ${quote(group)}`,
  offlineGroup: ({ group }) => `Stop-ClusterGroup ${quote(group)}`,
  setGroupProperties: formatGroupProperties,
  addNode: ({ node }) => `Add-ClusterNode ${node}`,
  startClusterNode: ({ node, mode, clearQuarantine }) =>
    `Start-ClusterNode ${node}${mode === undefined ? '' : startSwitches[mode]}${optional('ClearQuarantine', clearQuarantine)}`,
  stopClusterNode: ({ node }) => `Stop-ClusterNode ${node}`,
  setNodeWeight: ({ node, weight }) => `(Get-ClusterNode ${node}).NodeWeight = ${weight}`,
  setMembershipSettings: (command) =>
    assign('Get-Cluster', {
      SameSubnetThreshold: command.sameSubnetThreshold,
      QuarantineThreshold: command.quarantineThreshold,
      QuarantineDuration: command.quarantineDurationSeconds,
    }).join('; '),
};

/** These commands have no cmdlet, but PowerShell runs the same programs as the command prompt. */
const programCommands: readonly CommandType[] = [
  'configureConnection',
  'setConnectionEnabled',
  'synchronizeClock',
  'addDnsRecord',
  'deleteDnsRecord',
  'refreshGroupPolicy',
];

/** These commands name a node, but need a connection to the cluster, which that node may lack. */
const clusterCommands: readonly CommandType[] = ['addNode', 'setNodeWeight', 'resumeClusterNode'];

/** Returns the line that issues a command, or null if there is none or the servers have no PowerShell. */
export function findPowerShellStep(world: World, command: Command): PowerShellStep | null {
  if (getGenerationRules(world).shell !== 'powershell') return null;
  const format = formatters[command.type] as Formatter<CommandType> | undefined;
  const line = programCommands.includes(command.type)
    ? listPromptLines(world, command).join('; ')
    : format?.(command);
  const own = findOwnNode(world, command);
  const node = clusterCommands.includes(command.type) ? findAdminNode(world, own) : own;
  return line && node ? { node, line } : null;
}
