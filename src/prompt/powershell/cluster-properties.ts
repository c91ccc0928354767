// The properties that each kind of object has on a current cluster.
import type {
  Cluster,
  ClusterNetwork,
  ComputerNode,
  Group,
  Resource,
  ResourceTypeName,
  World,
} from '#domain';
import { getDynamicQuorum, getStoredParameters, type RegisteredResourceType } from '#domain/selectors';
import { type GroupPatch, groupPatchToCommands, groupProperties } from '../cluster/group-properties.ts';
import { networkProperties } from '../cluster/network-subcommands.ts';
import { getPrivatePropertySpecs } from '../cluster/private-properties.ts';
import { storedDword, storedString } from '../cluster/properties.ts';
import { commonProperties, type ResourcePatch } from '../cluster/resource-properties.ts';
import { resourceTypeProperties } from '../cluster/resource-type-subcommand.ts';
import type { PropertySet, Spec } from './property-sets.ts';

interface Named {
  readonly name: string;
}

/** The properties in cluster.exe's lists that later versions of Windows have dropped [GK]. */
const RETIRED =
  /^(?:Type|DebugPrefix|LoadBal\w+|Require\w+|SkipChkdsk|ConditionalMount|InteractWithDesktop)$/;

const omitRetired = <S extends Named>(specs: readonly S[]) => specs.filter(({ name }) => !RETIRED.test(name));

const nameProperty: Spec<Named, Partial<Named>> = {
  name: 'Name',
  format: 'string',
  read: (_, { name }) => name,
  write: (name: string) => ({ name }),
};

/** Adapts cluster.exe's common properties. In PowerShell, assigning the name renames the object. */
const adapt = <S extends Named>(specs: readonly S[]) => [
  nameProperty,
  ...omitRetired(specs).filter(({ name }) => name !== 'Name'),
];

const membershipProperty = (
  name: string,
  key: keyof ReturnType<typeof getDynamicQuorum>['settings'],
): Spec<Cluster, object> => ({
  name,
  format: 'dword',
  read: (world) => getDynamicQuorum(world).settings[key],
  write: (value: number) => ({ [key]: value }),
});

export const clusterPropertySet: PropertySet<Cluster, object> = {
  toRef: () => ({ kind: 'cluster' }),
  common: [
    nameProperty,
    storedString('Description'),
    membershipProperty('SameSubnetThreshold', 'sameSubnetThreshold'),
    membershipProperty('QuarantineThreshold', 'quarantineThreshold'),
    membershipProperty('QuarantineDuration', 'quarantineDurationSeconds'),
  ],
  toCommands: (patch) => [{ type: 'name' in patch ? 'renameCluster' : 'setMembershipSettings', ...patch }],
};

export const nodePropertySet: PropertySet<ComputerNode, object> = {
  toRef: ({ name }) => ({ kind: 'node', name }),
  common: [
    {
      name: 'NodeWeight',
      format: 'dword',
      high: 1,
      read: (world, { id }) => Number(!getDynamicQuorum(world).zeroWeightNodes.includes(id)),
      write: (weight: number) => ({ weight }),
    },
    storedString('Description'),
  ],
  toCommands: (patch, { name }) => [{ type: 'setNodeWeight', node: name, ...patch }],
};

export const groupPropertySet: PropertySet<Group, GroupPatch & Partial<Named>> = {
  toRef: ({ name }) => ({ kind: 'group', name }),
  common: adapt(groupProperties),
  toCommands: ({ name, ...patch }, group, world) =>
    name === undefined
      ? groupPatchToCommands(world, group, patch)
      : [{ type: 'renameGroup', group: group.name, name }],
};

const readWitness = (name: string, key: 'path' | 'account'): Spec<Resource, never> => ({
  name,
  format: 'string',
  read: (world: World) =>
    Object.entries(getDynamicQuorum(world).witness ?? {}).find(([one]) => one === key)?.[1] ?? '',
});

/** The private properties that Windows Server 2003 does not have, with their defaults [GK]. */
const addedProperties: Partial<Record<ResourceTypeName, readonly Spec<Resource, ResourcePatch>[]>> = {
  'Network Name': [
    {
      name: 'DnsName',
      format: 'string',
      read: (_, { parameters }) => parameters.networkName ?? '',
      write: (networkName: string) => ({ parameters: { networkName } }),
    },
    storedDword('HostRecordTTL', 1_200),
    storedDword('RegisterAllProvidersIP', 0, 1),
    storedDword('PublishPTRRecords', 0, 1),
  ],
  'File Share Witness': [readWitness('SharePath', 'path')],
  'Cloud Witness': [readWitness('AccountName', 'account')],
};

const renamedProperties = new Map(Object.entries({ Drive: 'DiskPath', Signature: 'DiskSignature' }));

export const resourcePropertySet: PropertySet<Resource, ResourcePatch & Partial<Named>> = {
  toRef: ({ name }) => ({ kind: 'resource', name }),
  common: [
    ...adapt(commonProperties),
    {
      name: 'MaintenanceMode',
      format: 'dword',
      high: 1,
      read: (_, { maintenance }) => Number(maintenance === true),
      write: (value: number) => ({ maintenance: value === 1 }),
    },
  ],
  toStoredRow: (row) => ({ ...row, parameters: getStoredParameters(row) }), // CM-33
  listPrivate: ({ resourceType }) => [
    ...omitRetired(getPrivatePropertySpecs(resourceType)).map((spec) => ({
      ...spec,
      name: renamedProperties.get(spec.name) ?? spec.name,
    })),
    ...(addedProperties[resourceType] ?? []),
  ],
  toCommands: (patch, { name: resource }) => [
    { type: patch.name === undefined ? 'setResourceProperties' : 'renameResource', resource, ...patch },
  ],
};

export const resourceTypePropertySet: PropertySet<RegisteredResourceType, object> = {
  toRef: ({ name }) => ({ kind: 'resourceType', name }),
  common: resourceTypeProperties,
  toCommands: (patch, { name }) => [{ type: 'setResourceTypeProperties', resourceType: name, ...patch }],
};

export const networkPropertySet: PropertySet<ClusterNetwork, object> = {
  toRef: ({ name }) => ({ kind: 'network', name }),
  common: adapt(networkProperties),
  toCommands: (patch, { name }) => [{ type: 'setNetworkProperties', network: name, ...patch }],
};

export const interfacePropertySet: PropertySet<{ readonly node: Named; readonly network: Named }, never> = {
  toRef: ({ node, network }) => ({ kind: 'netInterface', node: node.name, network: network.name }),
  common: [storedString('Description')],
};
