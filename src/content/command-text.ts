import type { Command, CommandOf, CommandType } from '#domain';
import type { Translate } from '#i18n';
import { localizeBuiltInName } from './built-in-names.ts';
import type { AssertTranslated, TranslationKeyOf } from './message-key.ts';
import { formatAdapterLabel, formatPortLabel } from './port-label.ts';
import { faultTargetName } from './target-name.ts';
import { localizeEnumValue } from './values.ts';

const complete: AssertTranslated<CommandType, TranslationKeyOf<'commands', 'command'>> = true;

/** Returns the translation key for a command's name in the timeline and the command list. */
export function commandNameKey(type: CommandType): `commands:command.${CommandType}` {
  return complete && `commands:command.${type}`;
}

/** Formats a command as its localized name, followed by a colon and its subject if it has one. */
export function describeCommand(command: Command, translate: Translate): string {
  const name = translate(commandNameKey(command.type), {});
  const formatSubject = subjectFormatters[command.type] as SubjectFormatter<Command>;
  const subject = formatSubject(command, (id) => formatPortLabel(id, translate), translate);
  return subject === '' ? name : `${name}: ${subject}`;
}

const joinWithArrow = (from: string, to: string) => (to === '' ? from : `${from} → ${to}`);

type PortFormatter = (id: string) => string;
type SubjectFormatter<C> = (command: C, portLabel: PortFormatter, translate: Translate) => string;

const formatFaultSubject: SubjectFormatter<Omit<CommandOf<'injectFault'>, 'type'>> = (
  { fault, target },
  portLabel,
  translate,
) =>
  joinWithArrow(localizeEnumValue('faultKind', fault, translate), faultTargetName(target, portLabel) ?? '');

/** A store in the recovery storage group has the same name as the original, so the group is named too. */
const formatStore = ({ server, storageGroup, store }: Omit<CommandOf<'dismountStore'>, 'type'>): string =>
  `${server}, ${storageGroup}, ${store}`;

const startParameters = { forceQuorum: '-ForceQuorum', preventQuorum: '-PreventQuorum' };

function formatWitness({ witness }: CommandOf<'setWitness'>): string {
  if (witness.kind === 'none') return '-NoWitness';
  if (witness.kind === 'disk') return witness.resource;
  return witness.kind === 'share' ? witness.path : witness.account;
}

