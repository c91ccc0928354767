// Reads and compares the properties that a level's plan can specify.
import { findDynamicQuorum, findWitnessResource } from '../../cluster/dynamic-quorum/state.ts';
import type { MembershipSettings } from '../../cluster/dynamic-quorum/world.ts';
import { quorumResource } from '../../cluster/members.ts';
import { parseDisklessQuorumType } from '../../cluster/membership/quorum-kind.ts';
import { listGroupPossibleOwners, listGroupResources } from '../../cluster/resources/resources.ts';
import type { Group, Resource } from '../../cluster/world.ts';
import type { NodeId } from '../../core/ids.ts';
import {
  findEvsByName,
  findGroupByName,
  findNetworkByName,
  findNodeByName,
  findResourceByName,
  rows,
  sameName,
} from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { storesOf } from '../../exchange/stores.ts';
import { diskLetterOrMountPath } from '../../windows/volumes.ts';
import { type MissingParts, missing, missingUnless } from './missing-part.ts';
import type { PropertyName, PropertySetting, PropertyValue } from './planned-setting.ts';

interface Comparison {
  readonly object: string;
  /** Lists are joined with commas. */
  readonly actual: string;
  readonly wanted: string;
}

interface PropertySpec {
  /** Returns undefined if the object does not exist. A property of the cluster ignores `object`. */
  read(world: World, object: string): PropertyValue | undefined;
  /** By default, the values must be equal, apart from letter case and the order of a list. */
  matches?(actual: PropertyValue, wanted: PropertyValue): boolean;
  /** Replaces the general message about a different value. */
  explain?(comparison: Comparison, world: World): MissingParts;
}

const toList = (value: PropertyValue): readonly string[] => [value].flat().map(String);
const toKey = (value: PropertyValue): string => toList(value).join().toLowerCase();
const isSameSet = (one: PropertyValue, other: PropertyValue): boolean =>
  toList(one).map(toKey).toSorted().join() === toList(other).map(toKey).toSorted().join();
const toFolderKey = (path: PropertyValue): string => `${toKey(path).replace(/\\+$/, '')}\\`;

const toNodeNames = (world: World, ids: readonly NodeId[]): readonly string[] =>
  ids.flatMap((id) => world.entities.node[id]?.name ?? []);

const findDisk = (world: World, resource: Resource | undefined) =>
  world.entities.disk[resource?.parameters.disk ?? 'disk:'];

/** A resource or a virtual server stands for its group, whose own name no plan states. */
const findGroup = (world: World, name: string): Group | undefined =>
  findGroupByName(world, name) ??
  world.entities.group[(findResourceByName(world, name) ?? findEvsByName(world, name))?.group ?? 'grp:'];

const ofGroup =
  (read: (world: World, group: Group) => PropertyValue): PropertySpec['read'] =>
  (world, name) => {
    const group = findGroup(world, name);
    return group && read(world, group);
  };

const listGroupDisks = (world: World, group: Group) =>
  listGroupResources(world, group).flatMap((one) => findDisk(world, one) ?? []);

const ofNetworkName = (key: 'requireDns' | 'requireKerberos'): PropertySpec => ({
  read(world, name) {
    const resource = rows(world, 'resource').find(({ parameters }) =>
      sameName(parameters.networkName ?? '', name),
    );
    return resource && { ...resource.parameters, ...resource.pendingParameters }[key] === true;
  },
});

/** `setting` is the name that PowerShell uses. */
const ofMembership = (key: keyof MembershipSettings, setting: string): PropertySpec => ({
  read: (world) => findDynamicQuorum(world)?.settings[key],
  explain: ({ actual, wanted }) => missing('planSetting', { setting, actual, wanted }),
});

