import { beforeEach, describe, expect, it } from 'vitest';
import type { Command, CommandOf, ComputerNode, DomainEvent } from '#domain';
import {
  exchangeDelegations,
  exchangeRoleOf,
  findGroupByName,
  findResourceByName,
  listUserRightHolders,
  localAdministrators,
  missingClusterServiceRights,
  resourceState,
} from '#domain/selectors';
import { minutes } from '#kernel';
import {
  buildCluster,
  createClusterRun,
  createServiceAccount,
  powerOnDevices,
  prepareWindows,
  wiringCommands,
} from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

let run: EngineHarness;

const node = (name = 'NODE2'): ComputerNode => {
  const row = run.world.entities.node[`node:${name}`];
  if (row === undefined) throw new Error(`There is no ${name}.`);
  return row;
};
const service = (name = 'NODE2') => run.world.charts[`clussvc:node:${name}`]?.value;
const events = <T extends DomainEvent['type']>(type: T) =>
  run.world.events.filter((event) => event.type === type) as Extract<DomainEvent, { type: T }>[];
const reason = (command: Command) => {
  const result = run.try(command);
  return result.ok ? null : result.reason;
};
const createAda: Command = { ...createServiceAccount, name: 'ada', password: 'Heart-8eat' };
const setRight = (name: string, granted: boolean, account = 'clussvc') =>
  ({ type: 'setUserRight', node: 'NODE2', right: name, account, granted }) as Command;
const switchUser = (account: string, password: string, name = 'NODE1') => {
  run.do({ type: 'logOff', node: name });
  run.do({ type: 'logOn', node: name, account, password });
};
const restartService = () => {
  run.do({ type: 'stopClusterService', node: 'NODE2' });
  run.wait(minutes(1));
  run.do({ type: 'startClusterService', node: 'NODE2' });
  run.wait(minutes(5));
};

/** Returns a run with Windows configured but no cluster. */
function withoutCluster(prepared = true): EngineHarness {
  const setup = twoNodeRoom();
  const directory = { ...setup.directory, forestPrepared: prepared, domainPrepared: prepared };
  const bare = new EngineHarness({ ...setup, directory });
  for (const command of wiringCommands) bare.do(command);
  powerOnDevices(bare);
  prepareWindows(bare);
  return bare;
}

