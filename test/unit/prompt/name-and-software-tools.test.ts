import { assert, describe, expect, it, test } from 'vitest';
import type { ClientKind, Command } from '#domain';
import { type FirewallTraffic, isSwitchFlooded } from '#domain/selectors';
import { minutes } from '#kernel';
import {
  findMailSymptom,
  getTabCompletions,
  initialShellState,
  listMailboxes,
  planCommandLine,
} from '#prompt';
import type { EngineHarness } from '../../support/engine-harness.ts';
import { clusterRun, commandsForLine, twoHosts, typeLine } from './support.ts';

type Injection = Extract<Command, { type: 'injectFault' }>;

const onName = { kind: 'resource', resource: 'Name (EVS1)' } as const;
const onNode = { kind: 'node', node: 'NODE1' } as const;
const onEvs = { kind: 'evs', evs: 'EVS1' } as const;

function runWith(fault: Injection['fault'], target: Injection['target']): EngineHarness {
  const run = clusterRun();
  run.do({ type: 'injectFault', fault, target });
  return run;
}

const textOn = (run: EngineHarness, computer: string, line: string): string =>
  typeLine(run, line, initialShellState(computer)).text;

const textOf = (run: EngineHarness, line: string): string => textOn(run, 'NODE1', line);

function restart(run: EngineHarness): void {
  run.do({ type: 'restartComputer', node: 'NODE1' });
  run.wait(minutes(15));
}

const listSymptoms = ({ world }: EngineHarness, client: ClientKind) =>
  listMailboxes(world, 40).map((mailbox) => findMailSymptom(world, mailbox, client));

describe('DNS', () => {
  test('servers see a wrong record immediately, and workstations as their caches expire (I-15)', () => {
    const run = runWith('staleRecord', onName);
    for (const line of ['nslookup evs1', 'ping evs1', 'dnscmd DC1 /enumrecords corp.example evs1 /type A'])
      expect(textOf(run, line)).toContain('10.1.0.249');
    expect(textOn(run, 'PC-USER2', 'ping evs1')).toContain('Reply from 10.1.0.21');
    run.wait(minutes(10));
    expect(textOn(run, 'PC-USER1', 'ping evs1')).toContain('Reply from 10.1.0.21');
    expect(textOn(run, 'PC-USER2', 'ping evs1')).toContain('timed out');
    expect(listSymptoms(run, 'outlook').slice(0, 2)).toEqual([null, 'noConnection']);
  });

  test('a foreign record is deleted after confirmation and registered again (I-22, I-24)', () => {
    const run = runWith('foreignRecord', onName);
    const status = () => textOf(run, 'cluster res "Name (EVS1)" /priv:StatusDNS');
    expect(status()).toContain('9005');
    const asked = typeLine(run, 'dnscmd dc1 /RecordDelete corp.example evs1.corp.example. A');
    expect(typeLine(run, 'n', asked.place).commands).toEqual([]);
    expect(typeLine(run, 'y', asked.place).text).toContain('evs1.corp.example was deleted');
    expect(textOf(run, 'nslookup evs1')).toContain('Non-existent domain');
    run.wait(minutes(16));
    expect(textOf(run, 'dnscmd /enumrecords corp.example @')).toMatch(/^evs1 +1200 A {2}10\.1\.0\.21$/m);
    expect(status()).not.toContain('9005');
  });

  it.each([
    ['dnscmd NODE2 /enumzones', /1722/],
    ['dnscmd /enumrecords other.example @', /9601/],
    ['dnscmd /enumrecords corp.example nobody', /9714/],
    ['dnscmd /recorddelete corp.example evs1 A 10.1.0.99 /f', /9701/],
    ['dnscmd /recorddelete corp.example evs1 MX /f', /9701/],
    ['dnscmd /recorddelete corp.example node2 A /f', /only the records of network names/],
    ['dnscmd /recorddelete corp.example evs1', /syntax/],
    ['dnscmd /zonemake x', /not valid/],
    ['netsh wins server delete name Name=EVS1', /no static mapping/],
    ['netsh wins server show name Name=NOBODY', /does not exist/],
    ['netsh wins server \\\\NODE2 show database', /did not respond/],
    ['netsh wins server delete name', /missing/],
    ['netsh int ip set chimney sideways', /not valid/],
    ['netsh firewall set opmode disable', /technician/],
    ['fltmc unload VScanFlt', /No filter named/],
  ])('%s fails', (line, text) => {
    expect(typeLine(clusterRun(), line)).toMatchObject({ exitCode: 1, text: expect.stringMatching(text) });
  });

  test('a stopped DNS server answers nothing, but NetBIOS still resolves short names (I-27)', () => {
    const run = runWith('dnsServer', { kind: 'cluster' });
    expect(textOf(run, 'nslookup node2')).toContain('No response from server');
    expect(textOf(run, 'dnscmd /enumzones')).toContain('1722');
    expect(textOf(run, 'dnscmd /recordadd corp.example evs1 A 10.1.0.41')).toContain('1722');
    expect(textOf(run, 'telnet 10.1.0.10 53')).toContain('Connect failed');
    expect(textOf(run, 'ping node2')).toContain('Reply from');
  });
});

