import { faultTargetName, localizeBuiltInName, localizeEnumValue } from '#content';
import type { Command, CommandOf, CommandType, PortId, World } from '#domain';
import {
  computerState,
  findAccountByName,
  findCableAtPort,
  findComputerByDevice,
  findDeviceByName,
  findEvsByName,
  findNodeByName,
  findPart,
  findResourceByName,
  findStorageGroupByName,
  formatLogFileName,
  getBayOfPart,
  getCheckpointLog,
  getLogPrefix,
  getUpdateStatus,
  isDriveTooSmall,
  RECOVERY_GROUP_NAME,
  rows,
  sameName,
  serviceRows,
} from '#domain/selectors';
import { i18n, type Resources, t, translate } from '#i18n';
import { formatPartName, formatSpare } from '../rack-room/part-text.ts';
import { formatPortName } from '../rack-room/port-text.ts';
import { findConnection, listCableEnds } from './command-targets.ts';

type TaskKey = keyof Resources['coach']['task'];
type Values = Readonly<Record<string, string | number>>;

/** Selects the text for a command, and any values besides the command's own fields. */
type TaskSelector<T extends CommandType> = (
  command: CommandOf<T>,
  world: World,
) => readonly [TaskKey | null, Values?];

const resourceTasks: Readonly<Record<string, TaskKey>> = {
  'IP Address': 'createIpAddress',
  'Network Name': 'createNetworkName',
  'Distributed Transaction Coordinator': 'createDtc',
  'Microsoft Exchange System Attendant': 'createSystemAttendant',
  'Microsoft Exchange POP3 Server Instance': 'createPop3',
  'Majority Node Set': 'createMajorityNodeSet',
  'Physical Disk': 'createDiskResource',
  'Local Quorum': 'createLocalQuorum',
};

const selectCableTask: TaskSelector<'connectCable'> = ({ from, to, cableKind }, world) => {
  const [device, other] = listCableEnds(world, from, to);
  const values = { device: device?.name ?? '', other: other?.name ?? '' };
  const ports = (device?.ports ?? []).filter((id) => world.entities.port[id]?.portKind !== 'outlet');
  const isSecond = ports.some((id) => findCableAtPort(world, id)?.cableKind === cableKind);
  const isServer = device?.deviceKind === 'server';
  const isPrivate = rows(world, 'nic').some(
    ({ port, address, gateway }) => [from, to].includes(port) && address !== '' && gateway === '',
  );
  const serverTask = isPrivate ? 'privateSwitch' : 'publicCable';
  const isUplink = [device, other].every(
    (end) => end?.deviceKind === 'lanSwitch' || end?.deviceKind === 'hub',
  );
  const networkTask = isUplink ? 'switchLink' : 'networkCable';
  const storageTask = isSecond ? 'secondStoragePath' : 'firstStoragePath';
  const hasTwoSupplies = ports.filter((id) => world.entities.port[id]?.portKind === 'inlet').length > 1;
  const cordTask = hasTwoSupplies ? 'firstFeed' : 'powerCord';
  const keys = {
    power: isSecond ? 'secondFeed' : cordTask,
    fc: isServer ? storageTask : 'storageLink',
    lan: isServer ? serverTask : networkTask,
    crossover: 'privateCable',
    scsi: 'scsiBus',
  } as const;
  return [keys[cableKind], values];
};

const selectPortTask: TaskSelector<'disconnectCable' | 'setScsiId' | 'setTermination'> = (
  { type, port },
  world,
) => [type, { port: formatPortName(world, port) }];

const selectPowerTask: TaskSelector<'pressPowerButton'> = (command, world) => {
  const device = findDeviceByName(world, command.device);
  const computer = device && findComputerByDevice(world, device.id);
  if (computer === undefined) return [device?.switchedOn ? 'stopDevice' : 'startDevice'];
  if (computerState(world, computer.id) !== 'off') return ['stopDevice'];
  if (world.cluster !== null) return [computer.clusterMember ? 'startStandby' : 'startServer'];
  const isFirst = rows(world, 'node').every(({ id }) => computerState(world, id) === 'off');
  return [isFirst ? 'startFirstServer' : 'startSecondServer'];
};

