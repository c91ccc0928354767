import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { Command, World } from '#domain';
import { initI18n, loadTranslations, setLanguage, t } from '#i18n';
import { contentLanguageIds } from '#i18n/languages';
import { type ConsoleId, consoleIds } from '#levels';
import { initialShellState, planCommandLine, untranslatedFormatter } from '#prompt';
import { createSession, findCommandLines, getLevelActivity } from '#session';
import { startMenuFolderByConsole } from '../../../src/app/play/coach/console-path-model.ts';
import { findConsolePath } from '../../../src/app/play/coach/console-paths.ts';
import { describeDirections, describeTask } from '../../../src/app/play/coach/directions.ts';
import { describePlace, findPlace } from '../../../src/app/play/coach/find-place.ts';
import { consoleRegistry } from '../../../src/consoles/consoles.ts';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { playTyped } from '../../levels/typed-run.ts';
import { listUnknownLabels } from '../../support/interface-labels.ts';
import { startVariant } from '../../support/level-variants.ts';

const EXCHANGE = '42-set-up-backups';
const WEB = '50-webmail-tickets';
const POWERSHELL = '70-patch-with-a-drain';

const worlds = new Map<string, World>();

function getWorld(id: string): World {
  const world = worlds.get(id) ?? createSession({ level: getBuiltInLevel(id), seed: 1 }).frame().world;
  worlds.set(id, world);
  return world;
}

const node = 'NODE1';
const server = { node, server: 'EVS1' };
const storageGroup = { ...server, storageGroup: 'First Storage Group' };
const store = { ...storageGroup, store: 'Mailbox Store (EVS1)' };
const account = 'svc-cluster';
const disk = { type: 'setResourceProperties', resource: 'Disk S:' } as const;
const group = { type: 'setGroupProperties', group: 'EVS1' } as const;
const connection = {
  type: 'configureConnection',
  node,
  adapter: 'nic1',
  name: 'Public',
  address: '10.1.0.21',
  mask: '255.255.0.0',
  registerInDns: true,
  netbios: true,
} as const;

/** Commands from Help's repairs for which the command prompt has a line. */
const typedRepairs: readonly Command[] = [
  { type: 'startClusterService', node, switches: '/resetquorumlog' },
  { type: 'stopClusterService', node },
  { ...group, persistentState: true },
  { ...group, antiAffinityClasses: ['Microsoft Exchange Virtual Server'] },
  { ...disk, maintenance: false },
  {
    type: 'storeProperties',
    object: { kind: 'cluster' },
    properties: [
      { scope: 'common', name: 'HangRecoveryAction', format: 'dword', value: 2 },
      { scope: 'common', name: 'ClusSvcHeartbeatTimeout', format: 'dword', value: 60 },
    ],
  },
  { type: 'synchronizeClock', node, source: 'controller' },
  { type: 'synchronizeClock', node, source: 'domain' },
  { type: 'setServiceStartType', node, service: 'MSExchangeMGMT', startType: 'automatic' },
  { type: 'setServicePassword', node, password: 'Heart-8eat' },
  { type: 'writeDiskSignature', node, disk: 2, signature: '434B9D3F' },
  { ...connection, gateway: '', dns: ['10.1.0.10'] },
  { ...connection, gateway: '10.1.0.2', dns: ['10.1.0.10'] },
  { ...connection, gateway: '10.1.0.1', dns: [], registerInDns: false },
  { type: 'setConnectionEnabled', node, adapter: 'nic2', enabled: true },
  { type: 'disableOffloading', node },
  { type: 'addDnsRecord', node, name: 'evs1', address: '10.1.0.31' },
  { type: 'deleteDnsRecord', node, name: 'evs1' },
  { type: 'deleteWinsMapping', node, name: 'EVS1' },
  { type: 'addToGroup', group: 'Administrators', account, node },
  { type: 'removeFromGroup', group: 'Administrators', account, node },
  { type: 'removeFromGroup', group: 'Domain Admins', account },
  {
    type: 'setUserProperties',
    name: account,
    passwordNeverExpires: false,
    mustChangePassword: true,
    disabled: true,
  },
  { type: 'changeComputerObject', name: 'EVS1', action: 'enable' },
  { type: 'setExchangeGroupMembership', group: 'Exchange Domain Servers', member: 'NODE2', isMember: true },
  {
    type: 'setExchangeGroupMembership',
    group: 'Exchange Enterprise Servers',
    member: 'Exchange Domain Servers',
    isMember: true,
  },
  { type: 'refreshGroupPolicy', node },
];

