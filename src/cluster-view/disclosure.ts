import type { CompiledLevel } from '#levels';

/** The information that the cluster view and the inspector are allowed to show. */
export interface Disclosure {
  /** The node, group and network states and the group owners, as the cluster reports them. */
  readonly clusterStates: boolean;
  /** The resource states, dependencies and properties that Cluster Administrator shows. */
  readonly resources: boolean;
  /** The host statuses that NLB Manager shows. */
  readonly nlbStates: boolean;
  /** Facts that no console shows: heartbeats, arbitration, storage paths, timers, counters and causes. */
  readonly internals: boolean;
  /**
   * The facts that an administrator can check at each server: its power, whether the Cluster service is
   * running, and its storage connections. `internals` includes these.
   */
  readonly servers?: boolean;
  /** The store states and backup results that System Manager and Backup show. */
  readonly stores?: boolean;
  /** The free space that Disk Management or the command prompt shows. */
  readonly diskSpace?: boolean;
}

/** Everything is shown, as in a sandbox or the debrief of a finished run. */
export const fullDisclosure: Disclosure = {
  clusterStates: true,
  resources: true,
  nlbStates: true,
  internals: true,
};

/** A question's exhibit shows what an administrator could find out, but no heartbeats, votes or timers. */
export const exhibitDisclosure: Disclosure = { ...fullDisclosure, internals: false, servers: true };

export const showsStores = ({ internals, stores = false }: Disclosure): boolean => internals || stores;

export const showsDiskSpace = ({ internals, diskSpace = false }: Disclosure): boolean =>
  internals || diskSpace;

export const showsServers = ({ internals, servers = false }: Disclosure): boolean => internals || servers;

/** PowerShell reports the votes, but an exhibit leaves counting them to the candidate. */
export const showsVotes = ({ internals, resources, servers = false }: Disclosure): boolean =>
  internals || (resources && !servers);

type LevelVisibility = Pick<CompiledLevel, 'showsInternals' | 'monitoring' | 'tools'>;

/**
 * Returns what can be shown while a level is being played. Where the trainee must find the cause of a
 * problem, the view shows at most what the level's consoles show, and less if monitoring is reduced.
 */
export function getLevelDisclosure(level: LevelVisibility, isExam: boolean): Disclosure {
  const { monitoring = 'full', tools } = level;
  if (level.showsInternals === true && monitoring === 'full' && !isExam) return fullDisclosure;
  const hasClusterConsole = (
    ['cluster-administrator', 'failover-cluster-manager', 'powershell'] as const
  ).some((id) => tools.includes(id));
  const isMonitored = hasClusterConsole && monitoring === 'full';
  return {
    clusterStates: hasClusterConsole && monitoring !== 'none',
    resources: isMonitored,
    nlbStates: tools.includes('nlb-manager') && monitoring === 'full',
    internals: false,
    stores: isMonitored && tools.includes('exchange-system-manager') && tools.includes('backup'),
    diskSpace: isMonitored && (tools.includes('disk-management') || tools.includes('command-prompt')),
  };
}
