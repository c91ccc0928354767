import { describe, expect, it, test } from 'vitest';
import { hashOf, minutes } from '#kernel';
import { initialShellState, planCommandLine } from '#prompt';
import prompt from '../../../src/i18n/locales/en/consoles-prompt.json' with { type: 'json' };
import { clusterSubcommands } from '../../../src/prompt/cluster/cluster-program.ts';
import { clusterRun, typeLine } from './support.ts';

describe('queries', () => {
  test('list nodes in the same columns as cluster.exe (C-2)', () => {
    expect(typeLine(clusterRun(), 'cluster node').text).toBe(
      [
        'Listing status for all available nodes:',
        '',
        'Node           Node ID Status',
        '-------------- ------- ---------------------',
        'NODE1                1 Up',
        'NODE2                2 Up',
      ].join('\n'),
    );
  });

  test('show the quorum path and a log size of 4,096 KB (Q-8)', () => {
    const shown = typeLine(clusterRun(), 'cluster /quorum').text;
    expect(shown).toContain('Q:\\MSCS\\');
    expect(shown).toContain(String(4_096 * 1_024));
  });

  test('list all groups, one group or the groups on a node', () => {
    expect(typeLine(clusterRun(), 'cluster group').text).toContain(
      'EVS1                 NODE1           Online',
    );
    expect(typeLine(clusterRun(), 'cluster group evs1').text).toContain("group 'EVS1'");
    const empty = typeLine(clusterRun(), 'cluster group /node:NODE2').text;
    expect(empty).toContain('Group');
    expect(empty).not.toContain('EVS1');
  });

  it.each([
    ['cluster res "IP (EVS1)"', 'IP (EVS1)            EVS1                 NODE1           Online'],
    ['cluster res "Name (EVS1)" /listdep', 'IP (EVS1)'],
    ['cluster res "Name (EVS1)" /listowners', 'NODE2'],
    ['cluster res "Name (EVS1)" /check', 'Checkpoint'],
    ['cluster group EVS1 /listowners', 'preferred owners'],
    ['cluster network', 'Public               Up'],
    ['cluster net Private /listint', 'NODE2'],
    ['cluster netint', 'NODE1          Private              Up'],
    ['cluster netint /node:NODE1 /net:Private', 'NODE1          Private              Up'],
    ['cluster netint "Private - NODE1" /prop', '10.10.10.11'],
    ['cluster node NODE1 /listint', 'Private'],
    ['cluster restype', 'Microsoft Exchange System Attendant'],
    ['cluster restype "IP Address" /prop', '60000 (0xea60)'],
    ['cluster restype "IP Address" /listowners', 'NODE1'],
    ['cluster node NODE1 /prop', 'BuildNumber'],
    ['cluster group EVS1 /prop', 'FailoverThreshold              10 (0xa)'],
    ['cluster group EVS1 /prop:FailoverPeriod', 'FailoverPeriod                 6 (0x6)'],
    ['cluster res "IP (EVS1)" /prop', 'RetryPeriodOnFailure           4294967295 (0xffffffff)'],
    ['cluster res "IP (EVS1)" /priv', 'Address                        10.1.0.21'],
    ['cluster res "SA (EVS1)" /priv', 'IsAliveTimeout                 180000 (0x2bf20)'],
    ['cluster network Public /prop', 'Role                           3 (0x3)'],
    ['cluster /prop', 'QuorumArbitrationTimeMax'],
    ['cluster /priv', 'HangRecoveryAction'],
    ['cluster /list', 'MAILCLUS'],
    ['cluster /version', 'Cluster Name: MAILCLUS'],
    ['cluster /quorum', 'Q:\\MSCS\\'],
    ['cluster /listnetpri', 'P'],
    ['cluster /changepass:N3w-pass!,Str0ng!pass /test', 'No changes were made'],
    ['net start', 'Cluster Service'],
    ['net use', 'no entries'],
    ['net use \\\\NODE2\\c$', 'completed successfully'],
    ['net helpmsg 5013', 'group could not be found'],
    ['ping NODE2', 'Reply from 10.1.0.12'],
    ['ping 10.10.10.12', 'Received = 4'],
    ['ping -n 1 EVS1', 'Reply from 10.1.0.21'],
    ['ping 127.0.0.1', 'Reply from 127.0.0.1'],
    ['ipconfig', '10.1.0.21'],
    ['ipconfig /all', 'node1'],
    ['ipconfig /registerdns', 'DNS registration has started'],
    ['nbtstat -n', 'EVS1           <20>'],
    ['nbtstat -a NODE2', 'NODE2          <00>'],
    ['chkdsk S:', 'no problems'],
    ['ver', '5.2.3790'],
    ['hostname', 'node1'],
    ['help', 'CLUSTER'],
    ['echo Hello  World', 'Hello  World'],
    ['echo %COMPUTERNAME% %errorlevel%', 'NODE1 0'],
    ['cd', 'C:\\'],
    ['time', ':'],
  ])('%s', (line, part) => {
    const run = clusterRun();
    const before = hashOf(run.world);
    const typed = typeLine(run, line);
    expect(typed.text).toContain(part);
    expect(typed.exitCode).toBe(0);
    expect(typed.commands).toEqual([]);
    expect(hashOf(run.world)).toBe(before);
  });
});

