import type { ClusterNetwork, ComputerNode, Group, Resource, World } from '#domain';
import {
  findNicOnNetwork,
  findWitnessResource,
  getDrainStatus,
  getDynamicQuorum,
  groupState,
  interfaceState,
  isBuiltInGroup,
  isClusterStopped,
  isQuarantined,
  isWaitingForQuorum,
  listClusterNodes,
  listGroupResources,
  listRegisteredResourceTypes,
  networkState,
  nodeState,
  type RegisteredResourceType,
  resourceState,
  resourceTypeSpecs,
  rows,
} from '#domain/selectors';
import { listNetInterfaces } from '../cluster/listings.ts';
import {
  clusterPropertySet,
  groupPropertySet,
  interfacePropertySet,
  networkPropertySet,
  nodePropertySet,
  resourcePropertySet,
  resourceTypePropertySet,
} from './cluster-properties.ts';
import { createError, createFatalError } from './messages.ts';
import { bindProperties, isWritable, type Properties, type PropertySet } from './property-sets.ts';
import {
  ClusterGroupState,
  ClusterNetworkInterfaceState,
  ClusterNetworkRole,
  ClusterNetworkState,
  ClusterNodeDrainStatus,
  ClusterNodeState,
  ClusterNodeStatus,
  ClusterResourceState,
  GroupType,
} from './values/enumerations.ts';
import { compare } from './values/operators.ts';
import {
  createObject,
  isKind,
  type ObjectTraits,
  type PsEnum,
  type PsObject,
  type Value,
} from './values/values.ts';

export type ClusterObjectType =
  | 'Cluster'
  | 'ClusterNode'
  | 'ClusterQuorumSettings'
  | 'ClusterGroup'
  | 'ClusterResource'
  | 'ClusterResourceType'
  | 'ClusterNetwork'
  | 'ClusterNetworkInterface';

type Getters<Row> = Readonly<Record<string, (row: Row, world: World) => Value>>;

interface TypeDefinition {
  readonly propertyNames: readonly string[];
  readonly writableNames: readonly string[];
  readonly list: (world: World, type: ClusterObjectType) => readonly PsObject[];
  /** Returns an object whose properties are read only when a script uses them. */
  readonly refer: (world: World, type: ClusterObjectType, name: string) => Value;
  readonly findParameters: (world: World, name: string) => Properties | undefined;
}

/** A getter replaces the property of the same name in `set`, such as a DWORD that PowerShell shows as a Boolean. */
function defineType<Row extends { readonly name: string; readonly id?: string }, Patch>(
  listRows: (world: World) => readonly Row[],
  set: PropertySet<Row, Patch>,
  columns: Getters<Row>,
  others: Getters<Row>,
): TypeDefinition {
  const getters = Object.entries({ ...columns, ...others });
  const read = (world: World, row: Row) => {
    const own = Object.fromEntries(getters.map(([name, get]) => [name, get(row, world)]));
    const common = bindProperties(world, set, row, 'common').list.map(({ name, value }) => [name, value]);
    return { ...own, ...Object.fromEntries(common.filter(([name]) => !Object.hasOwn(own, String(name)))) };
  };
  function createTraits(world: World, type: ClusterObjectType, row: Row): ObjectTraits {
    let latest = { world, row };
    // An object stays valid when it is renamed. There is only one cluster, which has no ID.
    const findRow = (later: World) =>
      listRows(later).find((one) => type === 'Cluster' || (one.id ?? one.name) === (row.id ?? row.name));
    return {
      text: row.name,
      view: Object.keys(columns),
      reread(later) {
        const current = findRow(later);
        if (current !== undefined) latest = { world: later, row: current };
        return read(latest.world, latest.row);
      },
      toCommands(later, property, value) {
        const current = findRow(later);
        if (current === undefined) throw createError('notFound', { name: row.name, cmdlet: `Get-${type}` });
        if (!set.common.some(({ name }) => name === property)) throw createFatalError('readOnly');
        return bindProperties(later, set, current, 'common').toCommands([[property, value]]);
      },
    };
  }
  return {
    propertyNames: [...new Set([...getters.map(([name]) => name), ...set.common.map(({ name }) => name)])],
    writableNames: set.common.filter(isWritable).map(({ name }) => name),
    list: (world, type) =>
      listRows(world).map((row) => createObject(type, {}, createTraits(world, type, row)).refresh(world)),
    refer(world, type, name) {
      const row = listRows(world).find((one) => one.name === name);
      return row ? createObject(type, {}, { ...createTraits(world, type, row), view: 'text' }) : null;
    },
    findParameters(world, name) {
      const row = listRows(world).find((one) => one.name === name);
      return row && bindProperties(world, set, row, 'private');
    },
  };
}

