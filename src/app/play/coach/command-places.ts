import type { Command, CommandType } from '#domain';
import type { ConsoleId } from '#levels';

/** The places outside the consoles. `screen` is a server's screen itself, such as its Start menu or Setup. */
type RoomPlace =
  | 'screen'
  | 'rack'
  | 'sparesCart'
  | 'partsShelf'
  | 'deviceSettings'
  | 'callMenu'
  | 'faultList'
  | 'objectiveBar'
  | 'pager'
  | 'workbench'
  | 'yearPlan';

/** Where a trainee issues a command. */
export type Place = ConsoleId | RoomPlace;

const commandsByPlace = {
  'cluster-administrator': [
    'createCluster',
    'addNode',
    'pauseNode',
    'resumeNode',
    'startClusterService',
    'stopClusterService',
    'evictNode',
    'createGroup',
    'deleteGroup',
    'renameGroup',
    'setGroupProperties',
    'onlineGroup',
    'offlineGroup',
    'moveGroup',
    'createResource',
    'deleteResource',
    'renameResource',
    'changeResourceGroup',
    'setResourceProperties',
    'setResourceTypeProperties',
    'onlineResource',
    'offlineResource',
    'failResource',
    'setNetworkProperties',
    'renameCluster',
    'setNetworkPriority',
    'setQuorum',
    'addRegistryCheckpoint',
    'removeRegistryCheckpoint',
    'configureApplication',
    'removeVirtualServer',
    'upgradeVirtualServer',
    'cancelVirtualServerUpgrade',
  ],
  'command-prompt': [
    'repairVolume',
    'convertFileSystem',
    'synchronizeClock',
    'createResourceType',
    'deleteResourceType',
    'storeProperties',
    'stopResourceService',
    'cleanUpNode',
    'changeServicePassword',
    'deleteRegistryValue',
    'setRegistryValue',
    'recordSetup',
    'moveLogFiles',
    'deleteLogFiles',
    'moveDataFile',
    'deleteDataFile',
    'runDatabaseTool',
    'replayLogs',
    'stopDatabaseTool',
    'refreshGroupPolicy',
    'extendVolume',
    'writeDiskSignature',
    'stopVolumeCheck',
    'shutDownOldServer',
    'disableOffloading',
    'restartIis',
    'controlNlbPort',
    'addDnsRecord',
    'changePrincipalName',
    'createPartition',
    'replaceClusterDatabase',
    'stopFileCopy',
  ],
  powershell: [
    'validateCluster',
    'installUpdate',
    'createFailoverCluster',
    'stopCluster',
    'startClusterNode',
    'stopClusterNode',
    'drainNode',
    'resumeClusterNode',
    'setWitness',
    'setNodeWeight',
    'setMembershipSettings',
    'addFileServerRole',
  ],
  'exchange-system-manager': [
    'createStorageGroup',
    'createMailboxStore',
    'createPublicStore',
    'mountStore',
    'dismountStore',
    'deleteStore',
    'deleteStorageGroup',
    'setStorageGroupPaths',
    'setStorePath',
    'moveMailboxes',
    'moveReplicas',
    'setServerRole',
    'setDefaultPublicStore',
    'setProtocolProperties',
    'setMonitoring',
    'setStoreProperties',
    'setStorageGroupProperties',
    'createRecoveryStorageGroup',
    'addToRecovery',
    'recoverMailboxData',
    'setDirectoryAccess',
  ],
  'network-connections': [
    'configureConnection',
    'setConnectionEnabled',
    'setBindingOrder',
    'teamAdapters',
    'dissolveTeam',
  ],
  'disk-management': [
    'initialiseDisk',
    'formatVolume',
    'changeDriveLetter',
    'removeDriveLetter',
    'addMountPoint',
    'removeMountPoint',
    'deleteVolume',
    'convertDisk',
    'setLocalDriveLetter',
  ],
  'users-and-computers': [
    'createUser',
    'setUserProperties',
    'resetPassword',
    'deleteUser',
    'addToGroup',
    'removeFromGroup',
    'delegateExchange',
    'createComputerObject',
    'changeComputerObject',
    'allowObjectCreation',
    'setExchangeGroupMembership',
  ],
  backup: [
    'backUpNode',
    'cancelBackup',
    'recreateRecoveryFloppy',
    'writeRecoveryFloppy',
    'restoreSystemState',
    'backUpStores',
    'scheduleBackup',
    'deleteBackupSchedule',
    'restoreStore',
  ],
  'nlb-manager': [
    'createNlbCluster',
    'addNlbHost',
    'deleteNlbHost',
    'deleteNlbCluster',
    'setNlbAddresses',
    'controlNlbHost',
    'setNlbPortRules',
    'setNlbHostPort',
    'setNlbMode',
  ],
  goexchange: [
    'licenseGoExchange',
    'revokeGoExchangeLicence',
    'createMaintenanceJob',
    'deleteMaintenanceJob',
    'planMaintenanceJob',
    'unplanMaintenanceJob',
    'runMaintenanceJob',
    'stopMaintenanceJob',
  ],
  'goexchange-setup': ['installGoExchange', 'uninstallGoExchange'],
  'iscsi-initiator': [
    'addTargetPortal',
    'removeTargetPortal',
    'logOnTarget',
    'logOffTarget',
    'removePersistentTarget',
  ],
  'exchange-setup': ['installExchange', 'prepareForest', 'prepareDomain', 'removeExchange'],
  'exchange-service-pack': ['installExchangeServicePack', 'cancelExchangeServicePack'],
  services: ['setServiceStartType', 'setServicePassword', 'controlVirusScanner'],
  'group-policy': ['setPolicyUserRight', 'setDomainPolicy'],
  'local-security-policy': ['setUserRight'],
  dns: ['deleteDnsRecord', 'deleteWinsMapping'],
  'switch-and-router': ['plugNlbHosts', 'changeRouterArp'],
  'iis-manager': ['setIisHostHeaders', 'installCertificate'],
  'cluster-recovery': ['replaceDiskResource'],
  'windows-components': ['installWindowsComponents'],
  'service-pack': ['installServicePack'],
  'system-properties': ['joinDomain'],
  'date-and-time': ['setClock'],
  screen: ['restartComputer', 'installWindows', 'reinstallWindows', 'restoreNode', 'logOn', 'logOff'],
  rack: [
    'connectCable',
    'disconnectCable',
    'pressPowerButton',
    'holdPowerButton',
    'shutDownComputer',
    'replaceSystemDisk',
    'removePart',
    'resetBreaker',
  ],
  sparesCart: ['installPart', 'orderPart'],
  partsShelf: ['placeDevice', 'fitCard'],
  deviceSettings: [
    'removeDevice',
    'removeCard',
    'setScsiId',
    'setTermination',
    'setZones',
    'setLunMask',
    'setPortalAddress',
    'mirrorArray',
    'growArrayDisk',
    'replaceArrayDisk',
    'enableArrayDisk',
  ],
  callMenu: ['callTechnician', 'askColleague', 'callConsultant'],
  faultList: ['injectFault', 'healFault'],
  objectiveBar: ['closeIncident'],
  pager: ['postStatusUpdate', 'answerProposal'],
  workbench: [
    'returnPart',
    'copyCabling',
    'setDesignSheet',
    'loadDesign',
    'testDesign',
    'markBestAttempt',
    'submitDesign',
  ],
  yearPlan: [
    'startQuarter',
    'relaxYear',
    'buyItem',
    'returnItem',
    'diagnoseIncident',
    'endYear',
    'delegateChange',
    'rollBackChange',
  ],
  'event-viewer': ['pinEvidence', 'unpinEvidence'],
} as const satisfies { readonly [P in Place]?: readonly CommandType[] };

