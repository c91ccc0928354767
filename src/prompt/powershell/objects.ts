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
  networkState,
  nodeState,
  resourceState,
  rows,
} from '#domain/selectors';
import { listNetInterfaces } from '../cluster/listings.ts';
import { toAssignment } from './assignments.ts';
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
import { createObject, PsObject, type Value } from './values/values.ts';

export type ClusterObjectType =
  | 'Cluster'
  | 'ClusterNode'
  | 'ClusterQuorumSettings'
  | 'ClusterGroup'
  | 'ClusterResource'
  | 'ClusterNetwork'
  | 'ClusterNetworkInterface';

type Getters<Row> = Readonly<Record<string, (row: Row, world: World) => Value>>;

interface TypeDefinition {
  readonly propertyNames: readonly string[];
  /** Lists the objects, or only the one with the given name. */
  readonly list: (world: World, type: ClusterObjectType, name?: string) => readonly PsObject[];
}

function defineType<Row extends { readonly name: string }>(
  listRows: (world: World) => readonly Row[],
  columns: Getters<Row>,
  others: Getters<Row>,
): TypeDefinition {
  const getters = Object.entries({ ...columns, ...others });
  const read = (world: World, row: Row) =>
    Object.fromEntries(getters.map(([name, get]) => [name, get(row, world)]));
  const toObject = (world: World, type: ClusterObjectType, row: Row) =>
    createObject(type, read(world, row), {
      text: row.name,
      view: Object.keys(columns),
      reread(later) {
        const current = listRows(later).find(({ name }) => name === row.name);
        return current && read(later, current);
      },
      toCommand: (property, value) => toAssignment(row.name, property, value),
    });
  return {
    propertyNames: getters.map(([name]) => name),
    list: (world, type, name) =>
      listRows(world).flatMap((row) =>
        name === undefined || row.name === name ? toObject(world, type, row) : [],
      ),
  };
}

/** Returns the object to which a property refers. It is displayed as its name. */
function refer(
  world: World,
  type: ClusterObjectType,
  row: { readonly name: string } | null | undefined,
): Value {
  const [object] = row ? definitions[type].list(world, type, row.name) : [];
  return object === undefined ? null : new PsObject(type, object.list(), { ...object.traits, view: 'text' });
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
    return { name: `${node.name} - ${nic?.name}`, node, network, nic };
  });

/** The default priority of each group type [GK]. */
const priorities = { Cluster: 13_000, AvailableStorage: 1_000, FileServer: 2_000 };

function getGroupType({ id }: Group, world: World): keyof typeof priorities {
  const { coreGroup, storageGroup } = getDynamicQuorum(world);
  return id === coreGroup ? 'Cluster' : id === storageGroup ? 'AvailableStorage' : 'FileServer';
}

const listClusters = ({ cluster }: World) => (cluster === null ? [] : [cluster]);
const getName = ({ name }: { readonly name: string }): string => name;

/** The running cluster does not know that a node beyond a partition is waiting to join. */
const getReportedState = ({ id }: ComputerNode, world: World): Value =>
  ClusterNodeState[isWaitingForQuorum(world, id) && !isClusterStopped(world) ? 'Down' : nodeState(world, id)];

const definitions: Readonly<Record<ClusterObjectType, TypeDefinition>> = {
  Cluster: defineType(
    listClusters,
    { Name: getName },
    {
      Domain: (_, world) => world.directory.domain,
      DynamicQuorum: () => 1, // WS-70
      WitnessDynamicWeight: (_, world) => Number(getDynamicQuorum(world).votes.hasWitness),
      FixQuorum: (_, world) => Number(getDynamicQuorum(world).isForced),
      SameSubnetDelay: () => 1_000, // WS-46
      SameSubnetThreshold: (_, world) => getDynamicQuorum(world).settings.sameSubnetThreshold,
      QuarantineThreshold: (_, world) => getDynamicQuorum(world).settings.quarantineThreshold,
      QuarantineDuration: (_, world) => getDynamicQuorum(world).settings.quarantineDurationSeconds,
    },
  ),
  ClusterNode: defineType<ComputerNode>(
    listClusterNodes,
    { Name: getName, State: getReportedState, Type: () => 'Node' },
    {
      Id: ({ nodeNumber }) => String(nodeNumber),
      NodeName: getName,
      Cluster: getCluster,
      NodeWeight: ({ id }, world) => Number(!getDynamicQuorum(world).zeroWeightNodes.includes(id)),
      DynamicWeight: ({ id }, world) => Number(getDynamicQuorum(world).votes.nodes.includes(id)),
      DrainStatus: ({ id }, world) => ClusterNodeDrainStatus[getDrainStatus(world, id)],
      StatusInformation: ({ id }, world) =>
        ClusterNodeStatus[isQuarantined(world, id) ? 'Quarantined' : 'Normal'], // WS-51
    },
  ),
  ClusterQuorumSettings: defineType(
    listClusters,
    {
      Cluster: getCluster,
      QuorumResource: (_, world) => refer(world, 'ClusterResource', findWitnessResource(world)),
    },
    { QuorumType: () => 'Majority' },
  ),
  ClusterGroup: defineType<Group>(
    (world) => rows(world, 'group'),
    {
      Name: getName,
      OwnerNode: getOwner,
      State: (group, world) => groupStates[groupState(world, group)],
    },
    {
      Cluster: getCluster,
      GroupType: (group, world) => GroupType[getGroupType(group, world)],
      Priority: (group, world) => priorities[getGroupType(group, world)],
      IsCoreGroup: (group, world) => isBuiltInGroup(world, group),
      FailoverThreshold: (group) => group.failoverThreshold,
      FailoverPeriod: (group) => group.failoverPeriodHours,
    },
  ),
  ClusterResource: defineType<Resource>(
    (world) => rows(world, 'resource'),
    {
      Name: getName,
      State: ({ id }, world) => resourceStates[resourceState(world, id)],
      OwnerGroup: ({ group }, world) => refer(world, 'ClusterGroup', world.entities.group[group]),
      ResourceType: ({ resourceType: text }) =>
        createObject('ClusterResourceType', { Name: text }, { text, view: 'text' }),
    },
    { OwnerNode: ({ group }, world) => getOwner(world.entities.group[group], world), Cluster: getCluster },
  ),
  ClusterNetwork: defineType<ClusterNetwork>(
    (world) => rows(world, 'network'),
    {
      Name: getName,
      State: ({ id }, world) => ClusterNetworkState[networkState(world, id)],
      Role: ({ role }) => networkRoles[role],
    },
    { Address: ({ subnet }) => subnet, AddressMask: ({ mask }) => mask, Cluster: getCluster },
  ),
  ClusterNetworkInterface: defineType(
    listInterfaces,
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

export const listPropertyNames = (type: ClusterObjectType): readonly string[] =>
  definitions[type].propertyNames;
