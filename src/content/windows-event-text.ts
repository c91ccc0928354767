import type { WindowsEventLevel } from '#domain/selectors';
import type { Resources, Translate } from '#i18n';
import { formatPortLabel } from './port-label.ts';
import { localizeEnumValue } from './values.ts';

type EventId = keyof Resources['windows-events']['event'] & string;

/** The Windows event IDs that have a translation. A test compares them with the engine's event catalog. */
const translatedEventIds = {
  1000: 1,
  1003: 1,
  1009: 1,
  1049: 1,
  1057: 1,
  1061: 1,
  1062: 1,
  1063: 1,
  1069: 1,
  1122: 1,
  1123: 1,
  1126: 1,
  1127: 1,
  1130: 1,
  1135: 1,
  1145: 1,
  1153: 1,
  1177: 1,
  1200: 1,
  1201: 1,
  1203: 1,
  1204: 1,
  1205: 1,
  36: 1,
  4199: 1,
  4201: 1,
  4202: 1,
  6005: 1,
  6006: 1,
  6008: 1,
  7031: 1,
  11: 1,
  15: 1,
  428: 1,
  1006: 1,
  1010: 1,
  1005: 1,
  1016: 1,
  1019: 1,
  1021: 1,
  1022: 1,
  1024: 1,
  1034: 1,
  1035: 1,
  1038: 1,
  1052: 1,
  1070: 1,
  1079: 1,
  1080: 1,
  1129: 1,
  1146: 1,
  1147: 1,
  1148: 1,
  1154: 1,
  1196: 1,
  1211: 1,
  1046: 1,
  1047: 1,
  1048: 1,
  1051: 1,
  1053: 1,
  1055: 1,
  1073: 1,
  1077: 1,
  1194: 1,
  1207: 1,
  2081: 1,
  2102: 1,
  2103: 1,
  2104: 1,
  9154: 1,
  528: 1,
  538: 1,
  210: 1,
  213: 1,
  224: 1,
  700: 1,
  701: 1,
  1221: 1,
  1517: 1,
  1704: 1,
  6013: 1,
  55: 1,
  1183: 1,
  2114: 1,
  5719: 1,
  7000: 1,
  7013: 1,
  9518: 1,
  9519: 1,
  9523: 1,
  9539: 1,
  1159: 1,
  7036: 1,
  7038: 1,
  7041: 1,
  1234: 1,
  5: 1,
  6: 1,
  23: 1,
  24: 1,
  28: 1,
  29: 1,
  44: 1,
  8000: 1,
  8001: 1,
  8019: 1,
  8012: 1,
  8003: 1,
  225: 1,
  300: 1,
  301: 1,
  302: 1,
  51: 1,
  455: 1,
  452: 1,
  454: 1,
  474: 1,
  447: 1,
  482: 1,
  2013: 1,
  1001: 1,
  1002: 1,
  1027: 1,
  1028: 1,
  1029: 1,
  4: 1,
  1193: 1,
  2112: 1,
  9186: 1,
  9187: 1,
  1066: 1,
  26180: 1,
  134: 1,
  3101: 1,
  3102: 1,
  3110: 1,
  3111: 1,
  3112: 1,
  3113: 1,
  3114: 1,
  3120: 1,
  3121: 1,
  3122: 1,
  3123: 1,
  3124: 1,
  3130: 1,
  3131: 1,
  3132: 1,
  3133: 1,
  3134: 1,
  1078: 1,
  9149: 1,
  9582: 1,
  12800: 1,
  11707: 1,
  11724: 1,
  4371: 1,
  18: 1,
  1507: 1,
  1805: 1,
  69: 1,
  619: 1,
} satisfies Record<EventId, 1>;

/** The events that only current servers log. They have only a message, because Server Core has no Event Viewer. */
const currentEventIds = {
  41: 1,
  1230: 1,
  1573: 1,
  1652: 1,
  1658: 1,
  1659: 1,
  1676: 1,
  1677: 1,
  4870: 1,
  5398: 1,
} satisfies Record<keyof Resources['windows-events']['current'] & string, 1>;

/** The localized text that Event Viewer shows for an event. */
export interface WindowsEventText {
  readonly title: string;
  readonly description: string;
  /** The recommended action. It appears in the event reference and the handbook, but not in the event. */
  readonly advice: string;
}

/** The fields that select an event's text. `source` and `type` distinguish events that share an ID. */
export interface WindowsEventSelector {
  readonly eventId: number;
  /** Supplies the text of an event that has only been renumbered. */
  readonly idIn2003?: number;
  readonly source?: string;
  readonly type?: string;
}

type Variant = keyof Resources['windows-events']['variant'];

