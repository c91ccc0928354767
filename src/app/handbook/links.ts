import type { HelpTopicRef } from '#consoles';
import type { WindowsEventSourceAndId } from '#domain/selectors';
import type { ConsoleId } from '#levels';
import { handbookPages, type PageId } from './pages.ts';

const pageByConsole: Readonly<Record<ConsoleId, PageId>> = {
  'cluster-administrator': 'cluster-administrator',
  'event-viewer': 'events',
  'cluster-log': 'cluster-log',
  services: 'cluster-service',
  'command-prompt': 'cluster-exe',
  'network-connections': 'requirements-networks',
  'disk-management': 'requirements-storage',
  'cluster-recovery': 'disk-signatures',
  'users-and-computers': 'service-account',
  'computer-management': 'service-account',
  'local-security-policy': 'service-account',
  'group-policy': 'group-policy',
  dns: 'dns-and-wins',
  'add-remove-programs': 'node-software',
  'exchange-setup': 'before-exchange',
  'windows-components': 'before-exchange',
  'exchange-system-manager': 'evs-settings',
  'task-manager': 'active-active',
  'service-pack': 'rolling-upgrade',
  'exchange-service-pack': 'service-packs',
  'date-and-time': 'directory',
  'system-properties': 'requirements',
  'windows-setup': 'requirements',
  'iscsi-initiator': 'hardware',
  'nlb-manager': 'nlb-setup',
  'iis-manager': 'host-headers',
  'switch-and-router': 'nlb-switches',
  backup: 'backup',
  goexchange: 'goexchange',
  'goexchange-setup': 'goexchange',
};

const pageByClusterObject: Readonly<Record<Extract<HelpTopicRef, { kind: 'clusterObject' }>['id'], PageId>> =
  {
    cluster: 'cluster-administrator',
    configuration: 'cluster-administrator',
    groups: 'group',
    activeGroups: 'group',
    group: 'group-states',
    resources: 'resource',
    activeResources: 'resource',
    resourceTypes: 'resource',
    resourceType: 'resource',
    resource: 'resource-states',
    networks: 'networks',
    network: 'networks',
    interfaces: 'networks',
    interface: 'networks',
    nodeInterfaces: 'networks',
    node: 'node-states',
  };

const pageByDatabaseTask: Readonly<Record<Extract<HelpTopicRef, { kind: 'databaseTask' }>['id'], PageId>> = {
  manageStores: 'storage-groups',
  backUp: 'store-backup',
  restore: 'store-restore',
  recoverMail: 'recovery-storage-group',
};

