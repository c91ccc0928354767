import { type Command, type CommandType, listProposals, type PortId, type World } from '#domain';
import {
  evaluatePlugCandidates,
  listClusterNodes,
  listRegisteredResourceTypes,
  rows,
} from '#domain/selectors';
import { listAllFaultTargetPairs } from '../../src/domain/run/faults/possible-faults.ts';
import { createServiceAccount } from '../support/build-cluster.ts';
import { accountCommandGenerators } from './account-candidates.ts';
import { backupCommandGenerators } from './backup-candidates.ts';
import { connectionCommandGenerators } from './connection-candidates.ts';
import { databaseCommandGenerators } from './database-candidates.ts';
import { designCommandGenerators } from './design-candidates.ts';
import { diskCommandGenerators } from './disk-candidates.ts';
import { exchangeCommandGenerators } from './exchange-candidates.ts';
import { failoverCommandGenerators } from './failover-candidates.ts';
import { commandTypesByFamily } from './families.ts';
import { goExchangeCommandGenerators } from './goexchange-candidates.ts';
import { iscsiCommandGenerators } from './iscsi-candidates.ts';
import { nameAndSoftwareCommandGenerators } from './name-and-software-candidates.ts';
import { nlbCommandGenerators } from './nlb-candidates.ts';
import { organizationCommandGenerators } from './organization-candidates.ts';
import { partCommandGenerators } from './part-candidates.ts';
import { pickFrom } from './pick-from.ts';
import { generateResourceCommands, localProgramParameters } from './resource-candidates.ts';

type Names = readonly string[];
const namesOf = (table: readonly { readonly name: string }[]): Names => table.map(({ name }) => name);
const nodeNames = (world: World): Names => namesOf(rows(world, 'node'));
const groupNames = (world: World): Names => [...namesOf(rows(world, 'group')), 'No such group'];
const resourceNames = (world: World): Names => [...namesOf(rows(world, 'resource')), 'No such resource'];
/** Exchange resources are not scripted, because a store can stay pending indefinitely (E-47). */
const nonExchangeResourceNames = (world: World): Names =>
  namesOf(rows(world, 'resource').filter(({ resourceType }) => !resourceType.startsWith('Microsoft ')));
const offerIds = ({ year }: World): Names => year?.rules.offers.map(({ id }) => id) ?? ['spare-supply'];
const vendorKey = (pick: number): string => `Software\\Vendor ${pick % 3}`;
const each = (names: Names, make: (name: string) => Command): readonly Command[] => names.map(make);

type CommandGenerator = (world: World, pick: number) => readonly Command[];

function cableCommands(world: World, pick: number): readonly Command[] {
  const used = new Set(rows(world, 'cable').flatMap(({ from, to }) => [from, to]));
  const free = rows(world, 'port').filter(({ id, portKind }) => !used.has(id) && portKind !== 'outlet');
  if (free.length === 0) return [];
  const from = pickFrom(free, pick).id;
  const valid = evaluatePlugCandidates(world, from, 'auto').flatMap(({ port: to, cableKind, verdict }) =>
    verdict.ok ? [{ type: 'connectCable' as const, cableKind, from, to }] : [],
  );
  // Also include common mistakes: a straight-through cable between two adapters, or an adapter connected to
  // itself.
  return [...valid, { type: 'connectCable', cableKind: 'lan', from, to: pickFrom(free, pick + 1).id }];
}

function ownersFor(world: World, pick: number): string[] {
  const known = [...nodeNames(world)];
  return pickFrom([[], known, known.toReversed(), known.slice(0, 1), known.slice(1)], pick);
}

/**
 * Generates commands that create a virtual server in a new or existing group, or add an application to a
 * group that may not be a virtual server.
 */
