import type { DomainEvent, FaultKind, WeaknessId, World } from '#domain';
import { eventsSinceRunStart } from '#domain/selectors';
import type { PageId } from './pages.ts';

const pageByFault: Readonly<Record<string, PageId>> = {
  power: 'failover',
  cable: 'hardware',
  switch: 'hardware',
  nic: 'networks',
  gateway: 'networks',
  hang: 'heartbeat',
  cut: 'regroup',
  systemDisk: 'asr',
  webHang: 'balancing',
  serviceCrash: 'cluster-service',
  serviceHang: 'cluster-service',
  disk: 'requirements-storage',
  sick: 'resource-monitor',
  monitorCrash: 'resource-monitor',
  crash: 'restart',
  hangs: 'evs-checks',
  duplicateAddress: 'name-and-address',
  duplicateName: 'name-and-address',
  dns: 'name-and-address',
  passwordChanged: 'service-account',
  logDriveFull: 'log-drive',
  badPage: 'database-repair',
  storeDamaged: 'store-restore',
  logMissing: 'database-repair',
  mailLoop: 'log-drive',
  dataDriveFull: 'log-drive',
  storeLeftDismounted: 'store-backup',
  tapeDrive: 'store-backup',
  replay: 'transaction-logs',
  quorumFull: 'rescue',
  quorumLogCorrupt: 'rescue',
  quorumLogMissing: 'rescue',
} satisfies Record<FaultKind, PageId>;

const pageByWeakness: Readonly<Record<WeaknessId, PageId>> = {
  nodePaused: 'node-states',
  nodeOff: 'node-states',
  serviceStopped: 'cluster-service',
  exchangeMissing: 'before-exchange',
  ownerExcluded: 'owners',
  protocolDisabled: 'evs-settings',
  singleFeed: 'hardware',
  singlePath: 'hardware',
  heartbeatsOff: 'networks',
  restartOff: 'restart',
  groupUnaffected: 'restart',
  failoverOff: 'failover-limits',
  failbackAtOnce: 'failback',
};

const pageByEvent: { readonly [Type in DomainEvent['type']]?: PageId } = {
  'cluster.created': 'building',
  'node.evicted': 'building',
  'group.failingOver': 'failover-minute',
  'group.failingBack': 'failback',
  'quorum.defended': 'arbitration',
  'quorum.lost': 'quorum',
  'quorum.changed': 'quorum',
  'evs.created': 'evs-resources',
  'evs.upgraded': 'rolling-upgrade',
  'exchange.noDirectory': 'directory',
  'exchange.groupsNotMounted': 'evs-limits',
  'goexchange.designated': 'goexchange',
  'goexchange.started': 'goexchange',
  'goexchange.failed': 'goexchange',
  'backup.made': 'backup',
  'nlb.converging': 'convergence',
};

/**
 * Returns the pages for a run's weaknesses, then its faults, then other events, and finally best practices.
 */
export function recommendPagesForRun(world: World, weaknesses: readonly WeaknessId[]): readonly PageId[] {
  const events = eventsSinceRunStart(world.events);
  return [
    ...new Set<PageId>([
      ...weaknesses.map((weakness) => pageByWeakness[weakness]),
      ...events.flatMap((event) =>
        event.type === 'fault.struck' ? (pageByFault[event.data.faultKind] ?? []) : [],
      ),
      ...events.flatMap(({ type }) => pageByEvent[type] ?? []),
      'best-practice',
    ]),
  ];
}
