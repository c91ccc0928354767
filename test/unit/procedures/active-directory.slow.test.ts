import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Command, World } from '#domain';
import {
  findAccountByName,
  findResourceByName,
  groupState,
  hasExchangeAuditingRight,
  listExchangeGroupMembers,
  listUserRightHolders,
  nodeState,
  resourceState,
  rows,
} from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { minutes } from '#kernel';
import {
  createPolicyRightCommandFactory,
  listPolicyRightRows,
} from '../../../src/consoles/group-policy/policy-settings.ts';
import { canUseDirectory } from '../../../src/consoles/shared/directory-notice.tsx';
import { installedConsoles } from '../../../src/consoles/shared/installed-consoles.ts';
import {
  buildAccountCommands,
  getMailAddress,
} from '../../../src/consoles/users-and-computers/account-fields.ts';
import { listDirectoryObjects } from '../../../src/consoles/users-and-computers/directory-tree.ts';
import {
  createExchangeGroupCommandFactory,
  listExchangeGroupCandidates,
  normalizeExchangeGroupMember,
} from '../../../src/consoles/users-and-computers/memberships.ts';
import {
  buildCreateUserCommand,
  emptyUserForm,
} from '../../../src/consoles/users-and-computers/user-form.ts';
import { createClusterRun } from '../../support/build-cluster.ts';
import type { EngineHarness } from '../../support/engine-harness.ts';

const NAME_RESOURCE = 'Name (EVS1)';
let run: EngineHarness;

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

beforeEach(() => {
  run = createClusterRun();
});

/** Runs commands, and waits after each one for the cluster to settle. */
function perform(...commands: readonly Command[]): void {
  for (const command of commands) {
    run.do(command);
    run.wait(minutes(10));
  }
}

const account = (name: string) => findAccountByName(run.world, name) ?? expect.fail(`${name} is missing.`);
const computer = (name: string) =>
  listDirectoryObjects(run.world, 'computers').find((one) => one.name === name);
const changeObject = (action: 'delete' | 'restore' | 'disable' | 'enable'): Command => ({
  type: 'changeComputerObject',
  name: 'EVS1',
  action,
});
const evsState = (world: World) =>
  rows(world, 'group').flatMap((group) => (group.name === 'EVS1' ? [groupState(world, group)] : []))[0];
const restartEvs = () =>
  perform({ type: 'offlineGroup', group: 'EVS1' }, { type: 'onlineGroup', group: 'EVS1' });

describe('computer objects', () => {
  beforeEach(() =>
    perform(
      { type: 'offlineGroup', group: 'EVS1' },
      { type: 'setResourceProperties', resource: NAME_RESOURCE, parameters: { requireKerberos: true } },
      { type: 'onlineGroup', group: 'EVS1' },
    ),
  );

  it('lists network names, marks disabled ones and omits deleted ones', () => {
    expect(computer('EVS1')).toMatchObject({ isDisabled: false, description: 'networkName' });
    run.do(changeObject('disable'));
    expect(computer('EVS1')?.isDisabled).toBe(true);
    run.do(changeObject('delete'));
    expect(computer('EVS1')).toBeUndefined();
    run.do({ type: 'createComputerObject', name: 'EVS2', grantsPermissions: true });
    expect(computer('EVS2')?.description).toBe('prestaged');
  });

  it('brings a name online after its object is restored (O-9, O-10)', () => {
    const state = () =>
      resourceState(run.world, findResourceByName(run.world, NAME_RESOURCE)?.id ?? expect.fail());
    run.do(changeObject('delete'));
    restartEvs();
    expect(state()).toBe('Failed');
    perform(changeObject('restore'), { type: 'onlineGroup', group: 'EVS1' });
    expect(state()).toBe('Online');
  });
});

describe('user accounts', () => {
  it('saves only the edited fields', () => {
    run.do({ type: 'setUserProperties', name: 'clussvc', locked: true });
    expect(buildAccountCommands(account('clussvc'), { locked: true, disabled: false })).toEqual([]);
    perform(...buildAccountCommands(account('clussvc'), { disabled: true }));
    expect(account('clussvc')).toMatchObject({ locked: true, disabled: true });
    expect(listDirectoryObjects(run.world, 'users').filter((one) => one.isDisabled)).toMatchObject([
      { name: 'Cluster Service' },
    ]);
  });

  it('starts a node again after the changed password is entered there (O-21)', () => {
    perform(
      { type: 'stopClusterService', node: 'NODE2' },
      { type: 'changeServicePassword', password: 'N3w!password', oldPassword: 'Str0ng!pass', force: true },
      { type: 'startClusterService', node: 'NODE2' },
    );
    expect(nodeState(run.world, 'node:NODE2')).toBe('Down');
    perform({ type: 'setServicePassword', node: 'NODE2', password: 'N3w!password' });
    run.try({ type: 'startClusterService', node: 'NODE2' });
    run.wait(minutes(5));
    expect(nodeState(run.world, 'node:NODE2')).toBe('Up');
  });

  it('shows the address of a new user only after the Recipient Update Service has run (O-63)', () => {
    perform({ type: 'offlineGroup', group: 'EVS1' });
    const form = { ...emptyUserForm, fullName: 'Ada', logonName: 'ada', password: 'Analyt1cal' };
    perform(buildCreateUserCommand({ ...form, mailbox: 'EVS1' }));
    expect(getMailAddress(run.world, account('ada'))).toBe('');
    perform({ type: 'onlineGroup', group: 'EVS1' });
    expect(getMailAddress(run.world, account('ada'))).toBe('ada@corp.example');
  });
});