const failbackTasks = {
  prevent: 'preventFailback',
  immediate: 'allowFailback',
  window: 'failbackWindow',
} as const;

const selectGroupTask: TaskSelector<'setGroupProperties'> = (command) => {
  const { antiAffinityClasses, preferredOwners, failback } = command;
  if (antiAffinityClasses !== undefined) return [antiAffinityClasses.length > 0 ? 'antiAffinity' : null];
  if (preferredOwners !== undefined) return [preferredOwners.length > 0 ? 'preferredOwners' : 'noOwners'];
  if (failback !== undefined) return [failbackTasks[failback.kind]];
  if (command.persistentState === true) return ['persistentState'];
  return [(command.failoverThreshold ?? command.failoverPeriodHours) === undefined ? null : 'failoverPolicy'];
};

const selectResourceTask: TaskSelector<'setResourceProperties'> = (command) => {
  const { parameters } = command;
  if (command.possibleOwners !== undefined) return ['possibleOwners'];
  if (command.dependsOn !== undefined) return ['dependencies'];
  if (command.maintenance === false) return ['endMaintenance'];
  if ((parameters?.address ?? parameters?.mask ?? parameters?.network) !== undefined)
    return ['addressParameters'];
  if ((parameters?.networkName ?? parameters?.requireDns ?? parameters?.requireKerberos) !== undefined)
    return ['nameParameters'];
  if ((command.restartAction ?? command.restartThreshold ?? command.restartPeriodMs) !== undefined)
    return ['restartPolicy'];
  if ((command.looksAliveMs ?? command.isAliveMs) !== undefined) return ['pollIntervals'];
  return [command.pendingTimeoutMs === undefined ? null : 'pendingTimeout'];
};

const startTasks: Readonly<Record<string, TaskKey>> = {
  '': 'startNode',
  '/forcequorum': 'forceQuorum',
  '/resetquorumlog': 'resetQuorumLog',
  '/fixquorum': 'fixQuorum',
};

const selectServiceTask: TaskSelector<'setServiceStartType'> = ({ node, service, startType }, world) => {
  const computer = findNodeByName(world, node);
  const row = computer && serviceRows(world, computer).find(({ settable }) => settable === service);
  const name = row?.catalogId ? t(`consoles-services:service.${row.catalogId}.name`) : service;
  const manualTask = row?.startType === 'automatic' ? 'manualService' : 'enableService';
  const keys = { manual: manualTask, automatic: 'automaticService', disabled: null } as const;
  return [keys[startType], { service: name }];
};

const selectLogTask: TaskSelector<'moveLogFiles'> = (
  { server, storageGroup, folder, logs, destination },
  world,
) => {
  const evs = findEvsByName(world, server);
  const group = evs && findStorageGroupByName(evs, storageGroup);
  if (evs === undefined || group === undefined) return [null];
  if (folder !== undefined && sameName(destination, group.logPath)) return ['returnLogs'];
  const checkpoint = formatLogFileName(getLogPrefix(evs, group), getCheckpointLog(world, group), 0);
  return [logs === 'committed' ? 'moveCommittedLogs' : null, { folder: folder ?? group.logPath, checkpoint }];
};

/** Active Directory Users and Computers lists an account by its display name. */
const getListedName = (world: World, name: string): string =>
  findAccountByName(world, name)?.displayName || name;

const selectMemberTask: TaskSelector<'addToGroup' | 'removeFromGroup'> = (
  { type, group, account },
  world,
) => {
  const [addTask, removeTask] =
    group === 'Administrators'
      ? (['addLocalAdministrator', 'removeLocalAdministrator'] as const)
      : ([null, 'removeDomainAdministrator'] as const);
  const values = { group: localizeBuiltInName(group, translate), listed: getListedName(world, account) };
  return [type === 'addToGroup' ? addTask : removeTask, values];
};