describe('rejected commands return Windows error codes (C-11 to C-13)', () => {
  it.each([
    ['cluster group Nobody', 5013],
    ['cluster group Nobody /moveto:NODE2', 5013],
    ['cluster group EVS1 /moveto:NODE9', 5042],
    ['cluster group EVS1 /create', 5010],
    ['cluster group EVS1 /delete', 145],
    ['cluster group "Cluster Group" /offline', 5026],
    ['cluster node NODE9 /pause', 5042],
    ['cluster node NODE9', 5042],
    ['cluster node NODE2 /resume', 5058],
    ['cluster node NODE9 /evict', 5042],
    ['cluster node NODE1 /start', 1056],
    ['cluster res Nobody /online', 5007],
    ['cluster res Nobody /prop RestartAction=1', 5007],
    ['cluster res "IP (EVS1)" /delete', 5019],
    ['cluster res "IP (EVS1)" /delete', 5019],
    ['cluster res "Name (EVS1)" /adddep:"IP (EVS1)"', 5003],
    ['cluster res "IP (EVS1)" /removedep:"Disk S:"', 5002],
    ['cluster res "IP (EVS1)" /addowner:NODE1', 5010],
    ['cluster res "IP (EVS1)" /prop RestartAction=3', 87],
    ['cluster res "IP (EVS1)" /prop RestartAction=x', 87],
    ['cluster res "IP (EVS1)" /prop RestartThreshold=4294967296', 87],
    ['cluster res "IP (EVS1)" /prop RestartAction=1:STR', 5895],
    ['cluster res "IP (EVS1)" /prop Name=x', 5089],
    ['cluster res "IP (EVS1)" /prop PersistentState=2', 87],
    ['cluster res "IP (EVS1)" /prop PersistentState=1:STR', 5895],
    ['cluster res Nobody /prop PersistentState=1', 5007],
    ['cluster group EVS1 /prop PersistentState=2', 87],
    ['cluster group Nobody /prop PersistentState=0', 5013],
    ['cluster res "IP (EVS1)" /prop Wrong=1', 87],
    ['cluster res "IP (EVS1)" /prop LooksAlivePollInterval=0', 87],
    ['cluster res X /create /group:EVS1 /type:Wrong', 5078],
    ['cluster res X /create /group:Nobody /type:"Generic Application"', 5013],
    ['cluster res X /create /group:EVS1 /type:"IP Address" /priv Address=1.2', 87],
    ['cluster res X /create /group:EVS1 /type:"Microsoft Exchange System Attendant"', 5002],
    ['cluster res "IP (EVS1)" /maint:on', 1],
    ['cluster restype "File Share" /create /dll:x.dll', 5010],
    ['cluster restype "File Share" /delete', 50],
    ['cluster restype Wrong /delete', 5078],
    ['cluster restype Wrong /prop', 5078],
    ['cluster restype Wrong /prop IsAlivePollInterval=1000', 5078],
    ['cluster restype "IP Address" /prop IsAlivePollInterval=0', 87],
    ['cluster restype "IP Address" /prop LooksAlivePollInterval=0', 87],
    ['cluster restype "IP Address" /prop DllName=x.dll', 5089],
    ['cluster network Wrong', 5045],
    ['cluster network Public /prop Role=1', 5067],
    ['cluster network Public /prop Role=9', 87],
    ['cluster netint /node:NODE9', 5047],
    ['cluster group EVS1 /prop FailbackWindowStart=24', 87],
    ['cluster group EVS1 /prop FailoverPeriod=1194', 87],
    ['cluster /cluster:NOBODY node', 1722],
    ['cluster /cluster:NEW /create /ipaddr:10.1.0.50 /user:a /pass:b', 5900],
    ['net start clussvc', 2182],
    ['net start nothing', 2185],
    ['net start spooler', 2182],
    ['net stop rpcss', 1051],
    ['net start clussvc /wrong', 3506],
    ['net use \\\\NODE9\\c$', 53],
    ['net helpmsg 99999', 2351],
    ['shutdown -s -m \\\\NODE9', 53],
    ['shutdown -a', 1116],
  ])('%s → %i', (line, code) => {
    const typed = typeLine(clusterRun(), line);
    expect(typed.exitCode).toBe(code);
    expect(typed.text).not.toBe('');
    if (line.startsWith('cluster'))
      expect(typed.text).toContain(
        `System error ${code} has occurred (0x${code.toString(16).padStart(8, '0')}).`,
      );
  });

  it.each([
    ['cluster wrong thing', "'thing' is not a valid object type"],
    ['cluster node NODE1 /wrong', "'/wrong' is unknown"],
    ['cluster node NODE1 /pau', "'/pau' is unknown"],
    ['cluster node /pause', 'You must specify a name'],
    ['cluster node "" /pause', 'cannot be empty'],
    ['cluster node NODE1 NODE2 /pause', 'Unexpected parameter'],
    ['cluster node NODE1 /pause NODE2', 'Unexpected parameter'],
    ['cluster node NODE1 /pause:x', 'does not accept a value'],
    ['cluster node NODE1 /pause /pause', 'only once'],
    ['cluster node NODE1 /pause /resume', 'cannot be combined'],
    ['cluster node NODE1 /status /wait', 'not valid for this operation'],
    ['cluster group EVS1 /moveto:', 'must be followed by a colon and a value'],
    ['cluster group EVS1 /moveto:NODE2 /wait:soon', 'value in seconds'],
    ['cluster res X /create /type:"IP Address"', "'/group' is missing"],
    ['cluster restype New /create', "'/dll' is missing"],
    ['cluster /create /ipaddr:10.1.0.50', 'Specify a name for the new cluster'],
    ['cluster /addnodes:NODE2', "'/pass' is missing"],
    ['cluster /changepass:only-one', 'new password and the old password'],
    ['cluster /cluster: node', 'must be followed by a colon and a value'],
  ])('%s: usage', (line, part) => {
    const typed = typeLine(clusterRun(), line);
    expect(typed).toMatchObject({ exitCode: 87, commands: [] });
    expect(typed.text).toContain(part);
    expect(typed.text).toMatch(/See "CLUSTER.* \/\?"/);
  });

  test('an unknown program returns 9009', () => {
    const typed = typeLine(clusterRun(), 'klist tickets');
    expect(typed.exitCode).toBe(9009);
    expect(typed.text).toMatch(/'klist' is not recognized as an internal or external command/);
  });

  test('connecting requires the cluster name if the local Cluster service is stopped (C-12)', () => {
    const run = clusterRun();
    expect(typeLine(run, 'cluster node NODE1 /stop /wait').exitCode).toBe(0);
    run.wait(120_000);
    expect(typeLine(run, 'cluster node').exitCode).toBe(1722);
    expect(typeLine(run, 'cluster /cluster:MAILCLUS node').text).toMatch(/NODE1 +1 Down/);
    expect(typeLine(run, 'cluster . node', initialShellState('NODE2')).exitCode).toBe(0);
    expect(typeLine(run, 'net start clussvc').text).toContain('started successfully');
    expect(typeLine(run, 'cluster node').exitCode).toBe(0);
  });
});

