import type { Command, CommandOf, CommandType, World } from '#domain';
import { CUMULATIVE_UPDATE_ID, getGenerationRules, isWindowsRunning, rows } from '#domain/selectors';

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
};

/** Returns the line that issues a command, or null if there is none or the servers have no PowerShell. */
export function findPowerShellStep(world: World, command: Command): PowerShellStep | null {
  const format = formatters[command.type] as Formatter<CommandType> | undefined;
  const line = format?.(command);
  if (!line || getGenerationRules(world).shell !== 'powershell') return null;
  const node =
    'node' in command
      ? command.node
      : rows(world, 'node').find(({ id }) => isWindowsRunning(world, id))?.name;
  return node ? { node, line } : null;
}
