import type { Command, CommandOf, Group, WeaknessId, World } from '#domain';
import {
  getArchiveShare,
  getControllerName,
  getRaidState,
  listClusterNodes,
  listNlbHostNodes,
  listRaidDisks,
  quorumResource,
  rows,
} from '#domain/selectors';
import { hours } from '#kernel';
import { toNewResource } from '#session';
import { clusterChanges, type Fields, findNic, setGroup, toggle } from './cluster-changes.ts';
import {
  type ExchangeTargets,
  findClusterTargets,
  findExchangeTargets,
  overloadSource,
  pullPart,
  unplug,
  type WeaknessChange,
} from './weakness-targets.ts';

/** A deviation depends on the level's plan. See `plan-changes.ts`. */
type GeneralWeaknessId = Exclude<WeaknessId, 'planDeviation'>;
type Change = (targets: ExchangeTargets) => WeaknessChange;

const setStore = ({ store }: ExchangeTargets, weak: Fields<'setResourceProperties'>, usual: typeof weak) =>
  toggle({ type: 'setResourceProperties', resource: store.name, ...weak }, usual);

function setFailback(targets: ExchangeTargets, failback: Group['failback']): WeaknessChange {
  const { world, group, owner } = targets;
  const preferredOwners = group.preferredOwners.map((id) => world.entities.node[id]?.name ?? '');
  return setGroup(
    targets,
    { failback, preferredOwners: [owner] },
    { failback: group.failback, preferredOwners },
  );
}

const setStartType = (node: string, startType: CommandOf<'setServiceStartType'>['startType']) =>
  toggle({ type: 'setServiceStartType', node, service: 'MSExchangeIS', startType }, { startType: 'manual' });

function setAdapter(
  targets: ExchangeTargets,
  isPublic: boolean,
  weak: Fields<'configureConnection'>,
): WeaknessChange {
  const nic = findNic(targets, isPublic);
  if (nic === undefined) return [[]];
  const { name, address, mask, gateway, dns, registerInDns, netbios } = nic;
  const usual = { name, address, mask, gateway, dns: [...dns], registerInDns, netbios };
  const adapter = nic.port.slice(nic.port.indexOf('/') + 1);
  return toggle({ type: 'configureConnection', node: targets.node, adapter, ...usual, ...weak }, usual);
}

function setQuorum({ world }: ExchangeTargets, weak: Fields<'setQuorum'>): WeaknessChange {
  const usual = { resource: quorumResource(world)?.name ?? '', maxLogSizeKb: 4096 };
  return toggle({ type: 'setQuorum', ...usual, ...weak }, usual);
}

/** Makes the System Attendant depend on only its first disk. Both ends must be offline for that (CM-24). */
const releaseOtherDisks = ({ attendant, group, name, disk }: ExchangeTargets): readonly Command[] => [
  { type: 'offlineGroup', group: group.name },
  {
    type: 'setResourceProperties',
    resource: attendant?.name ?? '',
    dependsOn: [name?.name ?? '', disk?.name ?? ''],
  },
  { type: 'onlineGroup', group: group.name },
];

const listNodeNames = ({ world }: ExchangeTargets) => listClusterNodes(world).map(({ name }) => name);
const findFrontEnd = ({ world }: ExchangeTargets) => listNlbHostNodes(world).at(-1)?.name ?? '';
const inStorageGroup = ({ onServer, storageGroup }: ExchangeTargets) => ({
  ...onServer,
  storageGroup: storageGroup.name,
});
const backUp = ({ onServer }: ExchangeTargets): Command => ({
  type: 'backUpStores',
  ...onServer,
  backupType: 'normal',
});

