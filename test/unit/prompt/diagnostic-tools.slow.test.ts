import { describe, expect, it, test } from 'vitest';
import type { Command, World } from '#domain';
import { minutes } from '#kernel';
import { initialShellState } from '#prompt';
import { connect } from '../../../src/consoles/workstation/mail-session.ts';
import { lastStageText } from '../../../src/prompt/command-line.ts';
import { programTable } from '../../../src/prompt/programs/registry.ts';
import { createServiceAccount } from '../../support/build-cluster.ts';
import { startVariant } from '../../support/level-variants.ts';
import { clusterRun, twoHosts, typeLine } from './support.ts';

function worldAfter(...commands: readonly Command[]): World {
  const run = clusterRun();
  for (const command of commands) {
    run.do(command);
    run.wait(minutes(2));
  }
  return run.world;
}

function typeOn(world: World, node: string, line: string) {
  const run = clusterRun();
  run.world = world;
  return typeLine(run, line, initialShellState(node));
}

const variant = (level: string, id: string) => () => startVariant(level, id).frame().world;
const notArrived = (id: string) => variant('27-not-arrived', id);
const wrongDns = variant('28-the-red-light', 'resolver');
const skewed = variant('28-the-red-light', 'clock');
const wrongSubnet = variant('33-all-lamps-green', 'other-subnet');
const noController = () => worldAfter({ type: 'disconnectCable', port: 'DC1/nic1' });
const deadGateway = () =>
  worldAfter({ type: 'injectFault', fault: 'gateway', target: { kind: 'network', network: 'Public' } });
const duplicateAddress = () =>
  worldAfter({
    type: 'injectFault',
    fault: 'duplicateAddress',
    target: { kind: 'resource', resource: 'IP (EVS1)' },
  });
const evsOffline = () => worldAfter({ type: 'offlineGroup', group: 'EVS1' });

/** A command line on NODE2, the output and exit code that only the broken system produces, and that system. */
const networkSymptoms: readonly (readonly [string, RegExp, () => World, number])[] = [
  ['nslookup dc1', /Server: {2}UnKnown\nAddress: {2}10\.1\.0\.11/, wrongDns, 1],
  ['nslookup evs1', /Non-existent domain/, notArrived('registration'), 1],
  ['nslookup evs1', /timed out/, noController, 1],
  ['ping dc1.corp.example', /could not find host/, wrongDns, 1],
  ['nbtstat -A 10.1.0.21', /TESTPC21/, duplicateAddress, 0],
  ['arp -a 10.1.0.21', /00-0d-56/, duplicateAddress, 0],
  ['nbtstat -a POST', /POST +<00>[\s\S]+WORKGROUP/, notArrived('second-name'), 0],
  ['arp -a 10.1.0.1', /No ARP entries/, deadGateway, 1],
  ['tracert -h 2 192.0.2.1', / {2}1 +\* +\*/, deadGateway, 1],
  ['route print', /192\.168\.11\.0 +255\.255\.255\.0/, wrongSubnet, 0],
  ['netsh int ip show config', /DNS Servers: +10\.1\.0\.11/, wrongDns, 0],
  ['netsh interface show interface', /Disabled/, variant('33-all-lamps-green', 'connection-off'), 0],
  ['netdiag', /DNS server 10\.1\.0\.11 does not answer/, wrongDns, 1],
  ['netdiag /test:kerberos', /KRB_AP_ERR_SKEW/, skewed, 1],
  ['netdiag /q', /gateway 10\.1\.0\.1 does not respond/, deadGateway, 1],
  ['netdiag /test:dns', /rejects dynamic updates/, notArrived('registration'), 1],
  ['netdiag', /answers for the address/, notArrived('address'), 1],
  ['netdiag', /registered the name POST/, notArrived('second-name'), 1],
  ['netdiag', /adapter is disconnected/, variant('28-the-red-light', 'plug'), 1],
  ['dcdiag /s:dc1', /failed test Connectivity/, wrongDns, 1],
  ['dcdiag /s:dc1', /error 1398/, skewed, 1],
  ['dcdiag /s:10.1.0.10', /did not respond/, noController, 1],
  ['dcdiag /s:dc1 /test:dns', /failed test DNS/, notArrived('registration'), 1],
  ['nltest /dsgetdc:corp.example', /1355 0x54b/, wrongDns, 1],
  ['nltest /sc_query:CORP', /ERROR_NO_LOGON_SERVERS/, noController, 1],
  ['telnet evs1 25', /Connect failed/, evsOffline, 1],
];