const properties: Readonly<Record<PropertyName, PropertySpec>> = {
  quorum: {
    read(world) {
      const quorum = quorumResource(world);
      const disk = quorum?.parameters.disk;
      return disk === undefined ? quorum?.resourceType : (diskLetterOrMountPath(world, disk) ?? '');
    },
    explain({ wanted }) {
      const resourceType = parseDisklessQuorumType(wanted);
      return resourceType === null
        ? missing('planQuorumDisk', { resource: wanted })
        : missing('planQuorumType', { resourceType });
    },
  },
  quorumArray: {
    read(world) {
      const quorum = quorumResource(world);
      return quorum && (world.entities.device[findDisk(world, quorum)?.array ?? 'dev:']?.name ?? '');
    },
    // A quorum without a shared disk depends on no array.
    matches: (actual, wanted) => actual === '' || isSameSet(actual, wanted),
  },
  witnessDisk: {
    read: (world) => findDisk(world, findWitnessResource(world))?.number ?? '',
    explain({ wanted }, world) {
      const actual = findWitnessResource(world)?.name;
      return actual === undefined
        ? missing('noWitness')
        : missing('planWitness', { disk: Number(wanted), actual });
    },
  },
  firstHeartbeatNetwork: {
    read: ({ cluster, entities }) =>
      cluster === null
        ? undefined
        : (cluster.networkPriority
            .flatMap((id) => entities.network[id] ?? [])
            .find(({ role }) => role === 'internal' || role === 'all')?.name ?? ''),
  },
  sameSubnetThreshold: ofMembership('sameSubnetThreshold', 'SameSubnetThreshold'),
  quarantineThreshold: ofMembership('quarantineThreshold', 'QuarantineThreshold'),
  quarantineDurationSeconds: ofMembership('quarantineDurationSeconds', 'QuarantineDuration'),
  exchangePath: {
    read: (world) => rows(world, 'node').flatMap(({ exchange }) => exchange?.path ?? []),
    matches: (actual, wanted) => toList(actual).every((path) => toFolderKey(path) === toFolderKey(wanted)),
    explain: ({ wanted: path }, world) =>
      rows(world, 'node').flatMap(({ name: node, exchange }) =>
        missingUnless(toFolderKey(exchange?.path ?? path) === toFolderKey(path), 'planProgramFiles', {
          node,
          path,
        }),
      ),
  },
  nodeWeight: {
    read(world, name) {
      const node = findNodeByName(world, name);
      return node && Number(!findDynamicQuorum(world)?.zeroWeightNodes.includes(node.id));
    },
  },
  // A network that the trainee has yet to name is identified by its subnet.
  networkRole: {
    read: (world, name) =>
      (findNetworkByName(world, name) ?? rows(world, 'network').find(({ subnet }) => subnet === name))?.role,
  },
  failoverThreshold: { read: ofGroup((_, group) => group.failoverThreshold) },
  preferredOwner: { read: ofGroup((world, group) => toNodeNames(world, group.preferredOwners)[0] ?? '') },
  possibleOwners: {
    read: ofGroup((world, group) => toNodeNames(world, listGroupPossibleOwners(world, group))),
    explain: ({ object, wanted }, world) =>
      missing('planOwners', { group: findGroup(world, object)?.name ?? object, nodes: wanted }),
  },
  disks: {
    read: ofGroup((world, group) => listGroupDisks(world, group).map(({ number }) => number)),
    explain: ({ object, wanted }) => missing('planGroupDisks', { group: object, disks: wanted }),
  },
  drives: {
    read: ofGroup((world, group) =>
      listGroupDisks(world, group).flatMap(({ id }) => diskLetterOrMountPath(world, id) ?? []),
    ),
  },
  requireDns: ofNetworkName('requireDns'),
  requireKerberos: ofNetworkName('requireKerberos'),
  dataFolder: {
    read(world, name) {
      const evs = findEvsByName(world, name);
      return evs && storesOf(evs).map(({ store }) => store.database);
    },
    matches: (actual, wanted) =>
      toList(actual).every((path) => toFolderKey(path).startsWith(toFolderKey(wanted))),
    explain: ({ object, wanted }) => missing('planDatabases', { evs: object, folder: wanted }),
  },
};

export function checkProperty(world: World, { object = '', property, value }: PropertySetting): MissingParts {
  const { read, matches = isSameSet, explain } = properties[property];
  const actual = read(world, object);
  if (actual === undefined)
    return object === '' ? missing('noCluster') : missing('notFound', { name: object });
  if (matches(actual, value)) return [];
  const comparison = { object, actual: toList(actual).join(', '), wanted: toList(value).join(', ') };
  const name = object || (world.cluster?.name ?? '');
  return explain?.(comparison, world) ?? missing('planValue', { ...comparison, name, property });
}
