import type {
  BackupKind,
  BackupProblem,
  CableKind,
  CommandOf,
  DowntimeKind,
  ExchangeRole,
  FaultKind,
  Job,
  MaintenanceResult,
  PartKind,
  RiskReason,
  ServerRole,
  StoreBackupType,
  UserRight,
  WindowsComponent,
  WindowsEdition,
} from '#domain';
import type { DatabaseTool } from '#domain/selectors';
import type { LeafPath, Resources, Translate } from '#i18n';
import { localizeBuiltInGroupParams } from './built-in-names.ts';
import type { AssertTranslated } from './message-key.ts';
import { localizePortIds } from './port-label.ts';

type ValueKey = LeafPath<Resources['values']>;

type RequiredValueKey =
  | `cableKind.${CableKind}`
  | `partKind.${PartKind}`
  | `jobKind.${Job['jobKind']}`
  | `faultKind.${FaultKind}`
  | `risk.${RiskReason | 'frontEnd'}`
  | `windowsEdition.${WindowsEdition}`
  | `windowsComponent.${WindowsComponent}`
  | `backupKind.${BackupKind}`
  | `backupType.${StoreBackupType}`
  | `backupProblem.${BackupProblem}`
  | `databaseTool.${DatabaseTool}`
  | `userRight.${UserRight | 'administrator'}`
  | `exchangeRole.${ExchangeRole | 'none'}`
  | `serverRole.${ServerRole}`
  | `maintenanceResult.${MaintenanceResult}`
  | `startType.${CommandOf<'setServiceStartType'>['startType']}`
  | `loss.${DowntimeKind}`;

const complete: AssertTranslated<RequiredValueKey, ValueKey> = true;

/** Maps an event field to the section of `values` that translates it. */
const sectionByField: Readonly<Record<string, string>> = {
  cableKind: 'cableKind',
  partKind: 'partKind',
  jobKind: 'jobKind',
  faultKind: 'faultKind',
  outcome: 'outcome',
  reasons: 'risk',
  components: 'windowsComponent',
  model: 'model',
  card: 'card',
  backupKind: 'backupKind',
  backupType: 'backupType',
  backupProblem: 'backupProblem',
  mountProblem: 'mountProblem',
  tool: 'databaseTool',
  media: 'media',
  right: 'userRight',
  rights: 'userRight',
  role: 'exchangeRole',
  serverRole: 'serverRole',
  maintenanceResult: 'maintenanceResult',
  edition: 'windowsEdition',
};

/** Sections in which every value has a translation, as enforced at compile time by {@link complete}. */
const completeSections = [
  'cableKind',
  'partKind',
  'jobKind',
  'faultKind',
  'risk',
  'windowsEdition',
  'windowsComponent',
  'backupKind',
  'backupType',
  'backupProblem',
  'databaseTool',
  'userRight',
  'exchangeRole',
  'serverRole',
  'maintenanceResult',
  'startType',
];

const models = [
  'server-2u',
  'server-2u-3nic',
  'server-2u-scsi',
  'server-2u-pci',
  'server-1u',
  'lan-switch-16',
  'hub-8',
  'fc-switch-8',
  'fc-hub-8',
  'storage-array',
  'storage-array-scsi',
  'storage-array-basic',
  'storage-array-iscsi',
  'power-strip-8',
  'ups-2u',
  'web-server-1u',
  'controller-2u',
  'uplink-switch-16',
  'core-switch-24',
  'fc-switch-16',
  'storage-array-mirror',
  'building-feed',
  'pdu-12',
  'ups-small',
  'ups-large',
];
const states = [
  'online',
  'offline',
  'failed',
  'onlinePending',
  'offlinePending',
  'up',
  'stopped',
  'paused',
  'joining',
  'starting',
  'stopping',
  'arbitrating',
  'forming',
  'hung',
  'waitingForRestart',
];

/**
 * The translated values in the remaining sections. Anything else, such as a name or an address, is shown
 * unchanged.
 */
const partialSections: Readonly<Record<string, readonly string[]>> = {
  model: models,
  card: ['network', 'scsi', 'scsi-raid', 'hba'],
  media: ['Tape'],
  outcome: ['won', 'lost', 'running'],
  state: states,
};

/**
 * Localizes an enum value, such as `power` in `faultKind`. Unknown values in partly translated sections are
 * returned unchanged.
 */
export function localizeEnumValue(section: string, value: string, translate: Translate): string {
  const isKnown =
    complete && (completeSections.includes(section) || (partialSections[section]?.includes(value) ?? false));
  return isKnown ? translate(`values:${section}.${value}`, {}) : value;
}

/** Returns the translation key for a downtime category in the ledger. */
export function downtimeKindMessageKey(kind: DowntimeKind): `values:loss.${DowntimeKind}` {
  return `values:loss.${kind}`;
}

/**
 * Converts event or rejection data to message parameters, localizing enum values, ports and built-in group
 * names.
 */
export function localizeParams(
  data: Readonly<Record<string, string | number | boolean>>,
  translate: Translate,
): Record<string, string | number> {
  const shown: Record<string, string | number> = {};
  for (const [field, value] of Object.entries(
    localizeBuiltInGroupParams(localizePortIds(data, translate), translate),
  )) {
    const section = sectionByField[field];
    if (typeof value === 'boolean') shown[field] = String(value);
    else if (section === undefined || typeof value === 'number') shown[field] = value;
    else
      shown[field] = value
        .split(',')
        .map((part) => localizeEnumValue(section, part, translate))
        .join(', ');
  }
  return shown;
}