it('ping fails across a partitioned network but succeeds on the other network (W-9)', () => {
  const run = clusterRun();
  const target = { kind: 'network', network: 'Public', between: [['NODE1'], ['NODE2']] } as const;
  run.try({ type: 'injectFault', fault: 'cut', target });
  expect(typeLine(run, 'ping 10.1.0.12').text).toContain('Received = 0');
  expect(typeLine(run, 'ping 10.10.10.12').text).toContain('Received = 4');
});

it("ping gets a reply from a computer that has taken a resource's IP address (F-21)", () => {
  const run = clusterRun();
  run.do({ type: 'offlineGroup', group: 'EVS1' });
  run.wait(minutes(2));
  const ping = () => typeLine(run, 'ping 10.1.0.21').text;
  expect(ping()).toContain('Received = 0');
  run.do({
    type: 'injectFault',
    fault: 'duplicateAddress',
    target: { kind: 'resource', resource: 'IP (EVS1)' },
  });
  expect(ping()).toContain('Received = 4');
  run.do({ type: 'disconnectCable', port: 'NODE1/nic1' });
  expect(ping()).toContain('Received = 0');
});

describe('help', () => {
  it.each(['', 'node', 'group', 'res', 'restype', 'network', 'netint'])('cluster %s /?', (object) => {
    const typed = typeLine(clusterRun(), `cluster ${object} /?`);
    expect(typed.exitCode).toBe(0);
    expect(typed.text).toContain(`CLUSTER [[/CLUSTER:]cluster-name]`);
  });

  it.each(Object.entries(clusterSubcommands))('for %s lists every option', (object, spec) => {
    const text = prompt.line.help[object as keyof typeof prompt.line.help];
    const missing = Object.values(spec.options)
      .map(({ spelling }) => `/${spelling.replace(/\[.*/, '').toUpperCase()}`)
      .filter((option) => !text.includes(option) && !/ADMINEXT|GROUP/.test(option));
    expect(missing).toEqual([]);
  });

  it.each([
    'net',
    'net help',
    'ping',
    'ipconfig /?',
    'nbtstat',
    'chkdsk /?',
    'shutdown',
    'type /?',
    'find /?',
  ])('%s', (line) => {
    expect(typeLine(clusterRun(), line).text).toContain('The syntax of this command is:');
  });
});

