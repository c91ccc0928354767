import type { Command, CommandOf, CommandType } from '#domain';
import type { Translate } from '#i18n';
import type { Task, TaskKey } from '#session';
import { localizeBuiltInName } from './built-in-names.ts';
import type { AssertTranslated, TranslationKeyOf } from './message-key.ts';
import { formatPortLabel } from './port-label.ts';
import { faultTargetName } from './target-name.ts';
import { localizeEnumValue, localizeParams } from './values.ts';

type PhraseKey = TranslationKeyOf<'commands', 'do'> & TranslationKeyOf<'commands', 'did'>;
type Values = Record<string, string | number>;

const complete: AssertTranslated<
  CommandType,
  TranslationKeyOf<'commands', 'command'> & TranslationKeyOf<'commands', 'place'> & PhraseKey
> &
  AssertTranslated<`${TaskKey}.goal`, TranslationKeyOf<'coach', 'task'>> = true;

/** Returns the translation key for a command's name, which has no values. */
export function commandNameKey(type: CommandType): `commands:command.${CommandType}` {
  return complete && `commands:command.${type}`;
}

const objectPhrases = {
  delete: 'deleteComputerObject',
  restore: 'restoreComputerObject',
  reanimate: 'restoreComputerObject',
  disable: 'disableComputerObject',
  enable: 'enableComputerObject',
  reset: 'resetComputerObject',
  grantPermissions: false,
  revokePermissions: false,
} as const;

/** Selects another phrase for a command whose values change its meaning. */
const variants: { readonly [T in CommandType]?: (command: CommandOf<T>) => PhraseKey | false | undefined } = {
  removePart: ({ part }) => part.endsWith('/cable') && 'removeCablePart',
  installPart: ({ part }) => part.endsWith('/cable') && 'installCablePart',
  setTermination: ({ terminated }) => !terminated && 'endTermination',
  setLunMask: ({ nodes }) => (nodes === null ? 'presentLun' : nodes.length === 0 && 'hideLun'),
  configureConnection: ({ address }) => address === '' && 'configureDhcp',
  setConnectionEnabled: ({ enabled }) => !enabled && 'disableConnection',
  formatVolume: ({ letter }) => letter === '' && 'formatWithoutLetter',
  convertDisk: ({ to }) => (to === 'dynamic' ? 'convertToDynamic' : to === 'mbr' && 'convertToMbr'),
  backUpNode: ({ kind }) => kind === 'systemState' && 'backUpSystemState',
  setUserRight: ({ granted }) => !granted && 'revokeUserRight',
  setPolicyUserRight: ({ granted }) => !granted && 'revokePolicyUserRight',
  delegateExchange: ({ role }) => role === 'none' && 'revokeExchangeRole',
  installUpdate: ({ restart }) => restart && 'installUpdateAndRestart',
  startClusterNode: ({ mode, clearQuarantine }) =>
    (mode !== undefined || clearQuarantine) && 'startWithSwitches',
  startClusterService: ({ switches = '' }) => switches !== '' && 'startWithSwitches',
  setWitness: ({ witness }) => witness.kind === 'none' && 'removeWitness',
  setNodeWeight: ({ weight }) => weight === 0 && 'removeVote',
  setQuorum: ({ maxLogSizeKb }) => maxLogSizeKb !== undefined && 'setQuorumLog',
  changeComputerObject: ({ action }) => objectPhrases[action],
  setExchangeGroupMembership: ({ isMember }) => !isMember && 'leaveExchangeGroup',
  controlVirusScanner: ({ action }) =>
    action === 'stop' ? 'stopVirusScanner' : action === 'uninstall' && 'uninstallVirusScanner',
  changeRouterArp: ({ action }) => action === 'clearArp' && 'clearRouterArp',
  moveGroup: ({ to }) => to === '' && 'moveGroupAway',
  setGroupProperties: ({ preferredOwners = [], ...rest }) =>
    preferredOwners.length > 0 && Object.keys(rest).length === 2 && 'setPreferredOwners',
  setResourceProperties: ({ possibleOwners = [], ...rest }) =>
    possibleOwners.length > 0 && Object.keys(rest).length === 2 && 'setPossibleOwners',
  backUpStores: ({ stores = [] }) => stores.length > 0 && 'backUpSomeStores',
  setStoreProperties: ({ canBeOverwritten }) => !canBeOverwritten && 'protectStore',
  setStorageGroupProperties: ({ circularLogging }) => !circularLogging && 'endCircularLogging',
  moveLogFiles: ({ copy }) => copy && 'copyLogFiles',
  moveDataFile: ({ copy }) => copy && 'copyDataFile',
  setProtocolProperties: ({ formsAuthentication }) => formsAuthentication && 'enableFormsAuthentication',
};

function nameFault({ fault, target }: Omit<CommandOf<'injectFault'>, 'type'>, translate: Translate): Values {
  const name = faultTargetName(target, (port) => formatPortLabel(port, translate));
  const kind = localizeEnumValue('faultKind', fault, translate);
  return { fault: name === null ? kind : `${kind}: ${name}` };
}

