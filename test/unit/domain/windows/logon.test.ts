import { beforeEach, describe, expect, it } from 'vitest';
import type { Command, ComputerNode } from '#domain';
import { loggedOnUser } from '#domain/selectors';
import { minutes } from '#kernel';
import {
  createClusterRun,
  createServiceAccount,
  powerOnDevices,
  wiringCommands,
} from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

let run: EngineHarness;

beforeEach(() => {
  run = createClusterRun();
});

const node = (name = 'NODE2'): ComputerNode => {
  const row = run.world.entities.node[`node:${name}`];
  if (row === undefined) throw new Error(`There is no ${name}.`);
  return row;
};
const logOff = (name = 'NODE2'): Command => ({ type: 'logOff', node: name });
const logOn = (account: string, password: string, name = 'NODE2'): Command => ({
  type: 'logOn',
  node: name,
  account,
  password,
});
const createAda = (mustChangePassword = false): Command => ({
  ...createServiceAccount,
  name: 'ada',
  password: 'Heart-8eat',
  passwordNeverExpires: false,
  mustChangePassword,
});
const reason = (command: Command) => {
  const result = run.try(command);
  return result.ok ? null : result.reason;
};

describe('interactive logon', () => {
  it('starts with the domain Administrator logged on until they log off', () => {
    expect(loggedOnUser(node())).toBe('Administrator');
    expect(reason(logOn('Administrator', 'Passw0rd!'))).toBe('logon.alreadyLoggedOn');
    run.do(logOff());
    expect(loggedOnUser(node())).toBeNull();
    expect(loggedOnUser(node('NODE1'))).toBe('Administrator');
    expect(reason(logOff())).toBe('logon.nobody');
  });

  it('accepts a plain user name, a domain-qualified name or a UPN', () => {
    run.do(createAda());
    for (const account of ['ada', 'CORP\\Ada', 'ada@corp.example']) {
      run.do(logOff());
      run.do(logOn(account, 'Heart-8eat'));
      expect(loggedOnUser(node())).toBe('ada');
    }
  });

  it('reports the same error for an unknown name and an incorrect password', () => {
    run.do(logOff());
    expect(reason(logOn('nobody', 'Passw0rd!'))).toBe('logon.failed');
    expect(reason(logOn('Administrator', 'passw0rd!'))).toBe('logon.failed');
    expect(reason(logOn('NODE2\\Administrator', 'wrong'))).toBe('logon.failed');
    expect(reason(logOn(' ', 'Passw0rd!'))).toBe('name.empty');
  });

  it("enforces a required password change, which invalidates the Cluster service's stored password (F-25)", () => {
    run.do({ type: 'setUserProperties', name: 'clussvc', mustChangePassword: true });
    run.do(logOff());
    const command = logOn('clussvc', 'Str0ng!pass') as Extract<Command, { type: 'logOn' }>;
    expect(reason(command)).toBe('logon.mustChangePassword');
    expect(reason({ ...command, newPassword: 'Str0ng!pass' })).toBe('logon.samePassword');
    expect(reason({ ...command, newPassword: 'short' })).toBe('password.tooShort');
    run.do({ ...command, newPassword: 'An0ther!pass' });
    expect(loggedOnUser(node())).toBe('clussvc');
    expect(run.world.entities.account['acct:clussvc']).toMatchObject({
      password: 'An0ther!pass',
      mustChangePassword: false,
    });
    expect(node('NODE1').servicePasswordStale).toBe(true);
  });

  it('is required after a restart only if a user has previously logged off', () => {
    run.do(logOff());
    run.do(logOn('Administrator', 'Passw0rd!'));
    run.do({ type: 'restartComputer', node: 'NODE2' });
    run.do({ type: 'restartComputer', node: 'NODE1' });
    run.wait(minutes(10));
    expect(loggedOnUser(node())).toBeNull();
    expect(loggedOnUser(node('NODE1'))).toBe('Administrator');
  });

  it("requires a domain controller only for a user's first logon to a computer", () => {
    run.do(createAda());
    run.do(logOff());
    run.do({ type: 'injectFault', fault: 'switch', target: { kind: 'device', device: 'DC1' } });
    expect(reason(logOn('ada', 'Heart-8eat'))).toBe('directory.unreachable');
    run.do(logOn('Administrator', 'Passw0rd!'));
    run.do(logOff());
    run.do({ type: 'healFault', fault: 'switch', target: { kind: 'device', device: 'DC1' } });
    run.wait(minutes(5));
    run.do(logOn('ada', 'Heart-8eat'));
    run.do(logOff());
    run.do({ type: 'injectFault', fault: 'switch', target: { kind: 'device', device: 'DC1' } });
    run.do(logOn('ada', 'Heart-8eat'));
  });

  it('uses the local Administrator on a workgroup computer', () => {
    const setup = twoNodeRoom();
    run = new EngineHarness({
      ...setup,
      computers: setup.computers.map((computer) => ({ ...computer, outsideDomain: true })),
    });
    for (const command of wiringCommands) run.do(command);
    powerOnDevices(run);
    expect(loggedOnUser(node())).toBe('NODE2\\Administrator');
    run.do(logOff());
    expect(reason(logOn('Administrator', 'Passw0rd!'))).toBe('node.notInDomain');
    run.do(logOn('node2\\administrator', 'Passw0rd!'));
    expect(loggedOnUser(node())).toBe('NODE2\\Administrator');
  });

  it('is unavailable on a server that is off, and rejects logoff while a job is running', () => {
    run.do({ type: 'prepareDomain', node: 'NODE1' });
    expect(reason(logOff('NODE1'))).toBe('job.running');
    run.do({ type: 'holdPowerButton', device: 'NODE2' });
    expect(reason(logOff())).toBe('node.notRunning');
    expect(reason(logOn('Administrator', 'Passw0rd!'))).toBe('node.notRunning');
  });
});
