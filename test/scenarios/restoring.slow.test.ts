import { expect, it } from 'vitest';
import { type Command, commandSpecs } from '#domain';
import { defaultPortRule } from '#domain/selectors';
import {
  buildLabFromDefinition,
  createStepRunner,
  runScenario,
  type ScenarioStep,
  type TestScenario,
} from '#scenarios';
import { createEnglishFormatter } from '../../src/courseware/prompt-formatter.ts';
import { scenarioFiles } from './scenario-files.ts';

type CommandType = Command['type'];

/** The command that brings back what each deleting command removes. */
const restoredBy: Partial<Record<CommandType, CommandType>> = {
  cleanUpNode: 'addNode',
  deleteBackupSchedule: 'scheduleBackup',
  deleteDataFile: 'restoreStore',
  deleteDnsRecord: 'addDnsRecord',
  deleteGroup: 'createGroup',
  deleteLogFiles: 'restoreStore',
  deleteMaintenanceJob: 'createMaintenanceJob',
  deleteNlbCluster: 'createNlbCluster',
  deleteNlbHost: 'addNlbHost',
  deleteRegistryValue: 'setRegistryValue',
  deleteResource: 'createResource',
  deleteResourceType: 'createResourceType',
  deleteStorageGroup: 'createStorageGroup',
  deleteStore: 'createMailboxStore',
  deleteUser: 'restoreUser',
  deleteVolume: 'createPartition',
  dissolveTeam: 'teamAdapters',
  evictNode: 'addNode',
  removeCard: 'fitCard',
  removeDevice: 'placeDevice',
  removeDriveLetter: 'changeDriveLetter',
  removeExchange: 'installExchange',
  removeFromGroup: 'addToGroup',
  removeMountPoint: 'addMountPoint',
  removePart: 'installPart',
  removePersistentTarget: 'logOnTarget',
  removeRegistryCheckpoint: 'addRegistryCheckpoint',
  removeTargetPortal: 'addTargetPortal',
  removeVirtualServer: 'createResource',
  revokeGoExchangeLicence: 'licenseGoExchange',
  uninstallGoExchange: 'installGoExchange',
  unplanMaintenanceJob: 'planMaintenanceJob',
};

/** The only deletion that cannot be undone. A static WINS mapping exists only as a fault. */
const irreversible: CommandType = 'deleteWinsMapping';

/** A scenario that also submits engine commands for which the scenario format has no step. */
interface CommandScenario {
  readonly id: string;
  readonly given: TestScenario['given'];
  readonly steps: readonly (ScenarioStep | Command)[];
}

const withSmallStore: TestScenario['given'] = {
  nodes: ['A', 'B'],
  evs: [{ name: 'EVS1', owner: 'A', users: 100, storeSize: '2GB' }],
};
const installGoExchange: ScenarioStep = { install: { node: 'A', software: 'goexchange' } };
const createJob: ScenarioStep = { goexchange: { do: 'createJob', node: 'A', job: 'Nightly' } };
const scheduleJob: ScenarioStep = { goexchange: { do: 'plan', node: 'A', clock: '22:00', every: 'day' } };
const runJob: ScenarioStep = { goexchange: { do: 'run', node: 'A' } };
const jobCompletes: ScenarioStep = {
  within: { time: '1d', expect: { goexchange: { node: 'A' }, result: 'Completed' } },
};
const scheduleBackup: ScenarioStep = { backUp: { evs: 'EVS1', daily: '22:00' } };
const placeServer: ScenarioStep = { place: { model: 'server-2u-pci', name: 'NEW' } };
const fitAdapter: ScenarioStep = { fit: { device: 'NEW', slot: 1, card: 'network' } };
const pingServer: ScenarioStep = { run: { line: 'ping 10.1.0.77', on: 'A' } };
const createTeam: ScenarioStep = { team: { node: 'A', networks: ['public', 'spare'] } };