test('a static WINS mapping is listed and deleted (I-32)', () => {
  const run = runWith('staticWins', onName);
  const show = () => textOf(run, 'netsh wins server \\\\DC1 show name Name=evs1 EndChar=20');
  expect(show()).toMatch(/EVS1 +\[20h\] +10\.1\.0\.21 +Static/);
  expect(textOf(run, 'cluster res "Name (EVS1)" /priv:StatusNetBIOS')).toContain('52');
  expect(textOf(run, 'netsh wins server 10.1.0.10 delete name Name=EVS1')).toBe('Ok.');
  expect(show()).toMatch(/Dynamic/);
});

test('shutdown counts down for 30 seconds by default, and the rest of the line follows it', () => {
  const run = clusterRun();
  const start = run.world.now;
  const line = 'shutdown /r /m \\\\NODE2 && echo next';
  expect(commandsForLine(run.world, line)).toEqual([]);
  expect(typeLine(run, line)).toMatchObject({
    commands: [{ type: 'restartComputer', node: 'NODE2' }],
    text: expect.stringMatching(/begins in 30 s.*NODE2 is restarting.*next/s),
  });
  expect(run.world.now - start).toBe(30_000);
});

describe('the old mail server (I-39 to I-41)', () => {
  const SHUTDOWN = 'shutdown /s /t 0 /m \\\\10.1.0.21';

  test('responds while the address is offline, until it is shut down', () => {
    const run = runWith('oldServer', onEvs);
    expect(textOn(run, 'NODE2', 'arp -a 10.1.0.21')).toContain('00-0b-cd');
    typeLine(run, 'cluster group EVS1 /offline /wait');
    expect(textOf(run, 'ping 10.1.0.21')).toContain('Reply from');
    expect(textOf(run, 'arp -a 10.1.0.21')).toContain('00-0d-56');
    expect(textOf(run, 'nbtstat -A 10.1.0.21')).toMatch(/EVS1 +<00>.*CORP.*00-0D-56/s);
    expect(typeLine(run, SHUTDOWN.replace('/s', '/r')).commands).toEqual([]);
    expect(textOf(run, SHUTDOWN)).toBe('EVS1 (10.1.0.21) is shutting down.');
    expect(textOf(run, 'ping 10.1.0.21')).toContain('timed out');
    expect(typeLine(run, SHUTDOWN).exitCode).toBe(53);
  });

  test('is not the computer that shuts down while the cluster uses the address', () => {
    const run = runWith('oldServer', onEvs);
    expect(typeLine(run, 'shutdown /s /m \\\\DC1').exitCode).toBe(5);
    expect(typeLine(run, SHUTDOWN, initialShellState('NODE2')).commands).toEqual([
      { type: 'shutDownComputer', node: 'NODE1' },
    ]);
  });
});

