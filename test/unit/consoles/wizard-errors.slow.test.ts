import { beforeAll, expect, it } from 'vitest';
import {
  type Command,
  type Reason,
  type ResourceParameterFields,
  type ResourceTypeName,
  validateCommand,
} from '#domain';
import { defaultPortRule } from '#domain/selectors';
import { initI18n, loadTranslations } from '#i18n';
import { minutes, ms, seconds } from '#kernel';
import type { Session } from '#session';
import {
  initialAddNodesFields,
  validateAddNodesPage,
  validateTypedComputer,
} from '../../../src/consoles/cluster-administrator/model/add-nodes.ts';
import {
  initialApplicationWizardState,
  patchSelectedGroupDraft,
  withMatchingNetwork,
} from '../../../src/consoles/cluster-administrator/model/application.ts';
import { applicationWizardSpec } from '../../../src/consoles/cluster-administrator/model/application-spec.ts';
import {
  initialClusterWizardState,
  newClusterWizardSpec,
} from '../../../src/consoles/cluster-administrator/model/new-cluster.ts';
import {
  initialGroupWizardState,
  newGroupWizardSpec,
} from '../../../src/consoles/cluster-administrator/model/new-group.ts';
import {
  initialResourceWizardState,
  type NewResourceFields,
  newResourceWizardSpec,
} from '../../../src/consoles/cluster-administrator/model/new-resource.ts';
import {
  initialPartitionWizardState,
  partitionWizardSpec,
} from '../../../src/consoles/disk-management/partition-wizard-model.ts';
import {
  buildExchangeSetupCommand,
  defaultExchangeSetupForm,
} from '../../../src/consoles/exchange-setup/setup-form.ts';
import { createSetupWizardSpec } from '../../../src/consoles/exchange-setup/setup-wizard-model.ts';
import { initialNlbWizardState, nlbClusterWizardSpec } from '../../../src/consoles/nlb-manager/nlb-form.ts';
import { translateReason } from '../../../src/consoles/shared/reason-text.ts';
import { validateWizardPage, type WizardSpec } from '../../../src/consoles/shared/wizard-machine.ts';
import {
  initialUserWizardState,
  newUserWizardSpec,
} from '../../../src/consoles/users-and-computers/user-wizard-model.ts';
import {
  createWindowsSetupSpec,
  initialWindowsSetupState,
} from '../../../src/consoles/windows-setup/setup-form.ts';
import { buildCluster, powerOnDevices, prepareWindows, wiringCommands } from '../../support/build-cluster.ts';
import { EngineHarness } from '../../support/engine-harness.ts';
import {
  degradedClusterSession,
  frontEndSession,
  sessionBeforeCommand,
  sessionBeforeDomainJoin,
  windowsSetupSession,
} from '../../support/screens/session-fixtures.ts';
import {
  oneExchangeLeft,
  sessionBeforeExchangeSetup,
  sessionWithoutDataDisk,
  submitInOrder,
} from '../../support/screens/wizard-sessions.ts';
import { twoNodeRoom } from '../../support/worlds.ts';

// These tests check which page shows which message. The browser tests check that each wizard displays one.

const EMPTY = 'Enter a name.';
const TAKEN = 'This name is already in use.';
const INVALID = 'The name contains invalid characters.';
const TOO_LONG = 'The name is too long.';
const ADDRESS_TAKEN = 'The IP address is already in use.';
const WRONG_SUBNET = "is not on any of the cluster's public networks";
const WRONG_PASSWORD = 'The password is incorrect.';
const ONLY_ONE = 'The cluster can have only one resource of this type.';
const AUTOMATIC = 'The System Attendant creates resources of this type automatically.';
const NO_DISK = 'This resource must depend on a resource of the type Physical Disk.';
const ATTENDANT = 'Microsoft Exchange System Attendant';

const BAD_NAMES = [
  ['', EMPTY],
  [' ', EMPTY],
  ['A"', INVALID],
  ['x'.repeat(256), TOO_LONG],
] as const;
const BAD_NETBIOS_NAMES = [
  ['', EMPTY],
  ['A NAME', INVALID],
  ['MORE-THAN-FIFTEEN', TOO_LONG],
] as const;

beforeAll(async () => {
  await initI18n('en');
  await loadTranslations();
});

const sessionBefore = (type: Command['type']) => sessionBeforeCommand((command) => command.type === type);
const createQuery = (run: Session | EngineHarness) => (command: Command) =>
  validateCommand(run instanceof EngineHarness ? run.world : run.frame().world, command);
const toMessage = (reason: Reason | null) => (reason === null ? '' : translateReason(reason));

