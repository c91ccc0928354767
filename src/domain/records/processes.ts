import { isStore, storeType } from '../cluster/resources/resource-types.ts';
import { isActive, resourceChart } from '../cluster/states.ts';
import type { Resource, ResourceTypeName } from '../cluster/world.ts';
import { chartPath } from '../core/charts.ts';
import type { NodeId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { connectedHere } from '../exchange/connected-users.ts';
import { loadModel } from '../exchange/load-model.ts';
import { hasInternetServices } from '../windows/components.ts';
import { runningJobs } from '../windows/computers.ts';
import { windowsAlive } from '../windows/network.ts';
import type { ComputerNode, Job } from '../windows/world.ts';
import {
  clusterServiceNumber,
  monitorNumber,
  ownMonitorNumber,
  processNumber,
  serviceRuns,
} from './process-numbers.ts';

/** The account that a process runs as. `cluster` is the Cluster service account (N-26). */
export type ProcessUser = 'system' | 'networkService' | 'localService' | 'administrator' | 'cluster';

/**
 * Determines whether a process can be ended. A `clustered` process belongs to a cluster resource, and `self`
 * is Task Manager.
 */
export type ProcessOwner = 'core' | 'windows' | 'cluster' | 'clustered' | 'self';

/** A running Windows process. */
export interface Process {
  /** Uniquely identifies the process on its computer while it is running. */
  readonly id: string;
  /** The executable name shown in Task Manager. */
  readonly image: string;
  readonly pid: number;
  readonly user: ProcessUser;
  readonly owner: ProcessOwner;
  /** CPU usage across all processors, as an integer percentage [SIM]. */
  readonly cpuPercent: number;
  /** Simulated memory usage [SIM]. */
  readonly memoryKb: number;
}

/** The state that determines which processes are running and how busy they are. */
interface Facts {
  readonly world: World;
  readonly node: ComputerNode;
  readonly clusterPath: string;
  readonly users: number;
  readonly jobs: readonly Job[];
  /** This node's resources that have a process. Excludes those that crashed or await dependencies. */
  readonly live: readonly Resource[];
  /** This node's resources that are starting or stopping. */
  readonly pending: readonly Resource[];
}

interface Program {
  readonly image: string;
  readonly user: ProcessUser;
  readonly owner: ProcessOwner;
  readonly memoryKb: (facts: Facts) => number;
  readonly runs: (facts: Facts) => boolean;
  readonly cpu: (facts: Facts) => number;
  /** Overrides the process ID, which is otherwise derived from the program's index in the list. */
  readonly pid?: (facts: Facts) => number;
}

type Draft = Omit<Process, 'cpuPercent'> & { readonly cpu: number };

const IDLE = 'System Idle Process';
const clusterStarts: readonly string[] = ['starting', 'joining', 'arbitrating', 'forming'];
const { cpuAtLimit, cpuIdle, cpuJob } = loadModel;

const none = () => 0;
const always = () => true;
const share = (atLimit: number, { users }: Facts) => (atLimit * users) / loadModel.connectionLimit;
const jobCpu = (facts: Facts, kinds: readonly Job['jobKind'][]) =>
  facts.jobs.reduce((sum, { jobKind }) => sum + (kinds.includes(jobKind) ? cpuJob[jobKind] : 0), 0);

const windows = (image: string, kb: number, fields: Partial<Program> = {}): Program => ({
  image,
  user: 'system',
  owner: 'windows',
  memoryKb: () => kb,
  runs: always,
  cpu: none,
  ...fields,
});

/** Defines a program that runs on any node hosting a resource of the given type (E-6). */
const clustered = (
  image: string,
  type: ResourceTypeName,
  kb: number,
  fields: Partial<Program> = {},
): Program =>
  windows(image, kb, {
    owner: 'clustered',
    runs: (facts) => has(facts.live, type),
    cpu: (facts) => (has(facts.pending, type) ? loadModel.cpuServiceStart : 0),
    ...fields,
  });

const ATTENDANT = 'Microsoft Exchange System Attendant';
const DTC = 'Distributed Transaction Coordinator';

/** Jobs performed by Exchange Setup. */
const setupKinds: readonly Job['jobKind'][] = [
  'installExchange',
  'removeExchange',
  'prepareForest',
  'prepareDomain',
];

/** Jobs performed by Windows Backup. */
const backupKinds: readonly Job['jobKind'][] = ['backUpNode', 'restoreSystemState'];

/** Programs in startup order. A program's index determines its process ID. Sizes are simulated [SIM]. */
const programs: readonly Program[] = [
  windows('smss.exe', 480, { owner: 'core' }),
  windows('csrss.exe', 5_200, { owner: 'core' }),
  windows('winlogon.exe', 7_900, { owner: 'core' }),
  windows('services.exe', 6_300, {
    owner: 'core',
    cpu: (facts) => jobCpu(facts, ['createCluster', 'addNode']),
  }),
  windows('lsass.exe', 10_400, { owner: 'core' }),
  windows('svchost.exe', 17_600, { cpu: () => cpuIdle.services }),
  windows('svchost.exe', 4_900, { user: 'networkService' }),
  windows('svchost.exe', 4_100, { user: 'localService' }),
  clustered('msdtc.exe', DTC, 6_700, {
    user: 'networkService',
    runs: (facts) => !facts.node.clusterMember || has(facts.live, DTC),
  }),
  windows('inetinfo.exe', 14_800, {
    runs: ({ node }) => hasInternetServices(node),
    cpu: (facts) => share(cpuAtLimit.web, facts),
  }),
  windows('clussvc.exe', 12_600, {
    user: 'cluster',
    owner: 'cluster',
    runs: clusterServiceRuns,
    cpu: clusterServiceCpu,
    pid: ({ world, node }) => clusterServiceNumber(node, serviceRuns(world, node).starts),
  }),
  windows('exmgmt.exe', 15_300, { runs: ({ node }) => hasExchange(node) }),
  clustered('mad.exe', ATTENDANT, 38_500, {
    cpu: (facts) =>
      share(cpuAtLimit.attendant, facts) + (has(facts.pending, ATTENDANT) ? loadModel.cpuServiceStart : 0),
  }),
  clustered('store.exe', storeType, 0, {
    memoryKb: ({ users }) => 62_000 + users * loadModel.storeKbPerUser,
    cpu: storeCpu,
  }),
  clustered('emsmta.exe', 'Microsoft Exchange Message Transfer Agent', 21_700),
  clustered('mssearch.exe', 'Microsoft Search Service Instance', 18_900),
  windows('explorer.exe', 12_100, { user: 'administrator' }),
  windows('taskmgr.exe', 4_600, { user: 'administrator', owner: 'self' }),
  windows('setup.exe', 46_000, {
    user: 'administrator',
    runs: ({ jobs }) => jobs.some(({ jobKind }) => setupKinds.includes(jobKind)),
    cpu: (facts) => jobCpu(facts, setupKinds),
  }),
  windows('sysocmgr.exe', 9_300, {
    user: 'administrator',
    runs: ({ jobs }) => jobs.some(({ jobKind }) => jobKind === 'installWindowsComponents'),
    cpu: (facts) => jobCpu(facts, ['installWindowsComponents']),
  }),
  windows('update.exe', 21_500, {
    user: 'administrator',
    runs: ({ jobs }) => jobs.some(({ jobKind }) => jobKind === 'installServicePack'),
    cpu: (facts) => jobCpu(facts, ['installServicePack']),
  }),
  windows('ntbackup.exe', 10_700, {
    user: 'administrator',
    runs: ({ jobs }) => jobs.some(({ jobKind }) => backupKinds.includes(jobKind)),
    cpu: (facts) => jobCpu(facts, backupKinds),
  }),
];

/**
 * Returns a computer's processes, with System Idle Process first, or an empty list if Windows is not running.
 * CPU usage totals 100%, apart from rounding. The result depends only on the world [SIM].
 */
export function runningProcesses(world: World, node: ComputerNode): readonly Process[] {
  if (!windowsAlive(world, node.id)) return [];
  const facts = factsOf(world, node);
  const drafts: readonly Draft[] = [
    { ...draftOf(windows('System', 240, { owner: 'core' }), facts, 4, 'System'), cpu: systemCpu(facts) },
    ...programs.flatMap((program, index) =>
      program.runs(facts)
        ? [draftOf(program, facts, program.pid?.(facts) ?? processNumber(node, index), `${index}`)]
        : [],
    ),
    ...monitors(facts),
  ];
  const asked = drafts.reduce((sum, { cpu }) => sum + cpu, 0);
  const scale = asked > 100 ? 100 / asked : 1;
  const busy = drafts.map(({ cpu, ...rest }) => ({ ...rest, cpuPercent: Math.round(cpu * scale) }));
  const taken = busy.reduce((sum, { cpuPercent }) => sum + cpuPercent, 0);
  const idle = { id: IDLE, image: IDLE, pid: 0, user: 'system', owner: 'core', memoryKb: 16 } as const;
  return [{ ...idle, cpuPercent: Math.max(0, 100 - taken) }, ...busy];
}

function factsOf(world: World, node: ComputerNode): Facts {
  const here = isActive(world, node.id) ? resourcesHere(world, node.id) : [];
  return {
    world,
    node,
    clusterPath: chartPath(world, `clussvc:${node.id}`),
    users: connectedHere(world, node.id).reduce((sum, { connected }) => sum + connected, 0),
    jobs: runningJobs(world, node),
    live: here.filter((resource) => hasProcess(world, resource)),
    pending: here.filter((resource) => isWorking(world, resource)),
  };
}

function resourcesHere(world: World, node: NodeId): readonly Resource[] {
  return rows(world, 'resource').filter(({ group }) => world.entities.group[group]?.owner === node);
}

/** A resource has no process while it waits for dependencies, but keeps one until it has fully stopped. */
function hasProcess(world: World, resource: Resource): boolean {
  const path = chartPath(world, resourceChart(resource.id));
  const isThere = path.startsWith('online')
    ? path !== 'onlinePending.waiting'
    : path.startsWith('offlinePending');
  return isThere && resource.ailment?.kind !== 'crashed';
}

function isWorking(world: World, resource: Resource): boolean {
  const path = chartPath(world, resourceChart(resource.id));
  return path === 'onlinePending.starting' || path === 'offlinePending.stopping';
}

function has(resources: readonly Resource[], type: ResourceTypeName): boolean {
  return resources.some(({ resourceType }) => resourceType === type);
}

function hasExchange(node: ComputerNode): boolean {
  return node.exchange?.components.includes('messaging') ?? false;
}

/** Whether clussvc.exe exists, which is also true while the service is hung (N-34). */
function clusterServiceRuns({ clusterPath }: Facts): boolean {
  return !['', 'stopped', 'waitingForRestart'].includes(clusterPath);
}

function clusterServiceCpu({ clusterPath, pending }: Facts): number {
  if (clusterPath === 'hung') return 0;
  if (clusterStarts.includes(clusterPath)) return loadModel.cpuClusterStart;
  return pending.length > 0 ? loadModel.cpuClusterWork : 0;
}

/** A hung store uses no CPU (E-45). A starting store uses extra CPU to replay its logs (E-48). */
function storeCpu(facts: Facts): number {
  const stores = facts.live.filter(isStore);
  if (stores.every(({ ailment }) => ailment?.kind === 'hung')) return 0;
  const starts = facts.pending.some(
    (row) => isStore(row) && chartPath(facts.world, resourceChart(row.id)) === 'onlinePending.starting',
  );
  return share(cpuAtLimit.store, facts) + (starts ? loadModel.cpuRecovery : 0);
}

function systemCpu(facts: Facts): number {
  return cpuIdle.system + share(cpuAtLimit.system, facts) + jobCpu(facts, ['formatVolume']);
}

/** Returns the shared Resource Monitor, plus one for each resource started in a separate monitor. */
function monitors(facts: Facts): readonly Draft[] {
  if (!clusterServiceRuns(facts) || clusterStarts.includes(facts.clusterPath)) return [];
  const monitor = windows('resrcmon.exe', 5_900, { user: 'cluster', owner: 'cluster' });
  const cpuOf = (own: string | null) =>
    facts.pending.filter(({ id, ownMonitor }) => (ownMonitor ? id : null) === own).length *
    loadModel.cpuPending;
  const apart = rows(facts.world, 'resource').flatMap((resource, index) =>
    resource.ownMonitor && facts.live.includes(resource) ? [{ resource, index }] : [],
  );
  const { node } = facts;
  const { starts, deaths } = serviceRuns(facts.world, node);
  return [
    { ...draftOf(monitor, facts, monitorNumber(node, starts, deaths), 'monitor'), cpu: cpuOf(null) },
    ...apart.map(({ resource, index }) => ({
      ...draftOf(monitor, facts, ownMonitorNumber(node, index), resource.id),
      cpu: cpuOf(resource.id),
    })),
  ];
}

function draftOf(program: Program, facts: Facts, pid: number, id: string): Draft {
  const { image, user, owner } = program;
  return { id, image, pid, user, owner, memoryKb: program.memoryKb(facts), cpu: program.cpu(facts) };
}