/** No control issues these commands. */
type InternalCommand = 'scriptResource' | 'tagPart' | 'startRealTime' | 'markYear';
type PlacedCommand = (typeof commandsByPlace)[keyof typeof commandsByPlace][number];

/** Compiles only if every other command is in the table. */
const table: CommandType extends PlacedCommand | InternalCommand ? typeof commandsByPlace : never =
  commandsByPlace;

const placeByCommand = new Map<CommandType, Place>(
  Object.entries(table).flatMap(([place, types]) => types.map((type) => [type, place as Place] as const)),
);

/** Returns the place for values that the command's usual console has no control for. */
function findSpecialPlace(command: Command): Place | false {
  switch (command.type) {
    case 'startClusterService':
      return command.switches !== undefined && 'command-prompt';
    case 'setGroupProperties':
      return (command.antiAffinityClasses ?? command.persistentState) !== undefined && 'command-prompt';
    case 'setResourceProperties':
      return command.maintenance !== undefined && 'command-prompt';
    case 'changeComputerObject':
      return ['restore', 'reanimate'].includes(command.action) && 'command-prompt';
    case 'addToGroup':
    case 'removeFromGroup':
      return command.group === 'Administrators' && 'computer-management';
    case 'controlVirusScanner':
      return command.action === 'uninstall' && 'add-remove-programs';
    default:
      return false;
  }
}

/** Returns where a command is issued if every console is available, or null if no control issues it. */
export const getUsualPlace = (command: Command): Place | null =>
  findSpecialPlace(command) || (placeByCommand.get(command.type) ?? null);
