import { hours, minutes } from '#kernel';
import type { ProtocolRules } from './protocol.ts';

/** The differences between generations of Windows clustering. No other code checks the version. */
export interface GenerationRules {
  readonly generation: Generation;
  readonly productName: string;
  readonly windowsVersion: string;
  /** The year of the dates that programs print. */
  readonly calendarYear: number;
  /** Whether the servers can run Exchange Server 2003. */
  readonly supportsExchange: boolean;
  /** The console in which command lines run. */
  readonly shell: 'command-prompt' | 'powershell';
  /** Whether the servers have no desktop, so that the shell is their only console. */
  readonly isServerCore: boolean;
  /** Whether Windows is serviced with monthly cumulative updates instead of service packs. */
  readonly hasCumulativeUpdates: boolean;
  /** The ID of the Cluster service's state machine. */
  readonly serviceMachine: 'clusterService' | 'failoverService';
  readonly eventSource: string;
  /** The cluster log's path within the Cluster folder, and the tags of components that have been renamed. */
  readonly clusterLog: { readonly path: string; readonly tags: Readonly<Record<string, string>> };
  /** Whether `ipconfig` names the IP version of an address. */
  readonly showsIpVersion: boolean;
  /** Whether the Cluster service logs on with a domain account (L-47), instead of running as Local System. */
  readonly hasServiceAccount: boolean;
  /** Whether any network name that has a computer object can start without a domain controller [GK]. */
  readonly cachesNameCredentials: boolean;
  /** Whether a failed node's interfaces are reported as network faults until a regroup removes it (W-5, W-6). */
  readonly diagnosesFailedNodes: boolean;
  /** Whether a started Cluster service keeps trying to join until someone stops it (WS-78). */
  readonly keepsTryingToJoin: boolean;
  /** Whether a restarted Cluster service can rejoin only after the other nodes have detected its failure (WS-71). */
  readonly rejoinsAfterDetection: boolean;
  /** Whether the Cluster service has the start switches that repair a quorum resource, such as `/resetquorumlog`. */
  readonly hasQuorumRepairSwitches: boolean;
  /** Whether a node that was evicted while it was down clears its configuration when it starts (N-28). */
  readonly cleansUpEvictedNodes: boolean;
  readonly protocol: ProtocolRules;
  /** Whether every member must reach every other directly (WS-3). */
  readonly needsFullConnectivity: boolean;
  /** How long the cluster waits for a resource to answer a health check, or null for no limit. */
  readonly deadlockTimeoutMs: number | null;
  /** Whether the servers log the events of Windows Server 2008 and later, with their IDs and levels. */
  readonly logsFailoverClusteringEvents: boolean;
  readonly resourceDefaults: { readonly restartThreshold: number; readonly retryPeriodMs: number | null };
  /** Whether a failed resource is retried after every retry period, instead of only once. */
  readonly repeatsRetries: boolean;
  /** The failover threshold that a new group stores, and the limit that this value represents. */
  readonly defaultFailoverThreshold: { readonly stored: number; readonly limit: (nodes: number) => number };
}

const rulesByGeneration: Readonly<Record<Generation, GenerationRules>> = {
  '2003': {
    generation: '2003',
    productName: 'Windows Server 2003',
    windowsVersion: '5.2.3790',
    calendarYear: 2005,
    supportsExchange: true,
    shell: 'command-prompt',
    isServerCore: false,
    hasCumulativeUpdates: false,
    serviceMachine: 'clusterService',
    eventSource: 'ClusSvc',
    clusterLog: { path: 'cluster.log', tags: {} },
    showsIpVersion: false,
    hasServiceAccount: true,
    cachesNameCredentials: false,
    diagnosesFailedNodes: true,
    keepsTryingToJoin: false,
    rejoinsAfterDetection: false,
    hasQuorumRepairSwitches: true,
    cleansUpEvictedNodes: true,
    protocol: {
      version: 2,
      changesDependenciesOnline: false,
      changesGroupAcrossNodes: false,
      pinsOwnerOfActiveGroup: true,
      failsPendingResources: false,
      renamesClusterOnline: true,
      persistsMaintenanceMode: false,
    },
    needsFullConnectivity: false,
    deadlockTimeoutMs: null,
    logsFailoverClusteringEvents: false,
    resourceDefaults: { restartThreshold: 3, retryPeriodMs: null },
    repeatsRetries: false,
    defaultFailoverThreshold: { stored: 10, limit: () => 10 }, // P-1
  },
  current: {
    generation: 'current',
    productName: 'Windows Server 2022', // WS-70
    windowsVersion: '10.0.20348',
    calendarYear: 2022,
    supportsExchange: false,
    shell: 'powershell',
    isServerCore: true,
    hasCumulativeUpdates: true,
    serviceMachine: 'failoverService',
    eventSource: 'FailoverClustering', // WS-47
    clusterLog: { path: 'Reports\\Cluster.log', tags: { FM: 'RCM', RM: 'RHS' } }, // [GK]
    showsIpVersion: true,
    hasServiceAccount: false,
    cachesNameCredentials: true,
    diagnosesFailedNodes: false, // [SIM]
    keepsTryingToJoin: true,
    rejoinsAfterDetection: true,
    hasQuorumRepairSwitches: false,
    cleansUpEvictedNodes: false,
    protocol: {
      version: 3,
      changesDependenciesOnline: true,
      changesGroupAcrossNodes: true,
      pinsOwnerOfActiveGroup: false,
      failsPendingResources: true,
      renamesClusterOnline: false,
      persistsMaintenanceMode: true,
    },
    needsFullConnectivity: true,
    deadlockTimeoutMs: minutes(5),
    logsFailoverClusteringEvents: true,
    resourceDefaults: { restartThreshold: 1, retryPeriodMs: hours(1) }, // WS-63
    repeatsRetries: true,
    defaultFailoverThreshold: { stored: 0xffffffff, limit: (nodes) => nodes - 1 }, // WS-64
  },
};

export type Generation = '2003' | 'current';

/** A world or setup, or the spec of something that exists in only one generation. */
interface OfGeneration {
  readonly generation?: Generation | undefined;
}

export const getGenerationRules = ({ generation = '2003' }: OfGeneration): GenerationRules =>
  rulesByGeneration[generation];

/** Whether a command, fault or resource type exists in a world. A spec without a generation exists in all. */
export const isAvailableIn = (world: OfGeneration, { generation }: OfGeneration): boolean =>
  generation === undefined || generation === getGenerationRules(world).generation;
