import {
  type Command,
  type CommandOf,
  type FixableWeakness,
  getRemedyCommands,
  type NodeId,
  type Weakness,
  type WeaknessId,
  type World,
} from '#domain';
import {
  computerState,
  defaultFailoverPolicy,
  defaultMembershipSettings,
  findClusterServiceAccount,
  findDeviceByName,
  findForceQuorumValue,
  findNodeByName,
  findResourceByName,
  findWitnessResource,
  getGenerationRules,
  getPartState,
  listClusterNodes,
  listDeviceParts,
  listRaidDisks,
  quorumResource,
  rows,
  WITNESS_SHARE_NAME,
} from '#domain/selectors';
import { minutes } from '#kernel';
import { listInlets, plugInto, reconnect, restoreCabling, returnMovedCords } from './cable-repairs.ts';
import { dataRepairs } from './data-repairs.ts';
import { repairDeviation } from './deviation-repairs.ts';
import { networkRepairs } from './network-repairs.ts';
import { restorePart } from './part-repairs.ts';
import {
  getGroupOfResource,
  issue,
  type Procedure,
  type Repair,
  rollOutServicePack,
  send,
} from './procedure.ts';
import { moveQuorumOffDataDisk, moveQuorumResource } from './quorum-repairs.ts';
import { toStartCommand } from './restore-service.ts';
import { securityRepairs } from './security-repairs.ts';

/** The engine knows these remedies, because a replay applies them. A remedy can take several rounds. */
const remedy =
  (weakness: FixableWeakness['weakness']): Repair =>
  (world, subject) =>
    issue(world, ...getRemedyCommands(world, { weakness, subject }));

/** Puts back a cable that was unplugged, and chooses new ports only if there was none. */
const rewire = (weakness: 'singleFeed' | 'singlePath'): Repair =>
  function* (world, subject, start) {
    const portKinds = weakness === 'singleFeed' ? ['inlet'] : ['fc', 'scsi'];
    const device = world.entities.device[findNodeByName(world, subject)?.device ?? 'dev:'];
    let latest = world;
    for (const port of (device ?? findDeviceByName(world, subject))?.ports ?? [])
      if (portKinds.includes(world.entities.port[port]?.portKind ?? ''))
        latest = yield* reconnect(latest, port);
    return latest === world ? yield* remedy(weakness)(world, subject, start) : latest;
  };

const restorePaths: Repair = function* (world, node, start) {
  const id = findNodeByName(world, node)?.id ?? 'node:';
  const masked = rows(world, 'disk').filter(({ presentedTo }) => presentedTo?.includes(id) === false);
  return masked.length === 0
    ? yield* rewire('singlePath')(world, node, start)
    : yield* issue(
        world,
        ...masked.map(({ number }): Command => ({ type: 'setLunMask', disk: number, nodes: null })),
      );
};

type ResourceSettings = Omit<CommandOf<'setResourceProperties'>, 'type' | 'resource'>;

const setResource = (toSettings: (world: World, resource: string) => ResourceSettings): Repair =>
  send((world, resource) => ({ type: 'setResourceProperties', resource, ...toSettings(world, resource) }));

const setGroup = (settings: Omit<CommandOf<'setGroupProperties'>, 'type' | 'group'>): Repair =>
  send((_, group) => ({ type: 'setGroupProperties', group, ...settings }));

/** Restores whichever of the two settings keeps a resource from being checked. */
const resumeChecks = setResource((world, name) =>
  findResourceByName(world, name)?.maintenance
    ? { maintenance: false }
    : { looksAliveMs: 5_000, isAliveMs: 60_000 },
);

/** Adds the disks of a resource's group to its dependencies. */
const dependOnDisks: Repair = (world, resource) => {
  const row = findResourceByName(world, resource);
  const dependsOn = rows(world, 'resource')
    .filter((one) => row?.dependsOn.includes(one.id) || (one.group === row?.group && one.parameters.disk))
    .map(({ name }) => name);
  return issue(
    world,
    { type: 'offlineResource', resource },
    { type: 'setResourceProperties', resource, dependsOn },
  );
};

