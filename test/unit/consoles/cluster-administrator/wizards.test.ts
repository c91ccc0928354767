import { describe, expect, it } from 'vitest';
import type { ReasonCode, ReasonParams, World } from '#domain';
import {
  analyzeConfiguration,
  canCreateResourceOfType,
  hasAnalysisErrors,
  resolveQuorumChoice,
} from '#domain/selectors';
import { minutes } from '#kernel';
import {
  addTypedComputer,
  initialAddNodesFields,
  validateAddNodesPage,
  validateTypedComputer,
} from '../../../../src/consoles/cluster-administrator/model/add-nodes.ts';
import {
  countLeafAnalysisTasks,
  getWorstStatus,
  revealAnalysisTasks,
} from '../../../../src/consoles/cluster-administrator/model/analysis-tasks.ts';
import {
  findLatestJobId,
  getJobProgress,
} from '../../../../src/consoles/cluster-administrator/model/job-progress.ts';
import {
  buildCreateClusterCommand,
  type NewClusterFields,
  type NewClusterPageId,
  newClusterWizardSpec,
} from '../../../../src/consoles/cluster-administrator/model/new-cluster.ts';
import {
  buildCreateGroupCommand,
  initialGroupWizardState,
  newGroupWizardSpec,
} from '../../../../src/consoles/cluster-administrator/model/new-group.ts';
import {
  buildCreateResourceCommand,
  getParameterValue,
  initialResourceWizardState,
  listDependencyOptions,
  listNewResourcePageIds,
  listPageParameters,
  type NewResourceFields,
  type NewResourcePageId,
  newResourceWizardSpec,
  withDerivedResourceFields,
} from '../../../../src/consoles/cluster-administrator/model/new-resource.ts';
import { validateWizardPage } from '../../../../src/consoles/shared/wizard-machine.ts';
import { createBareClusterRun, createCommandQuery, createPreClusterRun } from './cluster-fixtures.ts';

const ready = createPreClusterRun();
const cluster = createBareClusterRun();

const filled: NewClusterFields = {
  domain: 'corp.example',
  cluster: 'MAILCLUS',
  node: 'NODE1',
  address: '10.1.0.20',
  account: 'clussvc',
  password: 'Str0ng!pass',
  quorumDisk: '',
  minimum: false,
};

describe('New Server Cluster (U-21)', () => {
  const rejectionOn = (
    page: NewClusterPageId,
    fields: Partial<NewClusterFields>,
    world: World = ready.world,
  ) =>
    validateWizardPage(
      newClusterWizardSpec,
      { page, fields: { ...filled, ...fields } },
      'proposed',
      createCommandQuery(world),
    )?.reason ?? null;

  it('accepts every page with valid input', () => {
    for (const page of ['name', 'computer', 'analyzing', 'address', 'account', 'proposed'] as const) {
      expect(rejectionOn(page, {})).toBeNull();
    }
  });

  it('ignores errors that belong to a later page', () => {
    const blank = { address: '', account: '', password: '' };
    expect(rejectionOn('name', blank)).toBeNull();
    expect(rejectionOn('analyzing', blank)).toBeNull();
    expect(rejectionOn('address', blank)).toBe('address.invalid');
    expect(rejectionOn('address', { account: '', password: '' })).toBeNull();
  });

  it('reports each error on the page where it can be corrected', () => {
    expect(rejectionOn('name', { cluster: '' })).toBe('name.empty');
    expect(rejectionOn('name', { cluster: 'NODE2' })).toBe('cluster.nameTaken');
    expect(rejectionOn('computer', { node: 'NODE9' })).toBe('node.unknown');
    expect(rejectionOn('address', { address: '10.9.0.1' })).toBe('address.wrongSubnet');
    expect(rejectionOn('account', { password: 'wrong' })).toBe('account.wrongPassword');
    expect(rejectionOn('computer', {}, cluster.world)).toBe('cluster.exists');
  });

  it('builds a command that creates the cluster and reports its progress', () => {
    const run = createPreClusterRun();
    run.do(buildCreateClusterCommand(filled));
    const id = findLatestJobId(run.world, 'createCluster', 'NODE1');
    const started = getJobProgress(run.world, id);
    expect(started?.state).toBe('running');
    expect(started?.steps.map((step) => step.status)).toEqual([
      'running',
      'waiting',
      'waiting',
      'waiting',
      'waiting',
    ]);
    run.wait(minutes(5));
    const ended = getJobProgress(run.world, id);
    expect(ended).toMatchObject({ state: 'done', share: 1 });
    expect(ended?.steps.every((step) => step.status === 'ok')).toBe(true);
    expect(run.world.cluster?.name).toBe('MAILCLUS');
  });
});

