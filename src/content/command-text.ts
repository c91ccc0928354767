import type { Command, CommandOf, CommandType } from '#domain';
import type { Translate } from '#i18n';
import type { Complete, KeyOf } from './message-key.ts';
import { ownName } from './own-names.ts';
import { formatAdapterLabel, portWords } from './port-words.ts';
import { targetName } from './target-name.ts';
import { valueText } from './values.ts';

const complete: Complete<CommandType, KeyOf<'commands', 'command'>> = true;

/** Returns the translation key for a command's name in the timeline and the command list. */
export function commandKey(type: CommandType): `commands:command.${CommandType}` {
  return complete && `commands:command.${type}`;
}

/** Formats a command as its localized name, followed by a colon and its subject if it has one. */
export function describeCommand(command: Command, translate: Translate): string {
  const name = translate(commandKey(command.type), {});
  const about = aboutOf[command.type] as About<Command>;
  const object = about(command, (id) => portWords(id, translate), translate);
  return object === '' ? name : `${name}: ${object}`;
}

const toTarget = (from: string, to: string) => (to === '' ? from : `${from} → ${to}`);

type PortWords = (id: string) => string;
type About<C> = (command: C, words: PortWords, translate: Translate) => string;

const aboutFault: About<Omit<CommandOf<'injectFault'>, 'type'>> = ({ fault, target }, words, translate) =>
  toTarget(valueText('faultKind', fault, translate), targetName(target, words) ?? '');