const computerObjectTasks: { readonly [A in CommandOf<'changeComputerObject'>['action']]?: TaskKey } = {
  restore: 'restoreComputerObject',
  reanimate: 'restoreComputerObject',
  enable: 'enableComputerObject',
  grantPermissions: 'grantObjectPermissions',
};

const nlbHostTasks: { readonly [A in CommandOf<'controlNlbHost'>['action']]?: TaskKey } = {
  start: 'startNlbHost',
  stop: 'stopNlbHost',
  resume: 'resumeNlbHost',
};

/** Names a fault and its target, as the sandbox's fault list does. */
function formatFault(world: World, { fault, target }: CommandOf<'healFault'>): string {
  const name = faultTargetName(target, (port) => formatPortName(world, port as PortId));
  return [t(`values:faultKind.${fault}`), ...(name === null ? [] : [name])].join(': ');
}

/** Selects the text for commands that have several purposes. Any other command's text has its type as the key. */
const selectors: { readonly [T in CommandType]?: TaskSelector<T> } = {
  connectCable: selectCableTask,
  disconnectCable: selectPortTask,
  setScsiId: selectPortTask,
  setTermination: selectPortTask,
  removePart: ({ part }, world) => {
    const found = findPart(world, part);
    const isWrongDrive = found?.kind === 'drive' && isDriveTooSmall(getBayOfPart(world, found));
    return [isWrongDrive ? 'removeSmallDrive' : 'removePart', { part: formatPartName(part) }];
  },
  installPart: ({ part, removed }, world) => {
    const newPartTask = findPart(world, part)?.kind === 'drive' ? 'installDrive' : 'installPart';
    return [removed === undefined ? newPartTask : 'reinstallPart', { part: formatPartName(part) }];
  },
  orderPart: (command) => ['orderPart', { part: formatSpare(command) }],
  pressPowerButton: selectPowerTask,
  setGroupProperties: selectGroupTask,
  holdPowerButton: ({ device }, world) => {
    const node = findNodeByName(world, device);
    return [node !== undefined && computerState(world, node.id) === 'hung' ? 'holdPowerButton' : 'cutPower'];
  },
  setResourceProperties: selectResourceTask,
  restartComputer: ({ node }, world) => [
    getUpdateStatus(world, node) === 'pendingRestart' ? 'completeUpdate' : 'restartComputer',
  ],
  shutDownComputer: (_, world) => [world.cluster === null ? 'shutDownSecondServer' : 'shutDownNode'],
  configureConnection: (command, world) => [
    command.gateway === '' && command.dns.length === 0 ? 'privateAddress' : 'publicAddress',
    { connection: findConnection(world, command)?.name ?? command.name },
  ],
  setConnectionEnabled: ({ enabled }) => [enabled ? 'enableConnection' : null],
  teamAdapters: ({ node, adapters }, world) => [
    'teamAdapters',
    {
      adapters: adapters
        .map((adapter) => world.entities.port[`${node}/${adapter}`]?.label ?? adapter)
        .join(', '),
    },
  ],
  startClusterService: ({ switches = '' }) => [
    startTasks[switches.split(/[ :]/, 1).join().toLowerCase()] ?? null,
  ],
  startClusterNode: ({ mode, clearQuarantine }) => {
    if (mode === 'forceQuorum') return ['forceQuorum'];
    return [clearQuarantine ? 'clearQuarantine' : 'startNode'];
  },
  stopClusterNode: () => ['stopClusterService'],
  setMembershipSettings: ({ sameSubnetThreshold }) => [
    sameSubnetThreshold === undefined ? 'quarantineSettings' : 'heartbeatThreshold',
  ],
  setQuorum: ({ resource, maxLogSizeKb }, world) => [
    maxLogSizeKb !== undefined && findResourceByName(world, resource)?.id === world.cluster?.quorumResource
      ? 'quorumLogSize'
      : 'setQuorum',
  ],
  storeProperties: ({ properties }) => [
    properties.some(({ name, value }) => name === 'HangRecoveryAction' && value !== 0)
      ? 'hangDetection'
      : null,
  ],
  deleteRegistryValue: ({ name }) => [sameName(name, 'ForceQuorum') ? 'deleteForceQuorum' : null],
  moveGroup: ({ to }) => [to === '' ? 'moveGroupAway' : 'moveGroup'],
  changeResourceGroup: ({ resource }, world) => [
    findResourceByName(world, resource)?.resourceType === 'Physical Disk'
      ? 'changeDiskGroup'
      : 'changeResourceGroup',
  ],
  formatVolume: ({ letter }, world) => {
    if (world.cluster !== null) return ['formatReplacement'];
    return [letter === 'Q' ? 'formatQuorum' : 'formatData'];
  },
  setLocalDriveLetter: ({ node, drive, letter }, world) => [
    letter === '' ? 'removeUsbLetter' : 'changeUsbLetter',
    { current: findNodeByName(world, node)?.localDrives?.[drive]?.letter ?? '' },
  ],
  setLunMask: ({ nodes }) => [nodes === null ? 'presentLun' : null],
  createResource: ({ resourceType }) => [resourceTasks[resourceType] ?? 'createResource'],
  setNetworkProperties: ({ role }) => [
    role === 'internal' ? 'internalNetwork' : role === 'all' ? 'mixedNetwork' : null,
  ],
  setServerRole: ({ role }) => [role === 'routingGroupMaster' || role === 'recipientUpdate' ? role : null],
  fitCard: ({ card }) => [card === 'network' ? 'fitNetworkCard' : card === 'scsi' ? 'fitScsiCard' : null],
  placeDevice: ({ model }) => [
    model.startsWith('server') ? 'placeServer' : 'placeArray',
    { model: localizeEnumValue('model', model, translate) },
  ],
  installWindows: ({ edition }) => [
    'installWindows',
    { edition: localizeEnumValue('windowsEdition', edition, translate) },
  ],
  configureApplication: ({ virtualServer, application }) => {
    if (virtualServer === null)
      return ['configureSystemAttendant', toValues(application, application?.parameters)];
    const { ipAddress, networkName } = virtualServer;
    return ['configureVirtualServer', toValues(virtualServer, ipAddress.parameters, networkName.parameters)];
  },
  setServiceStartType: selectServiceTask,
  addToGroup: selectMemberTask,
  removeFromGroup: selectMemberTask,
  setUserProperties: ({ name }, world) => ['setUserProperties', { listed: getListedName(world, name) }],
  resetPassword: ({ name }, world) => ['resetPassword', { listed: getListedName(world, name) }],
  setMonitoring: ({ watchMta }) => [watchMta ? 'monitorMta' : 'setMonitoring'],
  setUserRight: ({ right }) => ['setUserRight', { right: t(`values:userRight.${right}`) }],
  setPolicyUserRight: ({ policy, right }) => [
    'setPolicyUserRight',
    { policy: t(`consoles-windows:groupPolicy.name.${policy}`), right: t(`values:userRight.${right}`) },
  ],
  changeComputerObject: ({ action }) => [computerObjectTasks[action] ?? null],
  deleteDnsRecord: (_, { directory }) => ['deleteDnsRecord', { zone: directory.domain }],
  controlNlbHost: ({ action }) => [nlbHostTasks[action] ?? null],
  setDirectoryAccess: ({ controllers }) => [controllers.length === 0 ? 'discoverControllers' : null],
  setProtocolProperties: ({ protocol, requireSsl, hostHeaders }) => {
    if (protocol !== 'http') return [null];
    if (requireSsl !== undefined) return [requireSsl ? 'requireSsl' : 'allowPlainHttp'];
    return [hostHeaders === undefined ? null : 'hostHeaders'];
  },
  setStoreProperties: ({ canBeOverwritten }) => [canBeOverwritten ? 'allowOverwrite' : 'protectStore'],
  deleteStore: ({ storageGroup }) => [
    storageGroup === RECOVERY_GROUP_NAME ? 'deleteRecoveredStore' : 'deleteStore',
  ],
  moveMailboxes: ({ mailboxes }) => [mailboxes === undefined ? 'moveAllMailboxes' : 'moveMailboxes'],
  moveLogFiles: selectLogTask,
  moveDataFile: ({ path, destination }) => [
    /\.edb$/i.test(path) ? 'moveDatabaseFiles' : 'moveDataFile',
    { folder: destination.slice(0, destination.lastIndexOf('\\')) },
  ],
  healFault: (command, world) => ['healFault', { fault: formatFault(world, command) }],
  postStatusUpdate: ({ status }) => ['postStatusUpdate', { status: t(`incident:update.status.${status}`) }],
  closeIncident: (_, { goal }) => [goal.incident === undefined ? 'endRun' : 'closeIncident'],
};