/** Returns a function that asserts that changed input stops the wizard on a page, and no earlier. */
function openWizard<Fields, Page extends string>(
  run: Session | EngineHarness,
  spec: WizardSpec<Fields, Page>,
  initial: NoInfer<Fields>,
  lastInputPage?: NoInfer<Page>,
) {
  return (errorPage: Page, change: Partial<Fields>, message: string) => {
    const fields = { ...initial, ...change };
    const pages = spec.getPages(fields);
    const validate = (page: Page) =>
      validateWizardPage(spec, { page, fields }, lastInputPage ?? pages.at(-1) ?? page, createQuery(run));
    expect.soft(toMessage(validate(errorPage))).toContain(message);
    expect.soft(pages.find(validate), message).toBe(errorPage);
  };
}

it('New Server Cluster', () => {
  const open = (session: Session) => {
    const { fields } = initialClusterWizardState(session.frame().world, 'NODE1');
    return openWizard(session, newClusterWizardSpec, { ...fields, cluster: 'NEWCLUS' }, 'proposed');
  };
  const expectError = open(sessionBefore('createCluster'));
  for (const [cluster, message] of BAD_NETBIOS_NAMES) expectError('name', { cluster }, message);
  expectError('address', { address: '10.9.0.30' }, WRONG_SUBNET);
  expectError('account', { address: '10.1.0.30', account: 'svc-cluster', password: 'wrong' }, WRONG_PASSWORD);
  const expectDegraded = open(degradedClusterSession());
  expectDegraded('computer', { node: 'NODE1' }, 'The computer already belongs to a cluster.');
  expectDegraded('computer', { node: 'NODE4' }, 'Windows is not running on NODE4.');
});

it('Add Nodes', () => {
  const query = createQuery(degradedClusterSession());
  const validate = (typed: string) =>
    toMessage(validateTypedComputer({ ...initialAddNodesFields, typed }, query));
  expect(validate('NODE3')).toContain('The computer is already a cluster node.');
  expect(validate('NODE4')).toContain('Windows is not running on NODE4.');
  expect(validate('NODE9')).toContain('No computer named NODE9 was found.');
  const fields = { typed: '', nodes: ['NODE2'], password: 'wrong' };
  const reason = validateAddNodesPage('account', fields, createQuery(sessionBefore('addNode')));
  expect(toMessage(reason)).toContain(WRONG_PASSWORD);
});

it('New Group', () => {
  const expectError = openWizard(
    sessionBefore('createGroup'),
    newGroupWizardSpec,
    initialGroupWizardState.fields,
  );
  for (const [group, message] of BAD_NAMES) expectError('group', { group }, message);
});

it('New Resource (G-10)', () => {
  const session = sessionWithoutDataDisk();
  const { fields } = initialResourceWizardState(session.frame().world, 'EVS1');
  const expectError = openWizard(session, newResourceWizardSpec, { ...fields, resource: 'New' });
  for (const [resource, message] of BAD_NAMES)
    expectError('resource', { resource, resourceType: 'Network Name' }, message);
  expectError('resource', { resourceType: 'Microsoft Exchange Information Store' }, AUTOMATIC);
  expectError('resource', { resourceType: 'Distributed Transaction Coordinator' }, ONLY_ONE);
  for (const resourceType of ['Print Spooler', ATTENDANT] as const)
    expectError('dependencies', { resourceType, dependsOn: ['EVS1 Network Name'] }, NO_DISK);

  const expectRejected = (
    resourceType: ResourceTypeName,
    values: ResourceParameterFields,
    message: string,
  ) => {
    const parameters = { ...fields.parameters, ...values };
    expectError('parameters', { resourceType, parameters, dependsOn: ['EVS1 IP Address'] }, message);
  };
  expectRejected('IP Address', { address: '10.1.0.30' }, ADDRESS_TAKEN);
  expectRejected('IP Address', { address: '10.9.0.40' }, WRONG_SUBNET);
  for (const [networkName, message] of BAD_NETBIOS_NAMES)
    expectRejected('Network Name', { networkName }, message);
  expectRejected('Network Name', { networkName: 'NODE1' }, TAKEN);
  expectRejected('File Share', { shareName: 'Public' }, 'Specify the path.');
  const sharePath = 'C:\\Public';
  expectRejected('File Share', { sharePath }, 'Specify the share name.');
  expectRejected('File Share', { sharePath, shareName: 'A:B' }, INVALID);
  expectRejected('File Share', { sharePath, shareName: 'x'.repeat(81) }, TOO_LONG);
});

