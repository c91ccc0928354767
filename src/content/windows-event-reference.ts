import type { WindowsEventSourceAndId } from '#domain/selectors';
import type { Resources, Translate } from '#i18n';
import type { AssertTranslated, TranslationKeyOf } from './message-key.ts';

/** The fact ID of an entry in the Windows event reference. */
export type WindowsEventFactId = `V-${number}`;

const complete: AssertTranslated<
  WindowsEventSourceAndId,
  TranslationKeyOf<'event-reference', 'meaning'>
> = true;

/** Maps each event to its reference entry, or to null if it needs none. Several events can share an entry. */
const referenceIds = {
  'EventLog 6005': null,
  'EventLog 6006': null,
  'Security 528': null,
  'Security 538': null,
  'EventLog 6008': 'V-58',
  'W32Time 36': 'V-61',
  'Tcpip 4201': 'V-62',
  'Tcpip 4202': 'V-62',
  'Tcpip 4199': 'V-54',
  'Ntfs 55': 'V-57',
  'ClusSvc 1183': null,
  'ClusSvc 1009': 'V-3',
  'ClusSvc 1049': 'V-16',
  'ClusSvc 1057': 'V-22',
  'ClusSvc 1061': 'V-23',
  'ClusSvc 1062': 'V-23',
  'ClusSvc 1063': 'V-23',
  'ClusSvc 1069': 'V-25',
  'ClusSvc 1122': 'V-32',
  'ClusSvc 1123': 'V-33',
  'ClusSvc 1126': 'V-34',
  'ClusSvc 1127': 'V-35',
  'ClusSvc 1130': 'V-37',
  'ClusSvc 1135': 'V-38',
  'ClusSvc 1145': 'V-39',
  'ClusSvc 1153': 'V-42',
  'ClusSvc 1177': 'V-43',
  'ClusSvc 1200': 'V-46',
  'ClusSvc 1201': 'V-46',
  'ClusSvc 1203': 'V-46',
  'ClusSvc 1204': 'V-46',
  'ClusSvc 1205': 'V-46',
  'Service Control Manager 7031': 'V-51',
  'MSExchangeCluster 1003': 'V-73',
  'ClusSvc 1000': 'V-1',
  'ClusSvc 1006': 'V-2',
  'ClusSvc 1016': 'V-4',
  'ClusSvc 1019': 'V-5',
  'ClusSvc 1021': 'V-6',
  'ClusSvc 1022': 'V-7',
  'ClusSvc 1024': 'V-8',
  'ClusDisk 1034': 'V-9',
  'ClusSvc 1035': 'V-10',
  'ClusSvc 1038': 'V-12',
  'ClusSvc 1052': 'V-19',
  'ClusSvc 1070': 'V-26',
  'ClusSvc 1079': 'V-29',
  'ClusSvc 1080': 'V-30',
  'ClusSvc 1129': 'V-36',
  'ClusSvc 1146': 'V-40',
  'ClusSvc 1147': 'V-41',
  'ClusSvc 1148': 'V-41',
  'ClusSvc 1154': 'V-42',
  'ClusSvc 1196': 'V-45',
  'ClusSvc 1211': 'V-48',
  'ClusSvc 1046': 'V-15',
  'ClusSvc 1047': 'V-15',
  'ClusSvc 1048': 'V-15',
  'ClusSvc 1051': 'V-18',
  'ClusSvc 1053': 'V-20',
  'ClusSvc 1055': 'V-20',
  'ClusSvc 1073': 'V-27',
  'ClusSvc 1077': 'V-28',
  'ClusSvc 1078': 'V-28',
  'MSExchangeSA 9149': null,
  'MSExchangeIS 9582': null,
  'MSExchangeIS 12800': null,
  'MsiInstaller 11707': null,
  'MsiInstaller 11724': null,
  'NtServicePack 4371': null,
  'MSExchangeOMA 1507': null,
  'MSExchangeOMA 1805': null,
  'WLBS 18': null,
  'Kerberos 4': 'V-60',
  'ClusSvc 1193': 'V-44',
  'ClusSvc 1194': 'V-44',
  'ClusSvc 1207': 'V-47',
  'Service Control Manager 7000': 'V-50',
  'Service Control Manager 7013': 'V-50',
  'Service Control Manager 7038': 'V-50',
  'Service Control Manager 7041': 'V-87',
  'ClusSvc 1234': 'V-87',
  'NETLOGON 5719': 'V-53',
  'Disk 11': 'V-55',
  'Disk 15': 'V-55',
  'MSExchangeCluster 1005': 'V-74',
  'MSExchangeDSAccess 2081': 'V-85',
  'MSExchangeDSAccess 2102': 'V-85',
  'MSExchangeDSAccess 2103': 'V-85',
  'MSExchangeDSAccess 2104': 'V-85',
  'MSExchangeDSAccess 2112': 'V-85',
  'MSExchangeDSAccess 2114': 'V-85',
  'MSExchangeSA 9154': 'V-85',
  'MSExchangeSA 9186': null,
  'MSExchangeSA 9187': null,
  'ESE 428': 'V-82',
  'MSExchangeIS 9518': 'V-76',
  'MSExchangeIS 9519': 'V-77',
  'MSExchangeIS 1159': 'V-78',
  'MSExchangeIS 9523': null,
  'MSExchangeIS 9539': null,
  'Service Control Manager 7036': null,
  'W3SVC 1010': null,
  'WLBS 5': null,
  'WLBS 6': null,
  'WLBS 23': null,
  'WLBS 24': null,
  'WLBS 28': null,
  'WLBS 29': null,
  'WLBS 44': null,
  'WLBS 69': null,
  'Exchange Server Setup 1000': null,
  'MSExchangeSetup 1000': null,
  'MSExchangeSetup 1001': null,
  'MSExchangeSetup 1002': null,
  'MSExchangeCluster 1027': null,
  'MSExchangeCluster 1028': null,
  'MSExchangeCluster 1029': null,
  'NTBackup 8000': null,
  'NTBackup 8001': null,
  'NTBackup 8019': null,
  'NTBackup 8012': null,
  'NTBackup 8003': null,
  'ESE 225': null,
  'ESE 300': null,
  'ESE 301': null,
  'ESE 302': null,
  'VirusScanner 51': null,
  'ESE 455': null,
  'ESE 452': null,
  'ESE 454': null,
  'ESE 474': null,
  'ESE 619': null,
  'ESE 447': null,
  'ESE 482': null,
  'Srv 2013': null,
  'ClusSvc 1066': 'V-24',
  'Chkdsk 26180': null,
  'Removable Storage Service 134': null,
  'StorageAgent 3101': null,
  'StorageAgent 3102': null,
  'StorageAgent 3110': null,
  'StorageAgent 3111': null,
  'StorageAgent 3112': null,
  'StorageAgent 3113': null,
  'StorageAgent 3114': null,
  'StorageAgent 3120': null,
  'StorageAgent 3121': null,
  'StorageAgent 3122': null,
  'StorageAgent 3123': null,
  'PowerAgent 3130': null,
  'PowerAgent 3131': null,
  'PowerAgent 3132': null,
  'PowerAgent 3133': null,
  'PowerAgent 3134': null,
  'StorageAgent 3124': null,
  'ServerAgent 3120': null,
  'ServerAgent 3124': null,
  'ESE 700': null,
  'ESE 701': null,
  'ESE 210': null,
  'ESE 213': null,
  'ESE 224': null,
  'MSExchangeIS Mailbox Store 1221': null,
  'SceCli 1704': null,
  'EventLog 6013': null,
  'Userenv 1517': null,
} satisfies Record<WindowsEventSourceAndId, WindowsEventFactId | null>;