describe('other software', () => {
  test("the scanner's driver stays loaded until it is uninstalled and the node restarts (K-2)", () => {
    const run = runWith('filterDriver', onNode);
    expect(textOf(run, 'net stop "Virus Scanner"')).toContain('stopped successfully');
    expect(typeLine(run, 'net stop VirusScanner').exitCode).toBe(3521);
    expect(textOf(run, 'fltmc unload vscanflt')).toContain('0x801f0010');
    expect(textOf(run, 'sc start VirusScanner')).toContain('RUNNING');
    expect(typeLine(run, 'sc start VirusScanner').exitCode).toBe(1056);
    run.do({ type: 'controlVirusScanner', node: 'NODE1', action: 'uninstall' });
    expect(textOf(run, 'fltmc')).toContain('VScanFlt');
    restart(run);
    expect(textOf(run, 'fltmc')).toBe('No filters are loaded.');
  });

  test('offloading is turned off at the next restart (K-47)', () => {
    const run = runWith('offloading', onNode);
    const show = () => textOf(run, 'netsh int ip show chimney');
    expect(show()).toMatch(/Enabled$/);
    expect(textOf(run, 'netsh int ip set chimney DISABLED')).toMatch(/Ok\.\n.*restarts/);
    expect(show()).toContain('after the next restart');
    restart(run);
    expect(show()).toMatch(/Disabled$/);
    expect(typeLine(run, 'netsh int ip set chimney enabled').exitCode).toBe(1);
  });

  test('sc sets the startup type of any Exchange service (K-36)', () => {
    const run = clusterRun();
    typeLine(run, 'sc \\\\NODE2 config msexchangeis start= disabled');
    expect(textOf(run, 'sc \\\\NODE2 qc MSExchangeIS')).toContain('DISABLED');
    expect(textOf(run, 'sc qc MSExchangeIS')).toContain('DEMAND_START');
  });
});

describe('a firewall (K-18 to K-21)', () => {
  const probes = {
    ping: ['ping NODE2', 'ping 10.1.0.1'],
    rpc: ['telnet NODE2 135', 'sc \\\\NODE2 query clussvc', 'cluster NODE2 node'],
    names: ['nbtstat -a NODE2', 'net view \\\\NODE2', 'telnet NODE2 445'],
  } as const;

  it.each<[FirewallTraffic & keyof typeof probes, RegExp]>([
    ['ping', /echo requests \(type 8\) are blocked/],
    ['rpc', /135 +TCP +Disable/],
    ['names', /445 +TCP +Disable/],
  ])('that blocks %s affects only that traffic', (traffic, setting) => {
    const run = runWith('firewall', { kind: 'cluster', blocks: [traffic] });
    const failing = Object.values(probes)
      .flat()
      .filter((line) => typeLine(run, line).exitCode !== 0);
    expect(failing).toEqual(probes[traffic]);
    expect(textOf(run, 'netsh firewall show state')).toMatch(setting);
    expect(textOf(clusterRun(), 'netsh firewall show state')).toContain('mode = Disable');
  });
});

test('a Web site answers only to its host headers (I-45)', () => {
  const run = clusterRun();
  run.world = { ...run.world, clients: { outlook: 1, owa: 1 } };
  run.do({ type: 'injectFault', fault: 'newOwaName', target: { kind: 'cluster' } });
  const request = (host: string): string => {
    let result = typeLine(run, 'telnet EVS1 80');
    for (const line of ['GET /exchange HTTP/1.1', `Host: ${host}`, ''])
      result = typeLine(run, line, result.place);
    return result.text;
  };
  expect(request('evs1')).toContain('401');
  expect(request(run.world.surroundings.owaName ?? '')).toContain('Invalid Hostname');
  expect([listSymptoms(run, 'owa')[0], listSymptoms(run, 'outlook')[0]]).toEqual(['noWebSite', null]);
});