function newApplications(world: World, pick: number): readonly Command[] {
  const type = 'configureApplication' as const;
  const group = pickFrom(groupNames(world), pick);
  const server = `Server ${pick % 3}`;
  const application = {
    resource: `Application ${pick % 5}`,
    description: '',
    resourceType: 'Generic Application' as const,
    separateMonitor: pick % 2 === 0,
    possibleOwners: ownersFor(world, pick),
    dependsOn: pickFrom([[], [`${server} Name`], ['Cluster Name']], pick),
    parameters: localProgramParameters,
  };
  const part = (resource: string) => ({ resource, description: '', possibleOwners: [] });
  const virtualServer = {
    description: '',
    policy: pickFrom([{}, { preferredOwners: ownersFor(world, pick), failoverThreshold: pick % 4 }], pick),
    ipAddress: {
      ...part(`${server} Address`),
      parameters: { address: `10.1.0.${50 + (pick % 5)}`, mask: '255.255.0.0', network: 'Public' },
    },
    networkName: { ...part(`${server} Name`), parameters: { networkName: `VS${pick % 5}` } },
  };
  return [
    { type, group, virtualServer: null, application },
    { type, group: server, virtualServer: { ...virtualServer, existingGroup: '' }, application },
    { type, group: server, virtualServer: { ...virtualServer, existingGroup: '' }, application: null },
    { type, group, virtualServer: { ...virtualServer, existingGroup: group }, application: null },
  ];
}

function newProperties(world: World, pick: number): readonly Command[] {
  const type = 'setResourceProperties' as const;
  return each(resourceNames(world), (resource) =>
    pickFrom<Command>(
      [
        { type, resource, restartThreshold: pick % 4 },
        { type, resource, restartAction: pickFrom(['doNotRestart', 'restart', 'restartAffectGroup'], pick) },
        { type, resource, possibleOwners: ownersFor(world, pick) },
        { type, resource, looksAliveMs: 1_000, isAliveMs: 10_000, pendingTimeoutMs: 5_000 + (pick % 60_000) },
        { type, resource, restartPeriodMs: 60_000 },
        { type, resource, dependsOn: [pickFrom(resourceNames(world), pick + 1)] },
        { type, resource, maintenance: pick % 2 === 0 },
      ],
      Math.trunc(pick / 7),
    ),
  );
}

function groupPolicy(world: World, pick: number): readonly Command[] {
  const failback = pickFrom(
    [
      { kind: 'immediate' as const },
      { kind: 'prevent' as const },
      { kind: 'window' as const, from: 22, to: 4 },
      { kind: 'window' as const, from: 9, to: 10 },
    ],
    pick,
  );
  return each(groupNames(world), (group) => ({
    type: 'setGroupProperties',
    group,
    // Otherwise the quorum would fail back endlessly to a node that starts but cannot reach it.
    failback: group === 'Cluster Group' ? { kind: 'prevent' } : failback,
    preferredOwners: ownersFor(world, pick),
    failoverThreshold: pick % 4,
    persistentState: pickFrom([true, null, false, null], pick),
  }));
}

/** Returns the first account's credentials, or placeholders if no account exists. */
function credentials(world: World): { readonly account: string; readonly password: string } {
  const [known] = rows(world, 'account');
  return { account: known?.name ?? 'clussvc', password: known?.password ?? 'Str0ng!pass' };
}

