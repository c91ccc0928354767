import type { Command } from '#domain';
import { formatDuration, t } from '#i18n';

/** The command fields that hold a setting. The others name the object, which `describeCommand` shows. */
const settings = [
  'description',
  'preferredOwners',
  'failoverThreshold',
  'failoverPeriodHours',
  'failback',
  'antiAffinityClasses',
  'persistentState',
  'possibleOwners',
  'dependsOn',
  'separateMonitor',
  'restartAction',
  'restartThreshold',
  'restartPeriodMs',
  'pendingTimeoutMs',
  'retryPeriodMs',
  'looksAliveMs',
  'isAliveMs',
  'maintenance',
  'parameters',
  'properties',
  'role',
  'maxLogSizeKb',
  'mask',
  'moreAddresses',
  'gateway',
  'dns',
  'wins',
  'registerInDns',
  'netbios',
  'enabled',
  'circularLogging',
] as const;

const choices = [
  'doNotRestart',
  'restart',
  'restartAffectGroup',
  'internal',
  'client',
  'all',
  'disabled',
] as const;

function formatValue(value: unknown): string {
  if (value === null || value === '') return t('challenge:change.none');
  if (typeof value === 'boolean') return t(`design-results:${value ? 'yes' : 'no'}`);
  if (Array.isArray(value)) return formatValue(value.map(formatValue).join(', '));
  if (typeof value !== 'object') return String(value);
  return formatValue(Object.entries(value).map(([name, one]) => `${name} = ${formatValue(one)}`));
}

function formatSetting(command: Command, setting: (typeof settings)[number], value: unknown): string {
  if (command.type === 'storeProperties')
    return formatValue(Object.fromEntries(command.properties.map((one) => [one.name, one.value])));
  if (command.type === 'setGroupProperties' && setting === 'failback' && command.failback !== undefined)
    return t(`challenge:change.failback.${command.failback.kind}`, { from: 0, to: 0, ...command.failback });
  // A polling interval of 0 selects the interval of the resource type.
  if (setting.endsWith('AliveMs') && value === 0) return t('challenge:change.default');
  if (setting.endsWith('Ms') && typeof value === 'number') return formatDuration(value);
  const choice = choices.find((one) => one === value && (setting === 'role' || setting === 'restartAction'));
  return choice === undefined ? formatValue(value) : t(`challenge:change.choice.${choice}`);
}

/** Lists the values that a console change sets, such as "Failover threshold: 0". */
export function listChangedValues(command: Command): readonly string[] {
  const values = new Map<string, unknown>(Object.entries(command));
  return settings
    .filter((setting) => values.get(setting) !== undefined)
    .map((one) => `${t(`challenge:change.setting.${one}`)}: ${formatSetting(command, one, values.get(one))}`);
}
