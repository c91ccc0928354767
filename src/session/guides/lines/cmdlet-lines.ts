// The lines for a current cluster that have no common form with cluster.exe.
import type { CommandOf, World } from '#domain';
import { CUMULATIVE_UPDATE_ID, listStoredProperties, sameName } from '#domain/selectors';
import { getMembershipProperties } from '../failover-guides.ts';
import { ifChanged } from './cluster-tool.ts';
import { assign, formatValue, select } from './cmdlets.ts';
import { join, type Line, type Lines, type LineTable } from './line.ts';
import { cmdlet, literal } from './quoting.ts';
import { selectNode } from './select-node.ts';

function formatWitness({ witness }: CommandOf<'setWitness'>): Line {
  if (witness.kind === 'none') return '-NoWitness';
  if (witness.kind === 'disk') return cmdlet`-DiskWitness ${literal(witness.resource)}`;
  if (witness.kind === 'share') return cmdlet`-FileShareWitness ${witness.path}`;
  return cmdlet`-CloudWitness -AccountName ${witness.account} -AccessKey ${witness.accessKey}`;
}

/** The parameters that every Network Name resource has. */
const NAME_PARAMETERS = /^(HostRecordTTL|RegisterAllProvidersIP|PublishPTRRecords)$/;

function storeProperties({ object, properties }: CommandOf<'storeProperties'>, world: World): Lines {
  return properties.flatMap(({ scope, name, value }) => {
    if (scope === 'common') return assign(object, [[name, value]]);
    const set = join([select(object), cmdlet`| Set-ClusterParameter -Name ${name}`]);
    if (value === null) return [join([set, '-Delete'])];
    const exists =
      NAME_PARAMETERS.test(name) ||
      listStoredProperties(world, object).some((one) => one.scope === scope && sameName(one.name, name));
    return [join([set, '-Value', formatValue(value), !exists && '-Create'])];
  });
}

const failbackNames = { immediate: 'Immediate', policy: 'Policy' };

export const cmdletLines: LineTable = {
  validateCluster: ({ nodes, include = [], ignore = [] }) => [
    join([
      cmdlet`Test-Cluster -Node ${nodes}`,
      include.length > 0 && cmdlet`-Include ${include}`,
      ignore.length > 0 && cmdlet`-Ignore ${ignore}`,
    ]),
  ],
  createFailoverCluster: ({ cluster, nodes, address, noStorage }) => [
    join([
      cmdlet`New-Cluster -Name ${cluster} -Node ${nodes} -StaticAddress ${address}`,
      noStorage === true && '-NoStorage',
    ]),
  ],
  stopCluster: () => ['Stop-Cluster -Force'],
  setWitness: (command) => [join(['Set-ClusterQuorum', formatWitness(command)])],
  setMembershipSettings: (command) =>
    assign(
      { kind: 'cluster' },
      Object.entries(getMembershipProperties(command)).flatMap(([name, value]) => ifChanged(name, value)),
    ),
  storeProperties,

  addNode: ({ node }) => [cmdlet`Add-ClusterNode ${node} -NoStorage`],
  evictNode: ({ node }) => [cmdlet`Remove-ClusterNode ${node} -Force`],
  cleanUpNode: ({ node }) => [cmdlet`Clear-ClusterNode ${node} -Force`],
  startClusterNode: ({ node, mode, clearQuarantine }) => [
    join([
      cmdlet`Start-ClusterNode ${node}`,
      mode !== undefined && (mode === 'forceQuorum' ? '-ForceQuorum' : '-PreventQuorum'),
      clearQuarantine === true && '-ClearQuarantine',
    ]),
  ],
  stopClusterNode: ({ node }) => [cmdlet`Stop-ClusterNode ${node}`],
  startClusterService: ({ switches = '' }) => [switches === '' ? 'Start-Service ClusSvc' : null],
  stopClusterService: () => ['Stop-Service ClusSvc'],
  pauseNode: ({ node }) => [cmdlet`Suspend-ClusterNode ${node}`],
  resumeNode: ({ node }) => [cmdlet`Resume-ClusterNode ${node}`],
  drainNode: ({ node, to, force }) => [
    join([
      cmdlet`Suspend-ClusterNode ${node} -Drain -Wait`,
      Boolean(to) && cmdlet`-TargetNode ${to}`,
      force === true && '-ForceDrain',
    ]),
  ],
  resumeClusterNode: ({ node, failback }) => [
    join([
      cmdlet`Resume-ClusterNode ${node}`,
      failback !== undefined && `-Failback ${failbackNames[failback]}`,
    ]),
  ],
  setNodeWeight: ({ node, weight }) => assign({ kind: 'node', name: node }, [['NodeWeight', weight]]),
  // PowerShell waits for a program with a window only if its output is piped.
  installUpdate: ({ restart }) => [
    join([
      `wusa C:\\Updates\\${CUMULATIVE_UPDATE_ID}.msu /quiet`,
      restart !== true && '/norestart',
      '| Out-Host',
    ]),
  ],
  restartComputer: (command, world) => [
    join([
      cmdlet`Restart-Computer ${command.node} -Force`,
      selectNode(world, command) !== command.node && '-Wait',
    ]),
  ],
  shutDownComputer: ({ node }) => [cmdlet`Stop-Computer ${node} -Force`],

  addFileServerRole: ({ group, disks, address }) => [
    cmdlet`Add-ClusterFileServerRole -Name ${group} -Storage ${disks.map(literal)} -StaticAddress ${address}`,
  ],
  deleteGroup: ({ group }) => [cmdlet`Remove-ClusterGroup ${literal(group)} -Force`],
  onlineGroup: ({ group }) => [cmdlet`Start-ClusterGroup ${literal(group)}`],
  offlineGroup: ({ group }) => [cmdlet`Stop-ClusterGroup ${literal(group)}`],
  moveGroup: ({ group, to }) => [
    join([cmdlet`Move-ClusterGroup ${literal(group)}`, to !== '' && cmdlet`-Node ${to}`]),
  ],
  onlineResource: ({ resource }) => [cmdlet`Start-ClusterResource ${literal(resource)}`],
  offlineResource: ({ resource }) => [cmdlet`Stop-ClusterResource ${literal(resource)}`],
  failResource: ({ resource }) => [cmdlet`Test-ClusterResourceFailure ${literal(resource)}`],
  changeResourceGroup: ({ resource, group }) => [
    cmdlet`Move-ClusterResource ${literal(resource)} -Group ${literal(group)}`,
  ],
  removeRegistryCheckpoint: ({ resource, key }) => [
    cmdlet`Remove-ClusterCheckpoint ${literal(resource)} -CheckpointName ${literal(key)} -RegistryCheckpoint -Force`,
  ],
  createResourceType: ({ resourceType: name, dll, looksAliveMs, isAliveMs }) => [
    cmdlet`Add-ClusterResourceType ${name} -Dll ${dll}`,
    ...assign({ kind: 'resourceType', name }, [
      ...ifChanged('LooksAlivePollInterval', looksAliveMs),
      ...ifChanged('IsAlivePollInterval', isAliveMs),
    ]),
  ],
  deleteResourceType: ({ resourceType }) => [cmdlet`Remove-ClusterResourceType ${literal(resourceType)}`],
};