/** The values that a command's text assumes. A custom level can use others, for which the text would be wrong. */
const assumedValues: { readonly [T in CommandType]?: Partial<CommandOf<T>> } = {
  setTermination: { terminated: false },
  convertDisk: { to: 'basic' },
  resetPassword: { mustChangePassword: false },
  setNodeWeight: { weight: 1 },
  setUserRight: { granted: true },
  setPolicyUserRight: { granted: true },
  delegateExchange: { role: 'none' },
  setExchangeGroupMembership: { isMember: true },
  controlVirusScanner: { action: 'uninstall' },
  controlNlbPort: { action: 'enable' },
  changeRouterArp: { action: 'addStaticArp' },
  plugNlbHosts: { into: 'vlan' },
  setStorageGroupProperties: { circularLogging: false },
  deleteStorageGroup: { storageGroup: RECOVERY_GROUP_NAME },
  backUpNode: { kind: 'asr', media: 'Tape' },
  backUpStores: { backupType: 'normal' },
  scheduleBackup: { backupType: 'normal', followsServer: true },
  restoreStore: { lastRestoreSet: true, mountAfterRestore: true },
  planMaintenanceJob: { every: 'month' },
};

const hasAssumedValues = (command: Command): boolean =>
  Object.entries(assumedValues[command.type] ?? {}).every(
    ([key, value]) => Reflect.get(command, key) === value,
  );

/** Merges the fields of objects into text values. Lists are joined, and nested objects are left out. */
function toValues(...objects: readonly (object | null | undefined)[]): Values {
  const entries = objects.flatMap((one) => Object.entries(one ?? {}));
  return Object.fromEntries(
    entries.flatMap(([key, value]) =>
      Array.isArray(value)
        ? [[key, value.join(', ')]]
        : typeof value === 'object'
          ? []
          : [[key, String(value)]],
    ),
  );
}

/** Returns a command's texts with their values filled in, or null if none of the texts fits it. */
export function findTaskTexts(
  world: World,
  command: Command,
): { readonly goal: string; readonly why: string; readonly how: string | undefined } | null {
  const select = selectors[command.type] as TaskSelector<CommandType> | undefined;
  const [key, extra] = select?.(command as never, world) ?? [command.type];
  const exists = (part: string) => i18n.exists(`coach:task.${key}.${part}`);
  if (key === null || !hasAssumedValues(command) || !exists('goal')) return null;
  const values = { ...toValues(command), ...extra };
  const fill = (part: string) => translate(`coach:task.${key}.${part}`, values);
  return { goal: fill('goal'), why: fill('why'), how: exists('how') ? fill('how') : undefined };
}