describe('Quorum... and Advanced... (Q-1, Q-3, Q-7, C-1)', () => {
  /** Creates a cluster with these options and returns the names of its groups and quorum resource. */
  const createClusterWith = (fields: Partial<NewClusterFields>) => {
    const run = createPreClusterRun();
    run.do(buildCreateClusterCommand({ ...filled, ...fields }));
    run.wait(minutes(5));
    const { cluster: built, entities } = run.world;
    const quorum = built?.quorumResource ? entities.resource[built.quorumResource] : undefined;
    return {
      groups: Object.values(entities.group).map(({ name }) => name),
      quorum: quorum?.name,
    };
  };
  const allGroups = ['Cluster Group', 'Disk Group 1'];

  it('uses the selected quorum disk or quorum type', () => {
    expect(createClusterWith({})).toEqual({ quorum: 'Disk Q:', groups: allGroups });
    expect(createClusterWith({ quorumDisk: 'S' })).toEqual({ quorum: 'Disk S:', groups: allGroups });
    expect(createClusterWith({ quorumDisk: 'Local Quorum' }).quorum).toBe('Local Quorum');
    expect(createClusterWith({ quorumDisk: 'Majority Node Set' }).quorum).toBe('Majority Node Set');
  });

  it('ignores storage in a minimum configuration, except for a selected quorum disk', () => {
    expect(createClusterWith({ minimum: true })).toEqual({
      quorum: 'Local Quorum',
      groups: ['Cluster Group'],
    });
    expect(createClusterWith({ minimum: true, quorumDisk: 'Q' })).toEqual({
      quorum: 'Disk Q:',
      groups: ['Cluster Group'],
    });
    const storage = (fields: Partial<NewClusterFields>) =>
      analyzeConfiguration(ready.world, { kind: 'create', nodes: ['NODE1'], ...filled, ...fields })
        .find(({ code }) => code === 'storage')
        ?.children.map(({ code }) => code);
    expect(storage({ minimum: true })).toEqual(['storage.notChecked']);
    expect(storage({ minimum: true, quorumDisk: 'Q' })).toContain('quorum.found');
    expect(storage({})).toContain('quorum.found');
  });

  it('previews the quorum resource', () => {
    const proposed = (fields: Partial<NewClusterFields>, world: World = ready.world) =>
      resolveQuorumChoice(world, { nodes: ['NODE1'], ...filled, ...fields });
    expect(proposed({})).toBe('Q');
    expect(proposed({ minimum: true })).toBe('Local Quorum');
    expect(proposed({ quorumDisk: 'Majority Node Set' })).toBe('Majority Node Set');
    const run = createPreClusterRun();
    run.do({ type: 'disconnectCable', port: 'NODE1/hba1' });
    expect(proposed({}, run.world)).toBe('Local Quorum');
  });
});

describe('Analyzing Configuration', () => {
  const tasks = analyzeConfiguration(ready.world, { kind: 'create', nodes: ['NODE1'], ...filled });

  it('reveals findings one at a time', () => {
    const total = countLeafAnalysisTasks(tasks);
    const statuses = (done: number) => revealAnalysisTasks(tasks, done).map((task) => task.status);
    expect(total).toBeGreaterThan(8);
    expect(statuses(0)[0]).toBe('running');
    expect(
      statuses(0)
        .slice(1)
        .every((status) => status === 'waiting'),
    ).toBe(true);
    expect(statuses(total)).toEqual(tasks.map((task) => task.status));
  });

  it('warns that a second server is accessing the shared disks (L-41)', () => {
    expect(getWorstStatus(tasks)).toBe('warning');
    expect(hasAnalysisErrors(tasks)).toBe(false);
  });
});

describe('Add Nodes (U-22)', () => {
  const run = createPreClusterRun();
  run.do(buildCreateClusterCommand(filled));
  run.wait(minutes(5));
  const query = createCommandQuery(run.world);

  it('adds a computer to the list only if it can join the cluster', () => {
    expect(validateTypedComputer(initialAddNodesFields, query)?.reason).toBe('name.empty');
    expect(validateTypedComputer({ ...initialAddNodesFields, typed: 'NODE1' }, query)?.reason).toBe(
      'node.alreadyMember',
    );
    expect(validateTypedComputer({ ...initialAddNodesFields, typed: 'NODE9' }, query)?.reason).toBe(
      'node.unknown',
    );
    expect(validateTypedComputer({ ...initialAddNodesFields, typed: 'node2' }, query)).toBeNull();
  });

  it('requires the password only on the account page', () => {
    const fields = addTypedComputer({ ...initialAddNodesFields, typed: 'node2' });
    expect(fields.nodes).toEqual(['NODE2']);
    expect(validateAddNodesPage('computers', initialAddNodesFields, query)?.reason).toBe('name.notInList');
    expect(validateAddNodesPage('analyzing', fields, query)).toBeNull();
    expect(validateAddNodesPage('account', fields, query)?.reason).toBe('password.missing');
    expect(validateAddNodesPage('account', { ...fields, password: 'Str0ng!pass' }, query)).toBeNull();
  });
});

