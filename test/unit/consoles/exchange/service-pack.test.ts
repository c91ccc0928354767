import { beforeAll, describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { buildClusterLog, listWindowsEvents, runningProcesses } from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { minutes } from '#kernel';
import { initialShellState, planCommandLine } from '#prompt';
import {
  listPlannedUpgrades,
  listVersionMismatches,
} from '../../../../src/consoles/cluster-administrator/model/upgrades.ts';
import { getEventDescription } from '../../../../src/consoles/event-viewer/event-text.ts';
import { formatClusterLogLine } from '../../../../src/consoles/shared/cluster-log-line.ts';
import { describeExchangeVersion } from '../../../../src/consoles/shared/exchange-version.ts';
import { installedConsoles } from '../../../../src/consoles/shared/installed-consoles.ts';
import {
  listPrerequisitesForAction,
  toPrerequisiteResults,
} from '../../../../src/consoles/shared/prerequisites.ts';
import { buildEndProcessCommand } from '../../../../src/consoles/task-manager/end-process.ts';
import { createClusterRun } from '../../../support/build-cluster.ts';
import { typeLine } from '../../prompt/support.ts';
import { getNodeByName } from '../cluster-administrator/cluster-fixtures.ts';

const passive = initialShellState('NODE2');
type Run = ReturnType<typeof createClusterRun>;

const listSetupEvents = ({ world }: Run) =>
  listWindowsEvents(world, 'NODE2')
    .filter(({ source }) => source === 'MSExchangeSetup')
    .map(({ eventId }) => eventId);

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

describe('Exchange service pack Setup', () => {
  it('formats versions as System Manager does (Y-1 to Y-3)', () => {
    expect(describeExchangeVersion({})).toBe('Version 6.5 (Build 6944.4)');
    expect(describeExchangeVersion({ servicePack: 1 })).toBe('Version 6.5 (Build 7226.6: Service Pack 1)');
  });

  it('appears in any level after partialUpdate is injected', () => {
    const run = createClusterRun();
    expect(installedConsoles(['services'], run.world, 'NODE1')).toEqual(['services']);
    run.do({ type: 'injectFault', fault: 'partialUpdate', target: { kind: 'node', node: 'NODE2' } });
    run.wait(1000);
    expect(installedConsoles(['services'], run.world, 'NODE1')).toEqual([
      'services',
      'exchange-service-pack',
    ]);
  });

  it('flags the active node in the prerequisites (Y-23)', () => {
    const result = createClusterRun().try({ type: 'installExchangeServicePack', node: 'NODE1', pack: 2 });
    const results = toPrerequisiteResults(result, listPrerequisitesForAction('update'));
    expect(results.filter(({ status }) => status !== 'ok')).toMatchObject([
      { id: 'passiveNode', status: 'warning' },
    ]);
  });

  it('is canceled by ending update.exe in Task Manager (F2-28)', () => {
    const run = createClusterRun();
    typeLine(run, 'update.exe /SP:1', passive);
    const commands = runningProcesses(run.world, getNodeByName(run.world, 'NODE2')).flatMap(
      (process) => buildEndProcessCommand(process, 'NODE2') ?? [],
    );
    expect(commands).toEqual([{ type: 'cancelExchangeServicePack', node: 'NODE2' }]);
    run.do(commands[0] as Command);
    expect(listSetupEvents(run)).toEqual([1000, 1002]);
    expect(typeLine(run, 'update /sp:1', passive).exitCode).toBe(0);
    run.wait(minutes(35));
    expect(listSetupEvents(run)).toEqual([1000, 1002, 1000, 1001]);
  });

  it('explains a version mismatch until the virtual server is upgraded (Y-19)', () => {
    const run = createClusterRun();
    typeLine(run, 'update /sp:2', passive);
    run.wait(minutes(35));
    expect(listSetupEvents(run)).toEqual([1000, 1001]);
    run.do({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
    run.wait(minutes(10));
    expect(listVersionMismatches(run.world)).toMatchObject([{ data: { node: 'NODE2', evs: 'EVS1' } }]);
    const logged = listWindowsEvents(run.world, 'NODE2').find(({ eventId }) => eventId === 1027);
    expect(logged && getEventDescription(logged)).toContain('(6.5.7638.2) does not match');
    const line = buildClusterLog(run.world, 'NODE2').lines.find(
      ({ type }) => type === 'exchange.versionMismatch',
    );
    expect(line).toMatchObject({ level: 'ERR', status: 1306 });
    expect(line && formatClusterLogLine(line, 0)).toContain(
      'Exchange version 6.5.7638.2 on this machine does not match version 6.5.6944.4 of Exchange server EVS1.',
    );
    run.do({ type: 'offlineGroup', group: 'EVS1' });
    run.wait(minutes(5));
    run.try({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
    run.wait(minutes(1));
    const resource = 'SA (EVS1)';
    expect(listPlannedUpgrades(run.world, [resource])).toMatchObject([{ target: { servicePack: 2 } }]);
    run.do({ type: 'upgradeVirtualServer', resource });
    run.do({ type: 'onlineGroup', group: 'EVS1' });
    run.wait(minutes(5));
    expect(run.world.events.findLast(({ type }) => type === 'group.online')?.data).toMatchObject({
      node: 'NODE2',
    });
    expect(listVersionMismatches(run.world)).toEqual([]);
  });
});

describe('update.exe', () => {
  it('opens the wizard without a switch', () => {
    expect(planCommandLine(createClusterRun().world, passive, 'update').opensConsole).toBe(
      'exchange-service-pack',
    );
  });

  it('prints help and rejects invalid switches', () => {
    const run = createClusterRun();
    expect(typeLine(run, 'update /?').text).toContain('UPDATE [/SP:1 | /SP:2]');
    expect(typeLine(run, 'update /sp:3')).toMatchObject({ exitCode: 87, commands: [] });
    expect(typeLine(run, 'update /sp:2 now').text).toContain('now is not a valid UPDATE option');
    expect(typeLine(run, 'update /sp:2', { ...passive, consoles: [] }).exitCode).toBe(9009);
  });

  it('reports that Setup is running on another node', () => {
    const run = createClusterRun();
    expect(typeLine(run, 'update /sp:2', passive).text).toContain('NODE2 restarts when Setup completes');
    expect(typeLine(run, 'update /sp:2')).toMatchObject({
      exitCode: 5023,
      results: [{ reason: 'exchange.otherNodeInstalling' }],
    });
  });
});