const account = createServiceAccount.name;
const clusterFault = (fault: 'quorumFull' | 'quorumLogMissing' | 'passwordChanged'): Command => ({
  type: 'injectFault',
  fault,
  target: { kind: 'cluster' },
});
const logDriveFull: Command = {
  type: 'injectFault',
  fault: 'logDriveFull',
  target: { kind: 'evs', evs: 'EVS1' },
};
const logMissing: Command = { ...logDriveFull, fault: 'logMissing' };
const restart: Command = { type: 'restartComputer', node: 'NODE2' };
const stopNode2: Command = { type: 'stopClusterService', node: 'NODE2' };
const move: Command = { type: 'moveGroup', group: 'EVS1', to: 'NODE2' };
const offline: Command = { type: 'offlineGroup', group: 'EVS1' };
const powerOff: Command = { type: 'holdPowerButton', device: 'NODE2' };
const skew: Command = { type: 'setClock', node: 'NODE1', aheadSeconds: 3_600 };
const unplugged: Command = { type: 'disconnectCable', port: 'NODE1/nic1' };
const demote: Command = { type: 'removeFromGroup', group: 'Administrators', account, node: 'NODE1' };
const createObject: Command = { type: 'createComputerObject', name: 'EVS2', grantsPermissions: true };
const deleteObject: Command = { type: 'changeComputerObject', name: 'EVS2', action: 'delete' };
const leaveGroup: Command = {
  type: 'setExchangeGroupMembership',
  group: 'Exchange Domain Servers',
  member: 'NODE2',
  isMember: false,
};
const diskFault = (fault: 'dirty' | 'signature'): Command => ({
  type: 'injectFault',
  fault,
  target: { kind: 'resource', resource: 'Disk S:' },
});
const failAddress: Command = { type: 'failResource', resource: 'IP (EVS1)' };