const nameEntry = ({ key, name }: { readonly key: string; readonly name: string }) => ({
  entry: name || key,
});

/** Returns the values that a command's fields do not show as they are. */
const derivedValues: {
  readonly [T in CommandType]?: (command: CommandOf<T>, translate: Translate) => Values;
} = {
  injectFault: nameFault,
  healFault: nameFault,
  callTechnician: nameFault,
  deleteRegistryValue: nameEntry,
  setRegistryValue: nameEntry,
  orderPart: ({ kind, sizeGb: size }, translate) => ({
    part:
      size === undefined
        ? translate(`values:partKind.${kind}`, {})
        : translate('room:repair.drive', { size }),
  }),
  startClusterNode: ({ mode, clearQuarantine }) => ({
    switches: [mode && `-${capitalize(mode)}`, clearQuarantine && '-ClearQuarantine']
      .filter(Boolean)
      .join(' '),
  }),
  setWitness: ({ witness: { kind: _, ...place } }) => ({ witness: Object.values(place).slice(0, 1).join() }),
  delegateExchange: ({ role }, translate) => ({ role: localizeEnumValue('exchangeRole', role, translate) }),
  setServerRole: ({ role }, translate) => ({ serverRole: localizeEnumValue('serverRole', role, translate) }),
  setServiceStartType: ({ startType }, translate) => ({
    startType: localizeEnumValue('startType', startType, translate),
  }),
  setProtocolProperties: ({ protocol }) => ({ protocol: protocol.toUpperCase() }),
  setPolicyUserRight: ({ policy }, translate) => ({
    policy: translate(`consoles-windows:groupPolicy.name.${policy}`, {}),
  }),
  postStatusUpdate: ({ status }, translate) => ({
    status: translate(`incident:update.status.${status}`, {}),
  }),
};

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Lists the fields of an object, after those of the objects in it. A list becomes the names of its items. */
function listFields(object: object): readonly (readonly [string, string])[] {
  const entries = Object.entries(object).filter(([, value]) => value != null);
  const isNested = (value: unknown): value is object => typeof value === 'object' && !Array.isArray(value);
  const toText = (value: unknown) =>
    [value]
      .flat()
      .map((item) => Object(item).name ?? item)
      .join(', ');
  return [
    ...entries.flatMap(([, value]) => (isNested(value) ? listFields(value) : [])),
    ...entries.flatMap(([key, value]) => (isNested(value) ? [] : [[key, toText(value)] as const])),
  ];
}

function getValues(command: Command, translate: Translate): Values {
  // The meaning of a role differs from command to command.
  const { role: _, account, ...fields } = Object.fromEntries(listFields(command));
  const derive = derivedValues[command.type] as
    | ((command: Command, translate: Translate) => Values)
    | undefined;
  return {
    ...localizeParams(fields, translate),
    ...(account !== undefined && { account: localizeBuiltInName(account, translate) }),
    ...derive?.(command, translate),
  };
}

function toPhrase(form: 'do' | 'did', command: Command, translate: Translate): string {
  const select = variants[command.type] as ((command: Command) => PhraseKey | false | undefined) | undefined;
  return translate(`commands:${form}.${select?.(command) || command.type}`, getValues(command, translate));
}

/** Describes a command as an instruction, as in "Move EVS1 to NODE2". */
export const describeCommand = (command: Command, translate: Translate): string =>
  toPhrase('do', command, translate);

/** Returns the console and menu path of a command, as in "Cluster Administrator ▸ group ▸ Move Group". */
export const describeCommandPlace = ({ type }: Pick<Command, 'type'>, translate: Translate): string =>
  translate(`commands:place.${type}`, {});

/** Describes a command as the rest of a sentence that begins with "You", as in "moved EVS1 to NODE2". */
export const describeDeed = (command: Command, translate: Translate): string =>
  toPhrase('did', command, translate);

/**
 * Returns a part of a task's text, or an empty string if it has none. `lack` says what is wrong while it is open,
 * `goal` what to do, `why` the reason, and `how` the clicks.
 */
export function describeTaskPart(
  { command, key, values }: Task,
  part: 'lack' | 'goal' | 'why' | 'how',
  translate: Translate,
): string {
  if (key === null) return '';
  const { catalogId } = values;
  const service = catalogId ? { service: translate(`consoles-services:service.${catalogId}.name`, {}) } : {};
  const params = { ...getValues(command, translate), ...values, ...service, defaultValue: '' };
  return translate(`coach:task.${key}.${part}`, params);
}

/** Words a step as advice. The phrase for a property sheet or a power button does not say what it achieves. */
export function describeStep(task: Task, translate: Translate): string {
  const { command } = task;
  const select = variants[command.type] as ((command: Command) => unknown) | undefined;
  const isVague =
    /Properties$|Settings$|^(pressPowerButton|setMonitoring|setServerRole|licenseGoExchange)$/.test(
      command.type,
    ) && !select?.(command);
  const phrase =
    (isVague && describeTaskPart(task, 'goal', translate)) || describeCommand(command, translate);
  const { settings } = task.values;
  return isVague && settings ? `${phrase} (${settings})` : phrase;
}