const webRepairs: readonly Command[] = [
  { type: 'restartIis', node: 'WEB1' },
  { type: 'controlNlbHost', node: 'WEB1', action: 'stop' },
];

const deleteForceQuorum = {
  type: 'deleteRegistryValue',
  node,
  key: 'HKLM\\SYSTEM\\CurrentControlSet\\Services\\ClusSvc\\Parameters',
  name: 'ForceQuorum',
} as const;

const otherRepairs: readonly Command[] = [
  deleteForceQuorum,
  { type: 'closeIncident' },
  { type: 'healFault', fault: 'nic', target: { kind: 'port', port: 'NODE1/nic1' } },
  { type: 'callTechnician', fault: 'gateway', target: { kind: 'network', network: 'Public' } },
  { type: 'disconnectCable', port: 'NODE1/psu2' },
  { type: 'orderPart', kind: 'drive', sizeGb: 72 },
  { type: 'enableArrayDisk', disk: 2 },
  { type: 'moveGroup', group: 'EVS1', to: '' },
  { ...group, failoverThreshold: 10 },
  { ...disk, dependsOn: ['EVS1 Network Name'] },
  { ...disk, looksAliveMs: 5000, isAliveMs: 60_000 },
  { ...disk, restartThreshold: 3, restartPeriodMs: 900_000 },
  { ...disk, pendingTimeoutMs: 180_000 },
  { type: 'setQuorum', resource: 'Disk Q:', maxLogSizeKb: 4096 },
  { type: 'teamAdapters', node, adapters: ['nic1', 'nic2'], name: 'Public' },
  { type: 'setLocalDriveLetter', node, drive: 0, letter: '' },
  { type: 'delegateExchange', account, role: 'none' },
  { type: 'setPolicyUserRight', policy: 'nodes', right: 'logOnAsService', account, granted: true },
  { type: 'changeComputerObject', name: 'EVS1', action: 'grantPermissions' },
  { type: 'setDirectoryAccess', ...server, controllers: [] },
  { type: 'setProtocolProperties', ...server, protocol: 'http', requireSsl: true },
  { type: 'setStorageGroupProperties', ...storageGroup, circularLogging: false },
  { type: 'setStoreProperties', ...store, canBeOverwritten: false },
  { type: 'moveLogFiles', ...storageGroup, logs: 'committed', destination: 'C:\\Logs' },
  { type: 'deleteDataFile', ...server, path: 'S:\\Exchsrvr\\MDBDATA\\Backup.bkf' },
  { type: 'controlNlbHost', node, action: 'resume' },
  { type: 'controlNlbPort', node, action: 'enable', port: 'all' },
  {
    type: 'setNlbPortRules',
    rules: [{ from: 80, to: 80, protocol: 'tcp', filtering: 'multiple', affinity: 'single' }],
  },
];

const powerShellRepairs: readonly Command[] = [
  { type: 'moveGroup', group: 'FS1', to: '' },
  { type: 'offlineGroup', group: 'FS1' },
  { type: 'setGroupProperties', group: 'FS1', failoverThreshold: 10 },
  { type: 'setGroupProperties', group: 'FS1', preferredOwners: ['NODE2', 'NODE1'] },
  { type: 'addNode', node: 'NODE2', password: '' },
  { type: 'startClusterNode', node: 'NODE2' },
  { type: 'startClusterNode', node: 'NODE2', mode: 'forceQuorum' },
  { type: 'startClusterNode', node: 'NODE2', clearQuarantine: true },
  { type: 'stopClusterNode', node: 'NODE2' },
  { type: 'resumeClusterNode', node: 'NODE2' },
  { type: 'setNodeWeight', node: 'NODE2', weight: 1 },
  { type: 'setMembershipSettings', sameSubnetThreshold: 20 },
  { type: 'setMembershipSettings', quarantineDurationSeconds: 7200 },
  { type: 'setConnectionEnabled', node, adapter: 'nic2', enabled: true },
  { type: 'synchronizeClock', node, source: 'controller' },
  { ...connection, gateway: '10.1.0.1', dns: ['10.1.0.11'] },
];

