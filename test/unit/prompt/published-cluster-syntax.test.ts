import { describe, expect, it } from 'vitest';
import { clusterRun, typeLine } from './support.ts';

/** Command lines that must succeed, a pattern for their output and a pattern that it must not match. */
type Row = readonly [lines: string | readonly string[], expected: RegExp, unexpected?: RegExp];

const share = 'cluster . res Data /create /group:EVS1 /type:"File Share" /priv path=S:\\Data sharename=Data';
const security = (list: string) => `cluster . res Data /priv security=${list}:security`;

const names: readonly Row[] = [
  ['cluster . res', /Cluster Name +Cluster Group +NODE1 +Online/],
  ['cluster MAILCLUS resource /status', /Disk S: +EVS1/],
  ['cluster /cluster:MAILCLUS group', /EVS1 +NODE1 +Online/],
  ['cluster /cluster:. node /stat', /NODE2 +2 Up/],
  ['cluster /cluster:mailclus.corp.example node', /NODE1 +1 Up/],
  ['cluster NODE2 group "Cluster Group"', /Cluster Group +NODE1/, /EVS1/],
  ['cluster 10.1.0.12 node NODE2', /NODE2 +2 Up/, /NODE1/],
  ['cluster /cluster:10.1.0.21 node', /NODE2/],
  ['cluster EVS1 group EVS1 /status', /group 'EVS1'/, /Cluster Group/],
  ['cluster.exe -cluster:MAILCLUS resourcegroup -stat', /EVS1/],
  ['cluster group /status /node:NODE2', /Group +Node +Status/, /EVS1/],
  ['cluster res /node:NODE1', /Disk Q:/],
  ['cluster res /status /node:NODE2', /Resource +Group/, /Disk Q:/],
  ['cluster node /prop', /NODE1 +BuildNumber[\s\S]*NODE2 +BuildNumber/],
  ['cluster node NODE2 /props', /NODE2 +NodeName/, /NODE1/],
  ['cluster node /listint', /NODE1 +Private[\s\S]*NODE2 +Private/],
  ['cluster group /prop', /Cluster Group +FailoverPeriod[\s\S]*EVS1 +FailoverPeriod/],
  ['cluster group /priv', /private properties for all/],
  ['cluster res /prop', /Disk Q: +RestartAction[\s\S]*Disk S: +RestartAction/],
  ['cluster res /priv', /Cluster IP Address +Address[\s\S]*IP \(EVS1\) +Address +10.1.0.21/],
  ['cluster res /priv Address', /10.1.0.21/, /SubnetMask/],
  ['cluster res "IP (EVS1)" /privprops', /private properties for 'IP \(EVS1\)'/, /Cluster IP/],
  [
    'cluster res "IP (EVS1)" /prop:RestartAction,RestartPeriod',
    /RestartAction.*\n.*RestartPeriod/,
    /Pending/,
  ],
  ['cluster res "IP (EVS1)" /prop /priv', /RestartAction[\s\S]*SubnetMask/],
  ['cluster res /checkpoints', /checkpoints for all resources/],
  ['cluster restype /prop', /IP Address +DllName[\s\S]*File Share +DllName/],
  ['cluster resourcetype /priv', /private properties for all/],
  ['cluster resourcetype "Generic Application" /properties', /clusres.dll/, /File Share/],
  ['cluster net /prop', /Private +Role/],
  ['cluster network /listinterfaces', /NODE2 +Public +Up/],
  ['cluster network Public /listint', /NODE2 +Public/, /Private/],
  ['cluster netinterface NODE1 Public /status', /interface 'Public - NODE1'/, /NODE2|Private/],
  ['cluster netint NODE2 Private /prop', /Address +10.10.10.12/, /NODE1/],
  ['cluster netint NODE2', /for node 'NODE2'/, /NODE1/],
  ['cluster netint /net:Public', /for network 'Public'/, /Private/],
];