describe('New Group (U-23)', () => {
  it('rejects a duplicate name on the first page', () => {
    const state = {
      page: 'group' as const,
      fields: { ...initialGroupWizardState.fields, group: 'Cluster Group' },
    };
    expect(
      validateWizardPage(newGroupWizardSpec, state, 'owners', createCommandQuery(cluster.world))?.reason,
    ).toBe('name.taken');
    const fine = { ...state, fields: { ...state.fields, group: ' EVS1 ' } };
    expect(
      validateWizardPage(newGroupWizardSpec, fine, 'owners', createCommandQuery(cluster.world)),
    ).toBeNull();
    expect(buildCreateGroupCommand(fine.fields).group).toBe('EVS1');
  });
});

describe('New Resource (U-24, U-26)', () => {
  const { world } = cluster;
  const start = initialResourceWizardState(world, 'Disk Group 1').fields;
  const withAddress = (address: string) => ({ parameters: { ...start.parameters, address } });
  const rejectionOn = (page: NewResourcePageId, fields: Partial<NewResourceFields>) => {
    const all = { ...start, resource: 'New', ...fields };
    const last = listNewResourcePageIds(all).at(-1) ?? 'dependencies';
    return (
      validateWizardPage(newResourceWizardSpec, { page, fields: all }, last, createCommandQuery(world))
        ?.reason ?? null
    );
  };

  it('shows the pages for the selected resource type', () => {
    const pages = (resourceType: NewResourceFields['resourceType']) =>
      listNewResourcePageIds({ ...start, resourceType });
    expect(pages('Distributed Transaction Coordinator')).toEqual(['resource', 'owners', 'dependencies']);
    expect(pages('Majority Node Set')).toEqual(['resource', 'owners', 'dependencies']);
    for (const type of [
      'IP Address',
      'Network Name',
      'Physical Disk',
      'File Share',
      'Print Spooler',
      'Generic Script',
    ] as const)
      expect(pages(type).slice(3), type).toEqual(['parameters']);
    for (const type of ['Generic Application', 'Generic Service'] as const)
      expect(pages(type).slice(3), type).toEqual(['parameters', 'registryReplication']);
    expect(pages('Microsoft Exchange System Attendant').slice(3)).toEqual([
      'adminGroup',
      'routingGroup',
      'dataDirectory',
      'summary',
    ]);
  });

  it("defaults to the selected group, all nodes as possible owners (R-52) and the client network's mask", () => {
    expect(start).toMatchObject({
      group: 'Disk Group 1',
      possibleOwners: ['NODE1', 'NODE2'],
      parameters: { network: 'Public', mask: '255.255.0.0' },
    });
  });

  it('defaults to a resource type that allows another instance (R-57)', () => {
    const run = createBareClusterRun();
    const single = 'Distributed Transaction Coordinator';
    expect(canCreateResourceOfType(run.world, single)).toBe(true);
    const parts = { ...start, group: 'Cluster Group', resource: 'MSDTC', resourceType: single } as const;
    run.do({ ...buildCreateResourceCommand(parts), incomplete: true });
    expect(canCreateResourceOfType(run.world, single)).toBe(false);
    expect(canCreateResourceOfType(run.world, 'Microsoft Exchange Message Transfer Agent')).toBe(false);
    const opened = initialResourceWizardState(run.world, 'Cluster Group');
    expect(opened.fields.resourceType).toBe('DHCP Service');
    const named = { ...opened, fields: { ...opened.fields, resource: 'New' } };
    expect(
      validateWizardPage(newResourceWizardSpec, named, 'dependencies', createCommandQuery(run.world)),
    ).toBeNull();
  });

  it('validates dependencies and parameters on their respective pages', () => {
    const name = { resourceType: 'Network Name' } as const;
    expect(rejectionOn('resource', name)).toBeNull();
    expect(rejectionOn('dependencies', name)).toBe('resource.dependencyMissing');
    const ip = { resourceType: 'IP Address' } as const;
    expect(rejectionOn('dependencies', ip)).toBeNull();
    expect(rejectionOn('parameters', { ...ip, ...withAddress('10.9.0.1') })).toBe('address.wrongSubnet');
    expect(rejectionOn('parameters', { ...ip, ...withAddress('10.1.0.21') })).toBeNull();
    expect(rejectionOn('resource', { ...ip, resource: 'Cluster Name' })).toBe('name.taken');
  });

  it("distinguishes a Network Name resource's name from its network name", () => {
    const name = { resourceType: 'Network Name' } as const;
    expect(rejectionOn('resource', { ...name, resource: 'Cluster Name' })).toBe('name.taken');
    expect(rejectionOn('resource', { ...name, resource: 'A"' })).toBe('name.invalidCharacters');
    expect(rejectionOn('resource', { ...name, resource: 'x'.repeat(256) })).toBe('name.tooLong');
    const typed = { ...start, ...name, resource: 'New' };
    const pageOf = (reason: ReasonCode, params: ReasonParams) =>
      newResourceWizardSpec.findErrorPage(reason, typed, params);
    expect(pageOf('name.taken', { name: 'MAILCLUS' })).toBe('parameters');
    expect(pageOf('name.tooLong', { longest: 15 })).toBe('parameters');
    expect(pageOf('name.taken', { name: 'New' })).toBe('resource');
  });

  it.each<readonly [string, NewResourcePageId, Partial<NewResourceFields>, string | null]>([
    ['no input', 'parameters', { parameters: {} }, 'parameter.missing'],
    ['no path', 'parameters', { parameters: { shareName: 'Public' } }, 'parameter.missing'],
    [
      'a relative path',
      'parameters',
      { parameters: { shareName: 'Public', sharePath: 'Public' } },
      'parameter.noPath',
    ],
    [
      'a slash',
      'parameters',
      { parameters: { shareName: 'A/B', sharePath: 'C:\\A' } },
      'name.invalidCharacters',
    ],
    [
      '81 characters',
      'parameters',
      { parameters: { shareName: 'x'.repeat(81), sharePath: 'C:\\A' } },
      'name.tooLong',
    ],
    ['valid input', 'parameters', { parameters: { shareName: 'Public', sharePath: 'C:\\A' } }, null],
  ])('validates the file share page: %s', (_, page, fields, reason) => {
    const share = { resourceType: 'File Share', ...fields } as const;
    expect(rejectionOn('dependencies', share)).toBeNull();
    expect(rejectionOn(page, share)).toBe(reason);
  });

  it('includes registry checkpoints only for generic resource types (R-59)', () => {
    const app = {
      resourceType: 'Generic Application',
      parameters: { commandLine: 'app.exe', currentDirectory: 'C:\\App' },
      checkpoints: ['Software\\Gone'],
    } as const;
    expect(rejectionOn('dependencies', app)).toBeNull();
    expect(rejectionOn('registryReplication', app)).toBe('registry.keyUnknown');
    expect(buildCreateResourceCommand({ ...start, ...app }).checkpoints).toEqual(['Software\\Gone']);
    expect(buildCreateResourceCommand({ ...start, ...app, resourceType: 'File Share' })).not.toHaveProperty(
      'checkpoints',
    );
  });

  it('clears dependencies when the group changes and suggests a data directory on the selected disk', () => {
    expect(listDependencyOptions(world, 'Disk Group 1')).toEqual(['Disk S:']);
    const withDisk = { ...start, ...withDerivedResourceFields(world, start, { dependsOn: ['Disk S:'] }) };
    expect(withDisk.parameters.dataDirectory).toBe('S:\\Exchsrvr');
    expect(withDerivedResourceFields(world, withDisk, { group: 'Cluster Group' })).toMatchObject({
      dependsOn: [],
    });
    const own = { ...withDisk, parameters: { dataDirectory: 'S:\\Mail' } };
    expect(withDerivedResourceFields(world, own, { dependsOn: [] }).parameters).toEqual(own.parameters);
  });

  it('keeps a space at the end of a parameter while it is typed, and trims it in the command', () => {
    const fields = {
      ...start,
      resourceType: 'Generic Script',
      parameters: { scriptFilePath: 'C:\\My ' },
    } as const;
    const shown = listPageParameters('parameters', fields.resourceType).map((one) =>
      getParameterValue(one, fields.parameters),
    );
    expect(shown).toEqual(['C:\\My ']);
    expect(buildCreateResourceCommand(fields).parameters).toEqual({ scriptFilePath: 'C:\\My' });
  });

  it('sends only the parameters for the selected resource type', () => {
    const fields = {
      ...start,
      resource: 'IP',
      resourceType: 'IP Address',
      ...withAddress('10.1.0.21'),
    } as const;
    expect(buildCreateResourceCommand(fields).parameters).toEqual({
      address: '10.1.0.21',
      mask: '255.255.0.0',
      network: 'Public',
      enableNetbios: true,
    });
    const run = createBareClusterRun();
    run.do(buildCreateResourceCommand(fields));
    expect(Object.values(run.world.entities.resource).some((row) => row.name === 'IP')).toBe(true);
  });
});