describe('WINS servers', () => {
  test('are listed in order, and only by ipconfig /all', () => {
    const run = clusterRun();
    const [nic] = Object.values(run.world.entities.nic).filter(({ name }) => name === 'Public');
    if (nic === undefined) throw new Error('There is no public connection.');
    const { name, address, mask, gateway, dns, registerInDns, netbios } = nic;
    const settings = { name, address, mask, gateway, dns: [...dns], registerInDns, netbios };
    const shown = (line = 'ipconfig /all') =>
      typeLine(run, line)
        .text.split('\n')
        .flatMap((each) => /^\s*(\S+ WINS Server)[ .]*: (\S+)$/.exec(each)?.slice(1).join(' ') ?? []);
    expect(shown()).toEqual([]);
    const wins = ['10.1.0.14', '10.1.0.10'];
    run.do({ type: 'configureConnection', node: 'NODE1', adapter: 'nic1', ...settings, wins });
    expect(shown()).toEqual(['Primary WINS Server 10.1.0.14', 'Secondary WINS Server 10.1.0.10']);
    expect(shown('ipconfig')).toEqual([]);
    run.do({ type: 'configureConnection', node: 'NODE1', adapter: 'nic1', ...settings });
    expect(shown()).toEqual([]);
  });
});

describe('binding order', () => {
  test('determines the ipconfig order and the address that the local name resolves to (W-37)', () => {
    const run = clusterRun();
    const ownAddress = () => /Reply from (\S+?):/.exec(typeLine(run, 'ping NODE1').text)?.[1];
    const first = () => /adapter (\w+)/.exec(typeLine(run, 'ipconfig').text)?.[1];
    expect([ownAddress(), first()]).toEqual(['10.1.0.11', 'Public']);
    run.do({ type: 'setBindingOrder', node: 'NODE1', adapters: ['nic2', 'nic1'] });
    expect([ownAddress(), first()]).toEqual(['10.10.10.11', 'Private']);
  });
});