describe('NLB', () => {
  const KEY = 'HKLM\\SYSTEM\\CurrentControlSet\\Services\\WLBS\\Parameters';

  test('iisreset ends a hang, but not on a cluster node (J-27, E-6)', () => {
    const run = twoHosts();
    run.do({ type: 'injectFault', fault: 'webHang', target: { kind: 'node', node: 'H1' } });
    const isHung = () => Object.values(run.world.entities.node).some(({ webHung }) => webHung === true);
    expect(textOn(run, 'H1', 'iisreset /bogus')).toContain('IISRESET [computer]');
    expect(textOn(run, 'H1', 'iisreset nowhere')).toContain('cannot be reached');
    expect(isHung()).toBe(true);
    expect(textOn(run, 'H1', 'iisreset')).toContain('restarted on H1');
    expect(isHung()).toBe(false);
    expect(textOf(clusterRun(), 'iisreset')).toContain('is a cluster node');
  });

  test('reg displays and sets MaskSourceMAC (J-2, J-4)', () => {
    const run = twoHosts();
    run.do({ type: 'plugNlbHosts', into: 'switch' });
    expect(textOn(run, 'H1', `reg query ${KEY} /v MaskSourceMAC`)).toContain('0x1');
    expect(isSwitchFlooded(run.world)).toBe(true);
    textOn(run, 'H1', `reg add ${KEY} /v MaskSourceMAC /t REG_DWORD /d 0 /f`);
    expect(textOn(run, 'H1', `reg query ${KEY}`)).toMatch(/Parameters\n +MaskSourceMAC +REG_DWORD +0x0$/);
    expect(textOn(run, 'H1', 'nlb display')).toMatch(/MaskSourceMAC += 0/);
    expect(isSwitchFlooded(run.world)).toBe(false);
  });

  test('a new mode changes the MAC address, which workstations learn within minutes (J-10)', () => {
    const run = twoHosts();
    run.do({ type: 'setNlbMode', mode: 'multicast' });
    expect(textOn(run, 'H1', 'wlbs display')).toMatch(/= 03-bf-0a-01-00-d2.*OperationMode += multicast/s);
    expect(textOn(run, 'PC-USER1', 'ping 10.1.0.210')).toContain('timed out');
    run.wait(minutes(6));
    expect(textOn(run, 'PC-USER1', 'ping 10.1.0.210')).toContain('Reply from');
  });

  test('each side of a partition has its own default host (J-16)', () => {
    const run = twoHosts();
    const { nlb, surroundings } = run.world;
    assert(nlb !== undefined);
    const cuts = [{ subnet: '10.1.0.0', between: nlb.map.map((node) => [node]) }];
    run.world = { ...run.world, surroundings: { ...surroundings, cuts } };
    expect(textOn(run, 'H1', 'nlb query')).toMatch(/H2 +unreachable\n\nConverged hosts: 1\. Host 1 is/);
    expect(textOn(run, 'H2', 'nlb query')).toMatch(/H1 +unreachable.*Converged hosts: 2\. Host 2 is/s);
    expect(textOn(run, 'H1', 'nlb stop 10.1.0.210:2')).toContain('No response');
  });
});

it.each([
  ['dnscmd DC1 /recordd', '/recorddelete'],
  ['dnscmd /recorddelete c', 'corp.example'],
  ['dnscmd /recorddelete corp.example E', 'EVS1'],
  ['netsh wins server \\\\DC1 delete name Name=E', 'Name=EVS1'],
  ['netsh int ip set chimney d', 'disabled'],
  ['netsh firewall show st', 'state'],
  ['wlbs disp', 'display'],
])('Tab completes %s', (line, choice) => {
  expect(getTabCompletions(clusterRun().world, line).choices).toEqual([choice]);
});

it.each([
  ['dnsmgmt.msc', 'dns'],
  ['inetmgr', 'iis-manager'],
  ['appwiz.cpl', 'add-remove-programs'],
  ['appwiz.cpl', 'windows-components'],
])('%s opens %s if the level offers it', (line, id) => {
  const at = { ...initialShellState('NODE1'), consoles: [id] };
  expect(planCommandLine(clusterRun().world, at, line).opensConsole).toBe(id);
});