/** Formats the subject of each command. User-defined names and nlb.exe verbs appear unchanged. */
const aboutOf: { readonly [T in CommandType]: About<CommandOf<T>> } = {
  connectCable: ({ from, to }, words) => `${words(from)} – ${words(to)}`,
  disconnectCable: ({ port }, words) => words(port),
  placeDevice: ({ name, rack, unit }) => `${name}, ${rack}${unit}`,
  removeDevice: ({ device }) => device,
  fitCard: ({ device, slot }) => `${device}, ${slot}`,
  removeCard: ({ device, slot }) => `${device}, ${slot}`,
  setScsiId: ({ port, id }, words) => toTarget(words(port), String(id)),
  setTermination: ({ port }, words) => words(port),
  setZones: ({ device, zones }) => toTarget(device, zones.map(({ name }) => name).join(', ')),
  setLunMask: ({ disk, nodes }) => toTarget(String(disk), (nodes ?? []).join(', ')),
  setPortalAddress: ({ port, address }, words) => toTarget(words(port), address),
  pressPowerButton: ({ device }) => device,
  holdPowerButton: ({ device }) => device,
  configureConnection: ({ node, name, address }) => `${node}, ${name} ${address}`.trim(),
  setConnectionEnabled: ({ node, adapter }) => `${node}, ${formatAdapterLabel(adapter)}`,
  setBindingOrder: ({ node, adapters }) => `${node}, ${adapters.map(formatAdapterLabel).join(', ')}`,
  addTargetPortal: ({ node, address }) => `${node}, ${address}`,
  removeTargetPortal: ({ node, address }) => `${node}, ${address}`,
  logOnTarget: ({ node, target }) => toTarget(node, target),
  logOffTarget: ({ node, target }) => toTarget(node, target),
  removePersistentTarget: ({ node, target }) => toTarget(node, target),
  teamAdapters: ({ node, adapters, name }) =>
    toTarget(`${node}, ${adapters.map(formatAdapterLabel).join(' + ')}`, name),
  dissolveTeam: ({ node, adapter }) => `${node}, ${formatAdapterLabel(adapter)}`,
  initialiseDisk: ({ node, disk }) => `${node}, ${disk}`,
  formatVolume: ({ node, disk, letter, mountPath }) => `${node}, ${disk} → ${mountPath ?? letter}`,
  changeDriveLetter: ({ node, disk, letter }) => `${node}, ${disk} → ${letter}`,
  removeDriveLetter: ({ node, disk }) => `${node}, ${disk}`,
  addMountPoint: ({ node, disk, path }) => `${node}, ${disk} → ${path}`,
  removeMountPoint: ({ node, disk }) => `${node}, ${disk}`,
  deleteVolume: ({ node, disk }) => `${node}, ${disk}`,
  convertDisk: ({ node, disk }) => `${node}, ${disk}`,
  convertFileSystem: ({ node, disk }) => `${node}, ${disk}`,
  setRegistryValue: ({ node, key, name }) => `${node}, ${key} ${name}`.trim(),
  shutDownComputer: ({ node }) => node,
  restartComputer: ({ node }) => node,
  installWindows: ({ node, edition }, _, translate) =>
    `${node}, ${valueText('windowsEdition', edition, translate)}`,
  setClock: ({ node }) => node,
  synchronizeClock: ({ node }) => node,
  joinDomain: ({ node, domain }) => toTarget(node, domain),
  backUpNode: ({ node, media }, _, translate) => toTarget(node, valueText('media', media, translate)),
  cancelBackup: ({ node }) => node,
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
    toTarget(ownName(account, translate), ownName(group, translate)),
  removeFromGroup: ({ account, group }, _, translate) =>
    `${ownName(account, translate)}, ${ownName(group, translate)}`,
  setUserRight: ({ node, account }, _, translate) => `${node}, ${ownName(account, translate)}`,
  delegateExchange: ({ account }, _, translate) => ownName(account, translate),
  createCluster: ({ cluster, node }) => `${cluster} (${node})`,
  addNode: ({ node }) => node,
  pauseNode: ({ node }) => node,
  resumeNode: ({ node }) => node,
  startClusterService: ({ node, switches }) => `${node} ${switches ?? ''}`.trim(),
  stopClusterService: ({ node }) => node,
  evictNode: ({ node }) => node,
  cleanUpNode: ({ node }) => node,
  renameCluster: ({ name }) => name,
  setNetworkPriority: ({ networks }) => networks.join(', '),
  setQuorum: ({ resource }) => resource,
  changeServicePassword: () => '',
  createGroup: ({ group }) => group,
  deleteGroup: ({ group }) => group,
  renameGroup: ({ group, name }) => toTarget(group, name),
  setGroupProperties: ({ group }) => group,
  onlineGroup: ({ group }) => group,
  offlineGroup: ({ group }) => group,
  moveGroup: ({ group, to }) => toTarget(group, to),
  createResource: ({ resource, group }) => `${resource} (${group})`,
  deleteResource: ({ resource }) => resource,
  renameResource: ({ resource, name }) => toTarget(resource, name),
  changeResourceGroup: ({ resource, group }) => toTarget(resource, group),
  setResourceProperties: ({ resource }) => resource,
  addRegistryCheckpoint: ({ resource, key }) => `${resource}, ${key}`,
  removeRegistryCheckpoint: ({ resource, key }) => `${resource}, ${key}`,
  createResourceType: ({ resourceType }) => resourceType,
  deleteResourceType: ({ resourceType }) => resourceType,
  setResourceTypeProperties: ({ resourceType }) => resourceType,
  onlineResource: ({ resource }) => resource,
  offlineResource: ({ resource }) => resource,
  failResource: ({ resource }) => resource,
  setNetworkProperties: ({ network, name }) => toTarget(network, name ?? ''),
  injectFault: aboutFault,
  healFault: aboutFault,
  callTechnician: aboutFault,
  scriptResource: ({ resource }) => resource,
  installExchange: ({ node }) => node,
  configureApplication: ({ group, application }) =>
    application === null ? group : `${group}, ${application.resource}`,
  installServicePack: ({ node, pack }) => `${node}, SP${pack}`,
  installWindowsComponents: ({ node }) => node,
  setServiceStartType: ({ node, service, startType }, _, translate) =>
    `${node}, ${toTarget(service, valueText('startType', startType, translate))}`,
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
  upgradeVirtualServer: ({ resource }) => resource,
  createStorageGroup: ({ server, storageGroup }) => `${server}, ${storageGroup}`,
  createMailboxStore: ({ server, store }) => `${server}, ${store}`,
  mountStore: ({ server, store }) => `${server}, ${store}`,
  dismountStore: ({ server, store }) => `${server}, ${store}`,
  setStorageGroupPaths: ({ server, storageGroup, logPath }) =>
    toTarget(`${server}, ${storageGroup}`, logPath),
  setStorePath: ({ server, store, database }) => toTarget(`${server}, ${store}`, database),
  moveMailboxes: ({ server, store, toServer, toStore }) =>
    toTarget(`${server}, ${store}`, `${toServer}, ${toStore}`),
  deleteStore: ({ server, store }) => `${server}, ${store}`,
  deleteStorageGroup: ({ server, storageGroup }) => `${server}, ${storageGroup}`,
  createPublicStore: ({ server, store }) => `${server}, ${store}`,
  moveReplicas: ({ server, toServer }) => toTarget(server, toServer),
  setServerRole: ({ server }) => server,
  setDefaultPublicStore: ({ server, store, publicServer }) => toTarget(`${server}, ${store}`, publicServer),
  setProtocolProperties: ({ server, protocol }) => `${server}, ${protocol.toUpperCase()}`,
  installCertificate: ({ node }) => node,
  setMonitoring: ({ server }) => server,
  installGoExchange: ({ node, evs = '' }) => toTarget(node, evs),
  licenseGoExchange: ({ node, evs = '' }) => toTarget(node, evs),
  uninstallGoExchange: ({ node }) => node,
  revokeGoExchangeLicence: ({ node }) => node,
  createMaintenanceJob: ({ node, job }) => `${node}, ${job}`,
  deleteMaintenanceJob: ({ node, job }) => `${node}, ${job}`,
  planMaintenanceJob: ({ node, job }) => `${node}, ${job}`,
  unplanMaintenanceJob: ({ node, job }) => `${node}, ${job}`,
  runMaintenanceJob: ({ node, job }) => `${node}, ${job}`,
  stopMaintenanceJob: ({ node }) => node,
};