const eventsByPage: { readonly [Page in PageId]?: readonly WindowsEventSourceAndId[] } = {
  failover: ['ClusSvc 1153', 'EventLog 6008'],
  directory: ['W32Time 36', 'ClusSvc 1211', 'NETLOGON 5719', 'Service Control Manager 7013'],
  'computer-objects': ['Kerberos 4', 'ClusSvc 1193', 'ClusSvc 1194', 'ClusSvc 1207'],
  'group-policy': ['MSExchangeDSAccess 2112'],
  'directory-access': [
    'MSExchangeDSAccess 2081',
    'MSExchangeDSAccess 2102',
    'MSExchangeDSAccess 2103',
    'MSExchangeDSAccess 2104',
    'MSExchangeDSAccess 2114',
    'MSExchangeSA 9154',
    'MSExchangeSA 9186',
    'MSExchangeSA 9187',
  ],
  hardware: ['Tcpip 4201', 'Tcpip 4202', 'Disk 11', 'Disk 15', 'ClusSvc 1038'],
  'name-and-address': [
    'Tcpip 4199',
    'ClusSvc 1046',
    'ClusSvc 1047',
    'ClusSvc 1048',
    'ClusSvc 1049',
    'ClusSvc 1051',
    'ClusSvc 1052',
    'ClusSvc 1077',
  ],
  'dns-and-wins': ['ClusSvc 1078', 'ClusSvc 1196', 'MSExchangeSA 9149'],
  'node-software': ['MsiInstaller 11707', 'MsiInstaller 11724', 'NtServicePack 4371'],
  'memory-fragmentation': ['MSExchangeIS 9582', 'MSExchangeIS 12800'],
  'requirements-storage': ['ClusSvc 1035', 'ClusSvc 1183'],
  'dirty-volumes': ['Ntfs 55', 'ClusSvc 1066', 'Chkdsk 26180'],
  'disk-signatures': ['ClusDisk 1034', 'Removable Storage Service 134', 'StorageAgent 3110'],
  'extending-volumes': ['StorageAgent 3101', 'StorageAgent 3102'],
  'cluster-service': [
    'ClusSvc 1000',
    'ClusSvc 1009',
    'ClusSvc 1061',
    'ClusSvc 1062',
    'ClusSvc 1063',
    'ClusSvc 1057',
    'ClusSvc 1070',
  ],
  restart: ['ClusSvc 1069', 'Service Control Manager 7031'],
  heartbeat: ['ClusSvc 1122', 'ClusSvc 1123'],
  networks: ['ClusSvc 1079', 'ClusSvc 1126', 'ClusSvc 1127', 'ClusSvc 1129', 'ClusSvc 1130'],
  regroup: ['ClusSvc 1006', 'ClusSvc 1073', 'ClusSvc 1135'],
  'resource-states': ['ClusSvc 1145'],
  quorum: ['ClusSvc 1177'],
  'group-states': ['ClusSvc 1200', 'ClusSvc 1201', 'ClusSvc 1203', 'ClusSvc 1204', 'ClusSvc 1205'],
  'evs-resources': ['MSExchangeCluster 1003'],
  'evs-checks': ['MSExchangeCluster 1012'],
  rescue: [
    'ClusSvc 1016',
    'ClusSvc 1019',
    'ClusSvc 1021',
    'ClusSvc 1022',
    'ClusSvc 1080',
    'ClusSvc 1147',
    'ClusSvc 1148',
  ],
  resource: ['ClusSvc 1024', 'ClusSvc 1053', 'ClusSvc 1055'],
  'resource-monitor': ['ClusSvc 1146'],
  failback: ['ClusSvc 1154'],
  'service-account': ['Service Control Manager 7000', 'Service Control Manager 7038'],
  'log-drive': ['ESE 428', 'ESE 482', 'Srv 2013'],
  'storage-groups': [
    'MSExchangeIS 9518',
    'MSExchangeIS 9519',
    'MSExchangeIS 9523',
    'MSExchangeIS 9539',
    'MSExchangeIS 1159',
    'ESE 700',
    'ESE 701',
    'MSExchangeIS Mailbox Store 1221',
  ],
  balancing: ['WLBS 5', 'WLBS 6'],
  filtering: ['WLBS 23', 'WLBS 24'],
  convergence: ['WLBS 28', 'WLBS 29'],
  'nlb-switches': ['WLBS 18'],
  'front-end': ['WLBS 44', 'W3SVC 1010', 'MSExchangeOMA 1507', 'MSExchangeOMA 1805'],
  'transaction-logs': ['ESE 300', 'ESE 301', 'ESE 302'],
  'store-backup': [
    'NTBackup 8000',
    'NTBackup 8001',
    'NTBackup 8012',
    'NTBackup 8019',
    'ESE 210',
    'ESE 213',
    'ESE 224',
    'ESE 225',
  ],
  'store-restore': ['NTBackup 8003', 'ESE 452', 'ESE 454'],
  'database-repair': ['ESE 447', 'ESE 455', 'ESE 474', 'VirusScanner 51'],
  'service-packs': [
    'MSExchangeSetup 1000',
    'MSExchangeSetup 1001',
    'MSExchangeSetup 1002',
    'MSExchangeCluster 1027',
    'MSExchangeCluster 1028',
    'MSExchangeCluster 1029',
  ],
  'before-exchange': ['Exchange Server Setup 1000'],
};

/** Returns the Windows events that link to a page, each as its source and event ID. */
export const listWindowsEventsForPage = (page: PageId): readonly string[] => eventsByPage[page] ?? [];

/** Returns the page for a console help topic. Unlisted events link to the general page on event logs. */
export function getPageForHelpTopic(topic: HelpTopicRef): PageId {
  if (topic.kind === 'console') return pageByConsole[topic.id];
  if (topic.kind === 'clusterObject') return pageByClusterObject[topic.id];
  if (topic.kind === 'databaseTask') return pageByDatabaseTask[topic.id];
  return handbookPages.find(({ id }) => listWindowsEventsForPage(id).includes(topic.id))?.id ?? 'events';
}
