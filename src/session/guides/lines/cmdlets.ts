// The syntax of the FailoverClusters module.
import type { ClusterObjectRef } from '#domain/selectors';
import type { Assignment, ClusterTool } from './cluster-tool.ts';
import { join, type Line, type Lines } from './line.ts';
import { cmdlet, literal, quoteForPowerShell } from './quoting.ts';

const nouns = {
  node: 'Node',
  group: 'Group',
  resource: 'Resource',
  resourceType: 'ResourceType',
  network: 'Network',
};

export function select(object: ClusterObjectRef): Line {
  if (object.kind === 'cluster') return 'Get-Cluster';
  return object.kind === 'netInterface'
    ? cmdlet`Get-ClusterNetworkInterface -Node ${object.node} -Network ${literal(object.network)}`
    : cmdlet`Get-Cluster${nouns[object.kind]} ${literal(object.name)}`;
}

/** A cmdlet cannot restore a default, and a list needs a .NET collection. */
export function formatValue(value: Assignment[1]): Line {
  if (typeof value === 'number') return String(value);
  return typeof value === 'string' ? quoteForPowerShell(value) : null;
}

export const assign = (object: ClusterObjectRef, assignments: readonly Assignment[]): Lines =>
  assignments.map(([name, value]) => join(['(', select(object), `).${name} = `, formatValue(value)], ''));

/** The parameters that have changed since Windows Server 2003, each with the names that replace it. */
const currentNames = new Map([
  ['Drive', ['DiskPath']],
  ['Name', ['Name', 'DnsName']],
  ['RequireDNS', [null]],
  ['RequireKerberos', [null]],
  ['InteractWithDesktop', [null]],
]);

function setPrivate(name: string, assignments: readonly Assignment[]): Lines {
  const entries = assignments.flatMap(([property, value]) =>
    (currentNames.get(property) ?? [property]).map((one) => join([one, '=', formatValue(value)])),
  );
  const resource = select({ kind: 'resource', name });
  return [
    entries.length > 0 && join([resource, '| Set-ClusterParameter -Multiple @{', join(entries, '; '), '}']),
  ];
}

export const cmdletTool: ClusterTool = {
  createGroup: (group) => cmdlet`Add-ClusterGroup ${group}`,
  createResource: (resource, group, type, separateMonitor) =>
    join([
      cmdlet`Add-ClusterResource ${resource} -Group ${literal(group)} -ResourceType ${type}`,
      separateMonitor && '-SeparateMonitor',
    ]),
  deleteResource: (resource) => cmdlet`Remove-ClusterResource ${literal(resource)} -Force`,
  rename: (object, name) => join(assign(object, [['Name', name]])),
  setCommon: assign,
  setPrivate,
  // A current cluster has no File Share resources.
  limitShareAccess: () => null,
  setPreferredOwners: (group, nodes) =>
    cmdlet`Set-ClusterOwnerNode -Group ${literal(group)} -Owners ${nodes}`,
  setPossibleOwners: (resource, { after }) => [
    after.length === 0 ? null : cmdlet`Set-ClusterOwnerNode -Resource ${literal(resource)} -Owners ${after}`,
  ],
  addDependency: (resource, provider) =>
    cmdlet`Add-ClusterResourceDependency ${literal(resource)} -Provider ${literal(provider)}`,
  removeDependency: (resource, provider) =>
    cmdlet`Remove-ClusterResourceDependency ${literal(resource)} -Provider ${literal(provider)}`,
  addCheckpoint: (resource, key) =>
    cmdlet`Add-ClusterCheckpoint ${literal(resource)} -RegistryCheckpoint ${key}`,
  setMaintenance: (resource, isOn) =>
    cmdlet`${isOn ? 'Suspend' : 'Resume'}-ClusterResource ${literal(resource)}`,
};
