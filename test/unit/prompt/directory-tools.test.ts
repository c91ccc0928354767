import { assert, describe, expect, it, test } from 'vitest';
import { findAccountByName, findComputerObject } from '#domain/selectors';
import { minutes } from '#kernel';
import { initialShellState } from '#prompt';
import { buildInitialLab } from '../../../src/scenarios/build-initial-state.ts';
import { EngineHarness } from '../../support/engine-harness.ts';
import { clusterRun, typeLine } from './support.ts';

const computer = (name: string) => `"CN=${name},CN=Computers,DC=corp,DC=example"`;
const user = (name: string) => `"CN=${name},CN=Users,DC=corp,DC=example"`;
const CHANGE = 'cluster /changepassword:N3w-pass!,Str0ng!pass';

/** Returns a function that types a line on a node and checks its exit code and output. */
const createChecker =
  (run: EngineHarness, node = 'NODE1') =>
  (line: string, exitCode: number, text = /^/) =>
    expect(typeLine(run, line, initialShellState(node)), line).toMatchObject({
      exitCode,
      text: expect.stringMatching(text),
    });

describe('the Cluster service password', () => {
  it('needs /force while a node is down, and that node then fails to log on (O-21, O-24)', () => {
    const run = clusterRun();
    const [first, second] = [createChecker(run), createChecker(run, 'NODE2')];
    second('net stop clussvc', 0);
    first(CHANGE, 5037);
    first(`${CHANGE} /force /test`, 0, /NODE1: The password can be.*NODE2: Skipped.*No changes/s);
    first(`${CHANGE} /force`, 0, /CORP: The password was.*NODE1: The password was.*NODE2: Skipped/s);
    second('net start clussvc', 1069, /logon failure/);
    second('sc config ClusSvc obj= CORP\\clussvc password= N3w-pass!', 0, /SUCCESS/);
    second('net start clussvc', 0);
  });

  it('is stored on the nodes by /skipdc without the old password (O-21)', () => {
    const run = clusterRun();
    const check = createChecker(run);
    check('net user clussvc N3w-pass! /domain', 0);
    check('cluster /changepass:Wr0ng-pass /skipdc', 86);
    check('cluster /changepass:N3w-pass! /skipdc', 0, /CORP: Skipped.*NODE2: The password was/s);
    createChecker(run, 'NODE2')('net stop clussvc && net start clussvc', 0);
  });

  it('must be quoted if it contains an ampersand (O-23)', () => {
    const run = clusterRun();
    const check = createChecker(run);
    check('cluster /changepass:N3w&pass!,Str0ng!pass', 9009, /password policy.*is not recognized/s);
    check('cluster /changepass:"N3w&pass!",Str0ng!pass', 0);
    expect(findAccountByName(run.world, 'clussvc')?.password).toBe('N3w&pass!');
  });

  it('breaks connections by name if it has no LAN Manager hash (K-27, K-28)', () => {
    const run = clusterRun();
    const check = createChecker(run);
    run.do({ type: 'setDomainPolicy', noLmHash: true });
    check(CHANGE, 0);
    check('cluster /cluster:MAILCLUS node', 5);
    check('cluster /cluster:. node', 0, /NODE2 +2 Up/);
    check('cluster /changepass:A-much-l0nger-password,N3w-pass!', 0);
    check('cluster /cluster:MAILCLUS node', 0);
  });
});

test('a disabled or locked account causes error 1069 until it is activated (O-26)', () => {
  const run = clusterRun();
  const check = createChecker(run, 'NODE2');
  check(`dsmod user ${user('clussvc')} -disabled yes`, 0);
  check('net user clussvc /domain', 0, /Account active +No/);
  check('net stop clussvc && net start clussvc', 1069);
  run.do({ type: 'setUserProperties', name: 'clussvc', disabled: false, locked: true });
  check('net user clussvc /domain', 0, /Account active +Locked/);
  check('net user clussvc /active:yes /domain && net start clussvc', 0);
});

test('StatusKerberos follows the computer object, which adrestore restores (O-3, O-10)', () => {
  const run = clusterRun();
  const check = createChecker(run);
  const name = 'cluster res "Name (EVS1)"';
  check(`${name} /offline /wait && ${name} /priv RequireKerberos=1 && ${name} /online /wait`, 0);
  const status = (code: number) => check(`${name} /priv`, 0, new RegExp(`StatusKerberos +${code} `));
  check(
    `dsmod computer ${computer('EVS1')} -disabled yes && dsquery computer -disabled -o rdn`,
    0,
    /\n"EVS1"$/,
  );
  status(1331);
  check(`dsmod computer ${computer('evs1')} -disabled no`, 0);
  check(`dsadd computer ${computer('OLD')} && dsrm ${computer('OLD')} -noprompt`, 0);
  const asked = typeLine(run, `dsrm ${computer('EVS1')}`);
  expect(asked.commands).toEqual([]);
  typeLine(run, 'y', asked.place);
  status(8240);
  const restored = typeLine(run, 'y', typeLine(run, 'adrestore -r').place);
  expect(restored.text).toMatch(/EVS1 was restored.*cn: OLD/s);
  expect(typeLine(run, 'n', restored.place).place.interactive).toBeUndefined();
  expect(findComputerObject(run.world, 'OLD')).toBeUndefined();
  status(1331);
  check(
    `dsmod computer ${computer('EVS1')} -disabled no && ${name} /offline /wait && ${name} /online /wait`,
    0,
  );
  status(0);
});