describe('Exchange and Active Directory', () => {
  it('removes a server from Exchange Domain Servers and adds it by its typed name (O-30)', () => {
    const group = 'Exchange Domain Servers';
    const commandOf = createExchangeGroupCommandFactory(group);
    const candidates = listExchangeGroupCandidates(run.world, group);
    run.do(commandOf('NODE2', false));
    expect(listExchangeGroupMembers(run.world, group)).toEqual(['NODE1']);
    expect(normalizeExchangeGroupMember(candidates, ' corp\\node2$ ')).toBe('NODE2');
    expect(run.try(commandOf(normalizeExchangeGroupMember(candidates, 'nobody'), true)).ok).toBe(false);
    run.do(commandOf('NODE2', true));
    expect(listExchangeGroupMembers(run.world, group)).toEqual(candidates);
  });

  it('starts with a manual list of domain controllers (O-48)', () => {
    const command = { type: 'setDirectoryAccess', node: 'NODE1', server: 'EVS1' } as const;
    expect(run.try({ ...command, controllers: ['DC9'] }).ok).toBe(false);
    run.do({ ...command, controllers: ['DC1'] });
    restartEvs();
    expect(evsState(run.world)).toBe('Online');
  });

  it('reports that Active Directory is unavailable without a domain controller', () => {
    expect(canUseDirectory(run.world, 'NODE1')).toBe(true);
    perform({ type: 'injectFault', fault: 'power', target: { kind: 'device', device: 'DC1' } });
    expect(canUseDirectory(run.world, 'NODE1')).toBe(false);
  });
});

describe('Group Policy', () => {
  it('defines a right for the nodes when it is edited, and applies it at the next refresh (O-19)', () => {
    const defined = () => listPolicyRightRows(run.world, 'nodes').filter(({ holders }) => holders !== null);
    const local = () =>
      listUserRightHolders(
        run.world,
        run.world.entities.node['node:NODE2'] ?? expect.fail(),
        'logOnAsService',
      );
    expect(defined()).toEqual([]);
    run.do(createPolicyRightCommandFactory('nodes', 'logOnAsService')('Domain Admins', true));
    expect(defined()).toEqual([{ id: 'logOnAsService', holders: 'CORP\\clussvc,CORP\\Domain Admins' }]);
    expect(local()).toEqual(['clussvc']);
    run.do({ type: 'refreshGroupPolicy', node: 'NODE2' });
    expect(local()).toEqual(['clussvc', 'Domain Admins']);
  });

  it('restores the auditing right of the Exchange servers (O-32)', () => {
    const auditing = () =>
      listPolicyRightRows(run.world, 'domainControllers').find(({ id }) => id === 'manageAuditing')?.holders;
    perform({ type: 'injectFault', fault: 'auditRightRemoved', target: { kind: 'cluster' } });
    expect([auditing(), hasExchangeAuditingRight(run.world)]).toEqual(['Administrators', false]);
    perform(
      createPolicyRightCommandFactory('domainControllers', 'manageAuditing')(
        'Exchange Enterprise Servers',
        true,
      ),
    );
    expect(auditing()).toBe('Administrators,CORP\\Exchange Enterprise Servers');
    expect(hasExchangeAuditingRight(run.world)).toBe(true);
  });
});

describe('the consoles for a repair', () => {
  it.each([
    [
      'objectDeleted',
      { kind: 'resource', resource: NAME_RESOURCE },
      ['users-and-computers', 'command-prompt'],
    ],
    ['auditRightRemoved', { kind: 'cluster' }, ['group-policy']],
    ['passwordChanged', { kind: 'cluster' }, ['services', 'command-prompt', 'users-and-computers']],
  ] as const)('appear in any level after %s is injected', (fault, target, needed) => {
    expect(installedConsoles(['backup'], run.world, 'NODE1')).toEqual(['backup']);
    perform({ type: 'injectFault', fault, target });
    expect(installedConsoles(['backup'], run.world, 'NODE1')).toEqual(expect.arrayContaining([...needed]));
  });
});
