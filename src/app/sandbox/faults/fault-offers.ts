import type { Selection } from '#cluster-view';
import {
  type FaultKind,
  type FaultOnTarget,
  type FaultTarget,
  faultKinds,
  faultSpecs,
  findAffectedObjectName,
  listInjectableFaults,
  type World,
} from '#domain';
import {
  findComputerByDevice,
  findDiskResource,
  findPart,
  getBayOfPart,
  listClusterNodes,
  listGroupResources,
  listNlbHostNodes,
  quorumResource,
  rows,
} from '#domain/selectors';
import { isFaultPresent } from '#session';

/** One choice in the fault panel. A partition of all networks consists of one fault per network. */
export type FaultOffer = readonly [FaultOnTarget, ...FaultOnTarget[]];

/**
 * Lists the faults that can be injected on the selection. Null selects the cluster and its environment. A fault
 * that applies to parts is listed once, and `listPartFaults` has its choices.
 */
export const listFaultOffers = (world: World, selection: Selection | null): readonly FaultOffer[] =>
  listAllOffers(world, selection).filter(
    ([{ fault, target }], index, all) =>
      target.kind !== 'part' || all.findIndex(([other]) => other.fault === fault) === index,
  );

/** Lists the fault once for each part of the selection on which it can be injected. */
export const listPartFaults = (
  world: World,
  selection: Selection | null,
  fault: FaultKind,
): readonly FaultOnTarget[] =>
  listAllOffers(world, selection).flatMap(([one]) =>
    one.fault === fault && one.target.kind === 'part' ? one : [],
  );

function listAllOffers(world: World, selection: Selection | null): readonly FaultOffer[] {
  // A cable can be selected by either of its ends, but the engine's list has only one.
  if (selection?.kind === 'part')
    return faultKinds
      .map((fault): FaultOffer => [{ fault, target: { kind: 'part', part: selection.id } }])
      .filter(([one]) => canTakeEffect(world, one));
  const isRelated = createTargetFilter(world, selection);
  // A full partition combines the cuts of all networks, whatever is selected.
  const faults = listAllFaults(world, (one) => isRelated(one) || one.fault === 'cut');
  const single = faults
    .filter((one) => isRelated(one) && canTakeEffect(world, one))
    .flatMap((one) => expandVariants(world, one))
    .map((one): FaultOffer => [one]);
  const affectsQuorum = selection === null || selection.kind === 'quorum';
  return affectsQuorum ? [...listFullPartitions(world, faults), ...single] : single;
}

/**
 * Extends the instructor's list with the remaining targets that the engine supports: computers outside the
 * cluster, the failure of a whole server, and power loss on other devices.
 */
function listAllFaults(world: World, isWanted: (one: FaultOnTarget) => boolean): readonly FaultOnTarget[] {
  const members = listClusterNodes(world);
  const computerFaults = faultKinds.filter(
    (fault) => faultSpecs[fault].targets === 'computers' && !faultSpecs[fault].isForMembersOnly,
  );
  const standalone = rows(world, 'node').filter((node) => members.length > 0 && !members.includes(node));
  const onStandalone = standalone.flatMap(({ name }) =>
    computerFaults.map((fault): FaultOnTarget => ({ fault, target: { kind: 'node', node: name } })),
  );
  const onDevices = rows(world, 'device').map(
    ({ name, deviceKind }): FaultOnTarget => ({
      fault: deviceKind === 'server' ? 'switch' : 'power',
      target: { kind: 'device', device: name },
    }),
  );
  const all = [...listInjectableFaults(world, isWanted), ...onStandalone, ...onDevices];
  const isOnPort = ({ target }: FaultOnTarget) => Number(target.kind === 'port');
  return all.toSorted((a, b) => isOnPort(a) - isOnPort(b));
}

function canTakeEffect(world: World, { fault, target }: FaultOnTarget): boolean {
  const hit = findAffectedObjectName(world, fault, target);
  if (hit === null || isFaultPresent(world, fault, hit)) return false;
  const { appliesTo, isTargetReady } = faultSpecs[fault];
  return appliesTo?.(world, hit) !== false && isTargetReady?.(world, hit) !== false;
}

/** Returns a test for whether a fault affects the selected object or one of its parts. */
function createTargetFilter(world: World, selection: Selection | null): (one: FaultOnTarget) => boolean {
  if (selection === null) return ({ target }) => target.kind === 'cluster' || target.kind === 'site';
  const keys = new Set(listRelatedTargets(world, selection).map(keyOf));
  const diskResource = findSelectedDiskResource(world, selection);
  return ({ fault, target }) => {
    if (target.kind === 'cluster') return faultSpecs[fault].alsoOfferedOn === selection.kind;
    if (target.kind === 'part' && selection.kind === 'disk')
      return isDriveOfDisk(world, target.part, selection.id);
    const isVolumeFault = target.kind === 'resource' && faultSpecs[fault].resourceType === 'Physical Disk';
    return keys.has(keyOf(target)) || (isVolumeFault && target.resource === diskResource?.name);
  };
}