const actions: readonly Row[] = [
  ['cluster /ver', /5\.2 \(Build 3790/],
  ['cluster /list:CORP', /MAILCLUS/],
  ['cluster MAILCLUS /quorumresource', /Disk Q: +Q:\\MSCS\\ +4194304/],
  ['cluster /quorum:"Disk Q:" /path:Q:\\Quorum /maxlogsize:8192', /Q:\\Quorum\\ +8388608/],
  ['cluster /setfailureactions', /default recovery actions/],
  ['cluster /setfail:NODE1,NODE2', /default recovery actions/],
  ['cluster /cluster:MAILCLUS,NODE2 /changepassword:N3w-pass!,Str0ng!pass /quiet', /has been changed/],
  ['cluster /changepass:N3w-pass!,Str0ng!pass /test /verbose', /No changes were made/],
  ['cluster . node NODE2 /pause', /NODE2 +2 Paused/, /NODE1/],
  [['cluster node NODE2 /pause', 'cluster node NODE2 /resume'], /NODE2 +2 Up/],
  ['cluster node NODE2 /stop /wait', /NODE2 +2 Down/],
  ['cluster . group EVS1 /move:NODE2 /wait:300', /EVS1 +NODE2 +Online/, /Cluster Group/],
  ['cluster group EVS1 /offline:NODE1 /wait', /EVS1 +NODE1 +Offline/],
  [['cluster group EVS1 /off /wait', 'cluster group EVS1 /on:NODE2 /wait'], /EVS1 +NODE2 +Online/],
  [['cluster group EVS1 /setowners:NODE2,NODE1', 'cluster group EVS1 /listowners'], /NODE2\nNODE1/],
  ['cluster . group "File Server" /create', /File Server +NODE\d +Offline/],
  ['cluster res "SA (EVS1)" /off /wait:300', /SA \(EVS1\) +EVS1 +NODE1 +Offline/],
  ['cluster res "Disk S:" /maint:on', /Disk S: +EVS1 +NODE1 +Online\(Maintenance\)/],
  [['cluster res "Disk S:" /maint:1', 'cluster res "Disk S:" /maintenancemode:off /wait'], /Online$/],
  ['cluster res "Disk S:" /addcryptocheck:"1\\Base Provider\\Key"', /Disk S: +1\\Base Provider\\Key/],
  [
    [
      'cluster res "Disk S:" /addcryptocheck:1\\P\\A,1\\P\\B',
      'cluster res "Disk S:" /removecryptocheck:1\\P\\A',
    ],
    /1\\P\\B/,
    /1\\P\\A/,
  ],
  ['cluster res "Disk S:" /cryptocheckpoints', /cryptographic key checkpoints/],
  [
    [
      'cluster restype Tape /create /dllname:tape.dll /type:Tape /isalive:9000 /looksalive:900',
      'cluster restype Tape /prop',
    ],
    /LooksAlivePollInterval +900 .*\n.*IsAlivePollInterval +9000 /,
  ],
  [
    ['cluster restype Tape /create /dll:tape.dll', 'cluster restype Tape /delete /type'],
    /Deleting resource type/,
  ],
];

/** Sets properties of an object and then lists them. */
const setAndList = (object: string, option: string, ...lists: readonly string[]): readonly string[] => [
  ...lists.map((list) => `cluster ${object} /${option}${list.startsWith(':') ? '' : ' '}${list}`),
  `cluster ${object} /${option}`,
];

const properties: readonly Row[] = [
  ['cluster /priv', /HeartBeatLostInterfaceTicks +3 .*\n.*HeartBeatLostNodeTicks +6 /],
  [setAndList('MAILCLUS', 'priv', 'HeartBeatLostNodeTicks=10:DWORD'), /HeartBeatLostNodeTicks +10 /],
  [
    setAndList('.', 'priv', 'heartbeatlostnodeticks=9', ':HeartBeatLostNodeTicks /usedefault'),
    /NodeTicks +6 /,
  ],
  [['cluster /prop ClusSvcHeartbeatTimeout=30', 'cluster /priv'], /ClusSvcHeartbeatTimeout +30 /],
  [setAndList('', 'prop', 'Description="Mail cluster"'), /Description +Mail cluster/],
  [setAndList('', 'prop', 'EnableEventLogReplication=0'), /EnableEventLogReplication +0 /],
  [setAndList('', 'prop', '"Security Descriptor"=CORP\\ops,grant,f:security'), /grant,F; CORP\\ops,grant,F/],
  [setAndList('node NODE1', 'prop', 'Description="Rack 1"'), /Description +Rack 1/],
  [
    setAndList('node NODE1', 'priv', 'p1=a,b:multistring p2=0xa,0xb:binary'),
    /M +NODE1 +p1 +a; b\nB +NODE1 +p2 +0a 0b/,
  ],
  [setAndList('node NODE1', 'priv', 'p1=a p2=b p3=c', ':p1,p2 /usedefault'), /p3/, /p1|p2/],
  [['cluster node NODE1 /priv Rack=1', 'cluster node NODE2 /priv'], /Value/, /Rack/],
  [setAndList('group EVS1', 'priv', 'Count=2346:dword'), /D +EVS1 +Count +2346 \(0x92a\)/],
  [setAndList('group EVS1', 'priv', 'Count=1:DWORD', 'count=0x10'), /D +EVS1 +Count +16 /],
  [setAndList('group EVS1', 'priv', 'Owner="Mail team":STR'), /S +EVS1 +Owner +Mail team/],
  [setAndList('group EVS1', 'priv', 'Bytes = 12,0xab,255:binary'), /Bytes +0c ab ff/],
  [setAndList('group EVS1', 'priv', 'List="a 1", "b 2":multistr'), /List +a 1; b 2/],
  [setAndList('group EVS1', 'priv', 'Big = 12345678901234567890:ularge'), /Big +12345678901234567890/],
  [setAndList('group EVS1', 'priv', 'Folder=C:\\Logs:expandstr'), /E +EVS1 +Folder +C:\\Logs/],
  [['cluster group EVS1 /priv A=1', 'cluster group EVS1 /ren:M', 'cluster group M /priv'], /M +A +1/],
  [setAndList('group EVS1', 'prop', 'FailoverPeriod=2', 'FailoverPeriod /usedefault'), /FailoverPeriod +6 /],
  [
    setAndList('group EVS1', 'prop', 'FailbackWindowStart=22', 'FailbackWindowEnd=4', 'AutoFailbackType=1'),
    /AutoFailbackType +1 .*\n.*Start +22 .*\n.*End +4 /,
  ],
  [setAndList('network Public', 'priv', 'Vlan=12:DWORD'), /Vlan +12 /],
  [setAndList('netint NODE1 Public', 'prop', 'Description=Uplink'), /Description +Uplink/],
  [setAndList('restype "File Share"', 'priv', 'Note=x'), /File Share +Note +x/],
  [setAndList('res "Disk S:"', 'priv', 'SkipChkdsk=1'), /SkipChkdsk +1 .*\n.*ConditionalMount +1 /],
  [setAndList('res "SA (EVS1)"', 'priv', 'IsAliveTimeout=9000', ':IsAliveTimeout /usedefault'), /180000/],
  [
    [share, ...setAndList('res Data', 'priv', 'ShareSubDirs=1 Remark="Team data"')],
    /Team data[\s\S]*SubDirs +1 /,
  ],
  [[`${share} ShareSubDirs=1 Site=Oslo`, 'cluster res Data /priv'], /ShareSubDirs +1 [\s\S]*Site +Oslo/],
  [[share, security('"EveryOne",grant,F'), 'cluster res Data /priv'], /Security +EveryOne,grant,F\n/],
  [[share, security('everyone,revoke'), 'cluster res Data /priv'], /Security\n/, /everyone/i],
  [
    [share, security('CORP\\amy, grant, RC, CORP\\bo, deny, F, everyone, set, C'), 'cluster res Data /priv'],
    /CORP\\amy,grant,RC; CORP\\bo,deny,F; everyone,grant,C\n/,
  ],
];

describe.each(Object.entries({ names, actions, properties }))('published cluster.exe %s', (_, rows) => {
  it.each(rows.map(([lines, ...patterns]) => [[lines].flat(), ...patterns] as const))(
    '%j',
    (lines, expected, unexpected?) => {
      const run = clusterRun();
      const results = lines.map((line) => typeLine(run, line));
      expect(results.filter(({ exitCode }) => exitCode !== 0).map(({ text }) => text)).toEqual([]);
      expect(results.at(-1)?.text).toMatch(expected);
      if (unexpected !== undefined) expect(results.at(-1)?.text).not.toMatch(unexpected);
    },
  );
});

it.each([
  ['cluster res "Name (EVS1)" /priv RequireKerberos=0', 5023],
  ['cluster res "Name (EVS1)" /adddep:"Disk S:"', 5019],
  ['cluster /priv HeartBeatLostNodeTicks=1', 87],
  ['cluster /priv HeartBeatLostNodeTicks=ten:STR', 5895],
  ['cluster /list:other.example', 1355],
  ['cluster /quorum /path:S:\\Quorum', 161],
  ['cluster /changepass:N3w-pass!,wrong /test', 86],
  ['cluster /setfail:NODE9', 5042],
  ['cluster group /prop FailoverPeriod=1', 87],
  ['cluster group EVS1 /prop /usedefault', 87],
  ['cluster group EVS1 /priv Missing', 87],
  ['cluster group EVS1 /priv Bytes=256:binary', 87],
  ['cluster group EVS1 /priv Acl=amy,grant:security', 87],
  ['cluster group EVS1 /offline:NODE2', 5016],
  ['cluster res "Disk S:" /priv SkipChkdsk=2', 87],
  ['cluster res "Disk S:" /removecryptocheck:1\\P\\A', 2],
])('%s fails with error %i', (line, code) => {
  expect(typeLine(clusterRun(), line).exitCode).toBe(code);
});
