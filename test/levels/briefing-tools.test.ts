import { describe, expect, it } from 'vitest';
import type { Command, CommandType } from '#domain';
import type { ConsoleId } from '#levels';
import { getLevelActivity } from '#session';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from './support.ts';

interface Tool {
  /** The name under which a briefing introduces the tool. */
  readonly en: string;
  readonly de: string;
  readonly commands: readonly CommandType[];
}

const tools = {
  'cluster-administrator': {
    en: 'Cluster Administrator',
    de: 'Clusterverwaltung',
    commands: [
      'addNode',
      'changeResourceGroup',
      'configureApplication',
      'createCluster',
      'createGroup',
      'createResource',
      'deleteGroup',
      'deleteResource',
      'evictNode',
      'moveGroup',
      'offlineGroup',
      'offlineResource',
      'onlineGroup',
      'onlineResource',
      'removeVirtualServer',
      'setGroupProperties',
      'setNetworkPriority',
      'setNetworkProperties',
      'setQuorum',
      'setResourceProperties',
      'startClusterService',
      'stopClusterService',
      'upgradeVirtualServer',
    ],
  },
  'exchange-system-manager': {
    en: 'Exchange System Manager',
    de: 'Exchange-System-Manager',
    commands: [
      'addToRecovery',
      'createMailboxStore',
      'createRecoveryStorageGroup',
      'createStorageGroup',
      'deleteStorageGroup',
      'deleteStore',
      'dismountStore',
      'mountStore',
      'moveMailboxes',
      'recoverMailboxData',
      'setMonitoring',
      'setServerRole',
      'setStoreProperties',
    ],
  },
  'iis-manager': { en: 'IIS Manager', de: 'IIS-Manager', commands: ['installCertificate'] },
  'command-prompt': {
    en: 'command prompt',
    de: 'Eingabeaufforderung',
    commands: ['moveDataFile', 'synchronizeClock'],
  },
  'network-connections': {
    en: 'Network Connections',
    de: 'Netzwerkverbindungen',
    commands: ['configureConnection'],
  },
  'disk-management': {
    en: 'Disk Management',
    de: 'Datenträgerverwaltung',
    commands: ['convertDisk', 'formatVolume', 'initialiseDisk'],
  },
  'users-and-computers': {
    en: 'Active Directory Users and Computers',
    de: 'Active Directory-Benutzer und -Computer',
    commands: ['createUser'],
  },
  'system-properties': {
    en: 'System in Control Panel',
    de: '„System“ in der Systemsteuerung',
    commands: ['joinDomain'],
  },
  'windows-components': {
    en: 'Add or Remove Programs',
    de: '„Software“ in der Systemsteuerung',
    commands: ['installWindowsComponents'],
  },
  'windows-setup': { en: 'Windows Setup', de: 'Windows-Setup', commands: ['installWindows'] },
  'exchange-setup': {
    en: 'Exchange Setup',
    de: 'Exchange-Setup',
    commands: ['installExchange', 'prepareDomain', 'prepareForest', 'removeExchange'],
  },
  'exchange-service-pack': {
    en: 'Exchange Service Pack Setup',
    de: 'Exchange Service Pack-Setup',
    commands: ['installExchangeServicePack'],
  },
  services: { en: 'Services console', de: 'Konsole „Dienste“', commands: ['setServiceStartType'] },
  backup: {
    en: 'Backup utility',
    de: 'Programm „Sicherung“',
    commands: ['backUpNode', 'backUpStores', 'restoreStore', 'scheduleBackup', 'writeRecoveryFloppy'],
  },
  'nlb-manager': {
    en: 'Network Load Balancing Manager',
    de: 'Netzwerklastenausgleich-Manager',
    commands: ['addNlbHost', 'createNlbCluster'],
  },
  'goexchange-setup': { en: 'GOexchange Setup', de: 'GOexchange-Setup', commands: ['installGoExchange'] },
  goexchange: {
    en: 'GOexchange Console',
    de: 'GOexchange-Konsole',
    commands: ['createMaintenanceJob', 'licenseGoExchange', 'planMaintenanceJob', 'runMaintenanceJob'],
  },
  // Server Core has no other tool, so every command is issued here.
  powershell: { en: 'PowerShell', de: 'PowerShell', commands: [] },
} satisfies Partial<Record<ConsoleId, Tool>>;

type ToolId = keyof typeof tools;

/** The commands that the trainee issues in the rack room, on the Start menu or while a server starts. */
const withoutTool: readonly CommandType[] = [
  'connectCable',
  'disconnectCable',
  'fitCard',
  'holdPowerButton',
  'installPart',
  'placeDevice',
  'pressPowerButton',
  'removePart',
  'replaceSystemDisk',
  'restartComputer',
  'restoreNode',
  'setScsiId',
  'setTermination',
  'shutDownComputer',
];

/** Whether the command has an option that Cluster Administrator does not offer. */
const needsPrompt = (command: Command): boolean =>
  (command.type === 'setGroupProperties' && command.antiAffinityClasses !== undefined) ||
  (command.type === 'startClusterService' && Boolean(command.switches));

function findTool(command: Command, available: readonly ConsoleId[]): ToolId {
  if (available.includes('powershell')) return 'powershell';
  if (needsPrompt(command)) return 'command-prompt';
  const id = (Object.keys(tools) as ToolId[]).find((one) =>
    (tools[one] as Tool).commands.includes(command.type),
  );
  if (id === undefined) throw new Error(`Add ${command.type} to the tool that issues it.`);
  return id;
}

// In a case, choosing the tool is part of the task. In a coached lab, the coach leads the trainee to it.
const labs = listBuiltInLevelIds()
  .map(getBuiltInLevel)
  .filter(
    (level) =>
      !getLevelActivity(level).hasDiagnosis &&
      getLevelActivity(level).kind !== 'challenge' &&
      level.coach !== 'on',
  );

describe.each(['en', 'de'] as const)('the briefing (%s)', (language) => {
  it.each(labs)(
    'of $id names the tools that its reference solution uses, and no others',
    ({ reference, texts, tools: available }) => {
      const needed = reference.flatMap(({ command }) =>
        withoutTool.includes(command.type) ? [] : findTool(command, available),
      );
      // The German paragraph is in the same position, but has no label of its own.
      const index = texts['en']?.briefing.findIndex((one) => one.startsWith('Tools: ')) ?? -1;
      const paragraph = texts[language]?.briefing[index] ?? '';
      const named = Object.entries(tools).flatMap(([id, names]) =>
        paragraph.includes(` ${names[language]}`) ? id : [],
      );
      expect(new Set(named)).toEqual(new Set(needed));
    },
  );
});
