import { savesDatabases } from '../exchange/databases/backup-history.ts';
import type { StoreBackupType } from '../exchange/databases/world.ts';
import { databaseStatus, failureStatus } from './failure-status.ts';
import { hardwareAgentEvents } from './hardware-agent-events.ts';
import { ACCESS_DENIED, type LogData } from './log-context.ts';
import { nameAndSoftwareEvents } from './name-and-software-events.ts';
import type { routineEventDefinitions } from './routine-events.ts';
import type { WindowsEventCatalog, WindowsLogName } from './windows-event-definition.ts';

export type { WindowsLogName };

const cluster = { source: 'ClusSvc', log: 'System' } as const;
const tcpip = { source: 'Tcpip', log: 'System' } as const;
const eventLog = { source: 'EventLog', log: 'System' } as const;
const controlManager = { source: 'Service Control Manager', log: 'System' } as const;
const dsAccess = { source: 'MSExchangeDSAccess', log: 'Application' } as const;
const attendant = { source: 'MSExchangeSA', log: 'Application', loggedOn: 'node' } as const;
const security = { source: 'Security', log: 'Security', level: 'successAudit' } as const;
const store = { source: 'MSExchangeIS', log: 'Application' } as const;
const exchangeCluster = { source: 'MSExchangeCluster', log: 'Application', loggedOn: 'node' } as const;
const exchangeSetup = { source: 'MSExchangeSetup', log: 'Application', loggedOn: 'node' } as const;
const ese = { source: 'ESE', log: 'Application', loggedOn: 'node' } as const;
const ntBackup = { source: 'NTBackup', log: 'Application', loggedOn: 'on' } as const;
const arrayAgent = { source: 'StorageAgent', log: 'System', loggedOn: 'cluster' } as const;
const wlbs = { source: 'WLBS', log: 'System', level: 'information' } as const;
const information = { level: 'information' } as const;
const warning = { level: 'warning' } as const;
const error = { level: 'error' } as const;
const onNode = { loggedOn: 'node' } as const;
const onMember = { loggedOn: 'on' } as const;
const withCause = { status: (data: { readonly causeStatus?: number }) => data.causeStatus } as const;
const serviceStateChange = { eventId: 7036, ...controlManager, ...information, ...onNode } as const; // [GK]

const lacksLogonRight = ({ rights }: LogData<'service.rightsMissing'>): boolean =>
  rights.split(',').includes('logOnAsService');

/** Whether the service logged on, and then found that its account lacks a user right. */
const failsRightsCheck = (data: LogData<'service.rightsMissing'>): boolean =>
  data.namesRights === true && !lacksLogonRight(data) && data.rights !== 'administrator';

const isVolumeHeld = ({ reason }: LogData<'resource.failed'>): boolean => reason === 'volumeHeld';

type ObjectFailure = LogData<'resource.computerObjectUnusable'>;

const objectFailure = { ...cluster, ...onNode, status: (data: ObjectFailure) => failureStatus(data.problem) };

const isObjectGone = ({ problem }: ObjectFailure): boolean =>
  problem === 'objectDeleted' || problem === 'objectDisabled';

/** The logon status of a disabled (1331) or locked-out (1909) account. */
const blockedStatus = ({ state }: { readonly state: string }): number => (state === 'locked' ? 1909 : 1331);

const wasJoinDenied = (data: { readonly causeStatus?: number }): boolean =>
  data.causeStatus === ACCESS_DENIED;

const isFullBackup = ({ backupType }: { readonly backupType: string }): boolean =>
  savesDatabases(backupType as StoreBackupType);

const isExchangeUpdate = ({ jobKind }: { readonly jobKind: string }): boolean =>
  jobKind === 'installExchangeServicePack';

/** A failed logon (1069), a missing group membership (5) or a missing privilege (1314). */
export function missingRightsStatus(data: LogData<'service.rightsMissing'>): number {
  if (lacksLogonRight(data)) return 1069;
  return data.rights.startsWith('administrator') ? 5 : 1314;
}

/**
 * Maps domain events to Windows events (V-3 to V-73). Unlisted types do not appear in Event Viewer. The
 * trailing comments cite the documented fact behind each event.
 */