/** A Windows event that is listed in the reference. */
export interface ReferencedEvent {
  readonly key: WindowsEventSourceAndId;
  readonly source: string;
  readonly eventId: number;
}

/** Returns the ID of an event's reference entry, or null if there is none. */
export function findWindowsEventFactId(source: string, eventId: number): WindowsEventFactId | null {
  const key = `${source} ${eventId}`;
  return isKnown(key) ? referenceIds[key] : null;
}

/** Returns the events in a reference entry, sorted by event ID. */
export function listEventsInReferenceEntry(id: WindowsEventFactId): readonly ReferencedEvent[] {
  return listReferencedEvents().filter(({ key }) => referenceIds[key] === id);
}

/** Returns every event that Event Viewer can show, sorted by event ID. */
export function listReferencedEvents(): readonly ReferencedEvent[] {
  return (Object.keys(referenceIds) as WindowsEventSourceAndId[])
    .map((key) => {
      const at = key.lastIndexOf(' ');
      return { key, source: key.slice(0, at), eventId: Number(key.slice(at + 1)) };
    })
    .toSorted((a, b) => a.eventId - b.eventId);
}

type Causes = Resources['event-reference']['cause'];

/** The error codes that have their own meaning in an event. Any other is explained by its Windows message. */
const causeCodes: Readonly<Record<string, readonly number[]>> = {
  'Service Control Manager 7000': [5, 1069, 1314],
  'Service Control Manager 7038': [1326, 1331, 1385, 1909],
  'ClusSvc 1009': [5, 5086],
  'ClusSvc 1057': [2, 1009],
  'ClusSvc 1070': [1398, 1726],
  'ClusSvc 1073': [5028, 5892],
  'ClusSvc 1193': [5, 8557],
  'ClusSvc 1196': [9002, 9005],
  'ClusSvc 1207': [1331, 1355, 2224, 8240],
  'FailoverClustering 1564': [5, 53],
} satisfies Record<keyof Causes, readonly number[]>;

export type CurrentEventKey = keyof Resources['event-reference']['current'];

function explainStatus(key: string, code: number, translate: Translate): string {
  const textKey = causeCodes[key]?.includes(code)
    ? `event-reference:cause.${key}.${code}`
    : `consoles-prompt:line.error.e${code}`;
  return translate('event-reference:error', { code, text: translate(textKey, {}) });
}

const explainEveryCause = (key: string, translate: Translate): readonly string[] =>
  (causeCodes[key] ?? []).map((code) => explainStatus(key, code, translate));

/**
 * Explains an event and the error code that it reports. Without a code, as in a reference, it explains each code that
 * has its own meaning. Returns an empty string for an unknown event.
 */
export function explainWindowsEvent(
  {
    source,
    eventId,
    status,
  }: { readonly source: string; readonly eventId: number; readonly status?: number },
  translate: Translate,
): string {
  const key = `${source} ${eventId}`;
  if (!complete || !isKnown(key)) return '';
  const errors =
    status === undefined ? explainEveryCause(key, translate) : [explainStatus(key, status, translate)];
  return [translate(`event-reference:meaning.${key}`, {}), ...errors].join(' ');
}

/** Explains an event that is new on current servers, or that has a different ID or meaning there. */
export const explainCurrentEvent = (key: CurrentEventKey, translate: Translate): string =>
  [translate(`event-reference:current.${key}.meaning`, {}), ...explainEveryCause(key, translate)].join(' ');

function isKnown(key: string): key is WindowsEventSourceAndId {
  return Object.hasOwn(referenceIds, key);
}