/** The node with the most groups stops last and starts first, so that its users are interrupted only once. */
const restartNormally: Repair = (world) => {
  const countGroups = (node: NodeId) => rows(world, 'group').filter(({ owner }) => owner === node).length;
  const nodes = listClusterNodes(world)
    .toSorted((a, b) => countGroups(b.id) - countGroups(a.id))
    .map(({ name }) => name);
  // A cluster that was started with `/fixquorum` has not rebuilt its log.
  const switches = world.cluster?.quorumLog.state === 'good' ? {} : { switches: '/resetquorumlog' };
  return issue(
    world,
    ...nodes.toReversed().map((node): Command => ({ type: 'stopClusterService', node })),
    ...nodes.map(
      (node, index): Command => ({ type: 'startClusterService', node, ...(index === 0 && switches) }),
    ),
  );
};

/** A node that is behind gets the service pack. If it is ahead, the virtual servers and the other nodes follow. */
const alignVersions: Repair = function* (world, node, start) {
  const latest = yield* remedy('exchangeVersion')(world, node, start);
  return latest === world ? yield* rollOutServicePack(world) : latest;
};

const bringBack: Repair = function* (world, node, start) {
  const row = findNodeByName(world, node);
  if (row === undefined || computerState(world, row.id) !== 'off') return yield toStartCommand(world, node);
  const device = world.entities.device[row.device]?.name ?? '';
  yield* restoreCabling(world, start, listInlets(world, device));
  return yield { type: 'pressPowerButton', device };
};

const rejoin: Repair = (world, node) =>
  issue(world, { type: 'addNode', node, password: findClusterServiceAccount(world)?.password ?? '' });

const replaceDrives: Repair = function* (world, lun) {
  const disk = listRaidDisks(world).find(({ number }) => String(number) === lun);
  const array = world.entities.device[disk?.array ?? 'dev:'];
  const names = disk?.raid.bays.map((bay) => `${array?.name}/bay${bay}`) ?? [];
  let latest = world;
  for (const part of array === undefined ? [] : listDeviceParts(world, array))
    if (names.includes(part.name) && ['Failed', 'Absent'].includes(getPartState(world, part)))
      latest = yield* restorePart(latest, part.name);
  return latest;
};

const restoreWitness = send((world, _, start) => {
  const witness = start.cluster?.dynamicQuorum?.witness;
  if (witness?.kind === 'disk')
    return {
      type: 'setWitness',
      witness: { kind: 'disk', resource: findWitnessResource(start)?.name ?? '' },
    };
  const path = `\\\\${world.directory.controllerAddress}\\${WITNESS_SHARE_NAME}`;
  const { resource: _resource, ...remote } = witness ?? { kind: 'share', path, resource: null };
  return { type: 'setWitness', witness: remote };
});

const returnToUps: Repair = (world, device) => {
  const upss = rows(world, 'device').flatMap(({ deviceKind, name }) => (deviceKind === 'ups' ? name : []));
  const from = listInlets(world, device).at(-1);
  return from === undefined ? issue(world) : plugInto(world, from, upss);
};

const { sameSubnetThreshold, ...defaultQuarantine } = defaultMembershipSettings;