/** Lists the commands of a level's solution for all variants, with a node in place of each placeholder. */
function listSolutionCommands(id: string): readonly Command[] {
  const { reference, colleagueFixes = [] } = getBuiltInLevel(id);
  const steps = [...reference, ...colleagueFixes.flatMap(({ script }) => script)];
  const texts = steps.map(({ command }) => JSON.stringify(command).replace(/\{(hit|survivor)\}/g, node));
  return [...new Set(texts)].map((text) => JSON.parse(text));
}

const planLine = (world: World, on: string, line: string) =>
  planCommandLine(world, initialShellState(on), line, untranslatedFormatter).commands;

async function expectDirections(world: World, commands: readonly Command[], tools?: readonly ConsoleId[]) {
  for (const language of contentLanguageIds) {
    await setLanguage(language);
    for (const command of commands) {
      const name = `${language} ${JSON.stringify(command)}`;
      const task = describeTask(world, command);
      const directions = describeDirections(world, command, tools);
      const place = describePlace(world, command, tools);
      expect.soft(task.why, name).toBeDefined();
      expect.soft(directions, name).not.toBeNull();
      expect
        .soft(JSON.stringify([task, directions, place]), name)
        .not.toMatch(/\{\{|undefined|[a-z]:[a-z]+\.[a-z]|"(task|place|call)\./i);
      expect
        .soft(
          listUnknownLabels(directions?.isHighlighted ? '' : (directions?.how ?? ''), language).filter(
            (label) => !isInOtherFile(label),
          ),
          name,
        )
        .toEqual([]);
    }
  }
}

/** Whether a label is in one of the locale files that `listUnknownLabels` does not read. */
const isInOtherFile = (label: string): boolean =>
  [
    t('incident:wrapUp', { returnObjects: true }),
    t('incident:report', { returnObjects: true }),
    t('incident:update', { returnObjects: true }),
    t('sandbox:faults', { returnObjects: true }),
    t('values:userRight', { returnObjects: true }),
  ].some((texts) => JSON.stringify(texts).replaceAll('…', '').includes(`"${label}"`));

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});
afterEach(() => setLanguage('en'));

describe('directions', () => {
  const ids = listBuiltInLevelIds().filter(
    (id) => getLevelActivity(getBuiltInLevel(id)).kind !== 'challenge',
  );

  it.each(ids)('exist for the solution of %s, with the tools of that level', (id) =>
    expectDirections(getWorld(id), listSolutionCommands(id), getBuiltInLevel(id).tools),
  );

  it('exist for the repairs', async () => {
    await expectDirections(getWorld(EXCHANGE), [...typedRepairs, ...otherRepairs]);
    await expectDirections(getWorld(EXCHANGE), typedRepairs, ['command-prompt']);
    await expectDirections(getWorld(WEB), webRepairs);
    await expectDirections(getWorld(POWERSHELL), powerShellRepairs, ['powershell']);
  });

  it('use the command prompt if the level lacks the console, and are missing if it lacks both', () => {
    const world = getWorld(EXCHANGE);
    const command = { type: 'addToGroup', group: 'Administrators', account, node } as const;
    expect(findPlace(world, command)).toBe('computer-management');
    expect(describePlace(world, command, ['command-prompt'])).toBe('Use “Command Prompt” on NODE1.');
    expect(describeDirections(world, command, ['command-prompt'])?.how).toContain(
      '`net localgroup Administrators svc-cluster /add`',
    );
    expect(describeDirections(world, command, ['event-viewer'])).toBeNull();
  });

  it('avoid a node whose Cluster service is stopped', () => {
    const session = startVariant(EXCHANGE);
    const command = { type: 'startClusterService', node } as const;
    playTyped(session, [{ type: 'stopClusterService', node }, 5]);
    expect(describePlace(session.frame().world, command)).toBe('Use “Cluster Administrator” on NODE2.');
    playTyped(session, [{ type: 'stopClusterService', node: 'NODE2' }, 5]);
    expect(describeDirections(session.frame().world, command)?.how).toContain('`net start clussvc`');
  });

  it('name the best possible node for a move without a target', () => {
    const path = findConsolePath(getWorld(EXCHANGE), { type: 'moveGroup', group: 'EVS1', to: '' });
    expect(path?.menu).toEqual(['File', 'Move Group', 'Best Possible']);
  });

  it('list the values of a property sheet in its units', () => {
    expect(describeDirections(getWorld(EXCHANGE), { ...disk, pendingTimeoutMs: 180_000 })?.values).toEqual([
      { label: 'Pending timeout', value: '180' },
    ]);
  });

  it('are missing for a command that Help does not propose, which gets only its name and place', () => {
    const command = { type: 'failResource', resource: 'Disk S:' } as const;
    expect(describeDirections(getWorld(EXCHANGE), command)).toBeNull();
    expect(describeTask(getWorld(EXCHANGE), command)).toEqual({ goal: 'Initiate a failure of Disk S:' });
    expect(describePlace(getWorld(EXCHANGE), command)).toBe('Use “Cluster Administrator” on NODE1.');
  });

  it('know the Start menu folder of every console', () => {
    expect(startMenuFolderByConsole).toEqual(
      Object.fromEntries(consoleIds.map((id) => [id, consoleRegistry[id].folder])),
    );
  });
});

describe('the line to type', () => {
  const listLines = (world: World, command: Command) => findCommandLines(world, command)?.lines ?? [];

  it.each([
    ...typedRepairs.map((command) => [EXCHANGE, command] as const),
    ...webRepairs.map((command) => [WEB, command] as const),
  ])('at a command prompt in %s issues %j', (id, command) => {
    const [line = ''] = listLines(getWorld(id), command);
    expect(planLine(getWorld(id), id === WEB ? 'WEB1' : node, line), line).toMatchObject([command]);
  });

  it.each(powerShellRepairs)('in PowerShell issues %j', (command) => {
    const step = findCommandLines(getWorld(POWERSHELL), command);
    expect(planLine(getWorld(POWERSHELL), step?.node ?? '', step?.lines.join('; ') ?? '')).toMatchObject([
      command,
    ]);
  });

  it('in PowerShell starts a group, and changes several settings', () => {
    const session = startVariant(POWERSHELL);
    const type = (command: Command) => playTyped(session, listLines(session.frame().world, command));
    type({ type: 'offlineGroup', group: 'FS1' });
    expect(type({ type: 'onlineGroup', group: 'FS1' })).toMatch(/FS1.*Online/);
    type({ type: 'setMembershipSettings', quarantineThreshold: 5, quarantineDurationSeconds: 60 });
    expect(playTyped(session, ['Get-Cluster | Format-List Quarantine*'])).toMatch(
      /Threshold\s*: 5\s+QuarantineDuration\s*: 60/,
    );
  });

  it('enables the ports of an NLB host', () => {
    const session = startVariant(WEB);
    const command = { type: 'controlNlbPort', node: 'WEB1', action: 'enable', port: 'all' } as const;
    session.submit({ ...command, action: 'disable' });
    const { world } = session.frame();
    expect(planLine(world, 'WEB1', listLines(world, command).join())).toEqual([command]);
  });

  it('deletes the ForceQuorum value', () => {
    const session = startVariant(EXCHANGE);
    playTyped(session, [`reg add ${deleteForceQuorum.key} /v ForceQuorum /d NODE1`]);
    const { world } = session.frame();
    expect(planLine(world, node, listLines(world, deleteForceQuorum).join())).toMatchObject([
      { type: 'deleteRegistryValue', name: 'ForceQuorum' },
    ]);
  });
});
