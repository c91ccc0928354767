import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import { listUserRightHolders, localAdministrators } from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { createAdminMembershipCommandBuilder } from '../../../../src/consoles/computer-management/local-groups.ts';
import {
  getAdministratorPassword,
  initialLogonForm,
  logonCommand,
} from '../../../../src/consoles/desktop/logon-form.ts';
import { isLoggedOn } from '../../../../src/consoles/desktop/screen-state.ts';
import {
  createUserRightCommandFactory,
  listUserRightRows,
} from '../../../../src/consoles/local-security-policy/user-rights.ts';
import { buildMembershipCommands } from '../../../../src/consoles/shared/member-changes.ts';
import {
  listAccountsAndAdminGroups,
  toStoredPrincipalName,
} from '../../../../src/consoles/shared/principals.ts';
import {
  buildDelegationCommands,
  withExchangeDelegation,
  withoutDelegation,
} from '../../../../src/consoles/users-and-computers/delegation.ts';
import {
  createMembershipCommandFactory,
  normalizeGroupName,
} from '../../../../src/consoles/users-and-computers/memberships.ts';
import { createClusterRun } from '../../../support/build-cluster.ts';
import type { EngineHarness } from '../../../support/engine-harness.ts';

let run: EngineHarness;

beforeEach(() => {
  run = createClusterRun();
});

const node = () => {
  const row = run.world.entities.node['node:NODE2'];
  if (row === undefined) throw new Error('There is no NODE2.');
  return row;
};
const executeAll = (commands: readonly Command[]) => {
  for (const command of commands) run.do(command);
};

describe('Log On to Windows', () => {
  it('replaces the desktop after logoff and accepts the password from the note on the monitor', () => {
    expect(isLoggedOn(run.world, 'NODE2')).toBe(true);
    run.do({ type: 'logOff', node: 'NODE2' });
    expect(isLoggedOn(run.world, 'NODE2')).toBe(false);
    const form = {
      ...initialLogonForm(run.world, 'NODE2'),
      password: getAdministratorPassword(run.world, 'NODE2'),
    };
    run.do(logonCommand('NODE2', form));
    expect(node().loggedOn).toBe('Administrator');
  });

  it('prefixes a local user name with the computer name unless it is already qualified', () => {
    const form = { user: ' Administrator ', password: 'x', logOnTo: 'computer' } as const;
    expect(logonCommand('NODE2', form).account).toBe('NODE2\\Administrator');
    expect(logonCommand('NODE2', { ...form, user: 'CORP\\ada' }).account).toBe('CORP\\ada');
    expect(logonCommand('NODE2', { ...form, user: '' }).account).toBe('');
    expect(logonCommand('NODE2', { ...form, logOnTo: 'domain' }, 'New!pass')).toMatchObject({
      account: 'Administrator',
      newPassword: 'New!pass',
    });
  });
});

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

describe('member lists', () => {
  it('send additions before removals', () => {
    const changes = buildMembershipCommands(
      ['a', 'b'],
      ['b', 'c'],
      createAdminMembershipCommandBuilder('NODE2'),
    );
    expect(changes).toEqual([
      { type: 'addToGroup', group: 'Administrators', account: 'c', node: 'NODE2' },
      { type: 'removeFromGroup', group: 'Administrators', account: 'a', node: 'NODE2' },
    ]);
    expect(buildMembershipCommands(['a'], ['a'], createAdminMembershipCommandBuilder('NODE2'))).toEqual([]);
  });

  it("update the local Administrators group and an account's group memberships", () => {
    const before = localAdministrators(run.world, node());
    const after = [...before.filter((name) => name !== 'clussvc'), 'Schema Admins'];
    executeAll(buildMembershipCommands(before, after, createAdminMembershipCommandBuilder('NODE2')));
    expect(localAdministrators(run.world, node())).toEqual(after);
    executeAll(
      buildMembershipCommands(
        [],
        [normalizeGroupName(' schema admins')],
        createMembershipCommandFactory('clussvc'),
      ),
    );
    expect(run.world.entities.account['acct:clussvc']?.groups).toEqual(['Schema Admins']);
    expect(run.try(createMembershipCommandFactory('clussvc')('Print Operators', true))).toMatchObject({
      ok: false,
    });
    expect(listAccountsAndAdminGroups(run.world)).toEqual([
      'Administrator',
      'clussvc',
      'Domain Admins',
      'Enterprise Admins',
      'Schema Admins',
    ]);
  });

  it('show and update the holders of each user right', () => {
    const row = (id: string) => listUserRightRows(run.world, node()).find((each) => each.id === id);
    expect(row('backUpFiles')?.holders).toBe('Administrators,CORP\\clussvc');
    expect(row('debugPrograms')?.holders).toBe('Administrators');
    const before = listUserRightHolders(run.world, node(), 'actAsSystem');
    const after = [
      toStoredPrincipalName(run.world, 'administrators'),
      toStoredPrincipalName(run.world, 'CORP\\ADMINISTRATOR'),
    ];
    executeAll(buildMembershipCommands(before, after, createUserRightCommandFactory('NODE2', 'actAsSystem')));
    expect(row('actAsSystem')?.holders).toBe('Administrators,CORP\\Administrator');
  });
});

describe('Exchange Administration Delegation Wizard', () => {
  const start = [{ account: 'Administrator', role: 'fullAdministrator' }] as const;

  it('changes, adds and removes entries, and sends a command for each change', () => {
    const list = withExchangeDelegation(
      withExchangeDelegation(start, 'clussvc', 'viewOnly'),
      'CLUSSVC',
      'administrator',
    );
    expect(list).toHaveLength(2);
    expect(buildDelegationCommands(start, list)).toEqual([
      { type: 'delegateExchange', account: 'CLUSSVC', role: 'administrator' },
    ]);
    expect(buildDelegationCommands(start, start)).toEqual([]);
    expect(withoutDelegation(list, 'clussvc')).toEqual(start);
  });

  it('adds the new Full Administrator before removing the old one', () => {
    const list = withExchangeDelegation(
      withoutDelegation(start, 'Administrator'),
      'clussvc',
      'fullAdministrator',
    );
    const changes = buildDelegationCommands(start, list);
    expect(changes.map((command) => 'role' in command && command.role)).toEqual([
      'fullAdministrator',
      'none',
    ]);
    executeAll(changes);
    expect(run.world.directory.exchangeDelegations).toEqual(list);
    const lower = withExchangeDelegation(
      withExchangeDelegation(list, 'clussvc', 'viewOnly'),
      'Administrator',
      'fullAdministrator',
    );
    expect(
      buildDelegationCommands(list, lower).map((command) => 'account' in command && command.account),
    ).toEqual(['Administrator', 'clussvc']);
  });
});