/** Returns the object to which a property refers. It is displayed as its name. */
function refer(
  world: World,
  type: ClusterObjectType,
  row: { readonly name: string } | null | undefined,
): Value {
  return row ? definitions[type].refer(world, type, row.name) : null;
}

const getCluster = (_: unknown, world: World): Value => refer(world, 'Cluster', world.cluster);
const getOwner = (group: Group | undefined, world: World): Value =>
  refer(world, 'ClusterNode', group && world.entities.node[group.owner]);

const networkRoles = {
  disabled: ClusterNetworkRole.None,
  internal: ClusterNetworkRole.Cluster,
  client: ClusterNetworkRole.ClusterAndClient,
  all: ClusterNetworkRole.ClusterAndClient,
};
const groupStates = { ...ClusterGroupState, 'Partially Online': ClusterGroupState.PartialOnline };
const resourceStates = {
  ...ClusterResourceState,
  'Online Pending': ClusterResourceState.OnlinePending,
  'Offline Pending': ClusterResourceState.OfflinePending,
};

const listInterfaces = (world: World) =>
  listNetInterfaces(world).map(({ node, network }) => {
    const nic = findNicOnNetwork(world, node.id, network);
    return { id: `${node.id} ${network.id}`, name: `${node.name} - ${nic?.name}`, node, network, nic };
  });

/** The default priority of the built-in groups, and of all others [GK]. */
const priorities: Readonly<Record<string, number>> = { Cluster: 13_000, AvailableStorage: 1_000 };
const MEDIUM_PRIORITY = 2_000;

/** The simulator does not store a group's type, so a role has that of its application resource. */
function getGroupType(group: Group, world: World): PsEnum {
  const { coreGroup, storageGroup } = getDynamicQuorum(world);
  if (group.id === coreGroup) return GroupType.Cluster;
  if (group.id === storageGroup) return GroupType.AvailableStorage;
  const types = listGroupResources(world, group).map(({ resourceType }) => resourceType.replaceAll(' ', ''));
  return Object.values(GroupType).find(({ name }) => types.includes(name)) ?? GroupType.Unknown;
}

/** The types of Windows Server 2003 that Windows Server 2022 no longer has [GK]. */
const RETIRED_TYPES = ['File Share', 'Print Spooler', 'Local Quorum', 'Majority Node Set'];

/** The engine registers the types that an administrator can create, but not those that only a role or witness uses. */
export function listResourceTypes(world: World): readonly RegisteredResourceType[] {
  const registered = listRegisteredResourceTypes(world);
  const [model] = registered;
  const automatic = Object.entries(resourceTypeSpecs).flatMap(([name, { library }]) =>
    model === undefined || library.product !== 'windows' || registered.some((one) => one.name === name)
      ? []
      : { ...model, name, dll: library.file, description: '', looksAliveMs: 5_000, isAliveMs: 60_000 },
  );
  return [...registered.filter(({ name }) => !RETIRED_TYPES.includes(name)), ...automatic];
}

const listClusters = ({ cluster }: World) => (cluster === null ? [] : [cluster]);
const getName = ({ name }: { readonly name: string }): string => name;

/** The running cluster does not know that a node beyond a partition is waiting to join. */
const getReportedState = ({ id }: ComputerNode, world: World): Value =>
  ClusterNodeState[isWaitingForQuorum(world, id) && !isClusterStopped(world) ? 'Down' : nodeState(world, id)];