describe('shell', () => {
  test('supports cls, exit and changing the drive or folder', () => {
    const { world } = clusterRun();
    const at = initialShellState('NODE1');
    expect(planCommandLine(world, at, 'CLS').effect).toBe('clear');
    expect(planCommandLine(world, at, 'exit').effect).toBe('exit');
    expect(planCommandLine(world, at, 's:').place.cwd).toBe('S:\\');
    expect(planCommandLine(world, initialShellState('NODE2'), 's:').place.cwd).toBe('C:\\');
    const cd = planCommandLine(world, at, 'cd windows\\cluster').place;
    expect(cd.cwd).toBe('C:\\WINDOWS\\Cluster');
    expect(planCommandLine(world, cd, 'cd ..').place.cwd).toBe('C:\\WINDOWS');
    expect(planCommandLine(world, cd, 'cd\\').place.cwd).toBe('C:\\');
    expect(typeLine(clusterRun(), 'z:').exitCode).toBe(1);
    expect(typeLine(clusterRun(), 'cluster node > z:\\x').exitCode).toBe(1);
    expect(typeLine(clusterRun(), '')).toMatchObject({ text: '', exitCode: 0 });
  });

  test('executes a line completely or not at all', () => {
    const run = clusterRun();
    const typed = typeLine(run, 'cluster /addnodes:NODE1,NODE9 /pass:x');
    expect(typed.commands).toHaveLength(1);
    expect(typed.exitCode).not.toBe(0);
  });
});

describe('waiting for commands', () => {
  test('/moveto waits up to 20 s by default (C-8), 1 s with /wait:1 and indefinitely with /wait', () => {
    const { world } = clusterRun();
    const waitOf = (line: string) =>
      planCommandLine(world, initialShellState('NODE1'), line).waitFor?.timeoutMs;
    expect(waitOf('cluster group EVS1 /moveto:NODE2')).toBe(20_000);
    expect(waitOf('cluster group EVS1 /moveto:NODE2 /wait:1')).toBe(1_000);
    expect(waitOf('cluster group EVS1 /moveto:NODE2 /wait')).toBeNull();
    expect(waitOf('cluster group EVS1 /offline')).toBeNull();
  });

  test('returns 997 on timeout and otherwise shows the final state', () => {
    const short = typeLine(clusterRun(), 'cluster group EVS1 /moveto:NODE2 /wait:1');
    expect(short.exitCode).toBe(997);
    const long = typeLine(clusterRun(), 'cluster group EVS1 /moveto:NODE2 /wait');
    expect(long.exitCode).toBe(0);
    expect(long.text).toMatch(/EVS1 +NODE2 +Online/);
  });
});
