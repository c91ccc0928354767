import { beforeAll, describe, expect, it } from 'vitest';
import { fullDisclosure, getClusterSnapshot, getLevelDisclosure } from '#cluster-view';
import { describeWindowsEvent } from '#content';
import type { Command } from '#domain';
import { findNodeByName, listWindowsEvents } from '#domain/selectors';
import { initI18n, loadTranslations, translate } from '#i18n';
import { minutes } from '#kernel';
import { consoleIds } from '#levels';
import { getAddressPlan } from '../../../src/app/classroom/instructor/handout/address-plan.ts';
import {
  connectToCluster,
  listReachableClusterNames,
} from '../../../src/consoles/cluster-administrator/model/connection.ts';
import {
  getManualControllers,
  listControllerRows,
} from '../../../src/consoles/exchange-system-manager/directory-access.ts';
import { findStartError } from '../../../src/consoles/services/service-controls.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { expectReadableLayout } from '../../properties/cluster-view-checks.ts';
import { DatabaseLab } from '../../support/database-lab.ts';
import { buildDirectoryLab } from '../../support/directory-lab.ts';

const start = buildDirectoryLab().world;
const account = 'svc-cluster';
const offline: Command = { type: 'offlineGroup', group: 'EVS1' };
const online: Command = { type: 'onlineGroup', group: 'EVS1' };
const stopB: Command = { type: 'stopClusterService', node: 'B' };
const startB: Command = { type: 'startClusterService', node: 'B' };
const failDc2: Command = { type: 'injectFault', fault: 'switch', target: { kind: 'device', device: 'DC2' } };
const removeRight: Command = { type: 'injectFault', fault: 'auditRightRemoved', target: { kind: 'cluster' } };
const useDc2: Command = { type: 'setDirectoryAccess', node: 'A', server: 'EVS1', controllers: ['DC2'] };
const dropLmHash: readonly Command[] = [
  { type: 'setDomainPolicy', noLmHash: true },
  { type: 'changeServicePassword', oldPassword: 'Heart-8eat', password: 'Short-0ne' },
];

/** Runs each command and waits six minutes after it. */
function play(...commands: readonly Command[]): DatabaseLab {
  const lab = new DatabaseLab(start);
  for (const command of commands) lab.run(command).wait(minutes(6));
  return lab;
}

