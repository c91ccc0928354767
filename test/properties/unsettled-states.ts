import type { World } from '#domain';
import {
  chartStatePath,
  getFailoverLimit,
  groupState,
  listGroupResources,
  resourceState,
  rows,
} from '#domain/selectors';
import { listFailoverTargets } from '../../src/domain/cluster/groups/failover.ts';

/**
 * The states in which a statechart may remain indefinitely. It must always leave any other state without
 * intervention.
 */
const stableStates: Readonly<Record<string, readonly string[]>> = {
  clusterService: ['stopped', 'up', 'paused', 'waitingForRestart', 'starting', 'arbitrating'],
  failoverService: ['stopped', 'up', 'paused', 'waitingForQuorum', 'outdated', 'quarantined'],
  witness: ['offline', 'online', 'failed'],
  drain: ['notInitiated', 'completed', 'failed'],
  quarantine: ['normal', 'quarantined'],
  computer: ['off', 'running', 'hung', 'noSystem'],
  // A rebuild takes longer than the tests wait.
  drive: [
    'absent',
    'failed',
    ...['idle', 'rebuilding', 'online', 'predictive'].map((state) => `working.${state}`),
  ],
  raidSet: ['serving.healthy', 'serving.degraded', 'serving.rebuilding', 'failed'],
  // So does the battery of a UPS with a light load.
  ups: ['off', 'online.normal', 'online.overloaded', 'onBattery.normal'],
  group: ['idle'],
  interface: ['unavailable', 'up', 'failed', 'unreachable'],
  link: ['up', 'down'],
  membership: ['stable'],
  power: ['on', 'off'],
  quorum: ['held', 'free', 'contested', 'mounting'],
  resource: ['offline', 'online', 'failed.given'],
  store: [
    'waiting',
    'mounted.idle',
    ...['clean', 'dirty', 'restored', 'damaged', 'missing'].map((files) => `dismounted.${files}`),
  ],
  nlbHost: ['down', 'started.converging', 'started.converged', 'stopped', 'suspended'],
  // Hosts whose port rules differ never converge (B-9).
  convergence: ['converged', 'converging'],
};

/**
 * Lists offline resources that should be online and are able to start. Skips groups that have reached their
 * failover threshold (P-7).
 */
function listStuckResources(world: World): readonly string[] {
  if (world.cluster?.startMode === 'fixQuorum') return []; // nothing starts automatically
  return rows(world, 'group')
    .filter(({ owner }) => chartStatePath(world, `clussvc:${owner}`) === 'up')
    .filter((group) => group.formerOwner === undefined || listFailoverTargets(world, group).length > 0) // CM-29
    .filter(({ keptOffline }) => keptOffline !== true) // G-11
    .filter((group) => groupState(world, group) !== 'Failed')
    .filter((group) => group.failovers.length < getFailoverLimit(world, group))
    .flatMap(
      (group) =>
        listGroupResources(world, group).filter(({ possibleOwners }) => possibleOwners.includes(group.owner)),
    )
    .filter(({ id, wantOnline }) => wantOnline && resourceState(world, id) === 'Offline')
    .filter(({ dependsOn }) => dependsOn.every((id) => resourceState(world, id) === 'Online'))
    .map(({ name }) => `${name} should be online but is still offline`);
}

/**
 * Lists activity that has not finished in a world that has been left idle. A service that cannot start
 * retries forever and is not reported.
 * `regrouped` means that resources were moved between groups. They keep their state, so offline resources are
 * not reported.
 */
export function listUnsettledStates(world: World, regrouped: boolean): readonly string[] {
  if (world.goal.outcome !== 'running') return [];
  const charts = Object.entries(world.charts)
    .filter(([id, { machine }]) => !(stableStates[machine] ?? []).includes(chartStatePath(world, id)))
    .map(([id]) => `${id} is ${chartStatePath(world, id)}`);
  const jobs = rows(world, 'job').filter(({ state }) => state === 'running');
  return [
    ...charts,
    ...jobs.map(({ id }) => `${id} is running`),
    ...(regrouped ? [] : listStuckResources(world)),
  ];
}
