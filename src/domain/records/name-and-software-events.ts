import type { WindowsEventCatalog } from './windows-event-definition.ts';

const onNode = { loggedOn: 'node' } as const;
const cluster = { source: 'ClusSvc', log: 'System', ...onNode } as const;
const store = { source: 'MSExchangeIS', log: 'Application', ...onNode } as const;
const mobileAccess = {
  source: 'MSExchangeOMA',
  log: 'Application',
  level: 'error',
  loggedOn: 'members',
} as const;
const installer = { source: 'MsiInstaller', log: 'Application', level: 'information', ...onNode } as const;
const serviceStateChange = {
  eventId: 7036,
  source: 'Service Control Manager',
  log: 'System',
  level: 'information',
  ...onNode,
} as const;

/** The Windows events about name resolution, other software on the nodes, and NLB on the network. */
export const nameAndSoftwareEvents = {
  'resource.dnsUpdateRefused': [
    { eventId: 1196, ...cluster, level: 'warning', status: 9005, when: (data) => !data.required }, // I-22
    { eventId: 1196, ...cluster, level: 'error', status: 9005, when: (data) => data.required }, // I-24
  ],
  'resource.winsConflict': [{ eventId: 1078, ...cluster, level: 'error', status: 52 }], // V-28, F2-39
  'exchange.serverNotInDirectory': [
    { eventId: 9149, source: 'MSExchangeSA', log: 'Application', level: 'error', ...onNode, status: 8240 }, // I-42
  ],
  'node.haltedInconsistent': [{ eventId: 1073, ...cluster, level: 'error', status: 5028 }], // K-1
  'scanner.installed': [{ eventId: 11707, ...installer }], // [GK]
  'scanner.uninstalled': [{ eventId: 11724, ...installer }], // [GK]
  'scanner.started': [serviceStateChange], // [GK]
  'scanner.stopped': [serviceStateChange], // [GK]
  // The offloading problem logs nothing, so the time of the update is its only trace (F2-26). The ID is [GK].
  'windows.servicePackInstalled': [
    { eventId: 4371, source: 'NtServicePack', log: 'System', level: 'information', ...onNode },
  ],
  'store.memoryFragmented': [{ eventId: 9582, ...store, level: 'warning' }], // F2-31
  'store.outOfMemory': [{ eventId: 12800, ...store, level: 'error' }], // F2-31
  'frontEnd.requestRefused': [
    { eventId: 1805, ...mobileAccess }, // F2-42
    { eventId: 1507, ...mobileAccess }, // F2-42
  ],
  'nlb.partitionEnded': [{ eventId: 18, source: 'WLBS', log: 'System', level: 'warning', loggedOn: 'nlb' }], // J-21
} as const satisfies WindowsEventCatalog;