/** Lists a node's new events as "source ID status", and checks that their texts are complete. */
function readLog({ world }: DatabaseLab, node = 'A'): readonly string[] {
  const events = listWindowsEvents(world, node).filter(
    ({ at, type }) => at >= start.now && type !== 'routine',
  );
  for (const event of events)
    expect(describeWindowsEvent(event, translate)?.description).toMatch(/^[^{]+\.$/);
  return events.map(({ source, eventId, status }) => `${source} ${eventId} ${status ?? ''}`.trim());
}

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

describe('Active Directory failures in Event Viewer', () => {
  it.each([
    ['delete', ['Kerberos 4', 'ClusSvc 1207 8240']],
    ['disable', ['Kerberos 4', 'ClusSvc 1207 1331']],
    ['reset', ['Kerberos 4']],
    ['revokePermissions', ['ClusSvc 1193 5', 'ClusSvc 1194 5']],
  ] as const)('logs the result of the action %s on a computer object', (action, expected) => {
    const log = readLog(play({ type: 'changeComputerObject', name: 'EVS1', action }, offline, online));
    expect([...new Set(log.filter((line) => /Kerberos|1207|119[34]/.test(line)))]).toEqual(expected);
  });

  it('logs 2112 for each controller, and 9518 only when the server starts (O-33)', () => {
    const read = (lab: DatabaseLab) => readLog(lab).filter((line) => / (211[24]|9518)/.test(line));
    expect(read(play(removeRight).wait(minutes(6)))).toEqual([
      'MSExchangeDSAccess 2112',
      'MSExchangeDSAccess 2112',
      'MSExchangeDSAccess 2114',
    ]);
    expect(read(play(removeRight, offline, online))).toContain('MSExchangeIS 9518');
  });

  it('logs 9186 and 9187 only on the node that is not in the group (O-31)', () => {
    const lab = play(
      { type: 'setExchangeGroupMembership', group: 'Exchange Domain Servers', member: 'B', isMember: false },
      { type: 'moveGroup', group: 'EVS1', to: 'B' },
    );
    expect(readLog(lab, 'B')).toEqual(expect.arrayContaining(['MSExchangeSA 9186', 'MSExchangeSA 9187 5']));
    expect(readLog(lab, 'A')).not.toContain('MSExchangeSA 9186');
  });

  it('omits 2103 while a global catalog responds (O-48)', () => {
    const log = readLog(play(useDc2, failDc2));
    expect(log).toContain('MSExchangeDSAccess 2102 8250');
    expect(log).not.toContain('MSExchangeDSAccess 2103 8250');
  });

  it('logs a disabled service account', () => {
    const lab = play({ type: 'setUserProperties', name: account, disabled: true }, stopB, startB);
    expect(readLog(lab, 'B').slice(-2)).toEqual([
      'Service Control Manager 7038 1331',
      'Service Control Manager 7000 1069',
    ]);
  });

  it('logs 1009 and then 7031 for a denied join (K-29)', () => {
    expect(readLog(play(...dropLmHash, stopB, startB), 'B').slice(-2)).toEqual([
      'ClusSvc 1009 5',
      'Service Control Manager 7031 5',
    ]);
  });

  it('logs an applied policy', () => {
    const lab = play(
      { type: 'setPolicyUserRight', policy: 'nodes', right: 'logOnAsService', account, granted: true },
      { type: 'refreshGroupPolicy', node: 'A' },
    );
    expect(readLog(lab)).toEqual(['SceCli 1704']);
  });
});

describe('Active Directory in the consoles', () => {
  it('reports error 1069 until the right password is set (O-24)', () => {
    const lab = play(stopB);
    const startWith = (password: string) => {
      const before = lab.run({ type: 'setServicePassword', node: 'B', password }).world;
      return findStartError(before, lab.run(startB).world, 'B');
    };
    expect(['wrong', 'wrong', 'Heart-8eat'].map(startWith)).toEqual([1069, 1069, null]);
  });

  it('opens the cluster only with a period if authentication is broken (K-28)', () => {
    const { world } = play(...dropLmHash);
    const from = findNodeByName(world, 'A') ?? expect.unreachable();
    const cluster = world.cluster?.name ?? '';
    for (const name of [cluster, 'B'])
      expect(connectToCluster(world, from, name)).toEqual({ ok: false, problem: 'accessDenied' });
    expect(connectToCluster(world, from, '.').ok).toBe(true);
    expect(listReachableClusterNames(world, from)).toEqual([cluster]);
  });

  it('does not open the cluster for a user who is not an administrator (O-38)', () => {
    const from = findNodeByName(start, 'A') ?? expect.unreachable();
    expect(connectToCluster(start, { ...from, loggedOn: 'ada' }, '.')).toEqual({
      ok: false,
      problem: 'notAdministrator',
    });
  });

  it("lists a server's domain controllers with their states", () => {
    const states = ({ world, evs }: DatabaseLab) => listControllerRows(world, evs).map(({ state }) => state);
    const manual = play(useDc2, failDc2);
    expect(states(manual)).toEqual(['available', 'notResponding']);
    expect(getManualControllers(manual.world, manual.evs)).toEqual(['DC2']);
    expect(getManualControllers(start, play().evs)).toBeNull();
    expect(states(play(removeRight))).toEqual(['unsuitable', 'unsuitable']);
    expect(states(play(offline))).toEqual(['unknown', 'unknown']);
  });
});

it.each([
  { fault: 'objectDeleted', target: { kind: 'resource', resource: 'Name (EVS1)' } },
  { fault: 'auditRightRemoved', target: { kind: 'cluster' } },
] as const)('attributes the outage after a move to $fault, until it is repaired', (fault) => {
  const lab = play({ type: 'injectFault', ...fault }, { type: 'moveGroup', group: 'EVS1', to: 'B' });
  const causes = () => Object.values(lab.world.ledger.open).map((outage) => outage?.cause);
  expect(causes()).toEqual([{ kind: 'fault', fault: expect.stringContaining(fault.fault) }]);
  lab.run({ type: 'healFault', ...fault }).wait(minutes(15));
  // The group may already have restarted automatically.
  lab.attempt(online);
  lab.wait(minutes(6));
  expect(causes()).toEqual([]);
});

describe('several domain controllers', () => {
  it('appear in the cluster view, unless the trainee must find the cause', () => {
    const { world } = play(failDc2);
    const snapshot = getClusterSnapshot(world, fullDisclosure);
    expect(snapshot.model.controllers).toMatchObject([
      { name: 'DC', problem: null },
      { name: 'DC2', problem: 'broken' },
    ]);
    for (const width of [366, 586]) expectReadableLayout(snapshot, width, 639);
    expect(
      getClusterSnapshot(world, getLevelDisclosure({ tools: consoleIds }, true)).model.controllers,
    ).toEqual([]);
  });

  it('appear in the address plan', () => {
    const level = getBuiltInLevel('01-first-cluster');
    const otherControllers = [{ device: 'dev:DC2', address: '10.1.0.11' }] as const;
    const setup = { ...level.setup, directory: { ...level.setup.directory, otherControllers } };
    const rows = getAddressPlan({ ...level, setup }).filter(({ kind }) => kind === 'controller');
    expect(rows.map(({ address }) => address)).toEqual(['10.1.0.10', '10.1.0.11']);
  });
});