const definitions: Readonly<Record<ClusterObjectType, TypeDefinition>> = {
  Cluster: defineType(
    listClusters,
    clusterPropertySet,
    { Name: getName },
    {
      Domain: (_, world) => world.directory.domain,
      DynamicQuorum: () => 1, // WS-70
      WitnessDynamicWeight: (_, world) => Number(getDynamicQuorum(world).votes.hasWitness),
      FixQuorum: (_, world) => Number(getDynamicQuorum(world).isForced),
      SameSubnetDelay: () => 1_000, // WS-46
    },
  ),
  ClusterNode: defineType(
    listClusterNodes,
    nodePropertySet,
    { Name: getName, State: getReportedState, Type: () => 'Node' },
    {
      Id: ({ nodeNumber }) => String(nodeNumber),
      NodeName: getName,
      Cluster: getCluster,
      DynamicWeight: ({ id }, world) => Number(getDynamicQuorum(world).votes.nodes.includes(id)),
      DrainStatus: ({ id }, world) => ClusterNodeDrainStatus[getDrainStatus(world, id)],
      StatusInformation: ({ id }, world) =>
        ClusterNodeStatus[isQuarantined(world, id) ? 'Quarantined' : 'Normal'], // WS-51
    },
  ),
  ClusterQuorumSettings: defineType(
    listClusters,
    { toRef: clusterPropertySet.toRef, common: [] },
    {
      Cluster: getCluster,
      QuorumResource: (_, world) => refer(world, 'ClusterResource', findWitnessResource(world)),
    },
    { QuorumType: () => 'Majority' },
  ),
  ClusterGroup: defineType(
    (world): readonly Group[] => rows(world, 'group'),
    groupPropertySet,
    {
      Name: getName,
      OwnerNode: getOwner,
      State: (group, world) => groupStates[groupState(world, group)],
    },
    {
      Cluster: getCluster,
      GroupType: getGroupType,
      Priority: (group, world) => priorities[getGroupType(group, world).name] ?? MEDIUM_PRIORITY,
      IsCoreGroup: (group, world) => isBuiltInGroup(world, group),
    },
  ),
  ClusterResource: defineType(
    (world): readonly Resource[] => rows(world, 'resource'),
    resourcePropertySet,
    {
      Name: getName,
      State: ({ id }, world) => resourceStates[resourceState(world, id)],
      OwnerGroup: ({ group }, world) => refer(world, 'ClusterGroup', world.entities.group[group]),
      ResourceType: ({ resourceType: name }, world) => refer(world, 'ClusterResourceType', { name }),
    },
    {
      OwnerNode: ({ group }, world) => getOwner(world.entities.group[group], world),
      Cluster: getCluster,
      SeparateMonitor: ({ separateMonitor }) => separateMonitor,
      MaintenanceMode: ({ maintenance }) => maintenance === true,
    },
  ),
  ClusterResourceType: defineType(
    listResourceTypes,
    resourceTypePropertySet,
    { Name: getName, DisplayName: getName },
    { Cluster: getCluster },
  ),
  ClusterNetwork: defineType(
    (world): readonly ClusterNetwork[] => rows(world, 'network'),
    networkPropertySet,
    {
      Name: getName,
      State: ({ id }, world) => ClusterNetworkState[networkState(world, id)],
      Role: ({ role }) => networkRoles[role],
    },
    { Cluster: getCluster },
  ),
  ClusterNetworkInterface: defineType(
    listInterfaces,
    interfacePropertySet,
    {
      Name: getName,
      Node: ({ node }, world) => refer(world, 'ClusterNode', node),
      Network: ({ network }, world) => refer(world, 'ClusterNetwork', network),
      State: ({ node, network }, world) =>
        ClusterNetworkInterfaceState[interfaceState(world, node.id, network.id)],
    },
    { Address: ({ nic }) => nic?.address ?? '', Cluster: getCluster },
  ),
};

/** Lists the objects of a type in alphabetical order. */
export const listObjects = (world: World, type: ClusterObjectType): readonly PsObject[] =>
  definitions[type].list(world, type).toSorted((a, b) => compare(a, b));

/** Returns the traits through which a variable follows a cluster object, if that still exists. */
export const findLiveTraits = (world: World, type: string, name: string): ObjectTraits | undefined => {
  const object = definitions[type as ClusterObjectType].refer(world, type as ClusterObjectType, name);
  return isKind(object, 'object') ? object.traits : undefined;
};

export const listPropertyNames = (type: ClusterObjectType): readonly string[] =>
  definitions[type].propertyNames;

export const listWritableNames = (type: ClusterObjectType): readonly string[] =>
  definitions[type].writableNames;

/** Returns the private properties of a cluster object, which PowerShell calls its parameters. */
export const findParameters = (world: World, type: ClusterObjectType, name: string): Properties | undefined =>
  definitions[type].findParameters(world, name);
