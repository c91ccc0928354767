import { getGenerationRules } from '../core/generation.ts';
import { failureStatus } from './failure-status.ts';
import type { LogData } from './log-context.ts';
import type { WindowsEventSourceAndId } from './windows-event-catalog.ts';
import type { WindowsEventCatalog, WindowsEventHeader } from './windows-event-definition.ts';

const source = getGenerationRules({ generation: 'current' }).eventSource;
const critical = { source, log: 'System', level: 'critical' } as const;
const error = { source, log: 'System', level: 'error' } as const;
const warning = { source, log: 'System', level: 'warning' } as const;
const operational = {
  source,
  log: 'Microsoft-Windows-FailoverClustering/Operational',
  level: 'information',
} as const;
const onNode = { loggedOn: 'node' } as const;

const isWitnessProblem = ({ reason }: { readonly reason: string }): boolean => reason.startsWith('witness');

const isCloudWitnessFailure = (isUnreachable: boolean) => (data: LogData<'resource.failed'>) =>
  data.resourceType === 'Cloud Witness' &&
  isWitnessProblem(data) &&
  (data.reason === 'witnessUnreachable') === isUnreachable;

/** The Windows events that only current servers log. They precede the events that both generations log. */
export const failoverEvents: WindowsEventCatalog = {
  'computer.started': [
    { eventId: 41, ...critical, source: 'Kernel-Power', ...onNode, when: (data) => data.unexpectedShutdown }, // V-58
  ],
  'witness.shareFailed': [
    { eventId: 1564, ...critical, ...onNode, when: isWitnessProblem, status: (d) => failureStatus(d.reason) }, // WS-33
  ],
  'resource.failed': [
    { eventId: 1230, ...error, ...onNode, when: (data) => data.reason === 'hung' },
    { eventId: 1658, ...error, ...onNode, when: isCloudWitnessFailure(true) }, // WS-33
    { eventId: 1659, ...error, ...onNode, when: isCloudWitnessFailure(false) }, // WS-33
  ],
  'node.outdated': [{ eventId: 1561, ...critical, ...onNode }], // WS-41
  'node.connectionFailed': [{ eventId: 1652, ...error, ...onNode }], // WS-3
  'node.tooFewVotes': [
    { eventId: 1573, ...error, ...onNode, when: (data) => data.lacksWitness }, // WS-35
    { eventId: 5398, ...error, ...onNode }, // WS-35
  ],
  'node.quarantined': [{ eventId: 1672, ...critical, loggedOn: 'on' }], // WS-49
  'node.stateChanged': [{ eventId: 1676, ...error, ...onNode, when: (data) => data.to === 'quarantined' }], // WS-49
  'service.hung': [{ eventId: 4870, ...error, ...onNode }], // WS-47
  'drain.moveFailed': [{ eventId: 1137, ...error, ...onNode }], // WS-54
  'drain.failed': [{ eventId: 1677, ...error, ...onNode }], // WS-54
};

/** Lists the Cluster service's events that have kept their IDs. */
const keepIds = (change: Partial<WindowsEventHeader>, ids: readonly number[]) =>
  Object.fromEntries(ids.map((id) => [`ClusSvc ${id}`, change]));

/** How current servers log the events of Windows Server 2003 (WS-47). Null means that they do not. */
const changes: { readonly [Key in WindowsEventSourceAndId]?: Partial<WindowsEventHeader> | null } = {
  ...keepIds(critical, [1000, 1006, 1057, 1070, 1073, 1080, 1135, 1146, 1177]),
  ...keepIds(error, [1024, 1035, 1038, 1046, 1047, 1048, 1049, 1051, 1052, 1053, 1055, 1069, 1077, 1078]),
  ...keepIds(error, [1127, 1129, 1130, 1183, 1193, 1194, 1196, 1205, 1207, 1211]),
  ...keepIds(warning, [1066, 1126]),
  ...keepIds(operational, [1061, 1062, 1063, 1153, 1154, 1200, 1201, 1203, 1204]),
  'ClusDisk 1034': error,
  'ClusSvc 1079': { ...error, eventId: 1653 },
  'ClusSvc 1122': { ...operational, eventId: 1650 },
  'ClusSvc 1123': { ...operational, eventId: 1650 },
  'ClusSvc 1145': { ...error, eventId: 1230 },
  // The adapter's driver reports its link state. These are the events of an Intel adapter.
  'Tcpip 4201': { source: 'e1iexpress', eventId: 32 },
  'Tcpip 4202': { source: 'e1iexpress', eventId: 27, level: 'warning' },
  'Security 528': { source: 'Security-Auditing', eventId: 4624 }, // [GK]
  'Security 538': { source: 'Security-Auditing', eventId: 4634 }, // [GK]
  'Kerberos 4': { source: 'Security-Kerberos' }, // [GK]
  'W32Time 36': { source: 'Time-Service' }, // [GK]
  'Userenv 1517': null, // [GK]
};

/** Returns an event as a current server logs it, or null if that event no longer exists. */
export function toCurrentEvent<Event extends WindowsEventHeader>(event: Event): Event | null {
  const change = changes[`${event.source} ${event.eventId}` as WindowsEventSourceAndId];
  if (change === undefined) return event.source === 'ClusSvc' ? null : event;
  if (change === null) return null;
  return { ...event, ...change, ...(change.eventId === undefined ? {} : { idIn2003: event.eventId }) };
}

/** The sources whose provider name starts with `Microsoft-Windows-`. */
const manifestSources = [source, 'Kernel-Power', 'Security-Auditing', 'Security-Kerberos', 'Time-Service'];

/** Returns the name by which `Get-WinEvent` knows an event's source. */
export const getEventProviderName = (event: WindowsEventHeader): string =>
  manifestSources.includes(event.source) ? `Microsoft-Windows-${event.source}` : event.source;