const commandScenarios: readonly CommandScenario[] = [
  {
    id: 'a backup that is scheduled again runs',
    given: withSmallStore,
    steps: [
      scheduleBackup,
      { type: 'deleteBackupSchedule', node: 'A', server: 'EVS1', name: 'Job 1' },
      { never: { for: '1d', expect: { backup: { evs: 'EVS1' } } } },
      scheduleBackup,
      { within: { time: '1d', expect: { backup: { evs: 'EVS1' }, state: 'Completed' } } },
    ],
  },
  {
    id: 'a maintenance job that is created and scheduled again runs',
    given: withSmallStore,
    steps: [
      installGoExchange,
      createJob,
      { type: 'deleteMaintenanceJob', node: 'A', job: 'Nightly' },
      { refused: { step: runJob } },
      createJob,
      scheduleJob,
      { type: 'unplanMaintenanceJob', node: 'A', job: 'Nightly' },
      { never: { for: '1d', expect: { goexchange: { node: 'A' } } } },
      scheduleJob,
      jobCompletes,
    ],
  },
  {
    id: 'a node whose GOexchange license was revoked is licensed again',
    given: withSmallStore,
    steps: [
      installGoExchange,
      createJob,
      { move: { group: 'EVS1', to: 'B' } },
      { wait: '10m' },
      { stopService: 'A' },
      { wait: '2m' },
      { evict: 'A' },
      { type: 'revokeGoExchangeLicence', node: 'A' },
      { add: 'A' },
      { within: { time: '30m', expect: { node: 'A', state: 'Up' } } },
      { move: { group: 'EVS1', to: 'A' } },
      { within: { time: '15m', expect: { group: 'EVS1', owner: 'A', state: 'Online' } } },
      runJob,
      { within: { time: '1h', expect: { goexchange: { node: 'A' }, result: 'NoLicence' } } },
      { type: 'licenseGoExchange', node: 'A' },
      runJob,
      jobCompletes,
    ],
  },
  {
    id: 'an NLB cluster that is created again converges and serves its users',
    given: { ...withSmallStore, nlb: { hosts: ['H1', 'H2'] }, clients: { owa: 100 } },
    steps: [
      { type: 'deleteNlbCluster' },
      { within: { time: '5m', expect: { usersWithMail: { evs: 'EVS1' }, atMost: 0 } } },
      {
        type: 'createNlbCluster',
        name: 'nlb.corp.example',
        address: '10.1.0.210',
        mask: '255.255.0.0',
        mode: 'unicast',
        rules: [defaultPortRule],
        node: 'H1',
        adapter: 'nic1',
        priority: 1,
        initialState: 'started',
      },
      { nlb: { do: 'addHost', host: 'H2' } },
      { within: { time: '1m', expect: { nlbHost: 'H2', state: 'Converged', share: { atLeast: 0.5 } } } },
      { within: { time: '5m', expect: { usersWithMail: { evs: 'EVS1' }, atLeast: 100 } } },
    ],
  },
  {
    id: 'a server and its network adapter work after they are installed again',
    given: { nodes: ['A'] },
    steps: [
      placeServer,
      { takeOut: 'NEW' },
      placeServer,
      fitAdapter,
      { takeOut: { device: 'NEW', slot: 1 } },
      fitAdapter,
      // The server takes the outlet of the private network's switch, which a single node does not need.
      { type: 'disconnectCable', port: 'SW-private/psu1' },
      { type: 'connectCable', cableKind: 'power', from: 'FEED-SW-private/out1', to: 'NEW/psu1' },
      { type: 'connectCable', cableKind: 'lan', from: 'NEW/nic2', to: 'SW-public/10' },
      { type: 'pressPowerButton', device: 'NEW' },
      { within: { time: '10m', expect: { node: 'NEW', screen: 'running' } } },
      { refused: { step: pingServer } },
      { connection: { node: 'NEW', network: 'private', address: '10.1.0.77', mask: '255.255.0.0' } },
      pingServer,
    ],
  },
  {
    id: 'a team that is created again survives a cable failure',
    given: { nodes: ['A', 'B'], networks: { public: {}, spare: {}, private: {} } },
    steps: [
      createTeam,
      { type: 'disconnectCable', port: 'A/nic2' },
      { type: 'connectCable', cableKind: 'lan', from: 'A/nic2', to: 'SW-public/10' },
      { team: { node: 'A', networks: ['public'], dissolve: true } },
      createTeam,
      { wait: '1m' },
      { fault: { kind: 'cable', node: 'A', network: 'public' } },
      { always: { for: '1m', expect: { interface: { node: 'A', network: 'public' }, state: 'Up' } } },
    ],
  },
];

/** The types of the commands that a scenario's run accepted, in order, and the step that failed, if any. */
interface Run {
  readonly id: string;
  readonly accepted: readonly string[];
  readonly failure: unknown;
}

const listAccepted = (events: readonly { readonly type: string; readonly data: object }[]) =>
  events.flatMap(({ type, data }) =>
    type === 'command.accepted' && 'command' in data ? String(data.command) : [],
  );

function runFileScenario(scenario: TestScenario): Run {
  const { id, trace, failure } = runScenario(scenario, undefined, createEnglishFormatter);
  return { id, accepted: listAccepted(trace), failure };
}

function runCommandScenario({ id, given, steps }: CommandScenario): Run {
  const scenarioSteps = steps.flatMap((step) => ('type' in step ? [] : [step]));
  const lab = buildLabFromDefinition({ given, steps: scenarioSteps, deeds: {}, checks: [] });
  if (!lab.ok) return { id, accepted: [], failure: lab.error };
  const { stage } = lab.value;
  const runStep = createStepRunner(lab.value);
  const submit = (command: Command) => {
    const result = stage.submit(command);
    return result.ok ? null : result.reason;
  };
  const firstEvent = stage.world().events.length;
  for (const step of steps) {
    const actual = 'type' in step ? submit(step) : runStep(step);
    if (actual !== null) return { id, accepted: [], failure: { step, actual } };
  }
  return { id, accepted: listAccepted(stage.world().events.slice(firstEvent)), failure: null };
}

const runs = [
  ...(scenarioFiles.find(({ name }) => name === 'restoring.yaml')?.cases ?? []).map(runFileScenario),
  ...commandScenarios.map(runCommandScenario),
];

it('names a way back for every deleting command', () => {
  const deleting = Object.keys(commandSpecs).filter((type) =>
    /^(cleanUp|delete|dissolve|evict|remove|revoke|uninstall|unplan)/.test(type),
  );
  expect([...Object.keys(restoredBy), irreversible].toSorted()).toEqual(deleting.toSorted());
});

it.each(runs.map(({ id, failure }) => [id, failure] as const))('%s', (_id, failure) => {
  expect(failure).toBeNull();
});

it.each(Object.entries(restoredBy))('accepts %s, and then %s', (deleting, restoring) => {
  const later = runs.flatMap(({ accepted }) =>
    accepted.includes(deleting) ? accepted.slice(accepted.indexOf(deleting)) : [],
  );
  expect(later).toContain(restoring);
});