function isDriveOfDisk(world: World, name: string, disk: string): boolean {
  const part = findPart(world, name);
  return part?.kind === 'drive' && getBayOfPart(world, part).drive?.holds?.disk === disk;
}

/** Volume faults name the Physical Disk resource, but users also look for them on the disk itself. */
function findSelectedDiskResource(world: World, selection: Selection) {
  if (selection.kind === 'disk') return findDiskResource(world, selection.id);
  return selection.kind === 'quorum' ? quorumResource(world) : undefined;
}

/** Identifies the object that a target refers to. A port or a part counts as its device. */
function keyOf(target: FaultTarget): string {
  if (target.kind === 'port') return `device:${target.port.split('/')[0]}`;
  if (target.kind === 'part') return `device:${target.part.split('/')[0]}`;
  const { kind, ...fields } = target;
  return `${kind}:${Object.values(fields)[0]}`;
}

const isNlbCluster = ({ nlb }: World, target: FaultTarget): boolean =>
  target.kind === 'network' && target.network === nlb?.name;

function listRelatedTargets(world: World, selection: Selection): readonly FaultTarget[] {
  const { entities } = world;
  const related = (next: Selection) => listRelatedTargets(world, next);
  switch (selection.kind) {
    case 'node': {
      const device = entities.node[selection.id]?.device;
      return device === undefined ? [] : related({ kind: 'device', id: device });
    }
    case 'device':
      return [
        { kind: 'device', device: entities.device[selection.id]?.name ?? '' },
        { kind: 'node', node: findComputerByDevice(world, selection.id)?.name ?? '' },
      ];
    case 'part':
      return [{ kind: 'part', part: selection.id }];
    case 'network':
      return [{ kind: 'network', network: entities.network[selection.id]?.name ?? '' }];
    case 'disk':
      return [{ kind: 'disk', letter: entities.disk[selection.id]?.volume?.letter ?? '' }];
    case 'resource': {
      const resource = entities.resource[selection.id];
      const disk = resource?.parameters.disk;
      const own: FaultTarget = { kind: 'resource', resource: resource?.name ?? '' };
      return disk === undefined ? [own] : [own, ...related({ kind: 'disk', id: disk })];
    }
    case 'group': {
      const group = entities.group[selection.id];
      const evs = rows(world, 'evs').find((row) => row.group === selection.id);
      const resources = group === undefined ? [] : listGroupResources(world, group);
      return [
        { kind: 'evs', evs: evs?.name ?? '' },
        ...resources.flatMap(({ id }) => related({ kind: 'resource', id })),
      ];
    }
    case 'quorum': {
      const id = world.cluster?.quorumResource;
      return id ? related({ kind: 'resource', id }).filter(({ kind }) => kind === 'disk') : [];
    }
    case 'nlb':
      return [
        { kind: 'network', network: world.nlb?.name ?? '' },
        ...listNlbHostNodes(world).map(({ name }): FaultTarget => ({ kind: 'node', node: name })),
      ];
  }
}

/** Offers each way to partition a network, and each health check that can detect a failure. */
function expandVariants(world: World, { fault, target }: FaultOnTarget): readonly FaultOnTarget[] {
  if (fault === 'cut' && target.kind === 'network')
    return listPartitions(world, isNlbCluster(world, target) ? listNlbHostNodes(world) : undefined).map(
      (between) => ({ fault, target: { ...target, between } }),
    );
  if (fault === 'sick' && target.kind === 'resource')
    return (['looksAlive', 'isAlive'] as const).map((seenBy) => ({ fault, target: { ...target, seenBy } }));
  return [{ fault, target }];
}

function listFullPartitions(world: World, faults: readonly FaultOnTarget[]): readonly FaultOffer[] {
  const cuts = faults.filter(
    (one) => one.fault === 'cut' && !isNlbCluster(world, one.target) && canTakeEffect(world, one),
  );
  return listPartitions(world).flatMap((between): readonly FaultOffer[] => {
    const [first, ...others] = cuts.map(({ fault, target }) => ({ fault, target: { ...target, between } }));
    return first === undefined || others.length === 0 ? [] : [[first, ...others]];
  });
}

/** Lists the distinct splits of the nodes: by rack, each node from the rest, and all nodes from each other. */
function listPartitions(
  world: World,
  nodes = listClusterNodes(world),
): readonly (readonly (readonly string[])[])[] {
  const names = nodes.map(({ name }) => name);
  const racks = nodes.map(({ device }) => world.entities.device[device]?.rack);
  const splits = [
    [...new Set(racks)].map((rack) => names.filter((_, index) => racks[index] === rack)),
    ...names.map((name) => [[name], names.filter((other) => other !== name)]),
    names.map((name) => [name]),
  ].filter((sides) => sides.length > 1 && sides.every((side) => side.length > 0));
  const keys = splits.map((sides) => sides.map(String).toSorted().join('|'));
  return splits.filter((_, index) => keys.indexOf(keys[index] ?? '') === index);
}