it('Cluster Application', () => {
  const session = sessionBefore('createGroup');
  const { world } = session.frame();
  const { fields } = initialApplicationWizardState(world, '');
  const named = (name: string) => patchSelectedGroupDraft(fields, { name });
  const expectError = openWizard(session, applicationWizardSpec, {
    ...fields,
    ...named('POST'),
    ...withMatchingNetwork(world, { address: '10.1.0.31' }),
    networkName: 'POST',
  });
  for (const [name, message] of BAD_NAMES) expectError('groupName', named(name), message);
  expectError('groupName', named('Cluster Group'), TAKEN);
  for (const [networkName, message] of BAD_NETBIOS_NAMES) expectError('access', { networkName }, message);
  expectError('access', { networkName: 'mailclus' }, TAKEN);
  expectError('access', { address: '' }, 'The IP address is not valid');
  expectError('access', { address: '10.1.0.30' }, ADDRESS_TAKEN);
  expectError('access', { address: '10.9.0.31' }, WRONG_SUBNET);
  expectError('advanced', { name: { ...fields.name, resource: 'Cluster Name' } }, TAKEN);
  expectError('advanced', { ip: { ...fields.ip, resource: ' ' } }, EMPTY);

  const resource = (change: Partial<NewResourceFields>): { application: NewResourceFields } => ({
    application: { ...fields.application, resource: 'SA', resourceType: ATTENDANT, ...change },
  });
  expectError(
    'type',
    resource({ resource: '', resourceType: 'Distributed Transaction Coordinator' }),
    ONLY_ONE,
  );
  expectError(
    'type',
    resource({ resource: '', resourceType: 'Microsoft Exchange Routing Service' }),
    AUTOMATIC,
  );
  expectError('resourceName', resource({ resource: '' }), EMPTY);
  expectError('resourceName', resource({ resource: 'POST Network Name' }), TAKEN);
  expectError(
    'dependencies',
    resource({}),
    'This resource must depend on a resource of the type Network Name.',
  );
  expectError('dependencies', resource({ dependsOn: ['POST Network Name'] }), NO_DISK);
  for (const [dataDirectory, message] of [
    ['C:\\Exchsrvr', 'must be on a disk in this group'],
    ['Exchsrvr', 'Enter a full path for the data directory'],
  ] as const) {
    const parameters = { ...fields.application.parameters, dataDirectory };
    const attendant = resource({ dependsOn: ['Cluster Name', 'Disk Q:'], parameters });
    expectError(
      'dataDirectory',
      { server: 'existing', existingServer: 'Cluster Group', ...attendant },
      message,
    );
  }
});

it('New NLB Cluster (B-14)', () => {
  const session = frontEndSession();
  const expectError = openWizard(session, nlbClusterWizardSpec, {
    ...initialNlbWizardState(session.frame().world, 'parameters').fields,
    address: '10.1.0.50',
    mask: '255.255.0.0',
    name: 'mail.corp.example',
  });
  expectError('parameters', { name: 'mail' }, 'is not a fully qualified domain name');
  expectError('parameters', { address: '10.1.0.51' }, ADDRESS_TAKEN);
  expectError('parameters', { mask: '255.0.255.0' }, 'The subnet mask is not valid.');
  expectError(
    'rules',
    { rules: [{ ...defaultPortRule, from: 90, to: 80 }] },
    'The end port cannot be lower than the start port',
  );
  expectError('connect', { node: 'NODE1', adapter: 'nic1' }, 'is a server cluster node');
  expectError(
    'connect',
    { node: 'WEB1', adapter: 'nic1', address: '10.9.0.50' },
    'is not on the same subnet as the cluster IP address 10.9.0.50',
  );
});

it('Windows Setup', () => {
  const session = windowsSetupSession();
  const { fields } = initialWindowsSetupState(session.frame().world, 'NODE1');
  const expectError = openWizard(session, createWindowsSetupSpec('NODE1'), fields, 'network');
  expectError('identity', { name: 'A NAME' }, INVALID);
  expectError('identity', { name: 'node2' }, TAKEN);
  expectError('network', { workgroup: 'A GROUP' }, INVALID);
});