const catalog = {
  // Windows
  'computer.started': [
    { eventId: 6005, ...eventLog, ...information, ...onNode },
    { eventId: 6008, ...eventLog, ...error, ...onNode, when: (data) => data.unexpectedShutdown }, // V-58
  ],
  'computer.shutDown': [{ eventId: 6006, ...eventLog, ...information, ...onNode }],
  'computer.webHung': [{ eventId: 1010, source: 'W3SVC', log: 'System', ...warning, ...onNode }], // TechNet cc786887
  'account.loggedOn': [{ eventId: 528, ...security, ...onNode }], // [GK]
  'account.loggedOff': [{ eventId: 538, ...security, ...onNode }], // [GK]
  'clock.skewed': [{ eventId: 36, source: 'W32Time', log: 'System', ...warning, ...onNode }], // V-61
  'link.up': [{ eventId: 4201, ...tcpip, ...information, loggedOn: 'port' }], // V-62
  'link.down': [
    { eventId: 4202, ...tcpip, ...information, loggedOn: 'port' }, // V-62
    { eventId: 11, source: 'Disk', log: 'System', ...error, loggedOn: 'storagePort', status: 1167 }, // V-55
  ],
  'connection.addressConflict': [{ eventId: 4199, ...tcpip, ...error, ...onNode }], // V-54
  'volume.corrupted': [{ eventId: 55, source: 'Ntfs', log: 'System', ...error, ...onNode, status: 1393 }], // V-57
  // Membership and quorum
  'cluster.formed': [{ eventId: 1061, ...cluster, ...information, ...onNode }, serviceStateChange], // V-23
  'node.joined': [{ eventId: 1062, ...cluster, ...information, ...onNode }, serviceStateChange], // V-23
  'node.couldNotJoinOrForm': [
    { eventId: 1009, ...cluster, ...error, ...onNode, ...withCause }, // V-3
    { eventId: 7031, ...controlManager, ...error, ...onNode, ...withCause, when: wasJoinDenied }, // K-29
  ],
  'node.cleanedUp': [{ eventId: 1063, ...cluster, ...information, ...onNode }], // V-23
  'node.removed': [{ eventId: 1135, ...cluster, ...warning, ...onMember }], // V-38
  'node.quorumLost': [{ eventId: 1177, ...cluster, ...error, ...onNode, status: 5086 }], // V-43
  'service.stopped': [
    { eventId: 1063, ...cluster, ...information, ...onNode, when: (data) => data.orderly }, // V-23
    { ...serviceStateChange, when: (data) => data.orderly },
    { eventId: 7031, ...controlManager, ...error, ...onNode, status: 1067, when: (data) => !data.orderly }, // V-51
  ],
  'node.joinFailed': [
    { eventId: 1070, ...cluster, ...error, ...onNode, status: (data) => data.causeStatus ?? 1726 },
  ], // V-26
  'node.cannotReachMembers': [{ eventId: 1079, ...cluster, ...error, ...onNode, status: 1722 }], // V-29
  'node.poisoned': [
    { eventId: 1006, ...cluster, ...error, ...onNode, status: 5892 }, // V-2
    { eventId: 1073, ...cluster, ...error, ...onNode, status: 5892 }, // V-27
  ],
  'service.logonFailed': [
    {
      eventId: 7038,
      ...controlManager,
      ...error,
      ...onNode,
      status: 1326,
      when: (data) => data.wrongPassword,
    }, // [GK]
    { eventId: 7000, ...controlManager, ...error, ...onNode, status: 1069 }, // V-50
    {
      eventId: 7013,
      ...controlManager,
      ...error,
      ...onNode,
      status: 1311,
      when: (data) => !data.wrongPassword,
    }, // V-50
    {
      eventId: 5719, // V-53
      source: 'NETLOGON',
      log: 'System',
      ...error,
      ...onNode,
      status: 1311,
      when: (data) => !data.wrongPassword,
    },
  ],
  'service.rightsMissing': [
    {
      eventId: 7038,
      ...controlManager,
      ...error,
      ...onNode,
      status: 1385,
      when: (data) => lacksLogonRight(data) && !data.namesRights,
    }, // [GK]
    {
      eventId: 7041,
      ...controlManager,
      ...error,
      ...onNode,
      status: 1385,
      when: (data) => lacksLogonRight(data) && data.namesRights === true,
    }, // V-87
    { eventId: 1234, ...cluster, ...error, ...onNode, status: 1314, when: failsRightsCheck }, // V-87
    { eventId: 7000, ...controlManager, ...error, ...onNode, status: missingRightsStatus }, // V-50
  ],
  'service.accountBlocked': [
    { eventId: 7038, ...controlManager, ...error, ...onNode, status: blockedStatus }, // O-26; the ID is [GK]
    { eventId: 7000, ...controlManager, ...error, ...onNode, status: 1069 }, // V-50
  ],
  'service.databaseUnusable': [
    { eventId: 1057, ...cluster, ...error, ...onNode, status: databaseStatus }, // V-22
    { eventId: 7031, ...controlManager, ...error, ...onNode, status: 1067 }, // V-51
  ],
  'policy.applied': [{ eventId: 1704, source: 'SceCli', log: 'Application', ...information, ...onNode }], // [GK]
  'quorum.lost': [{ eventId: 1038, ...cluster, ...error, ...onNode, status: 21 }], // V-12
  'quorum.logUnusable': [
    { eventId: 1147, ...cluster, ...error, ...onNode, status: 5891, when: (data) => data.missing }, // V-41
    { eventId: 1019, ...cluster, ...warning, ...onNode, status: 5029, when: (data) => !data.missing }, // V-5
    { eventId: 1148, ...cluster, ...error, ...onNode, status: 5029, when: (data) => !data.missing }, // V-41
    { eventId: 7031, ...controlManager, ...error, ...onNode, status: 1067 },
  ],
  'quorum.full': [
    { eventId: 1021, ...cluster, ...warning, ...onNode, status: 112 }, // V-6
    { eventId: 1080, ...cluster, ...error, ...onNode, status: 112 }, // V-30
    { eventId: 1016, ...cluster, ...error, ...onNode, status: 112 }, // V-4
  ],
  'quorum.fullAtStart': [
    { eventId: 1022, ...cluster, ...error, ...onNode, status: 112 }, // V-7
    { eventId: 1000, ...cluster, ...error, ...onNode, status: 112 }, // V-1
    { eventId: 1009, ...cluster, ...error, ...onNode }, // V-3
    { eventId: 1063, ...cluster, ...information, ...onNode }, // V-23
  ],
  // Networks
  'network.communicationLost': [{ eventId: 1123, ...cluster, ...warning, ...onMember }], // V-33
  'network.communicationRegained': [{ eventId: 1122, ...cluster, ...information, ...onMember }], // V-32
  'interface.unreachable': [{ eventId: 1126, ...cluster, ...warning, ...onMember }], // V-34
  'interface.failed': [{ eventId: 1127, ...cluster, ...error, ...onMember }], // V-35
  'network.down': [{ eventId: 1130, ...cluster, ...error, ...onMember }], // V-37
  'network.partitioned': [{ eventId: 1129, ...cluster, ...error, ...onMember }], // V-36
  // Resources and groups
  'resource.stateChanged': [{ ...serviceStateChange, when: (data) => data.service !== undefined }],
  'monitor.died': [{ eventId: 1146, ...cluster, ...error, ...onNode, status: 1067 }], // V-40
  'checkpoint.notRestored': [{ eventId: 1024, ...cluster, ...error, ...onNode, status: 2 }], // V-8
  'resource.duplicateName': [{ eventId: 1052, ...cluster, ...error, ...onNode, status: 52 }], // V-19
  'resource.dnsNotRegistered': [
    { eventId: 1196, ...cluster, ...warning, ...onNode, status: 9002, when: (data) => !data.required }, // V-45
    { eventId: 1196, ...cluster, ...error, ...onNode, status: 9002, when: (data) => data.required }, // V-45
  ],
  'resource.noComputerObject': [
    { eventId: 1211, ...cluster, ...error, ...onNode, status: 1355 }, // V-48
    { eventId: 1194, ...cluster, ...error, ...onNode, status: 1355, when: (data) => !data.existed }, // V-44
    { eventId: 1207, ...cluster, ...warning, ...onNode, status: 1355, when: (data) => data.existed }, // V-47
  ],
  'resource.computerObjectUnusable': [
    { eventId: 1207, ...objectFailure, ...warning, when: isObjectGone }, // V-47
    { eventId: 1193, ...objectFailure, ...error, when: (data) => !isObjectGone(data) }, // V-44
    { eventId: 1194, ...objectFailure, ...error, when: (data) => !isObjectGone(data) }, // V-44
  ],
  'computerObject.ticketRejected': [{ eventId: 4, source: 'Kerberos', log: 'System', ...error, ...onNode }], // V-60
  'resource.kerberosMissing': [{ eventId: 1207, ...cluster, ...warning, ...onNode, status: 2224 }], // V-47
  'resource.nowhereToRegister': [{ eventId: 1051, ...cluster, ...error, ...onNode, status: 1222 }], // V-18
  'resource.interfaceFailed': [{ eventId: 1077, ...cluster, ...error, ...onNode, status: 1231 }], // V-28
  'resource.addressInvalid': [
    { eventId: 1047, ...cluster, ...error, ...onNode, status: 87, when: (data) => data.part === 'address' }, // V-15
    { eventId: 1046, ...cluster, ...error, ...onNode, status: 87, when: (data) => data.part === 'mask' }, // V-15
  ],
  'resource.adapterInvalid': [{ eventId: 1048, ...cluster, ...error, ...onNode, status: 5035 }], // V-15
  'resource.shareFailed': [
    { eventId: 1053, ...cluster, ...error, ...onNode, ...withCause, when: (data) => !data.made }, // V-20
    { eventId: 1055, ...cluster, ...error, ...onNode, ...withCause, when: (data) => data.made }, // V-20
  ],
  'resource.mountPointInvalid': [{ eventId: 1183, ...cluster, ...error, ...onNode, status: 3 }], // L-15
  'resource.diskNotFound': [
    { eventId: 1034, source: 'ClusDisk', log: 'System', ...error, ...onNode, status: 2 }, // V-9
    { eventId: 1035, ...cluster, ...error, ...onNode, status: 21 }, // V-10
  ],
  'resource.reservationLost': [
    { eventId: 15, source: 'Disk', log: 'System', ...error, ...onNode, status: 21 }, // V-55
    { eventId: 1038, ...cluster, ...error, ...onNode, status: 21 }, // V-12
  ],
  'resource.failed': [
    { eventId: 1066, ...cluster, ...error, ...onNode, when: isVolumeHeld }, // K-53
    { eventId: 1035, ...cluster, ...error, ...onNode, status: 87, when: isVolumeHeld }, // K-53
    { eventId: 1069, ...cluster, ...error, ...onNode }, // V-25
  ],
  'resource.timedOut': [{ eventId: 1145, ...cluster, ...error, ...onNode, status: 1460 }], // V-39
  'resource.duplicateAddress': [
    { eventId: 1049, ...cluster, ...error, ...onNode, status: 5057 }, // V-16
    { eventId: 4199, ...tcpip, ...error, ...onNode }, // V-54
  ],
  'group.failingBack': [{ eventId: 1154, ...cluster, ...information, loggedOn: 'to' }], // V-42
  'group.failingOver': [{ eventId: 1153, ...cluster, ...information, loggedOn: 'to' }], // V-42
  'group.bringingOnline': [{ eventId: 1200, ...cluster, ...information, ...onNode }], // V-46
  'group.online': [{ eventId: 1201, ...cluster, ...information, ...onNode }], // V-46
  'group.takingOffline': [{ eventId: 1203, ...cluster, ...information, ...onNode }], // V-46
  'group.offline': [{ eventId: 1204, ...cluster, ...information, ...onNode }], // V-46
  'group.failed': [{ eventId: 1205, ...cluster, ...error, ...onNode }], // V-46
  // Exchange
  'exchange.serviceDied': [{ eventId: 7031, ...controlManager, ...error, ...onNode, status: 1067 }], // V-51
  'exchange.checkFailed': [{ eventId: 1005, ...exchangeCluster, ...error, ...withCause }], // V-74
  'exchange.noDirectory': [
    { eventId: 2114, ...dsAccess, ...error, ...onNode, status: 1355 }, // V-85
  ],
  'directory.silent': [
    { eventId: 2102, ...dsAccess, ...error, ...onNode, status: 8250 }, // V-85
    {
      eventId: 2103,
      ...dsAccess,
      ...error,
      ...onNode,
      status: 8250,
      when: (data) => !data.again && data.hasCatalogs !== true,
    }, // V-85, O-48
    { eventId: 9154, ...attendant, ...error, status: 8250, when: (data) => !data.again }, // V-85
    { eventId: 2104, ...dsAccess, ...error, ...onNode, status: 8250, when: (data) => data.again }, // V-85
  ],
  'directory.notFound': [
    { eventId: 2102, ...dsAccess, ...error, ...onNode, status: 8250 }, // V-85
    { eventId: 2114, ...dsAccess, ...error, ...onNode, status: 1355 }, // V-85
  ],
  'directory.controllerUnsuitable': [{ eventId: 2112, ...dsAccess, ...warning, ...onNode }], // O-33
  'directory.accessDenied': [
    { eventId: 2114, ...dsAccess, ...error, ...onNode }, // O-33
    { eventId: 9518, ...store, ...error, ...onNode, when: (data) => data.isStarting }, // O-33
  ],
  'exchange.notInDomainServers': [
    { eventId: 9186, ...attendant, ...warning }, // O-30
    { eventId: 9187, ...attendant, ...error, status: ACCESS_DENIED }, // O-30
  ],
  'directory.found': [{ eventId: 2081, ...dsAccess, ...information, ...onNode }], // V-85
  'exchange.logDriveFull': [
    { eventId: 428, source: 'ESE', log: 'Application', ...error, ...onNode, status: 112 }, // V-82
    { eventId: 9519, ...store, ...error, ...onNode, status: 112 }, // V-77
  ],
  'exchange.remounted': [{ eventId: 9523, ...store, ...information, ...onNode }], // D-29
  'store.mounted': [{ eventId: 9523, ...store, ...information, ...onNode }], // D-29
  'store.dismounted': [{ eventId: 9539, ...store, ...information, ...onNode }], // D-29
  'store.pathLost': [{ eventId: 1159, ...store, ...error, ...onNode, status: 3 }], // V-78
  'exchange.groupsNotMounted': [
    { eventId: 9518, ...store, ...error, ...onNode }, // V-76
  ],
  'exchange.onlineFailed': [
    { eventId: 1003, source: 'MSExchangeCluster', log: 'Application', ...error, ...onNode, ...withCause }, // V-73
  ],
  'exchange.installed': [
    { eventId: 1000, source: 'Exchange Server Setup', log: 'Application', ...information, ...onNode }, // [SIM]
  ],
  // Service packs. The MSExchangeSetup IDs are those that Microsoft documents for Exchange 2010 [SIM].
  'job.started': [{ eventId: 1000, ...exchangeSetup, ...information, when: isExchangeUpdate }],
  'exchange.servicePackInstalled': [{ eventId: 1001, ...exchangeSetup, ...information }],
  'job.failed': [{ eventId: 1002, ...exchangeSetup, ...error, when: isExchangeUpdate }],
  // Y-18; the ID is [SIM].
  'exchange.versionMismatch': [{ eventId: 1027, ...exchangeCluster, ...error, status: 1306 }],
  'evs.servicePackApplied': [{ eventId: 1028, ...exchangeCluster, ...information }], // [SIM]
  'evs.upgradeBlocked': [{ eventId: 1029, ...exchangeCluster, ...warning }], // [SIM]
  // Backups and databases
  'storeBackup.started': [
    { eventId: 8000, ...ntBackup, ...information }, // D-25
    { eventId: 210, ...ese, ...information, when: isFullBackup }, // D-26
  ],
  'storeBackup.completed': [
    { eventId: 213, ...ese, ...information, when: isFullBackup }, // D-26
    { eventId: 8001, ...ntBackup, ...information }, // D-25
    { eventId: 8019, ...ntBackup, ...information }, // D-25
  ],
  'storeBackup.failed': [
    { eventId: 8001, ...ntBackup, ...error }, // D-25
    { eventId: 8019, ...ntBackup, ...error }, // D-25
  ],
  'storeBackup.storeFailed': [{ eventId: 8012, ...ntBackup, ...error }], // [GK]
  'database.restored': [{ eventId: 8003, ...ntBackup, ...information }], // [GK]
  'logs.truncated': [{ eventId: 224, ...ese, ...information }], // D-28
  'logs.notTruncated': [{ eventId: 225, ...ese, ...information }], // D-28
  'logs.replayed': [
    { eventId: 300, ...ese, ...information }, // D-75
    { eventId: 301, ...ese, ...information }, // D-75, as one entry for all logs [SIM]
    { eventId: 302, ...ese, ...information }, // D-75
  ],
  'resource.replayStarted': [{ eventId: 300, ...ese, ...information }], // D-75
  'resource.replayFinished': [{ eventId: 302, ...ese, ...information }], // D-75
  'logs.quarantined': [{ eventId: 51, source: 'VirusScanner', log: 'Application', ...warning, ...onNode }], // [SIM]
  'logs.missing': [
    { eventId: 455, ...ese, ...error, status: 2 }, // K-7
    { eventId: 9518, ...store, ...error, ...onNode }, // K-7
  ],
  'logs.gapFound': [
    { eventId: 452, ...ese, ...error }, // D-42
    { eventId: 454, ...ese, ...error }, // D-42
    { eventId: 9518, ...store, ...error, ...onNode }, // D-42
  ],
  'database.badPage': [{ eventId: 474, ...ese, ...error }], // D-14
  'database.damaged': [
    { eventId: 447, ...ese, ...error }, // [GK]
    { eventId: 9519, ...store, ...error, ...onNode }, // V-77
  ],
  'database.driveFull': [
    { eventId: 482, ...ese, ...error, status: 112 }, // D-70; the ID is [GK]
    { eventId: 9519, ...store, ...error, ...onNode, status: 112 }, // V-77
  ],
  'database.notMounted': [{ eventId: 9519, ...store, ...error, ...onNode }], // V-77
  'database.mountFailed': [
    { eventId: 619, ...ese, ...error, when: (data) => data.mountProblem === 'database.needsHardRecovery' }, // D-121
    { eventId: 9519, ...store, ...error, ...onNode }, // V-77
  ],
  'database.defragStarted': [{ eventId: 700, ...ese, ...information }], // D-99
  'database.defragFinished': [
    { eventId: 701, ...ese, ...information }, // D-99
    { eventId: 1221, ...store, source: 'MSExchangeIS Mailbox Store', ...information, ...onNode }, // D-71
  ],
  'volume.nearlyFull': [{ eventId: 2013, source: 'Srv', log: 'System', ...warning, ...onNode }], // H-16
  // Disks and storage arrays. Each array vendor has its own agent, so the source and IDs are [SIM].
  'volume.checkStarted': [{ eventId: 1066, ...cluster, ...warning, ...onNode }], // V-24, H-3
  'volume.repaired': [{ eventId: 26180, source: 'Chkdsk', log: 'Application', ...information, ...onNode }], // [GK]
  'resource.signatureNotFound': [{ eventId: 1034, source: 'ClusDisk', log: 'System', ...error, ...onNode }], // H-30
  'resource.volumeUnreadable': [{ eventId: 1035, ...cluster, ...error, ...onNode, status: 1005 }], // V-10
  'exchange.drivePathMissing': [{ eventId: 9519, ...store, ...error, ...onNode, status: 3 }], // F2-49
  'localDrive.attached': [
    { eventId: 134, source: 'Removable Storage Service', log: 'System', ...information, ...onNode }, // [GK]
  ],
  'array.cacheDisabled': [{ eventId: 3101, ...arrayAgent, ...warning }], // H-40
  'array.cacheEnabled': [{ eventId: 3102, ...arrayAgent, ...information }],
  'array.raidFailed': [{ eventId: 3110, ...arrayAgent, ...error }], // H-42
  // Network Load Balancing
  'nlb.hostControlled': [
    { eventId: 5, ...wlbs, ...onNode, when: (data) => data.action === 'start' }, // J-19
    { eventId: 6, ...wlbs, ...onNode, when: (data) => data.action === 'stop' || data.action === 'suspend' }, // J-19
    { eventId: 44, ...wlbs, ...onNode, when: (data) => data.action === 'drainstop' }, // J-24
  ],
  'nlb.drained': [{ eventId: 6, ...wlbs, ...onNode }], // J-19
  'nlb.portControlled': [
    { eventId: 23, ...wlbs, ...onNode, when: (data) => data.action === 'enable' }, // J-22
    { eventId: 24, ...wlbs, ...onNode, when: (data) => data.action !== 'enable' }, // J-22
  ],
  'nlb.hostLeft': [{ eventId: 69, ...wlbs, loggedOn: 'members' }], // J-43
  'nlb.converged': [
    { eventId: 28, ...wlbs, loggedOn: 'members' }, // J-20
    { eventId: 29, ...wlbs, loggedOn: 'defaultHost' }, // J-20
  ],
  ...nameAndSoftwareEvents,
  ...hardwareAgentEvents,
} as const satisfies WindowsEventCatalog;

/** The Windows event definitions, indexed by domain event type. */
export const windowsEventCatalog: WindowsEventCatalog = catalog;

type KeyOfEntry<E> = E extends { source: infer S extends string; eventId: infer N extends number }
  ? `${S} ${N}`
  : never;

/** An event source and ID, such as `ClusSvc 1135`. The ID alone is not unique across sources. */
export type WindowsEventSourceAndId = KeyOfEntry<
  (typeof catalog)[keyof typeof catalog][number] | (typeof routineEventDefinitions)[number]
>;