/** Formats the subject of each command. User-defined names and nlb.exe verbs appear unchanged. */
const subjectFormatters: { readonly [T in CommandType]: SubjectFormatter<CommandOf<T>> } = {
  connectCable: ({ from, to }, portLabel) => `${portLabel(from)} – ${portLabel(to)}`,
  disconnectCable: ({ port }, portLabel) => portLabel(port),
  placeDevice: ({ name, rack, unit }) => `${name}, ${rack}${unit}`,
  removeDevice: ({ device }) => device,
  fitCard: ({ device, slot }) => `${device}, ${slot}`,
  removeCard: ({ device, slot }) => `${device}, ${slot}`,
  removePart: ({ part }, portLabel) => portLabel(part),
  installPart: ({ part }, portLabel) => portLabel(part),
  tagPart: ({ part }, portLabel) => portLabel(part),
  orderPart: ({ kind }, _, translate) => localizeEnumValue('partKind', kind, translate),
  resetBreaker: ({ device }) => device,
  enableArrayDisk: ({ disk }) => String(disk),
  setScsiId: ({ port, id }, portLabel) => joinWithArrow(portLabel(port), String(id)),
  setTermination: ({ port }, portLabel) => portLabel(port),
  setZones: ({ device, zones }) => joinWithArrow(device, zones.map(({ name }) => name).join(', ')),
  mirrorArray: ({ array, mirror }) => joinWithArrow(array, mirror),
  setLunMask: ({ disk, nodes }) => joinWithArrow(String(disk), (nodes ?? []).join(', ')),
  setPortalAddress: ({ port, address }, portLabel) => joinWithArrow(portLabel(port), address),
  pressPowerButton: ({ device }) => device,
  holdPowerButton: ({ device }) => device,
  configureConnection: ({ node, name, address }) => `${node}, ${name} ${address}`.trim(),
  setConnectionEnabled: ({ node, adapter }) => `${node}, ${formatAdapterLabel(adapter)}`,
  setBindingOrder: ({ node, adapters }) => `${node}, ${adapters.map(formatAdapterLabel).join(', ')}`,
  addTargetPortal: ({ node, address }) => `${node}, ${address}`,
  removeTargetPortal: ({ node, address }) => `${node}, ${address}`,
  logOnTarget: ({ node, target }) => joinWithArrow(node, target),
  logOffTarget: ({ node, target }) => joinWithArrow(node, target),
  removePersistentTarget: ({ node, target }) => joinWithArrow(node, target),
  teamAdapters: ({ node, adapters, name }) =>
    joinWithArrow(`${node}, ${adapters.map(formatAdapterLabel).join(' + ')}`, name),
  dissolveTeam: ({ node, adapter }) => `${node}, ${formatAdapterLabel(adapter)}`,
  initialiseDisk: ({ node, disk }) => `${node}, ${disk}`,
  createPartition: ({ node, disk }) => `${node}, ${disk}`,
  formatVolume: ({ node, disk, letter, mountPath }) => `${node}, ${disk} → ${mountPath ?? letter}`,
  changeDriveLetter: ({ node, disk, letter }) => `${node}, ${disk} → ${letter}`,
  removeDriveLetter: ({ node, disk }) => `${node}, ${disk}`,
  addMountPoint: ({ node, disk, path }) => `${node}, ${disk} → ${path}`,
  removeMountPoint: ({ node, disk }) => `${node}, ${disk}`,
  deleteVolume: ({ node, disk }) => `${node}, ${disk}`,
  convertDisk: ({ node, disk }) => `${node}, ${disk}`,
  repairVolume: ({ node, disk }) => `${node}, ${disk}`,
  convertFileSystem: ({ node, disk }) => `${node}, ${disk}`,
  deleteRegistryValue: ({ node, key, name }) => `${node}, ${key} ${name}`.trim(),
  setRegistryValue: ({ node, key, name }) => `${node}, ${key} ${name}`.trim(),
  shutDownComputer: ({ node }) => node,
  restartComputer: ({ node }) => node,
  installWindows: ({ node, edition }, _, translate) =>
    `${node}, ${localizeEnumValue('windowsEdition', edition, translate)}`,
  setClock: ({ node }) => node,
  synchronizeClock: ({ node }) => node,
  joinDomain: ({ node, domain }) => joinWithArrow(node, domain),
  backUpNode: ({ node, media }, _, translate) =>
    joinWithArrow(node, localizeEnumValue('media', media, translate)),
  cancelBackup: ({ node }) => node,
  recreateRecoveryFloppy: ({ computer }) => computer,
  writeRecoveryFloppy: ({ node }) => node,
  replaceSystemDisk: ({ node }) => node,
  restoreNode: ({ node }) => node,
  reinstallWindows: ({ node }) => node,
  restoreSystemState: ({ node }) => node,
  createUser: ({ name }) => name,
  setUserProperties: ({ name }) => name,
  resetPassword: ({ name }) => name,
  deleteUser: ({ name }) => name,
  logOn: ({ node, account }) => `${node}, ${account}`,
  logOff: ({ node }) => node,
  addToGroup: ({ account, group }, _, translate) =>
    joinWithArrow(localizeBuiltInName(account, translate), localizeBuiltInName(group, translate)),
  removeFromGroup: ({ account, group }, _, translate) =>
    `${localizeBuiltInName(account, translate)}, ${localizeBuiltInName(group, translate)}`,
  setUserRight: ({ node, account }, _, translate) => `${node}, ${localizeBuiltInName(account, translate)}`,
  delegateExchange: ({ account, role }, _, translate) =>
    role === 'none'
      ? localizeBuiltInName(account, translate)
      : joinWithArrow(localizeBuiltInName(account, translate), translate(`values:exchangeRole.${role}`, {})),
  createCluster: ({ cluster, node }) => `${cluster} (${node})`,
  addNode: ({ node }) => node,
  createFailoverCluster: ({ cluster, nodes }) => `${cluster} (${nodes.join(', ')})`,
  validateCluster: ({ nodes }) => nodes.join(', '),
  installUpdate: ({ node, restart }, _, translate) =>
    restart === true ? translate('commands:withRestart', { node }) : node,
  stopCluster: () => '',
  startClusterNode: ({ node, mode, clearQuarantine }) =>
    [node, mode && startParameters[mode], clearQuarantine && '-ClearQuarantine'].filter(Boolean).join(' '),
  stopClusterNode: ({ node }) => node,
  drainNode: ({ node, to = '' }) => joinWithArrow(node, to),
  resumeClusterNode: ({ node }) => node,
  setWitness: formatWitness,
  setNodeWeight: ({ node, weight }) => joinWithArrow(node, String(weight)),
  setMembershipSettings: () => '',
  addFileServerRole: ({ group }) => group,
  pauseNode: ({ node }) => node,
  resumeNode: ({ node }) => node,
  startClusterService: ({ node, switches }) => `${node} ${switches ?? ''}`.trim(),
  stopClusterService: ({ node }) => node,
  evictNode: ({ node }) => node,
  cleanUpNode: ({ node }) => node,
  replaceClusterDatabase: ({ node }) => node,
  renameCluster: ({ name }) => name,
  setNetworkPriority: ({ networks }) => networks.join(', '),
  setQuorum: ({ resource }) => resource,
  setServicePassword: ({ node }) => node,
  createComputerObject: ({ name }) => name,
  changeComputerObject: ({ name }) => name,
  allowObjectCreation: () => '',
  setExchangeGroupMembership: ({ group, member }) => `${member}, ${group}`,
  setPolicyUserRight: ({ account }) => account,
  setDomainPolicy: () => '',
  refreshGroupPolicy: ({ node }) => node,
  setDirectoryAccess: ({ server }) => server,
  growArrayDisk: ({ disk }) => String(disk),
  replaceArrayDisk: ({ disk }) => String(disk),
  extendVolume: ({ node, disk }) => `${node}, ${disk}`,
  writeDiskSignature: ({ node, disk, signature }) => `${node}, ${disk} → ${signature}`,
  setLocalDriveLetter: ({ node }) => node,
  replaceDiskResource: ({ resource, by }) => `${resource}, ${by}`,
  stopVolumeCheck: ({ node }) => node,
  changePrincipalName: ({ name, principalName }) => `${name}, ${principalName}`,
  addDnsRecord: ({ name, address }) => `${name} → ${address}`,
  deleteDnsRecord: ({ name }) => name,
  deleteWinsMapping: ({ name }) => name,
  shutDownOldServer: ({ address }) => address,
  setIisHostHeaders: ({ node }) => node,
  controlVirusScanner: ({ node }) => node,
  restartIis: ({ node }) => node,
  disableOffloading: ({ node }) => node,
  setNlbMode: () => '',
  plugNlbHosts: () => '',
  changeRouterArp: () => '',
  changeServicePassword: () => '',
  createGroup: ({ group }) => group,
  deleteGroup: ({ group }) => group,
  renameGroup: ({ group, name }) => joinWithArrow(group, name),
  setGroupProperties: ({ group }) => group,
  onlineGroup: ({ group }) => group,
  offlineGroup: ({ group }) => group,
  moveGroup: ({ group, to }) => joinWithArrow(group, to),
  createResource: ({ resource, group }) => `${resource} (${group})`,
  deleteResource: ({ resource }) => resource,
  renameResource: ({ resource, name }) => joinWithArrow(resource, name),
  changeResourceGroup: ({ resource, group }) => joinWithArrow(resource, group),
  setResourceProperties: ({ resource }) => resource,
  addRegistryCheckpoint: ({ resource, key }) => `${resource}, ${key}`,
  removeRegistryCheckpoint: ({ resource, key }) => `${resource}, ${key}`,
  createResourceType: ({ resourceType }) => resourceType,
  deleteResourceType: ({ resourceType }) => resourceType,
  setResourceTypeProperties: ({ resourceType }) => resourceType,
  storeProperties: ({ properties }) => properties.map(({ name }) => name).join(', '),
  onlineResource: ({ resource }) => resource,
  offlineResource: ({ resource }) => resource,
  failResource: ({ resource }) => resource,
  stopResourceService: ({ resource }) => resource,
  setNetworkProperties: ({ network, name }) => joinWithArrow(network, name ?? ''),
  injectFault: formatFaultSubject,
  healFault: formatFaultSubject,
  callTechnician: formatFaultSubject,
  askColleague: () => '',
  startQuarter: () => '',
  relaxYear: () => '',
  markYear: () => '',
  endYear: () => '',
  delegateChange: () => '',
  buyItem: ({ item }) => item,
  returnItem: ({ item }) => item,
  answerProposal: () => '',
  rollBackChange: () => '',
  diagnoseIncident: ({ component }) => component,
  callConsultant: () => '',
  returnPart: ({ device }) => device,
  copyCabling: ({ from, to }) => joinWithArrow(from, to),
  setDesignSheet: () => '',
  loadDesign: () => '',
  testDesign: () => '',
  markBestAttempt: ({ attempt }) => String(attempt),
  submitDesign: () => '',
  closeIncident: () => '',
  pinEvidence: ({ node }) => node,
  unpinEvidence: ({ node }) => node,
  postStatusUpdate: () => '',
  startRealTime: () => '',
  scriptResource: ({ resource }) => resource,
  installExchange: ({ node }) => node,
  configureApplication: ({ group, application }) =>
    application === null ? group : `${group}, ${application.resource}`,
  installServicePack: ({ node, pack }) => `${node}, SP${pack}`,
  installWindowsComponents: ({ node }) => node,
  setServiceStartType: ({ node, service, startType }, _, translate) =>
    `${node}, ${joinWithArrow(service, localizeEnumValue('startType', startType, translate))}`,
  createNlbCluster: ({ name, node }) => `${name} (${node})`,
  addNlbHost: ({ node }) => node,
  deleteNlbHost: ({ node }) => node,
  deleteNlbCluster: () => '',
  setNlbAddresses: ({ moreAddresses }) => moreAddresses.map(({ address }) => address).join(', '),
  controlNlbHost: ({ node, action }) => `${node}, ${action}`,
  setNlbHostPort: ({ node, port }) => `${node}, ${port}`,
  controlNlbPort: ({ node, action, port }) => `${node}, ${action} ${port}`,
  setNlbPortRules: ({ rules }) => rules.map(({ from, to }) => `${from}-${to}`).join(', '),
  prepareForest: ({ node }) => node,
  prepareDomain: ({ node }) => node,
  removeExchange: ({ node }) => node,
  recordSetup: ({ node, file }) => `${node}, ${file}`,
  removeVirtualServer: ({ resource }) => resource,
  upgradeVirtualServer: ({ resource, together = [] }) => [resource, ...together].join(', '),
  cancelVirtualServerUpgrade: ({ server }) => server,
  installExchangeServicePack: ({ node, pack }) => `${node}, SP${pack}`,
  cancelExchangeServicePack: ({ node }) => node,
  createStorageGroup: ({ server, storageGroup }) => `${server}, ${storageGroup}`,
  createMailboxStore: ({ server, store }) => `${server}, ${store}`,
  backUpStores: ({ server, backupType }, _, translate) =>
    `${server}, ${localizeEnumValue('backupType', backupType, translate)}`,
  scheduleBackup: ({ server, name, time }) => `${server}, ${name}, ${time}`,
  deleteBackupSchedule: ({ server, name }) => `${server}, ${name}`,
  restoreStore: ({ server, store }) => `${server}, ${store}`,
  setStoreProperties: formatStore,
  setStorageGroupProperties: ({ server, storageGroup }) => `${server}, ${storageGroup}`,
  createRecoveryStorageGroup: ({ server }) => server,
  addToRecovery: ({ server, store }) => `${server}, ${store}`,
  recoverMailboxData: ({ server, store }) => `${server}, ${store}`,
  moveLogFiles: ({ storageGroup, folder, destination }) => joinWithArrow(folder ?? storageGroup, destination),
  deleteLogFiles: ({ storageGroup, folder }) => folder ?? storageGroup,
  moveDataFile: ({ path, destination }) => joinWithArrow(path, destination),
  deleteDataFile: ({ path }) => path,
  runDatabaseTool: ({ tool, storageGroup, store }, _, translate) =>
    `${localizeEnumValue('databaseTool', tool, translate)}, ${storageGroup}, ${store}`,
  replayLogs: ({ server, storageGroup }) => `${server}, ${storageGroup}`,
  stopDatabaseTool: ({ node }) => node,
  stopFileCopy: ({ node }) => node,
  mountStore: formatStore,
  dismountStore: formatStore,
  setStorageGroupPaths: ({ server, storageGroup, logPath }) =>
    joinWithArrow(`${server}, ${storageGroup}`, logPath),
  setStorePath: ({ server, store, database }) => joinWithArrow(`${server}, ${store}`, database),
  moveMailboxes: ({ server, store, toServer, toStore }) =>
    joinWithArrow(`${server}, ${store}`, `${toServer}, ${toStore}`),
  deleteStore: formatStore,
  deleteStorageGroup: ({ server, storageGroup }) => `${server}, ${storageGroup}`,
  createPublicStore: ({ server, store }) => `${server}, ${store}`,
  moveReplicas: ({ server, toServer }) => joinWithArrow(server, toServer),
  setServerRole: ({ server }) => server,
  setDefaultPublicStore: ({ server, store, publicServer }) =>
    joinWithArrow(`${server}, ${store}`, publicServer),
  setProtocolProperties: ({ server, protocol }) => `${server}, ${protocol.toUpperCase()}`,
  installCertificate: ({ node }) => node,
  setMonitoring: ({ server }) => server,
  installGoExchange: ({ node, evs = '' }) => joinWithArrow(node, evs),
  licenseGoExchange: ({ node, evs = '' }) => joinWithArrow(node, evs),
  uninstallGoExchange: ({ node }) => node,
  revokeGoExchangeLicence: ({ node }) => node,
  createMaintenanceJob: ({ node, job }) => `${node}, ${job}`,
  deleteMaintenanceJob: ({ node, job }) => `${node}, ${job}`,
  planMaintenanceJob: ({ node, job }) => `${node}, ${job}`,
  unplanMaintenanceJob: ({ node, job }) => `${node}, ${job}`,
  runMaintenanceJob: ({ node, job }) => `${node}, ${job}`,
  stopMaintenanceJob: ({ node }) => node,
};