/** Generates candidate commands of every type for a world. Some candidates are deliberately invalid. */
const generators: { readonly [T in CommandType]: CommandGenerator } = {
  ...accountCommandGenerators,
  ...diskCommandGenerators,
  ...nameAndSoftwareCommandGenerators,
  ...databaseCommandGenerators,
  ...exchangeCommandGenerators,
  ...failoverCommandGenerators,
  ...nlbCommandGenerators,
  ...organizationCommandGenerators,
  ...goExchangeCommandGenerators,
  disconnectCable: (world) =>
    rows(world, 'cable').map(({ from }) => ({ type: 'disconnectCable', port: from as PortId })),
  connectCable: cableCommands,
  ...partCommandGenerators,
  ...designCommandGenerators,
  ...iscsiCommandGenerators,
  pressPowerButton: (world) =>
    each(namesOf(rows(world, 'device')), (device) => ({ type: 'pressPowerButton', device })),
  holdPowerButton: (world) =>
    each(namesOf(rows(world, 'device')), (device) => ({ type: 'holdPowerButton', device })),
  restartComputer: (world) => each(nodeNames(world), (node) => ({ type: 'restartComputer', node })),
  shutDownComputer: (world) => each(nodeNames(world), (node) => ({ type: 'shutDownComputer', node })),
  ...backupCommandGenerators,
  pauseNode: (world) => each(nodeNames(world), (node) => ({ type: 'pauseNode', node })),
  resumeNode: (world) => each(nodeNames(world), (node) => ({ type: 'resumeNode', node })),
  startClusterService: (world, pick) =>
    each(nodeNames(world), (node) => ({
      type: 'startClusterService',
      node,
      switches: pickFrom(['', '', '', '/fixquorum', '/resetquorumlog', '/noquorumlogging'], pick),
    })),
  cleanUpNode: (world) => each(nodeNames(world), (node) => ({ type: 'cleanUpNode', node })),
  replaceClusterDatabase: (world) =>
    each(nodeNames(world), (node) => ({ type: 'replaceClusterDatabase', node, contents: 'intact' })),
  renameCluster: (_world, pick) => [{ type: 'renameCluster', name: `CLUS${pick % 3}` }],
  setQuorum: (world) => each(resourceNames(world), (resource) => ({ type: 'setQuorum', resource })),
  setNetworkPriority: (world, pick) => {
    const networks = namesOf(rows(world, 'network'));
    return [{ type: 'setNetworkPriority', networks: pick % 2 === 0 ? [...networks] : networks.toReversed() }];
  },
  changeServicePassword: (world, pick) => [
    {
      type: 'changeServicePassword',
      password: `N3w-password-${pick % 3}`,
      oldPassword: credentials(world).password,
    },
  ],
  scriptResource: (world, pick) =>
    each(nonExchangeResourceNames(world), (resource) => ({
      type: 'scriptResource',
      resource,
      behaviour: pickFrom(
        [
          null,
          { online: 'fails' as const },
          { offline: 'silent' as const },
          { onlineAfterMs: 60_000, reportsEveryMs: 20_000 },
          { onlineOn: nodeNames(world).slice(0, 1) },
        ],
        pick,
      ),
    })),
  stopClusterService: (world) => each(nodeNames(world), (node) => ({ type: 'stopClusterService', node })),
  evictNode: (world) => each(nodeNames(world), (node) => ({ type: 'evictNode', node })),
  addNode: (world) =>
    each(nodeNames(world), (node) => ({ type: 'addNode', node, password: credentials(world).password })),
  moveGroup: (world) =>
    groupNames(world).flatMap((group) =>
      ['', ...namesOf(listClusterNodes(world))].map((to) => ({ type: 'moveGroup' as const, group, to })),
    ),
  onlineGroup: (world) => each(groupNames(world), (group) => ({ type: 'onlineGroup', group })),
  offlineGroup: (world) => each(groupNames(world), (group) => ({ type: 'offlineGroup', group })),
  setGroupProperties: groupPolicy,
  createGroup: (world, pick) => [
    {
      type: 'createGroup',
      group: `Group ${pick % 3}`,
      description: '',
      preferredOwners: ownersFor(world, pick),
    },
  ],
  deleteGroup: (world) => each(groupNames(world), (group) => ({ type: 'deleteGroup', group })),
  renameGroup: (world, pick) =>
    each(groupNames(world), (group) => ({ type: 'renameGroup', group, name: `Named ${pick % 4}` })),
  onlineResource: (world) => each(resourceNames(world), (resource) => ({ type: 'onlineResource', resource })),
  offlineResource: (world) =>
    each(resourceNames(world), (resource) => ({ type: 'offlineResource', resource })),
  injectFault: (world) => listAllFaultTargetPairs(world).map((each) => ({ type: 'injectFault', ...each })),
  healFault: (world) => listAllFaultTargetPairs(world).map((each) => ({ type: 'healFault', ...each })),
  callTechnician: (world) =>
    listAllFaultTargetPairs(world).map((each) => ({ type: 'callTechnician', ...each })),
  askColleague: ({ goal }) => goal.objectives.map(({ id }) => ({ type: 'askColleague', objective: id })),
  startQuarter: () => [{ type: 'startQuarter' }],
  markYear: () => [{ type: 'markYear', mark: 'retried' }],
  endYear: () => [{ type: 'endYear' }],
  delegateChange: () => [{ type: 'delegateChange' }],
  relaxYear: () => [{ type: 'relaxYear' }],
  buyItem: (world) => each(offerIds(world), (item) => ({ type: 'buyItem', item })),
  returnItem: (world) => each(offerIds(world), (item) => ({ type: 'returnItem', item })),
  answerProposal: (world, pick) =>
    [{ id: 'usbDisk' as const }, ...listProposals(world)].map(({ id }) => ({
      type: 'answerProposal',
      proposal: id,
      approve: pick % 2 === 0,
      ...(pick % 4 === 2 && { inWindow: true as const }),
    })),
  rollBackChange: (world) =>
    [{ id: 'usbDisk' as const }, ...listProposals(world)].map(({ id }) => ({
      type: 'rollBackChange',
      proposal: id,
    })),
  diagnoseIncident: ({ year }) =>
    (year?.incidents ?? [{ id: 'incident:1' }]).map(({ id }) => ({
      type: 'diagnoseIncident',
      incident: id,
      component: 'NODE1',
      cause: 'powerLoss',
    })),
  callConsultant: () => [{ type: 'callConsultant' }],
  closeIncident: () => [
    { type: 'closeIncident' },
    { type: 'closeIncident', component: 'NODE1', cause: 'powerLoss' },
  ],
  pinEvidence: (world, pick) =>
    each(nodeNames(world), (node) => ({
      type: 'pinEvidence',
      source: 'event',
      node,
      at: pick % 3,
      id: '1069',
    })),
  unpinEvidence: (world) =>
    (world.goal.incident?.evidence ?? []).map((one) => ({ type: 'unpinEvidence', ...one })),
  postStatusUpdate: () => [{ type: 'postStatusUpdate', to: 'manager', status: 'investigating' }],
  startOnYourOwn: () => [{ type: 'startOnYourOwn' }],
  useAid: () => [{ type: 'useAid', aid: 'pause' }],
  startRealTime: () => [{ type: 'startRealTime' }, { type: 'startRealTime', shiftRules: true }],
  failResource: (world) => each(resourceNames(world), (resource) => ({ type: 'failResource', resource })),
  setRegistryValue: (world, pick) =>
    each(nodeNames(world), (node) => ({
      type: 'setRegistryValue',
      node,
      key: vendorKey(pick),
      name: `Value ${pick % 2}`,
      valueType: 'REG_SZ',
      data: String(pick % 5),
    })),
  deleteRegistryValue: (world) =>
    Object.values(world.entities.node).flatMap(({ name: node, registry = [] }) =>
      registry.map(({ key, name }) => ({ type: 'deleteRegistryValue', node, key, name })),
    ),
  addRegistryCheckpoint: (world, pick) =>
    each(resourceNames(world), (resource) => ({
      type: 'addRegistryCheckpoint',
      resource,
      key: pickFrom(['Software', vendorKey(pick)], pick),
    })),
  removeRegistryCheckpoint: (world, pick) =>
    each(resourceNames(world), (resource) => ({
      type: 'removeRegistryCheckpoint',
      resource,
      key: pickFrom(['SOFTWARE', vendorKey(pick)], pick),
    })),
  deleteResource: (world) => each(resourceNames(world), (resource) => ({ type: 'deleteResource', resource })),
  renameResource: (world, pick) =>
    each(resourceNames(world), (resource) => ({
      type: 'renameResource',
      resource,
      name: `Called ${pick % 4}`,
    })),
  changeResourceGroup: (world) =>
    resourceNames(world).flatMap((resource) =>
      groupNames(world).map((group) => ({ type: 'changeResourceGroup' as const, resource, group })),
    ),
  createResource: generateResourceCommands,
  configureApplication: newApplications,
  setResourceProperties: newProperties,
  createResourceType: (_, pick) => [
    { type: 'createResourceType', resourceType: `Type ${pick % 3}`, dll: 'own.dll' },
  ],
  deleteResourceType: (world) =>
    listRegisteredResourceTypes(world).map(({ name }) => ({
      type: 'deleteResourceType' as const,
      resourceType: name,
    })),
  setResourceTypeProperties: (world, pick) =>
    listRegisteredResourceTypes(world).map(({ name }) => ({
      type: 'setResourceTypeProperties' as const,
      resourceType: name,
      looksAliveMs: 500 + (pick % 5) * 3_000,
      isAliveMs: 10_000,
    })),
  storeProperties: (_, pick) =>
    ['HeartBeatLostInterfaceTicks', 'HeartBeatLostNodeTicks'].map((name) => ({
      type: 'storeProperties' as const,
      object: { kind: 'cluster' as const },
      properties: [{ scope: 'private' as const, name, format: 'dword' as const, value: 6 + (pick % 5) }],
    })),
  setNetworkProperties: (world) =>
    namesOf(rows(world, 'network')).flatMap((network) =>
      (['client', 'all', 'internal', 'disabled'] as const).map((role) => ({
        type: 'setNetworkProperties' as const,
        network,
        role,
      })),
    ),
  ...connectionCommandGenerators,
  setBindingOrder: (world, pick) =>
    each(nodeNames(world), (node) => ({
      type: 'setBindingOrder',
      node,
      adapters: pick % 2 === 0 ? ['nic2', 'nic1'] : ['nic1', 'nic2'],
    })),
  teamAdapters: (world, pick) =>
    each(nodeNames(world), (node) => ({
      type: 'teamAdapters',
      node,
      adapters: pickFrom([['nic1', 'nic2'], ['nic2', 'nic3'], ['nic2', 'nic1', 'nic3'], ['nic1']], pick),
      name: `Team ${pick % 3}`,
    })),
  dissolveTeam: (world, pick) =>
    each(nodeNames(world), (node) => ({ type: 'dissolveTeam', node, adapter: `nic${1 + (pick % 3)}` })),
  createCluster: (world, pick) =>
    each(nodeNames(world), (node) => ({
      type: 'createCluster',
      node,
      cluster: 'MAILCLUS',
      domain: world.directory.domain,
      address: '10.1.0.20',
      ...credentials(world),
      quorumDisk: pickFrom(['', '', 'Q', 'Majority Node Set'], pick),
      minimum: pick % 5 === 0,
    })),
  installWindows: (world, pick) =>
    each(nodeNames(world), (node) => ({
      type: 'installWindows',
      node,
      edition: pickFrom(['enterprise', 'enterprise', 'standard'], pick),
      name: pickFrom([node, `NEW${pick % 4}`], pick),
      workgroup: 'WORKGROUP',
      password: 'Adm1n-pass',
    })),
  setClock: (world, pick) =>
    each(nodeNames(world), (node) => ({
      type: 'setClock',
      node,
      aheadSeconds: [0, 60, 0, -900][pick % 4] ?? 0,
    })),
  synchronizeClock: (world, pick) =>
    each(nodeNames(world), (node) => ({
      type: 'synchronizeClock',
      node,
      source: pick % 2 === 0 ? 'domain' : 'controller',
    })),
  joinDomain: (world) =>
    each(nodeNames(world), (node) => ({ type: 'joinDomain', node, domain: world.directory.netbiosName })),
  createUser: () => [createServiceAccount],
  setUserProperties: (world, pick) => [
    {
      type: 'setUserProperties',
      name: credentials(world).account,
      passwordNeverExpires: pick % 2 === 0,
      mustChangePassword: pick % 5 === 0,
    },
  ],
  resetPassword: (world, pick) => [
    {
      type: 'resetPassword',
      name: credentials(world).account,
      password: pickFrom(['Str0ng!pass', 'An0ther!pass', 'short'], pick),
      mustChangePassword: pick % 5 === 0,
    },
  ],
  restoreUser: (world) => [{ type: 'restoreUser', name: credentials(world).account }],
  deleteUser: (world, pick) => [
    { type: 'deleteUser', name: pick % 4 === 0 ? credentials(world).account : 'nobody' },
  ],
};

/** Lists candidate commands of one type. `pick` selects their details. */
export const listCandidates = (world: World, type: CommandType, pick: number): readonly Command[] =>
  generators[type](world, pick);

/** Yields all candidate commands in a family. `pick` selects the command type and target to start with. */
export function* generateCandidateCommands(
  world: World,
  family: keyof typeof commandTypesByFamily,
  pick: number,
): Generator<Command> {
  const types: readonly CommandType[] = commandTypesByFamily[family];
  const detail = Math.trunc(pick / types.length);
  for (const [step] of types.entries()) {
    const found = generators[pickFrom(types, pick + step)](world, detail);
    for (const [place] of found.entries()) yield pickFrom(found, detail + place);
  }
}