/** Alternative texts for event IDs that are shared by several sources, event types or new states (`to`). */
const variants: readonly (WindowsEventSelector & { readonly to?: string; readonly text: Variant })[] = [
  { eventId: 1000, source: 'ClusSvc', text: 'clusterFatal' },
  { eventId: 1000, source: 'MSExchangeSetup', text: 'servicePackStarted' },
  { eventId: 1063, type: 'node.cleanedUp', text: 'cleanedUp' },
  { eventId: 1207, type: 'resource.kerberosMissing', text: 'kerberosMissing' },
  { eventId: 1207, type: 'resource.computerObjectUnusable', text: 'objectUnusable' },
  { eventId: 1194, type: 'resource.computerObjectUnusable', text: 'objectRejected' },
  { eventId: 2114, type: 'directory.accessDenied', text: 'noSuitableController' },
  { eventId: 9518, type: 'directory.accessDenied', text: 'storageGroupDirectory' },
  { eventId: 7031, type: 'exchange.serviceDied', text: 'exchangeService' },
  { eventId: 4199, type: 'resource.duplicateAddress', text: 'addressOfResource' },
  { eventId: 7036, type: 'service.stopped', text: 'clusterServiceStopped' },
  { eventId: 7036, type: 'resource.stateChanged', to: 'online', text: 'serviceStarted' },
  { eventId: 7036, type: 'resource.stateChanged', to: 'offline', text: 'serviceStopped' },
  { eventId: 9518, type: 'logs.missing', text: 'storageGroupLogs' },
  { eventId: 9518, type: 'logs.gapFound', text: 'storageGroupLogs' },
  { eventId: 9519, type: 'database.damaged', text: 'storeNotStarted' },
  { eventId: 9519, type: 'database.driveFull', text: 'storeNotStarted' },
  { eventId: 9519, type: 'database.notMounted', text: 'storeNotStarted' },
  { eventId: 9519, type: 'database.mountFailed', text: 'mountFailed' },
  { eventId: 9519, type: 'exchange.drivePathMissing', text: 'databasePathMissing' },
  { eventId: 1034, type: 'resource.signatureNotFound', text: 'signatureNotFound' },
  { eventId: 1035, type: 'resource.volumeUnreadable', text: 'volumeUnreadable' },
  { eventId: 1066, type: 'resource.failed', text: 'diskReportedCorrupt' },
  { eventId: 1073, type: 'node.haltedInconsistent', text: 'quorumLogNotOpened' },
  { eventId: 1196, type: 'resource.dnsUpdateRefused', text: 'dnsUpdateRefused' },
  { eventId: 7036, type: 'scanner.started', text: 'scannerStarted' },
  { eventId: 7036, type: 'scanner.stopped', text: 'scannerStopped' },
  { eventId: 9523, type: 'exchange.remounted', text: 'storageGroupMounted' },
  { eventId: 3120, type: 'part.inputLost', text: 'supplyInputLost' },
  { eventId: 3120, type: 'array.linkLost', text: 'arrayLinkLost' },
  { eventId: 3120, type: 'team.linkDown', text: 'teamLinkLost' },
  { eventId: 3111, type: 'mirror.copyStale', text: 'mirrorDegraded' },
  { eventId: 3111, type: 'mirror.copyFailed', text: 'mirrorDegraded' },
];

function localizeParam(key: string, value: string | number | boolean, translate: Translate): string | number {
  if (key === 'backupProblem' || key === 'mountProblem')
    return localizeEnumValue(key, String(value), translate);
  if (key === 'part') return formatPortLabel(String(value), translate);
  // Event 1234 lists only user rights, not the group membership.
  if (key === 'rights')
    return String(value)
      .split(',')
      .filter((right) => right !== 'administrator')
      .map((right) => localizeEnumValue('userRight', right, translate))
      .join(', ');
  return typeof value === 'boolean' ? String(value) : value;
}

interface LoggedEvent extends WindowsEventSelector {
  readonly params: Readonly<Record<string, string | number | boolean>>;
  readonly status?: number;
}

const localizeParams = ({ params }: LoggedEvent, translate: Translate) =>
  Object.fromEntries(
    Object.entries(params).map(([key, value]) => [key, localizeParam(key, value, translate)]),
  );

/** Returns the message of an event of either generation, or undefined if the event ID has no text. */
export const formatWindowsEventMessage = (event: LoggedEvent, translate: Translate): string | undefined =>
  Object.hasOwn(currentEventIds, event.eventId)
    ? translate(`windows-events:current.${event.eventId}`, localizeParams(event, translate))
    : describeWindowsEvent(event, translate)?.description;

/** Localizes a Windows event using its params. Returns null if the event ID has no text. */
export function describeWindowsEvent(event: LoggedEvent, translate: Translate): WindowsEventText | null {
  const eventId = [event.eventId, event.idIn2003 ?? 0].find((id) => Object.hasOwn(translatedEventIds, id));
  if (eventId === undefined) return null;
  const params = localizeParams(event, translate);
  const keyPrefix = getKeyPrefix({ ...event, eventId }, params.to);
  const text = (part: keyof WindowsEventText) => translate(`windows-events:${keyPrefix}.${part}`, params);
  const { status } = event;
  const message = text('description');
  const description =
    status === undefined ? message : translate('windows-events:withStatus', { message, status });
  return { title: text('title'), description, advice: text('advice') };
}

function getKeyPrefix(event: WindowsEventSelector, newState: unknown): string {
  const variant = variants.find(
    ({ eventId, source, type, to }) =>
      eventId === event.eventId &&
      (source === undefined || source === event.source) &&
      (type === undefined || type === event.type) &&
      (to === undefined || to === newState),
  );
  return variant === undefined ? `event.${event.eventId}` : `variant.${variant.text}`;
}

/** Localizes an event's level. Event Viewer in Windows Server 2003 has no name for critical events. */
export const formatWindowsEventLevel = (level: WindowsEventLevel, translate: Translate): string =>
  translate(level === 'critical' ? 'windows-events:critical' : `consoles-windows:viewer.level.${level}`, {});