describe('the Cluster service account on a node', () => {
  beforeEach(() => {
    run = createClusterRun();
  });

  it('is made a local administrator and granted its user rights by the wizards (L-47, L-48)', () => {
    for (const name of ['NODE1', 'NODE2']) {
      expect(localAdministrators(run.world, node(name))).toEqual([
        `${name}\\Administrator`,
        'Domain Admins',
        'clussvc',
      ]);
      expect(missingClusterServiceRights(run.world, node(name))).toEqual([]);
    }
    expect(listUserRightHolders(run.world, node(), 'logOnAsService')).toEqual(['clussvc']);
    expect(listUserRightHolders(run.world, node(), 'backUpFiles')).toEqual(['Administrators', 'clussvc']);
    expect(listUserRightHolders(run.world, node(), 'debugPrograms')).toEqual(['Administrators']);
  });

  it('needs "Log on as a service" to start the service, but not to keep it running (F-26)', () => {
    run.do(setRight('logOnAsService', false));
    expect(reason(setRight('logOnAsService', false))).toBe('right.alreadySo');
    run.wait(minutes(5));
    expect(service()).toBe('up');
    restartService();
    expect(service()).not.toBe('up');
    expect(events('service.rightsMissing')[0]?.data).toMatchObject({ rights: 'logOnAsService' });
    expect(events('service.logonFailed')).toEqual([]);
    run.do(setRight('logOnAsService', true));
    run.do({ type: 'startClusterService', node: 'NODE2' });
    run.wait(minutes(5));
    expect(service()).toBe('up');
  });

  it('inherits rights from the Administrators group', () => {
    run.do(setRight('backUpFiles', false));
    expect(missingClusterServiceRights(run.world, node())).toEqual([]);
    run.do(setRight('backUpFiles', false, 'Administrators'));
    expect(missingClusterServiceRights(run.world, node())).toEqual(['backUpFiles']);
    restartService();
    expect(service()).not.toBe('up');
  });

  it('must remain a local administrator (L-47)', () => {
    run.do({ type: 'removeFromGroup', group: 'Administrators', account: 'CORP\\clussvc', node: 'NODE2' });
    restartService();
    expect(service()).not.toBe('up');
    expect(String(events('service.rightsMissing')[0]?.data.rights).split(',')[0]).toBe('administrator');
    run.do({ type: 'addToGroup', group: 'Administrators', account: 'clussvc', node: 'NODE2' });
    run.do({ type: 'startClusterService', node: 'NODE2' });
    run.wait(minutes(5));
    expect(service()).toBe('up');
  });

  it('needs "Act as part of the operating system" at service startup to bring a Network Name online (F-26)', () => {
    run.do(setRight('actAsSystem', false));
    run.do({ type: 'moveGroup', group: 'Cluster Group', to: 'NODE2' });
    run.wait(minutes(2));
    const name = findResourceByName(run.world, 'Cluster Name');
    if (name === undefined) throw new Error('There is no Cluster Name.');
    expect(resourceState(run.world, name.id)).toBe('Online');
    run.do({ type: 'moveGroup', group: 'Cluster Group', to: 'NODE1' });
    run.wait(minutes(2));
    restartService();
    expect(service()).toBe('up');
    run.do({ type: 'moveGroup', group: 'Cluster Group', to: 'NODE2' });
    run.wait(minutes(2));
    const failures = events('resource.failed').filter(({ data }) => data.reason === 'rightMissing');
    expect(failures.length).toBeGreaterThan(0);
    expect(run.world.entities.group[name.group]?.owner).toBe('node:NODE1');
    expect(resourceState(run.world, name.id)).toBe('Online');
    run.do(setRight('actAsSystem', true));
    restartService();
    run.do({ type: 'moveGroup', group: 'Cluster Group', to: 'NODE2' });
    run.wait(minutes(2));
    expect(run.world.entities.group[name.group]?.owner).toBe('node:NODE2');
  });

  it('regains its missing rights when the node is added again', () => {
    run.do(setRight('logOnAsService', false));
    run.do({ type: 'removeFromGroup', group: 'Administrators', account: 'clussvc', node: 'NODE2' });
    run.do({ type: 'stopClusterService', node: 'NODE2' });
    run.wait(minutes(1));
    run.do({ type: 'evictNode', node: 'NODE2' });
    run.do({ type: 'addNode', node: 'NODE2', password: 'Str0ng!pass' });
    run.wait(minutes(5));
    expect(service()).toBe('up');
    expect(missingClusterServiceRights(run.world, node())).toEqual([]);
  });
});

describe('group memberships and user rights', () => {
  beforeEach(() => {
    run = createClusterRun();
    run.do(createAda);
  });

  it('can be changed only by administrators', () => {
    switchUser('ada', 'Heart-8eat', 'NODE2');
    expect(reason(setRight('debugPrograms', true, 'ada'))).toBe('logon.notLocalAdministrator');
    const add = { type: 'addToGroup', account: 'ada' } as const;
    expect(reason({ ...add, group: 'Administrators', node: 'NODE2' })).toBe('logon.notLocalAdministrator');
    expect(reason({ ...add, group: 'Domain Admins', from: 'NODE2' })).toBe('logon.notInGroup');
    expect(reason({ type: 'deleteUser', name: 'clussvc', from: 'NODE2' })).toBe('logon.notInGroup');
    expect(reason({ ...add, group: 'Domain Admins', from: 'NODE1' })).toBeNull();
    expect(reason(setRight('debugPrograms', true, 'ada'))).toBeNull();
  });

  it('reject redundant changes, unknown names and the removal of required members', () => {
    const change = (type: 'addToGroup' | 'removeFromGroup', group: string, account: string, name?: string) =>
      reason({ type, group, account, ...(name === undefined ? {} : { node: name }) } as Command);
    expect(change('addToGroup', 'Domain Admins', 'Administrator')).toBe('account.alreadyMember');
    expect(change('removeFromGroup', 'Schema Admins', 'ada')).toBe('account.notMember');
    expect(change('removeFromGroup', 'Schema Admins', 'Administrator')).toBe('account.lastMember');
    expect(change('addToGroup', 'Schema Admins', 'nobody')).toBe('account.unknown');
    expect(change('addToGroup', 'Administrators', 'ada')).toBe('group.unknown');
    expect(change('addToGroup', 'Schema Admins', 'ada', 'NODE1')).toBe('group.unknown');
    expect(change('removeFromGroup', 'Administrators', 'NODE1\\Administrator', 'NODE1')).toBe(
      'account.builtIn',
    );
    expect(change('addToGroup', 'Administrators', 'Domain Admins', 'NODE1')).toBe('account.alreadyMember');
    expect(change('addToGroup', 'Schema Admins', 'ada')).toBeNull();
    expect(change('removeFromGroup', 'Schema Admins', 'Administrator')).toBeNull();
    expect(run.try(setRight('debugPrograms', true, 'nobody'))).toMatchObject({ reason: 'account.unknown' });
  });

  it('are removed when the account is deleted', () => {
    run.do({ type: 'addToGroup', group: 'Administrators', account: 'ada', node: 'NODE2' });
    run.do(setRight('debugPrograms', true, 'ada'));
    run.do({ type: 'delegateExchange', account: 'ada', role: 'viewOnly' });
    run.do({ type: 'deleteUser', name: 'ada' });
    run.do({ type: 'restoreUser', name: 'ada' });
    expect(localAdministrators(run.world, node())).toContain('ada');
    expect(listUserRightHolders(run.world, node(), 'debugPrograms')).toEqual(['Administrators', 'ada']);
    expect(exchangeRoleOf(run.world, 'ada')).toBe('viewOnly');
    run.do({ type: 'deleteUser', name: 'ada' });
    run.do(createAda);
    expect(reason({ type: 'restoreUser', name: 'ada' })).toBe('name.taken');
    expect(localAdministrators(run.world, node())).not.toContain('ada');
    expect(listUserRightHolders(run.world, node(), 'debugPrograms')).toEqual(['Administrators']);
    expect(exchangeRoleOf(run.world, 'ada')).toBeNull();
    expect(run.try({ type: 'deleteUser', name: 'Administrator' })).toMatchObject({
      reason: 'account.builtIn',
    });
  });
});