/** A command line, the fault, and the output with and without the fault. */
const systemSymptoms: readonly (readonly [string, readonly Command[], RegExp, RegExp])[] = [
  ['dir q:\\mscs', [clusterFault('quorumLogMissing')], /65,536 quolog\.log/, / 0 File\(s\)/],
  ['dir q:', [clusterFault('quorumFull')], /,\d{3} bytes free/, / 0 bytes free/],
  ['dir /s s:\\*.log', [logDriveFull], /res1\.log/, /\d{4} File\(s\).*\n.* 0 bytes free/],
  [
    'eseutil /ml s:\\exchsrvr\\mdbdata\\e00',
    [logMissing],
    /E00\.log is locked/,
    /Missing log file: E00\.log/,
  ],
  ['isinteg -s EVS1 -test alltests', [logDriveFull], /1 +Online/, /1 +Offline/],
  ['echo a > s:\\x', [logDriveFull], /^$/, /disk/],
  ['cd /d s:\\ && dir /s /b *.edb', [offline], /priv1\.edb/, /cannot find the path/],
  ['dir \\\\NODE2\\c$\\windows\\cluster', [powerOff], /cluster\.log/, /network path/],
  [
    'sc \\\\NODE2 query clussvc',
    [clusterFault('passwordChanged'), restart],
    /4 {2}RUNNING/,
    /STOPPED.*1069/s,
  ],
  ['sc \\\\NODE2 qc clussvc', [powerOff], new RegExp(`START_NAME : \\w+\\\\${account}`), /FAILED 1722/],
  ['sc query | findstr /i exchangeis', [offline], /MSExchangeIS/, /^$/],
  ['net start', [offline], /Information Store/, /^(?!.*Information Store)/s],
  ['net share', [offline], /^S\$ +S:\\.*^EVS1\.log/ms, /^(?!.*(S\$|EVS1))/s],
  ['net view', [powerOff], /DC1.*NODE2/s, /^(?!.*NODE2).*NODE1/s],
  ['net user /domain', [unplugged], new RegExp(account), /1355/],
  ['tasklist /svc /fi "imagename eq store*"', [offline], /store\.exe +\d+ MSExchangeIS/, /No running task/],
  ['tasklist /s NODE2', [stopNode2], /clussvc\.exe/, /^(?!.*clussvc).*lsass/s],
  [
    'dnscmd /enumrecords corp.example evs1',
    [{ type: 'injectFault', fault: 'staleRecord', target: { kind: 'resource', resource: 'Name (EVS1)' } }],
    /10\.1\.0\.21/,
    /10\.1\.0\.249/,
  ],
  [
    'fltmc',
    [{ type: 'injectFault', fault: 'filterDriver', target: { kind: 'node', node: 'NODE1' } }],
    /No filters/,
    /VScanFlt/,
  ],
  ['adrestore', [createObject, deleteObject], /search: 0/, /cn: EVS2/],
  [
    'dsquery user -disabled',
    [{ type: 'setUserProperties', name: account, disabled: true }],
    /^$/,
    new RegExp(`CN=${account},`),
  ],
  [
    'dsget group "CN=Exchange Domain Servers,CN=Users,DC=corp,DC=example" -members',
    [leaveGroup],
    /NODE2/,
    /^(?!.*NODE2).*NODE1/s,
  ],
  ['net group "Exchange Domain Servers" /domain', [leaveGroup], /NODE2\$/, /^(?!.*NODE2).*NODE1/s],
  ['gpresult /s NODE2', [leaveGroup], /Exchange Enterprise Servers/, /^(?!.*Exchange).*Domain Computers/s],
  ['gpupdate', [unplugged], /has completed/, /1355/],
  [
    'policytest',
    [{ type: 'injectFault', fault: 'auditRightRemoved', target: { kind: 'cluster' } }],
    /Right found/,
    /Right NOT found/,
  ],
  ['gpresult', [skew], /applied from/, /error 1398/],
  [
    `gpresult /s NODE2 /user ${account} /scope user /v`,
    [{ type: 'setUserRight', node: 'NODE2', right: 'logOnAsService', account, granted: false }],
    /Log on as a service/,
    /^(?!.*Log on as a service).*Act as part/s,
  ],
  [
    `gpresult /s NODE2 /user ${account}`,
    [{ type: 'removeFromGroup', group: 'Administrators', account, node: 'NODE2' }],
    /BUILTIN\\Administrators/,
    /^(?!.*Administrators).*Domain Users/s,
  ],
  ['echo list disk | diskpart', [move], /Disk 2 +Online/, /Disk 2 +Unreadable/],
  [
    'echo lis vol | diskpart',
    [{ type: 'injectFault', fault: 'disk', target: { kind: 'disk', letter: 'S' } }],
    /Volume 2 +S /,
    /^(?!.*Volume 2).*Volume 1/s,
  ],
  ['cd /d s:\\', [offline], /^$/, /cannot find/],
  ['fsutil dirty query s:', [diskFault('dirty')], /S: is NOT Dirty/, /S: is Dirty/],
  ['chkntfs s:', [diskFault('dirty')], /S: is not dirty/, /S: is dirty/],
  ['dumpcfg', [diskFault('signature'), offline], /Disk 2, drive S:/, /Disk 2, drive -/],
  ['chkdsk s:', [offline], /no problems/, /Cannot open volume/],
  ['cluster node NODE2', [stopNode2], /NODE2 +2 Up/, /NODE2 +2 Down/],
  ['ipconfig', [unplugged], /10\.1\.0\.11/, /disconnected/],
  ['mountvol', [move], /S:\\/, /^(?!.*S:\\)/s],
  ['netstat -an', [offline], /10\.1\.0\.21:25 /, /^(?!.*10\.1\.0\.21)/s],
  ['net localgroup Administrators', [demote], new RegExp(account), new RegExp(`^(?!.*${account})`, 's')],
  ['net time /domain', [unplugged], /Current time at/, /1355/],
  ['net use \\\\EVS1\\s$', [offline], /successfully/, /network path/],
  [
    'sc qc POP3Svc',
    [{ type: 'setServiceStartType', node: 'NODE1', service: 'POP3Svc', startType: 'manual' }],
    /DISABLED/,
    /DEMAND_START/,
  ],
  ['sc queryex MSExchangeIS', [offline], /PID +: [1-9]/, /PID +: 0/],
  ['w32tm /resync', [unplugged], /success/, /did not resync|no time data/i],
  ...['type', 'more', 'find "ERR"', 'findstr ERR'].map(
    (reader) =>
      [
        `${reader} c:\\windows\\cluster\\cluster.log`,
        [failAddress],
        /^(?!.*resource\.failed)/s,
        /ERR resource\.failed/,
      ] as const,
  ),
];

