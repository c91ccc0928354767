import { describe, expect, it, test } from 'vitest';
import type { Command } from '#domain';
import { hours, minutes } from '#kernel';
import { formatPromptString, getTabCompletions, initialShellState } from '#prompt';
import { createServiceAccount } from '../../support/build-cluster.ts';
import { startVariant } from '../../support/level-variants.ts';
import { clusterRun, typeLine } from './support.ts';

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
const restart: Command = { type: 'restartComputer', node: 'NODE2' };
const offline: Command = { type: 'offlineGroup', group: 'EVS1' };
const powerOff: Command = { type: 'holdPowerButton', device: 'NODE2' };
const skew: Command = { type: 'setClock', node: 'NODE1', aheadSeconds: 3_600 };
const noController: Command = { type: 'disconnectCable', port: 'NODE1/nic1' };

/** A command line, the fault, and the output with and without the fault. */
const symptoms: readonly (readonly [string, readonly Command[], RegExp, RegExp])[] = [
  ['dir q:\\mscs', [clusterFault('quorumLogMissing')], /65,536 quolog\.log/, / 0 File\(s\)/],
  ['dir q:', [clusterFault('quorumFull')], /,\d{3} bytes free/, / 0 bytes free/],
  ['dir /s s:\\*.log', [logDriveFull], /res1\.log/, /\d{4} File\(s\).*\n.* 0 bytes free/],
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
  ['net user /domain', [noController], new RegExp(account), /1355/],
  ['tasklist /svc /fi "imagename eq store*"', [offline], /store\.exe +\d+ MSExchangeIS/, /No running task/],
  [
    'tasklist /s NODE2',
    [{ type: 'stopClusterService', node: 'NODE2' }],
    /clussvc\.exe/,
    /^(?!.*clussvc).*lsass/s,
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
  [
    'echo list disk | diskpart',
    [{ type: 'moveGroup', group: 'EVS1', to: 'NODE2' }],
    /Disk 2 +Online/,
    /Disk 2 +Unreadable/,
  ],
  [
    'echo lis vol | diskpart',
    [{ type: 'injectFault', fault: 'disk', target: { kind: 'disk', letter: 'S' } }],
    /Volume 2 +S /,
    /^(?!.*Volume 2).*Volume 1/s,
  ],
];

describe('a fault changes the output of', () => {
  it.each(symptoms)('%s', (line, commands, healthy, broken) => {
    const run = clusterRun();
    const before = typeLine(run, line).text;
    expect(before).toMatch(healthy);
    expect(before).not.toMatch(broken);
    for (const command of commands) run.do(command);
    run.wait(minutes(6));
    expect(typeLine(run, line).text).toMatch(broken);
  });

  test('net user, which dates a password change (F-25)', () => {
    const run = clusterRun();
    const lastSet = () => typeLine(run, `net user ${account} /domain | find "last set"`).text;
    const before = lastSet();
    run.wait(hours(2));
    expect(lastSet()).toBe(before);
    run.do(clusterFault('passwordChanged'));
    expect(lastSet()).not.toBe(before);
  });
});

it.each([
  ['28-the-red-light', 'password', 'sc query clussvc', /STOPPED.*1069/s],
  ['28-the-red-light', 'service-right', 'gpresult /v /scope computer', /Log on as a service\n +N\/A/],
  ['28-the-red-light', 'administrator', 'gpresult /user svc-cluster', /^(?!.*Administrators).*Domain Users/s],
  ['28-the-red-light', 'clock', 'gpresult', /error 1398/],
  ['28-the-red-light', 'resolver', 'net user /domain', /1355/],
  ['27-not-arrived', 'hidden-disk', 'echo list disk | diskpart', /^(?!.*Disk 2).*Disk 1/s],
  ['31-half-the-house', 'log-drive', 'dir /s \\\\EVS2\\t$', /\d{4} File\(s\).*\n.* 0 bytes free/],
])('in %s, the variant %s is revealed by %s', (level, variant, line, text) => {
  const own = clusterRun();
  own.world = startVariant(level, variant).frame().world;
  expect(typeLine(own, line, initialShellState('NODE2')).text.slice(-3_000)).toMatch(text);
});

const run = clusterRun();

it.each([
  ['cd s:\\exchsrvr & cd', /^C:\\$/],
  ['cd s:\\exchsrvr & s: & cd.. & cd', /^S:\\$/],
  ['cd program files & q: & c: & cd', /^C:\\Program Files$/],
  ['cd\\windows\\system32 & dir/b/ad ..', /^Cluster\nsystem32\nTemp$/],
  ['dir /b /o-s q:\\mscs', /^chk.*\nquolog\.log$/],
  ['dir /w c:\\', /\[WINDOWS]/],
  ['dir \\\\EVS1\\s$', /Directory of \\\\EVS1\\s\$/],
  ['sc queryex MSExchangeIS', /PID +: [1-9]/],
  ['sc query state= inactive', /POP3Svc/],
  ['net user', /\\\\NODE1.*Administrator/s],
  ['net user administrator /domain', /\*Domain Admins/],
  ['net share admin$', /Path +C:\\WINDOWS/],
  ['tasklist /v /fo csv /nh /fi "pid le 4"', /^"System Idle Process","0".*\n"System","4".*SYSTEM"$/],
  ['gpresult /z /scope computer', new RegExp(`Log on as a service\n +${account}`)],
])('%s', (line, text) => {
  const result = typeLine(run, line);
  expect(result).toMatchObject({ exitCode: 0, commands: [] });
  expect(result.text).toMatch(text);
});

it.each([
  ['dir none', 1],
  ['dir /z', 1],
  ['dir z:\\', 1],
  ['dir \\\\', 1],
  ['dir \\\\NODE2\\s$', 1],
  ['cd \\\\NODE2\\c$', 1],
  ['type q:\\mscs\\quolog.log', 1],
  ['sc query none', 1060],
  ['sc query Spooler', 50],
  ['sc qc', 87],
  ['sc start clussvc', 1056],
  ['sc stop MSExchangeIS', 50],
  ['net stop MSExchangeIS', 50],
  ['net user none /domain', 2221],
  ['net user /wrong', 3506],
  ['net share none', 2310],
  ['tasklist /fi wrong', 1],
  ['tasklist /s', 1],
  ['gpresult /user none', 1],
  ['diskpart /s none', 3],
  ['echo clean | diskpart', 4],
])('%s fails with %i', (line, exitCode) => {
  const result = typeLine(clusterRun(), line);
  expect(result.exitCode).toBe(exitCode);
  expect(result.text).not.toBe('');
});

it.each(['cd', 'dir', 'sc', 'net user', 'net share', 'tasklist', 'gpresult', 'diskpart', 'findstr', 'start'])(
  '%s /? prints the syntax',
  (name) => {
    const { text, exitCode } = typeLine(run, `${name} /?`);
    expect([text.includes(`\n${name.toUpperCase()} `), exitCode]).toEqual([true, 0]);
  },
);

test('sc and net user submit the same commands as the consoles', () => {
  const own = clusterRun();
  const { commands, exitCode } = typeLine(
    own,
    'sc \\\\NODE2 stop clussvc && net user ann Str0ng!pass /add /domain && net user ann An0ther!pass /domain',
  );
  expect(exitCode).toBe(0);
  expect(commands).toMatchObject([
    { type: 'stopClusterService', node: 'NODE2' },
    { type: 'createUser', name: 'ann' },
    { type: 'resetPassword', name: 'ann', password: 'An0ther!pass' },
  ]);
});

test('diskpart keeps its selection until it exits', () => {
  let place = initialShellState('NODE1');
  const enter = (line: string) => {
    const result = typeLine(run, line, place);
    place = result.place;
    return result.text;
  };
  enter('diskpart');
  expect(formatPromptString(place)).toBe('DISKPART> ');
  expect(getTabCompletions(run.world, 'list v', place).choices).toEqual(['volume']);
  expect(enter('list partition')).toContain('No disk is selected');
  expect(enter('select volume s')).toContain('Volume 2');
  expect(enter('list disk')).toMatch(/^\* Disk 2/m);
  expect(enter('detail volume')).toContain('Free Space');
  expect(enter('detail disk')).toMatch(/Volume 2 +S/);
  expect(enter('list part')).toContain('Primary');
  enter('exit');
  expect(formatPromptString(place)).toBe('C:\\>');
});