it('New Partition (L-14)', () => {
  // Drives Q and S exist, and the wizard partitions a third disk.
  const room = twoNodeRoom();
  const setup = { ...room, disks: [...room.disks, { array: 'ARRAY1', number: 3, sizeMb: 1024 }] };
  const run = new EngineHarness(setup);
  for (const command of wiringCommands) run.do(command);
  powerOnDevices(run);
  prepareWindows(run);
  run.do({ type: 'initialiseDisk', node: 'NODE1', disk: 3 });
  const { fields } = initialPartitionWizardState('NODE1', 3, 'T', 'Logs');
  const expectError = openWizard(run, partitionWizardSpec, fields);
  expectError('letter', { letter: 'S' }, 'This drive letter is already in use.');
  expectError('letter', { mountPath: 'S:' }, 'Specify a folder in the root of a volume');
  expectError(
    'letter',
    { mountPath: 'C:\\Logs' },
    'Folders on drive C: are available only to the local server',
  );
  expectError('format', { fileSystem: 'FAT32', label: 'A*' }, INVALID);
  expectError('format', { fileSystem: 'FAT32', label: 'x'.repeat(12) }, TOO_LONG);
  const cluster = new EngineHarness(setup);
  for (const command of wiringCommands) cluster.do(command);
  for (const build of [powerOnDevices, prepareWindows, buildCluster]) build(cluster);
  cluster.do({ type: 'initialiseDisk', node: 'NODE1', disk: 3 });
  openWizard(cluster, partitionWizardSpec, fields)(
    'letter',
    { mountPath: 'Q:\\Logs' },
    'cannot host mount points',
  );

  run.do({ type: 'formatVolume', node: 'NODE1', disk: 1, fileSystem: 'FAT32', label: '', letter: 'Q' });
  run.wait(minutes(1));
  expectError('letter', { mountPath: 'Q:\\Logs' }, 'is not formatted with NTFS');
  run.do({ type: 'addMountPoint', node: 'NODE1', disk: 1, path: 'S:\\Logs' });
  expectError('letter', { mountPath: 'S:\\Logs' }, 'Another volume is already mounted at S:\\Logs.');
  expectError('letter', { mountPath: 'Q:\\Logs' }, 'cannot host the mount point');
});

it('New Object - User', () => {
  const expectError = openWizard(
    sessionBefore('createUser'),
    newUserWizardSpec,
    initialUserWizardState.fields,
  );
  expectError('names', { logonName: 'a/b' }, INVALID);
  expectError('names', { logonName: 'x'.repeat(21) }, TOO_LONG);
});

const openSetup = (session: Session, node: string) =>
  openWizard(session, createSetupWizardSpec(node), defaultExchangeSetupForm, 'checks');

it('Exchange Setup before the first installation (E-39a)', () => {
  const unprepared = sessionBeforeDomainJoin();
  const expectError = openSetup(unprepared, 'NODE1');
  expectError('checks', {}, 'Run ForestPrep first');
  expectError(
    'account',
    { action: 'forestPrep', administrator: 'nobody' },
    'The account was not found in the domain.',
  );
  openSetup(unprepared, 'NODE2')('checks', {}, 'not a member of the domain');
  openSetup(sessionBeforeExchangeSetup(), 'NODE2')('checks', {}, 'Windows components are missing on NODE2');
  const installing = submitInOrder(sessionBefore('installExchange'), [
    { type: 'installWindowsComponents', node: 'NODE2', components: ['smtp', 'nntp'] },
    buildExchangeSetupCommand(defaultExchangeSetupForm, 'NODE1'),
  ]);
  openSetup(installing, 'NODE2')(
    'checks',
    {},
    'Setup is running on another node. Install Exchange on one node at a time.',
  );
});

it('Exchange Setup when only one node still has Exchange (E-71)', () => {
  const session = oneExchangeLeft();
  for (const action of ['typical', 'domainPrep'] as const)
    openSetup(session, 'NODE3')('checks', { action }, 'eva is not an administrator on NODE3');
  openSetup(session, 'NODE2')(
    'checks',
    {},
    'does not have the Exchange Full Administrator role for the organization',
  );
  openSetup(session, 'NODE4')('checks', {}, 'already has the maximum number of Exchange Virtual Servers');
  const expectError = openSetup(session, 'NODE1');
  expectError('components', {}, 'Exchange is already installed on this computer.');
  expectError('checks', { action: 'remove' }, 'NODE1 hosts the virtual server EVS1');
  // The level's fault would turn NODE1 off after a longer wait.
  const wait = () => session.advanceTo(ms(session.frame().world.now + seconds(30)));
  for (const group of ['EVS1', 'EVS2', 'EVS3']) session.submit({ type: 'moveGroup', group, to: 'NODE4' });
  wait();
  expectError('checks', { action: 'remove' }, 'NODE1 is the last node with Exchange');
  expectError('checks', { action: 'remove' }, 'Remove the virtual server EVS1 first');
  session.submit({ type: 'stopClusterService', node: 'NODE1' });
  wait();
  expectError('checks', { action: 'remove' }, 'the Cluster service is not running on this computer');
});