/** One way to introduce each of the other weaknesses into an Exchange cluster. */
const exchangeChanges: Readonly<Record<Exclude<GeneralWeaknessId, keyof typeof clusterChanges>, Change>> = {
  nodeEvicted: ({ node }) => [
    [
      { type: 'stopClusterService', node },
      { type: 'evictNode', node },
    ],
  ],
  exchangeMissing: ({ node }) => [[{ type: 'removeExchange', node }]],
  exchangeVersion: ({ node }) => [[{ type: 'installExchangeServicePack', node, pack: 2 }]],
  protocolDisabled: ({ node }) => setStartType(node, 'disabled'),
  clockSkew: ({ node }) => toggle({ type: 'setClock', node, aheadSeconds: 1800 }, { aheadSeconds: 0 }),
  noCertificate: (targets) => [
    [
      { type: 'installCertificate', node: targets.owner },
      { type: 'setProtocolProperties', ...targets.onServer, protocol: 'http', requireSsl: true },
    ],
  ],
  sslOff: ({ onServer }) => [
    [{ type: 'setProtocolProperties', ...onServer, protocol: 'http', requireSsl: false }],
  ],
  singlePath({ world, disk, owner }) {
    const number = rows(world, 'disk').find(({ id }) => id === disk?.parameters.disk)?.number ?? 0;
    return [
      [{ type: 'setLunMask', disk: number, nodes: [owner] }],
      [{ type: 'setLunMask', disk: number, nodes: null }],
    ];
  },
  networkDown: (targets) => setAdapter(targets, false, { address: '172.30.0.9' }),
  noDnsServer: (targets) => setAdapter(targets, true, { dns: [] }),
  heartbeatRouted: (targets) =>
    setAdapter(targets, false, { dns: [targets.world.directory.controllerAddress], registerInDns: true }),
  teamDissolved: ({ node, nics }) => [
    nics.flatMap(({ team, name }) => (team ? { type: 'dissolveTeam', node, adapter: name } : [])),
  ],
  heartbeatsOff({ world }) {
    const network = rows(world, 'network').find(({ role }) => role === 'all')?.name ?? '';
    return [
      [{ type: 'setNetworkProperties', network, role: 'client' }],
      [{ type: 'setNetworkProperties', network, role: 'all' }],
    ];
  },
  controllerPinned: ({ world, onServer }) => [
    [
      {
        type: 'setDirectoryAccess',
        ...onServer,
        controllers: [getControllerName(world, { device: world.directory.controller })],
      },
    ],
  ],
  frontEndStopped: (targets) => [
    [{ type: 'controlNlbHost', node: findFrontEnd(targets), action: 'drainstop' }],
    [{ type: 'controlNlbHost', node: findFrontEnd(targets), action: 'start' }],
  ],
  frontEndRemoved: (targets) => [[{ type: 'deleteNlbHost', node: findFrontEnd(targets) }]],
  logonWithoutAffinity(targets) {
    const rules = (targets.world.nlb?.rules ?? []).map((rule) => ({ ...rule, affinity: 'none' as const }));
    const server = findFrontEnd(targets);
    return [
      [
        {
          type: 'setProtocolProperties',
          node: targets.owner,
          server,
          protocol: 'http',
          formsAuthentication: true,
        },
        { type: 'setNlbPortRules', rules },
      ],
    ];
  },
  forceQuorumLeft({ node }) {
    const key = 'SYSTEM\\CurrentControlSet\\Services\\ClusSvc\\Parameters';
    return [[{ type: 'setRegistryValue', node, key, name: 'ForceQuorum', valueType: 'REG_SZ', data: node }]];
  },
  loadUnbalanced({ world }) {
    const rules = world.nlb?.rules ?? [];
    return toggle(
      {
        type: 'setNlbPortRules',
        rules: rules.map((rule): (typeof rules)[number] => ({ ...rule, filtering: 'single' })),
      },
      { rules: [...rules] },
    );
  },
  publicNetworkFirst({ world }) {
    const networks = (world.cluster?.networkPriority ?? []).map(
      (id) => world.entities.network[id]?.name ?? '',
    );
    return toggle({ type: 'setNetworkPriority', networks: networks.toReversed() }, { networks });
  },
  dnsRecordMissing: ({ world, owner }) => [
    [{ type: 'deleteDnsRecord', node: owner, name: world.cluster?.name ?? '' }],
  ],
  wrongStartType: ({ node }) => setStartType(node, 'automatic'),
  daytimeFailback: (targets) => setFailback(targets, { kind: 'window', from: 9, to: 17 }),
  backupOnOneNode: ({ evs }) => [
    evs.backupSchedules.map((job) => ({
      type: 'scheduleBackup',
      ...job,
      server: evs.name,
      followsServer: false,
    })),
    evs.backupSchedules.map((job) => ({ type: 'scheduleBackup', ...job, server: evs.name })),
  ],
  overwriteAllowed(targets) {
    const fields = {
      type: 'setStoreProperties',
      ...inStorageGroup(targets),
      store: targets.storageGroup.stores[0]?.name ?? '',
    } as const;
    return [[{ ...fields, canBeOverwritten: true }], [{ ...fields, canBeOverwritten: false }]];
  },
  databaseShared: ({ evs, group }) => [
    [toNewResource('Data', 'File Share', group.name, { shareName: 'Data', sharePath: evs.dataDirectory })],
    [{ type: 'deleteResource', resource: 'Data' }],
  ],
  staysOffline: (targets) => setGroup(targets, { persistentState: false }, { persistentState: true }),
  powerFeedLost: ({ world }) => unplug(world, ['FC-SW1/psu2']),
  raidDegraded({ world }) {
    const disk = listRaidDisks(world).find(
      (one) => one.raid.level !== '0' && getRaidState(world, one) === 'Ok',
    );
    const array = world.entities.device[disk?.array ?? 'dev:'];
    // A hot spare would take over immediately.
    const spares = (array?.bays ?? []).filter(({ isSpare }) => isSpare).map(({ number }) => number);
    const changes = [...spares, disk?.raid.bays[0]].map((bay) => pullPart(`${array?.name}/bay${bay}`));
    return [changes.flatMap(([pull]) => pull), changes.toReversed().flatMap(([, putBack]) => putBack)];
  },
  noPowerHeadroom: ({ world }) => overloadSource(world),
  ownerExcluded: (targets) =>
    setStore(targets, { possibleOwners: [targets.owner] }, { possibleOwners: listNodeNames(targets) }),
  restartOff: (targets) =>
    setStore(targets, { restartAction: 'doNotRestart' }, { restartAction: 'restartAffectGroup' }),
  groupUnaffected: (targets) =>
    setStore(targets, { restartAction: 'restart' }, { restartAction: 'restartAffectGroup' }),
  checksOff: (targets) => setStore(targets, { isAliveMs: hours(1) }, { isAliveMs: 60_000 }),
  restartsUnlimited: (targets) => setStore(targets, { restartThreshold: 100 }, { restartThreshold: 3 }),
  timeoutUnsuitable: (targets) =>
    setStore(targets, { pendingTimeoutMs: 10_000 }, { pendingTimeoutMs: 180_000 }),
  noAntiAffinity: (targets) =>
    setGroup(
      targets,
      { antiAffinityClasses: [] },
      { antiAffinityClasses: [...targets.group.antiAffinityClasses] },
    ),
  failbackAtOnce: (targets) => setFailback(targets, { kind: 'immediate' }),
  resourceOffline: ({ search }) => [
    [{ type: 'offlineResource', resource: search?.name ?? '' }],
    [{ type: 'onlineResource', resource: search?.name ?? '' }],
  ],
  dependencyMissing: (targets) => [releaseOtherDisks(targets)],
  hangDetectionOff() {
    const setAction = (value: number | null): Command => ({
      type: 'storeProperties',
      object: { kind: 'cluster' },
      properties: [{ scope: 'common', name: 'HangRecoveryAction', format: 'dword', value }],
    });
    return [[setAction(0)], [setAction(null)]];
  },
  recoveryMode: (targets) => [
    [
      ...listNodeNames(targets).map((node): Command => ({ type: 'stopClusterService', node })),
      { type: 'startClusterService', node: targets.owner, switches: '/noquorumlogging' },
    ],
  ],
  quorumOnDataDisk(targets) {
    const { world, attendant, disk } = targets;
    const other = rows(world, 'resource').find(
      ({ id, parameters }) =>
        parameters.disk !== undefined && id !== disk?.id && attendant?.dependsOn.includes(id),
    );
    return [[...releaseOtherDisks(targets), { type: 'setQuorum', resource: other?.name ?? '' }]]; // CM-68
  },
  quorumInServerGroup({ group }) {
    const resource = 'Majority Node Set';
    return [
      [
        toNewResource(resource, resource, group.name),
        { type: 'onlineResource', resource },
        { type: 'setQuorum', resource },
      ],
    ];
  },
  monitorRemoved: ({ onServer }) =>
    toggle({ type: 'setMonitoring', ...onServer, watchMta: false as boolean }, { watchMta: true }),
  quorumLogSmall: (targets) => setQuorum(targets, { maxLogSizeKb: 64 }),
  backupNotScheduled: ({ evs, onServer }) => [
    evs.backupSchedules.map(({ name }) => ({ type: 'deleteBackupSchedule', ...onServer, name })),
    evs.backupSchedules.map((job) => ({ type: 'scheduleBackup', ...job, server: evs.name })),
  ],
  circularLogging(targets) {
    const command = { type: 'setStorageGroupProperties', ...inStorageGroup(targets) } as const;
    return [
      [{ ...command, circularLogging: true }],
      [{ ...command, circularLogging: false }, backUp(targets)],
    ];
  },
  backupOutdated: (targets) => [
    [
      {
        type: 'moveLogFiles',
        ...inStorageGroup(targets),
        logs: 'committed',
        destination: getArchiveShare(targets.world),
      },
    ],
    [backUp(targets)],
  ],
  logsWithDatabase(targets) {
    const path = `${targets.storageGroup.stores[0]?.database.slice(0, 2)}\\Logs`;
    return [[{ type: 'setStorageGroupPaths', ...inStorageGroup(targets), logPath: path, systemPath: path }]];
  },
  recoveryGroupLeft({ onServer, evs }) {
    const path = `${evs.dataDirectory}\\RSG`;
    return [
      [{ type: 'createRecoveryStorageGroup', ...onServer, logPath: path, systemPath: path }],
      [{ type: 'deleteStorageGroup', ...onServer, storageGroup: 'Recovery Storage Group' }],
    ];
  },
  publicStoreDismounted(targets) {
    const store = targets.storageGroup.stores.find(({ storeKind }) => storeKind === 'public')?.name ?? '';
    const fields = { ...inStorageGroup(targets), store };
    return [[{ type: 'dismountStore', ...fields }], [{ type: 'mountStore', ...fields }]];
  },
  excessPrivilege() {
    const user = {
      name: 'helpdesk',
      displayName: '',
      password: 'Help-d3sk-2003',
      passwordNeverExpires: false,
    };
    const membership = { group: 'Domain Admins', account: user.name } as const;
    return [
      [
        { type: 'createUser', ...user, mustChangePassword: false },
        { type: 'addToGroup', ...membership },
      ],
      [{ type: 'removeFromGroup', ...membership }],
    ];
  },
  serviceAccountAtRisk: ({ account: { name } }) =>
    toggle(
      { type: 'setUserProperties', name, passwordNeverExpires: false as boolean },
      { passwordNeverExpires: true },
    ),
  oldPassword: ({ account: { name, password } }) =>
    toggle(
      { type: 'resetPassword', name, password: `${password}-2`, mustChangePassword: false },
      { password },
    ),
  rightsMissing: ({ node, account }) =>
    toggle(
      {
        type: 'setUserRight',
        node,
        right: 'logOnAsService',
        account: account.name,
        granted: false as boolean,
      },
      { granted: true },
    ),
  exchangeRightsMissing: ({ node }) => [
    [{ type: 'setExchangeGroupMembership', group: 'Exchange Domain Servers', member: node, isMember: false }],
  ],
  kerberosBroken: ({ evs: { name } }) => [
    [{ type: 'changeComputerObject', name, action: 'revokePermissions' }],
    [{ type: 'changeComputerObject', name, action: 'grantPermissions' }],
  ],
  kerberosOff: ({ evs, group, name }) => [
    [
      { type: 'offlineResource', resource: name?.name ?? '' },
      { type: 'changeComputerObject', name: evs.name, action: 'delete' },
      { type: 'setResourceProperties', resource: name?.name ?? '', parameters: { requireKerberos: false } },
      { type: 'onlineGroup', group: group.name },
    ],
  ],
};

const isClusterChange = (kind: WeaknessId): kind is keyof typeof clusterChanges => kind in clusterChanges;

/** Returns one way to introduce a weakness. A level in which the commands are rejected is skipped. */
export function planWeaknessChange(world: World, kind: GeneralWeaknessId): WeaknessChange {
  const targets = findClusterTargets(world);
  if (targets === null) return [[]];
  if (isClusterChange(kind)) return clusterChanges[kind](targets);
  const exchange = findExchangeTargets(targets);
  return exchange === null ? [[]] : exchangeChanges[kind](exchange);
}
