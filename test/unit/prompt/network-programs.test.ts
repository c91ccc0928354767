import { describe, expect, it, test } from 'vitest';
import type { Command, World } from '#domain';
import { minutes } from '#kernel';
import { formatPromptString, getTabCompletions, initialShellState, planCommandLine } from '#prompt';
import { networkPrograms } from '../../../src/prompt/network/program-table.ts';
import { startVariant } from '../../support/level-variants.ts';
import { clusterRun, renderEnglish, typeLine } from './support.ts';

/** Types lines that change nothing. Returns all output, the last exit code and the next prompt. */
function converse(world: World, node: string, ...lines: readonly string[]) {
  let place = initialShellState(node);
  const results = lines.map((line) => {
    const plan = planCommandLine(world, place, line);
    place = plan.place;
    return plan.outcome([], world);
  });
  const text = renderEnglish(results.flatMap(({ output }) => output));
  return { text, exitCode: results.at(-1)?.exitCode, prompt: formatPromptString(place) };
}

const healthy = clusterRun().world;

function after(...commands: readonly Command[]): World {
  const run = clusterRun();
  for (const command of commands) {
    run.do(command);
    run.wait(minutes(2));
  }
  return run.world;
}

const variant = (level: string, id: string) => () => startVariant(level, id).frame().world;
const wrongDns = variant('28-the-red-light', 'resolver');
const deadGateway = () =>
  after({ type: 'injectFault', fault: 'gateway', target: { kind: 'network', network: 'Public' } });
const evsOffline = () => after({ type: 'offlineGroup', group: 'EVS1' });

test('netstat lists the ports and sessions of an EVS only while it is online', () => {
  const { text } = converse(healthy, 'NODE1', 'netstat -ano');
  expect(text).toMatch(/TCP +10\.1\.0\.21:25 +0\.0\.0\.0:0 +LISTENING +[1-9]/);
  expect(text).toMatch(/TCP +10\.1\.0\.21:1225 +10\.1\.0\.101:\d+ +ESTABLISHED/);
  expect(text).toMatch(/UDP +10\.10\.10\.11:3343/);
  expect(converse(evsOffline(), 'NODE1', 'netstat -an').text).not.toContain('10.1.0.21');
});

describe('a healthy system', () => {
  it.each([
    ['nslookup evs1', 'Name:    evs1.corp.example\nAddress:  10.1.0.21'],
    ['nslookup 10.1.0.12 dc1', 'node2.corp.example'],
    ['nslookup -type=srv _ldap._tcp.dc._msdcs.corp.example', 'port           = 389'],
    ['nslookup -q=mx corp.example', 'mail exchanger = evs1.corp.example'],
    ['tracert evs1', '<1 ms  evs1.corp.example [10.1.0.21]'],
    ['route print 0.*', 'Default Gateway:          10.1.0.1'],
    ['netstat -r', 'Active Routes'],
    ['netstat -a -p udp', 'node2:netbios-ns'],
    ['arp -a', '10.10.10.11'],
    ['netdiag', 'Kerberos test'],
    ['dcdiag /n:corp.example /c', 'DC1 passed test DNS'],
    ['nltest /server:NODE1 /dclist:CORP', 'dc1.corp.example [PDC]'],
    ['telnet evs1 smtp', '220 evs1.corp.example'],
    ['telnet dc1 389', 'Connected to dc1'],
  ])('answers %s', (line, expected) => {
    expect(converse(healthy, 'NODE2', line)).toMatchObject({
      text: expect.stringContaining(expected),
      exitCode: 0,
    });
  });

  it.each(Object.keys(networkPrograms))('%s prints its syntax and rejects bad input', (name) => {
    const syntax = expect.stringContaining(name.toUpperCase());
    expect(converse(healthy, 'NODE1', `${name} /?`)).toMatchObject({ text: syntax, exitCode: 0 });
    for (const args of ['-zz', '"" "" ""', 'constructor ( ['])
      expect(converse(healthy, 'NODE1', `${name} ${args}`).exitCode).toBe(1);
    expect(getTabCompletions(healthy, `${name} `).choices).not.toEqual([]);
  });

  it.each(['arp -a', 'netsh int show int', 'netstat -an', 'route print'])(
    '%s does not wrap its table',
    (line) => {
      const { output } = planCommandLine(healthy, initialShellState('NODE1'), line).outcome([], healthy);
      expect(output.at(-1)).toMatchObject({ isColumnar: true });
    },
  );

  test('resolves a short name by NetBIOS broadcast if DNS fails', () => {
    expect(converse(wrongDns(), 'NODE2', 'ping dc1').exitCode).toBe(0);
  });

  test('runs nslookup interactively', () => {
    const lines = ['nslookup', 'set type=ns', 'corp.example', 'server 10.1.0.12', 'evs1'];
    const { text, prompt } = converse(healthy, 'NODE1', ...lines);
    expect(text).toMatch(/nameserver = dc1[\s\S]+Cannot find evs1: No response/);
    expect(prompt).toBe('> ');
    expect(converse(healthy, 'NODE1', ...lines, 'exit').prompt).toBe('C:\\>');
  });
});