test('dsmod group and net group change memberships (O-31)', () => {
  const check = createChecker(clusterRun());
  check(`dsmod group ${user('Exchange Domain Servers')} -rmmbr ${computer('NODE2')}`, 0);
  check('net group "Exchange Domain Servers" NODE2$ /delete /domain', 2237);
  check('net group "Exchange Domain Servers" NODE2$ /add /domain', 0);
  check('gpresult /s NODE2 | find "Exchange"', 1);
  check(`dsadd user ${user('ann')} -pwd An0ther!pass && net group "Domain Admins" ann /add /domain`, 0);
  check(`dsget group ${user('Domain Admins')} -members`, 0, /CN=ann,/);
  check(`dsrm ${user('ann')} -noprompt && net user ann /domain`, 2221);
});

test('gpupdate applies the rights that gpresult reports as pending (O-19)', () => {
  const run = clusterRun();
  const check = createChecker(run);
  run.do({
    type: 'setPolicyUserRight',
    policy: 'nodes',
    right: 'logOnAsService',
    account: 'clussvc',
    granted: false,
  });
  check('gpresult /v /scope computer', 0, /Log on as a service\n.*next refresh\)\n.*clussvc/);
  check('gpupdate /force', 0);
  check('gpresult /v /scope computer', 0, /Log on as a service\n +GPO: Cluster Nodes Policy\n(?!.*clussvc)/);
});

it.each([
  ['dcpromo', 50, /cannot be promoted/], // O-60
  ['sc config ClusSvc obj= CORP\\Administrator password= x', 50, /different account/],
  ['sc config ClusSvc password=x', 87, /syntax/],
  ['adrestore -r nothing', 8240, /search: 0/],
  [`dsadd computer ${computer('NODE2')}`, 2224, /dsadd failed/],
  ['dsadd computer "CN=X,OU=Mail,DC=corp,DC=example"', 8240, /no such object/],
  [`dsmod computer ${computer('EVS1')} -disabled maybe`, 87, /DSMOD COMPUTER/],
  [`dsmod user ${computer('EVS1')} -disabled yes`, 8240, /dsmod failed/],
  [`dsrm ${computer('NODE1')} -noprompt`, 50, /dsrm failed/],
  ['net group', 3515, /DOMAIN/],
  ['net group Nobody /domain', 2220, /group name/],
])('%s fails with error %i', (line, code, text) => createChecker(clusterRun())(line, code, text));

test('the network programs use the second domain controller while the first is off (O-47)', () => {
  const lab = buildInitialLab({ given: { nodes: ['A'], domainControllers: 2 }, steps: [] });
  assert(lab.ok);
  const run = new EngineHarness(lab.value.setup, 1);
  run.world = lab.value.stage.world();
  const check = createChecker(run, 'A');
  check('nltest /dsgetdc:corp', 0, /DC: \\\\dc\.corp.*Flags: PDC/s);
  check('nslookup -type=srv _ldap._tcp.dc._msdcs.corp.example', 0, /= dc\.corp.*= dc2\.corp/s);
  check('dir \\\\DC2\\Archive', 1);
  run.do({ type: 'holdPowerButton', device: 'DC' });
  run.wait(minutes(1));
  check('ping DC', 1);
  check('ping DC2', 0, /10\.1\.0\.11/);
  check('nslookup A', 1, /timed out/);
  check('nslookup A DC2', 0, /Server: +dc2\./);
  check('nltest /dsgetdc:corp', 0, /DC: \\\\dc2\.corp.*Flags: GC/s);
  check('nltest /dsgetdc:corp /pdc', 1, /1355/);
  check('nltest /dclist:corp', 0, /dc\.corp\.example \[PDC\].*dc2\./s);
  check('nltest /sc_query:corp', 0, /dc2\./);
  check('net view', 0, /\\\\A\n\\\\DC2\n/);
  check('net time /domain', 0, /DC2/);
  check('net time \\\\DC /set /y', 53);
  check('net user /domain', 0, /\\\\DC2/);
  check('gpresult', 0, /applied from: +dc2\./);
  check('netdiag /test:dclist', 0, /controller dc\.corp\.example does not respond/);
  check('dcdiag /s:DC2', 1, /Replication from DC failed.*DC2 failed test FsmoCheck/s);
  check('w32tm /monitor', 0, /ERROR_TIMEOUT.*dc2\..*responds/s);
  check('policytest', 0, /"DC".*1722.*"DC2".*Right found/s);
  check('dcpromo', 50, /not simulated/);
});

test('cluster.exe denies access to a user who is not a local administrator (O-38)', () => {
  const run = clusterRun();
  const check = createChecker(run);
  check('net user ann An0ther!pass /add /domain', 0);
  run.do({ type: 'logOff', node: 'NODE1' });
  run.do({ type: 'logOn', node: 'NODE1', account: 'ann', password: 'An0ther!pass' });
  check('cluster group EVS1 /moveto:NODE2', 5, /not an administrator on NODE1/);
  check(`dsmod user ${user('clussvc')} -disabled yes`, 5);
});