describe('the cluster wizards', () => {
  const create: Command = {
    type: 'createCluster',
    node: 'NODE1',
    cluster: 'MAILCLUS',
    domain: 'corp.example',
    address: '10.1.0.20',
    account: 'clussvc',
    password: 'Str0ng!pass',
    quorumDisk: 'Q',
  };

  it('require the logged-on user to be a local administrator (L-47)', () => {
    run = withoutCluster();
    run.do(createAda);
    switchUser('ada', 'Heart-8eat');
    expect(reason(create)).toBe('logon.notLocalAdministrator');
    expect(reason({ ...create, from: 'NODE2' } as Command)).toBeNull();
  });

  it('can add a node only from a computer where a user is logged on', () => {
    run = withoutCluster();
    buildCluster(run);
    run.do({ type: 'stopClusterService', node: 'NODE2' });
    run.wait(minutes(1));
    run.do({ type: 'evictNode', node: 'NODE2' });
    run.do({ type: 'logOff', node: 'NODE2' });
    const add: Command = { type: 'addNode', node: 'NODE2', password: 'Str0ng!pass' };
    expect(reason(add)).toBe('logon.nobody');
    expect(reason({ ...add, from: 'NODE1' })).toBeNull();
  });
});

describe('permissions in the Exchange organization (E-35, E-39b)', () => {
  const forest: Command = { type: 'prepareForest', node: 'NODE1' };

  it('are first granted by ForestPrep, which requires Schema Admins and Enterprise Admins membership', () => {
    run = withoutCluster(false);
    run.do(createAda);
    run.do({ type: 'addToGroup', group: 'Domain Admins', account: 'ada' });
    switchUser('ada', 'Heart-8eat');
    expect(run.try(forest)).toMatchObject({ reason: 'logon.notInGroup', params: { group: 'Schema Admins' } });
    run.do({ type: 'addToGroup', group: 'Schema Admins', account: 'ada' });
    expect(run.try(forest)).toMatchObject({ params: { group: 'Enterprise Admins' } });
    run.do({ type: 'addToGroup', group: 'Enterprise Admins', account: 'ada' });
    expect(reason({ ...forest, administrator: 'nobody' })).toBe('account.unknown');
    expect(exchangeDelegations(run.world)).toEqual([]);
    run.do(forest);
    run.wait(minutes(15));
    expect(exchangeDelegations(run.world)).toEqual([{ account: 'ada', role: 'fullAdministrator' }]);
    expect(exchangeRoleOf(run.world, 'Administrator')).toBeNull();
    switchUser('Administrator', 'Passw0rd!');
    run.do({ type: 'prepareDomain', node: 'NODE1' });
    run.wait(minutes(15));
    run.do({ ...forest, administrator: 'Administrator' });
    run.wait(minutes(15));
    expect(exchangeRoleOf(run.world, 'Administrator')).toBeNull();
  });

  it('can be granted to a specified group during ForestPrep', () => {
    run = withoutCluster(false);
    run.do({ ...forest, administrator: 'CORP\\Domain Admins' });
    run.wait(minutes(15));
    expect(exchangeDelegations(run.world)).toEqual([{ account: 'Domain Admins', role: 'fullAdministrator' }]);
    expect(exchangeRoleOf(run.world, 'Administrator')).toBe('fullAdministrator');
    expect(exchangeRoleOf(run.world, 'clussvc')).toBeNull();
  });

  it('can be changed only by a Full Administrator, and the last one cannot be removed', () => {
    run = createClusterRun();
    run.do(createAda);
    const delegate = (
      role: 'fullAdministrator' | 'viewOnly' | 'none',
      account = 'ada',
      from?: string,
    ): Command => ({
      type: 'delegateExchange',
      account,
      role,
      ...(from === undefined ? {} : { from }),
    });
    expect(reason(delegate('none', 'Administrator'))).toBe('exchange.lastFullAdministrator');
    expect(reason(delegate('viewOnly', 'nobody'))).toBe('account.unknown');
    run.do(delegate('viewOnly'));
    expect(reason(delegate('viewOnly'))).toBe('exchange.alreadyDelegated');
    switchUser('ada', 'Heart-8eat', 'NODE2');
    expect(reason(delegate('none', 'Administrator', 'NODE2'))).toBe('exchange.notFullAdministrator');
    run.do(delegate('fullAdministrator'));
    run.do(delegate('none', 'Administrator', 'NODE2'));
    expect(exchangeRoleOf(run.world, 'Administrator')).toBeNull();
    expect(reason({ type: 'deleteUser', name: 'ada' })).toBe('exchange.lastFullAdministrator');
  });

  it('are required by Exchange Setup in addition to local administrator rights', () => {
    run = withoutCluster();
    buildCluster(run);
    run.do(createAda);
    switchUser('ada', 'Heart-8eat', 'NODE2');
    const setup: Command = {
      type: 'installExchange',
      node: 'NODE2',
      components: ['messaging', 'systemManagement'],
      path: 'C:\\Program Files\\Exchsrvr',
    };
    expect(reason(setup)).toBe('logon.notLocalAdministrator');
    run.do({ type: 'addToGroup', group: 'Administrators', account: 'ada', node: 'NODE2', from: 'NODE1' });
    expect(reason(setup)).toBe('exchange.notFullAdministrator');
    run.do({ type: 'delegateExchange', account: 'ada', role: 'administrator' });
    expect(reason(setup)).toBe('exchange.notFullAdministrator');
    run.do({ type: 'delegateExchange', account: 'ada', role: 'fullAdministrator' });
    expect(reason(setup)).toBe('exchange.noMsdtc');
  });

  it("are checked when a System Attendant is created, on the originating computer or else the group's owner", () => {
    run = createClusterRun();
    run.do(createAda);
    run.do({ type: 'createGroup', group: 'EVS2', description: '', preferredOwners: [] });
    const owner = run.world.entities.node[findGroupByName(run.world, 'EVS2')?.owner ?? 'node:']?.name ?? '';
    const other = owner === 'NODE1' ? 'NODE2' : 'NODE1';
    const attendant: Command = {
      type: 'createResource',
      resource: 'SA (EVS2)',
      resourceType: 'Microsoft Exchange System Attendant',
      group: 'EVS2',
      description: '',
      separateMonitor: false,
      possibleOwners: [],
      dependsOn: [],
      parameters: {},
    };
    expect(reason(attendant)).toBe('resource.dependencyMissing');
    switchUser('ada', 'Heart-8eat', owner);
    expect(reason(attendant)).toBe('exchange.notFullAdministrator');
    expect(reason({ ...attendant, from: other })).toBe('resource.dependencyMissing');
    const { group: _group, type: _type, ...application } = attendant as CommandOf<'createResource'>;
    const wizard = { type: 'configureApplication', group: 'EVS1', virtualServer: null, application } as const;
    expect(reason({ ...wizard, from: owner })).toBe('exchange.notFullAdministrator');
    expect(reason({ ...wizard, from: other })).toBe('resource.dependencyMissing');
  });
});