/** The lines that show NODE1's clock, directly or from NODE2. */
const clockLines = [
  ['NODE1', 'time /t'],
  ['NODE2', 'net time \\\\NODE1'],
] as const;

const NLB_LINE = 'nlb query';

describe('a fault changes the output of', () => {
  it.each(networkSymptoms)('%s to %s', (line, symptom, broken, exitCode) => {
    expect(typeOn(broken(), 'NODE2', line)).toMatchObject({ text: expect.stringMatching(symptom), exitCode });
    expect(typeOn(worldAfter(), 'NODE2', line).text).not.toMatch(symptom);
  });

  it.each(systemSymptoms)('%s', (line, commands, healthy, broken) => {
    const run = clusterRun();
    const before = typeLine(run, line).text;
    expect(before).toMatch(healthy);
    expect(before).not.toMatch(broken);
    for (const command of commands) run.do(command);
    run.wait(minutes(6));
    expect(typeLine(run, line).text).toMatch(broken);
  });

  it.each(clockLines)('the clock that %s shows for %s', (node, line) => {
    const run = clusterRun();
    const hourOf = () => Number(/(\d\d):\d\d/.exec(typeOn(run.world, node, line).text)?.[1]);
    const before = hourOf();
    run.do(skew);
    expect(hourOf() - before).toBe(1);
  });

  test(NLB_LINE, () => {
    const run = twoHosts();
    const query = () => typeLine(run, NLB_LINE, initialShellState('H1')).text;
    expect(query()).toContain('Converged hosts: 1, 2.');
    run.do({ type: 'controlNlbHost', node: 'H2', action: 'stop' });
    run.wait(minutes(1));
    expect(query()).toContain('Converged hosts: 1.');
  });

  test("the workstation's mail client", () => {
    const symptomIn = (world: World) => connect(world, 'user1', 'outlook', []).symptom;
    expect([symptomIn(worldAfter()), symptomIn(evsOffline())]).toEqual([null, 'noConnection']);
  });
});

/** The programs that need no such test, by reason. Programs that open a console print nothing. */
const exemptions = {
  'controls the shell or starts another program': ['cls', 'exit', 'rem', 'set', 'start'],
  'prints reference text': ['help', 'net help', 'net helpmsg'],
  'prints facts about the computer or user that no fault changes': [
    'hostname',
    'systeminfo',
    'ver',
    'whoami',
  ],
  'changes the system instead of diagnosing it': [
    ...['dcpromo', 'dsadd', 'dsmod', 'dsrm', 'iisreset', 'taskkill'],
    ...['copy', 'del', 'md', 'move', 'ren', 'xcopy'],
    ...['convert', 'net stop', 'ntbackup', 'sc config', 'sc start', 'sc stop', 'setup', 'shutdown'],
  ],
  'displays only the settings that the user has made': ['iscsicli', 'reg', 'setspn'],
};

/** Each verb of these programs is a tool of its own. */
const programsWithVerbs = ['net', 'sc'];

/** Returns the tool whose output a line displays. */
function toolOf(line: string): string {
  const [name = '', verb] = lastStageText(line)
    .trim()
    .split(' ')
    .filter((word) => !word.startsWith('\\\\'));
  return programsWithVerbs.includes(name) ? `${name} ${verb}` : name;
}

test('every program in the table is either tested with a fault or exempt', () => {
  const tools = Object.entries(programTable).flatMap(([name, entry]) => {
    if (entry.console !== undefined) return [];
    if (!programsWithVerbs.includes(name)) return [name];
    const verbs = entry.complete?.(worldAfter(), []).filter((word) => /^[a-z]+$/.test(word)) ?? [];
    return verbs.map((verb) => `${name} ${verb}`);
  });
  const lines = [
    ...[...networkSymptoms, ...systemSymptoms].map(([line]) => line),
    ...clockLines.map(([, line]) => line),
    NLB_LINE,
  ];
  const tested = new Set(lines.map(toolOf));
  expect([...tested, ...Object.values(exemptions).flat()].toSorted()).toEqual(tools.toSorted());
});
