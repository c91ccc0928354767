import { expect, test } from 'vitest';
import type { DomainEvent, World } from '#domain';
import { findResourceByName, listGroupResources, rows } from '#domain/selectors';
import { minutes } from '#kernel';
import { createClusterRun } from '../../../support/build-cluster.ts';
import type { EngineHarness } from '../../../support/engine-harness.ts';

type Change = Extract<DomainEvent, { type: 'resource.stateChanged' }>;

/**
 * Cuts power to NODE1 and returns how long each EVS1 resource takes to come online after its last dependency,
 * keyed by resource type.
 */
function measureFailoverTimes(run: EngineHarness): Readonly<Record<string, number>> {
  const before = run.world.events.length;
  run.do({ type: 'holdPowerButton', device: 'NODE1' });
  run.wait(minutes(6));
  const { world } = run;
  const onlineAt = new Map<string, number>();
  for (const event of world.events.slice(before))
    if (event.type === 'resource.stateChanged' && (event as Change).data.to === 'online')
      onlineAt.set(event.subject, event.at);
  const group = rows(world, 'group').find(({ id }) => id === world.entities.evs['evs:EVS1']?.group);
  const found = (group === undefined ? [] : listGroupResources(world, group)).map((resource) => {
    const needed = resource.dependsOn.map((id) => onlineAt.get(id) ?? 0);
    const from = needed.length > 0 ? Math.max(...needed) : startOf(world, before);
    return [resource.resourceType, (onlineAt.get(resource.id) ?? 0) - from] as const;
  });
  return Object.fromEntries(found);
}

const startOf = (world: World, before: number): number =>
  world.events.slice(before).find(({ type }) => type === 'group.failingOver')?.at ?? 0;

test('failover timing is unaffected by resource names and by operations on other resources', () => {
  const quiet = measureFailoverTimes(createClusterRun(3));
  const busy = createClusterRun(3);
  busy.do({ type: 'renameResource', resource: 'IP (EVS1)', name: 'Address of the mail' });
  busy.do({ type: 'offlineResource', resource: 'MSDTC' });
  busy.wait(minutes(1));
  busy.do({ type: 'onlineResource', resource: 'MSDTC' });
  busy.do({ type: 'offlineResource', resource: 'Cluster IP Address' });
  busy.wait(minutes(1));
  busy.do({ type: 'onlineGroup', group: 'Cluster Group' });
  busy.wait(minutes(1));
  expect(findResourceByName(busy.world, 'IP (EVS1)')).toBeUndefined();
  expect(measureFailoverTimes(busy)).toEqual(quiet);
  expect(Object.values(quiet).filter((time) => time > 0)).toHaveLength(10);
});

test('failover timing varies with the seed', () => {
  expect(measureFailoverTimes(createClusterRun(4))).not.toEqual(measureFailoverTimes(createClusterRun(3)));
});
