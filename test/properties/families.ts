import type { CommandType } from '#domain';

const cables = ['disconnectCable', 'connectCable', 'disconnectCable', 'connectCable'] as const;
const power = [
  'pressPowerButton',
  'holdPowerButton',
  'restartComputer',
  'shutDownComputer',
  'backUpNode',
  'cancelBackup',
  'writeRecoveryFloppy',
  'recreateRecoveryFloppy',
  'replaceSystemDisk',
  'restoreNode',
  'reinstallWindows',
  'restoreSystemState',
] as const;
const nodes = [
  'pauseNode',
  'resumeNode',
  'startClusterService',
  'stopClusterService',
  'evictNode',
  'addNode',
  'startClusterService',
  'cleanUpNode',
] as const;
const groups = [
  'moveGroup',
  'onlineGroup',
  'offlineGroup',
  'setGroupProperties',
  'moveGroup',
  'onlineGroup',
  'createGroup',
  'deleteGroup',
  'renameGroup',
] as const;
const resources = [
  'onlineResource',
  'offlineResource',
  'setResourceProperties',
  'createResourceType',
  'deleteResourceType',
  'setResourceTypeProperties',
  'storeProperties',
  'changeResourceGroup',
  'createResource',
  'deleteResource',
  'onlineResource',
  'renameResource',
  'scriptResource',
  'setRegistryValue',
  'addRegistryCheckpoint',
  'removeRegistryCheckpoint',
  'removeVirtualServer',
  'upgradeVirtualServer',
] as const;
const building = [
  'setNetworkPriority',
  'setQuorum',
  'renameCluster',
  'changeServicePassword',
  'setNetworkProperties',
  'configureConnection',
  'setConnectionEnabled',
  'setBindingOrder',
  'teamAdapters',
  'dissolveTeam',
  'addTargetPortal',
  'removeTargetPortal',
  'logOnTarget',
  'logOffTarget',
  'removePersistentTarget',
  'installExchange',
  'installWindowsComponents',
  'installServicePack',
  'prepareForest',
  'prepareDomain',
  'removeExchange',
  'recordSetup',
  'setServiceStartType',
  'createCluster',
  'installWindows',
  'setClock',
  'synchronizeClock',
  'joinDomain',
  'createUser',
  'setUserProperties',
  'resetPassword',
  'deleteUser',
  'logOn',
  'logOff',
  'addToGroup',
  'removeFromGroup',
  'setUserRight',
  'delegateExchange',
  'initialiseDisk',
  'formatVolume',
  'changeDriveLetter',
  'configureApplication',
  'deleteVolume',
  'addMountPoint',
  'removeMountPoint',
  'removeDriveLetter',
  'convertDisk',
  'convertFileSystem',
  'repairVolume',
  'createNlbCluster',
  'addNlbHost',
  'deleteNlbHost',
  'deleteNlbCluster',
  'setNlbAddresses',
  'controlNlbHost',
  'setNlbPortRules',
  'setNlbHostPort',
  'controlNlbPort',
] as const;

const parts = [
  'placeDevice',
  'removeDevice',
  'fitCard',
  'removeCard',
  'setScsiId',
  'setTermination',
  'setZones',
  'setLunMask',
  'setPortalAddress',
] as const;

const organization = [
  'moveMailboxes',
  'createStorageGroup',
  'createMailboxStore',
  'mountStore',
  'dismountStore',
  'mountStore',
  'setStorageGroupPaths',
  'setStorePath',
  'setProtocolProperties',
  'setMonitoring',
  'deleteStore',
  'deleteStorageGroup',
  'createPublicStore',
  'moveReplicas',
  'setServerRole',
  'setDefaultPublicStore',
  'installCertificate',
] as const;

const goexchange = [
  'installGoExchange',
  'licenseGoExchange',
  'uninstallGoExchange',
  'revokeGoExchangeLicence',
  'createMaintenanceJob',
  'deleteMaintenanceJob',
  'planMaintenanceJob',
  'unplanMaintenanceJob',
  'runMaintenanceJob',
  'stopMaintenanceJob',
] as const;

const failures = ['failResource', 'injectFault', 'healFault', 'callTechnician'] as const;

const incident = [
  'closeIncident',
  'pinEvidence',
  'unpinEvidence',
  'postStatusUpdate',
  'startRealTime',
] as const;

export const commandTypesByFamily = {
  cables,
  power,
  nodes,
  groups,
  resources,
  failures,
  building,
  parts,
  organization,
  goexchange,
  incident,
};
type Listed = (typeof commandTypesByFamily)[keyof typeof commandTypesByFamily][number];

/** Fails to compile if a command type does not belong to a family. */
const complete: [Exclude<CommandType, Listed>] extends [never] ? true : never = true;

/** The command families from which a random step can choose. */
export const commandFamilies = complete
  ? (Object.keys(commandTypesByFamily) as readonly (keyof typeof commandTypesByFamily)[])
  : [];