describe('telnet', () => {
  const statusCodes = (text: string) => [...text.matchAll(/^(\d{3}) /gm)].map(([, code]) => code).join(' ');

  test('sends a message through SMTP, in the required order and without relaying', () => {
    const { text, prompt } = converse(
      healthy,
      'NODE2',
      ...['telnet evs1 25', 'MAIL FROM:<a@b.example>', 'helo test', 'mail from:<a@b.example>', 'DATA'],
      ...[
        'RCPT TO:<x@other.example>',
        'RCPT TO:<user1@corp.example>',
        'DATA',
        'QUIT',
        '.',
        'constructor',
        'QUIT',
      ],
    );
    expect(statusCodes(text)).toBe('220 503 250 250 503 550 250 354 250 500 221');
    expect(prompt).toBe('C:\\>');
  });

  test('loses the connection when the EVS moves', () => {
    const run = clusterRun();
    const { place } = typeLine(run, 'telnet evs1 25');
    run.do({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
    run.wait(minutes(5));
    expect(typeLine(run, 'HELO', place)).toMatchObject({ text: 'Connection to host lost.', exitCode: 1 });
  });

  test('logs on through POP3 only while the store is mounted', () => {
    const run = clusterRun();
    for (const node of ['NODE1', 'NODE2'])
      run.do({ type: 'setServiceStartType', node, service: 'POP3Svc', startType: 'manual' });
    const logOn = () => converse(run.world, 'NODE2', 'telnet evs1 110', 'USER corp\\user1', 'PASS x').text;
    expect(converse(run.world, 'NODE2', 'telnet evs1 110').exitCode).toBe(1);
    run.do({
      type: 'createResource',
      resource: 'POP3',
      description: '',
      resourceType: 'Microsoft Exchange POP3 Server Instance',
      group: 'EVS1',
      separateMonitor: false,
      possibleOwners: [],
      dependsOn: ['SA (EVS1)'],
      parameters: {},
    });
    run.do({ type: 'onlineResource', resource: 'POP3' });
    run.wait(minutes(2));
    expect(logOn()).toContain('+OK User successfully logged on.');
    const store = { storageGroup: 'First Storage Group', store: 'Mailbox Store (EVS1)' };
    run.do({ type: 'dismountStore', node: 'NODE1', server: 'EVS1', ...store });
    expect(logOn()).toContain('-ERR The mailbox is not available.');
  });

  it.each([
    ['web1-hangs', 'web1', 'did not respond'],
    ['web1-hangs', 'web2', 'HTTP/1.1 401'],
    ['both-stopped', 'mail.corp.example', 'Connect failed'],
    ['both-stopped', 'web1', 'HTTP/1.1 401'],
    ['instance-offline', 'mail.corp.example', 'HTTP/1.1 503'],
    ['instance-offline', 'evs1', 'Connect failed'],
    ['certificate', 'mail.corp.example', '403.4'],
    ['certificate', 'evs1', '403.4'],
  ])('in the Outlook Web Access case %s, shows for %s: %s', (id, host, expected) => {
    const world = variant('32-every-second-click', id)();
    const { text } = converse(world, 'PC-USER1', `telnet ${host} 80`, 'GET /exchange HTTP/1.0', '');
    expect(text).toContain(expected);
  });
});

describe('netsh interface ip', () => {
  it.each([
    ['set dns Public static 10.1.0.99 none', { dns: ['10.1.0.99'], registerInDns: false }],
    ['add dns name="Public" addr=10.1.0.99 index=1', { dns: ['10.1.0.99', '10.1.0.10'] }],
    ['delete dns Public all', { dns: [] }],
    ['set wins Public static 10.1.0.10', { wins: ['10.1.0.10'] }],
    ['set address Public static 10.1.0.77 255.255.0.0 none', { address: '10.1.0.77', gateway: '' }],
    ['set address name=Public gateway=10.1.0.2 gwmetric=1', { address: '10.1.0.11', gateway: '10.1.0.2' }],
    ['set address Public dhcp', { address: '', mask: '' }],
    ['add address Public 10.1.0.78 255.255.0.0', { moreAddresses: [{ address: '10.1.0.78' }] }],
  ])('%s', (args, settings) => {
    expect(typeLine(clusterRun(), `netsh interface ip ${args}`)).toMatchObject({
      commands: [
        { type: 'configureConnection', node: 'NODE1', adapter: 'nic1', name: 'Public', ...settings },
      ],
      text: 'Ok.',
      exitCode: 0,
    });
  });

  it.each([
    'set address Public static 10.1.0.12 255.255.0.0',
    'set address Public static 10.1.0.77',
    'set dns Nowhere dhcp',
    'delete address Public 10.1.0.11',
  ])('rejects %s', (args) => {
    const run = clusterRun();
    expect(typeLine(run, `netsh int ip ${args}`).exitCode).toBe(1);
    expect(run.world.entities.nic).toEqual(healthy.entities.nic);
  });

  test('completes each word of a command', () => {
    expect(getTabCompletions(healthy, 'netsh int ip set d').choices).toEqual(['dns']);
    expect(getTabCompletions(healthy, 'netsh int ip set dns Pu').choices).toEqual(['Public']);
  });
});

test('a workstation reaches only the client network and has no server tools', () => {
  const exitCodeOf = (line: string, world = healthy) => converse(world, 'PC-USER1', line).exitCode;
  expect(['ping evs1', 'nslookup evs1', 'telnet evs1 25', 'help'].map((line) => exitCodeOf(line))).toEqual([
    0, 0, 0, 0,
  ]);
  expect(exitCodeOf('ping 10.10.10.11')).toBe(1);
  expect(exitCodeOf('ping 10.1.0.11', deadGateway())).toBe(1);
  expect(
    planCommandLine(healthy, initialShellState('PC-USER1'), 'cluster node NODE1 /pause').commands,
  ).toEqual([]);
});
