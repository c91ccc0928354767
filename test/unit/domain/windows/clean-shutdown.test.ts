import { describe, expect, it } from 'vitest';
import { findResourceByName, isWindowsRunning, listWindowsEvents, resourceState } from '#domain/selectors';
import { minutes } from '#kernel';
import { buildExchangeCluster } from '../../../support/build-cluster.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

describe('a clean shutdown of the owner node', () => {
  it('moves the virtual server first, with no regroup, quorum loss or failover', () => {
    const run = buildExchangeCluster(twoNodeRoom());
    const before = run.world.events.length;
    run.do({ type: 'shutDownComputer', node: 'NODE1' });
    run.wait(minutes(5));
    const eventTypes = run.world.events.slice(before).map((event) => event.type);
    for (const type of ['quorum.lost', 'node.quorumLost', 'node.removed', 'group.failingOver'] as const) {
      expect(eventTypes).not.toContain(type);
    }
    expect(isWindowsRunning(run.world, 'node:NODE1')).toBe(false);
    const attendant = findResourceByName(run.world, 'SA (EVS1)');
    expect(attendant && resourceState(run.world, attendant.id)).toBe('Online');
    const stops = listWindowsEvents(run.world, 'NODE1').filter((event) => event.type === 'service.stopped');
    expect(stops.map((event) => event.eventId)).toEqual([1063, 7036]);
  });
});