const repairs: Readonly<Record<Exclude<WeaknessId, 'planDeviation'>, Repair>> = {
  ...networkRepairs,
  ...dataRepairs,
  ...securityRepairs,

  // Nodes
  nodePaused: send((world, node) => ({
    type: getGenerationRules(world).shell === 'powershell' ? 'resumeClusterNode' : 'resumeNode',
    node,
  })),
  nodeOff: remedy('nodeOff'),
  serviceStopped: send(toStartCommand),
  nodeDown: bringBack,
  nodeEvicted: rejoin,
  exchangeMissing: remedy('exchangeMissing'),
  exchangeVersion: alignVersions,
  protocolDisabled: remedy('protocolDisabled'),
  clockSkew: send((_, node) => ({ type: 'synchronizeClock', node, source: 'controller' })),
  noCertificate: send((_, node) => ({ type: 'installCertificate', node })),
  wrongStartType: (world, node) =>
    issue(
      world,
      ...Object.entries(findNodeByName(world, node)?.startTypes ?? {}).flatMap(([service, type]) => {
        const isManagement = service === 'MSExchangeMGMT';
        const command = {
          type: 'setServiceStartType',
          node,
          service,
          startType: isManagement ? 'automatic' : 'manual',
        };
        return type === (isManagement ? 'disabled' : 'automatic') ? (command as Command) : [];
      }),
    ),
  forceQuorumLeft: send((world, node) => {
    const row = findNodeByName(world, node);
    const { key = '', name = '' } = (row && findForceQuorumValue(row)) ?? {};
    return { type: 'deleteRegistryValue', node, key, name };
  }),

  // Hardware
  singleFeed: rewire('singleFeed'),
  singlePath: restorePaths,
  powerFeedLost: (world, device, start) => restoreCabling(world, start, listInlets(world, device)),
  upsLost: returnToUps,
  noPowerHeadroom: returnMovedCords,
  partOutOfService: restorePart,
  raidDegraded: replaceDrives,

  // Groups and resources
  ownerExcluded: remedy('ownerExcluded'),
  restartOff: remedy('restartOff'),
  groupUnaffected: remedy('groupUnaffected'),
  failoverOff: remedy('failoverOff'),
  noAntiAffinity: remedy('noAntiAffinity'),
  failbackAtOnce: remedy('failbackAtOnce'),
  resourceOffline: send((world, resource) => ({
    type: 'onlineGroup',
    group: getGroupOfResource(world, resource),
  })),
  staysOffline: setGroup({ persistentState: true }),
  daytimeFailback: setGroup({ failback: defaultFailoverPolicy.failback }),
  failoversUnlimited: setGroup({ failoverThreshold: defaultFailoverPolicy.failoverThreshold }),
  dependencyMissing: dependOnDisks,
  checksOff: resumeChecks,
  restartsUnlimited: setResource(() => ({ restartThreshold: 3, restartPeriodMs: minutes(15) })),
  timeoutUnsuitable: setResource(() => ({ pendingTimeoutMs: minutes(3) })),

  // Quorum and membership
  hangDetectionOff: send(() => ({
    type: 'storeProperties',
    object: { kind: 'cluster' },
    properties: [
      { scope: 'common', name: 'HangRecoveryAction', format: 'dword', value: 2 }, // N-36
      { scope: 'common', name: 'ClusSvcHeartbeatTimeout', format: 'dword', value: 60 },
    ],
  })),
  recoveryMode: restartNormally,
  quorumOnDataDisk: moveQuorumOffDataDisk,
  quorumInServerGroup: moveQuorumResource,
  quorumLogSmall: send((world) => ({
    type: 'setQuorum',
    resource: quorumResource(world)?.name ?? '',
    maxLogSizeKb: 4096,
  })),
  witnessMissing: restoreWitness,
  witnessFailed: send((world) => ({
    type: 'onlineResource',
    resource: findWitnessResource(world)?.name ?? '',
  })),
  voteRemoved: send((_, node) => ({ type: 'setNodeWeight', node, weight: 1 })),
  heartbeatThreshold: send(() => ({ type: 'setMembershipSettings', sameSubnetThreshold })),
  quarantineLoosened: send(() => ({ type: 'setMembershipSettings', ...defaultQuarantine })),
};

/** Removes a weakness. `start` is the world at the start of the run, from which a lost setting is restored. */
export const repairWeakness = (
  world: World,
  { weakness, subject, deviation }: Weakness,
  start: World,
): Procedure =>
  weakness === 'planDeviation'
    ? repairDeviation(world, deviation, start)
    : repairs[weakness](world, subject, start);
