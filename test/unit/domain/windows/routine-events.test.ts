import { describe, expect, it } from 'vitest';
import { buildClusterLog, listWindowsEvents } from '#domain/selectors';
import { hours } from '#kernel';
import { createSession, getInitialWorld } from '#session';
import { getBuiltInLevel } from '../../../levels/support.ts';

const level = getBuiltInLevel('26-another-colleague');
const DAYS = 21;
const eventsWithId = (world: ReturnType<typeof getInitialWorld>, node: string, id: number) =>
  listWindowsEvents(world, node).filter(({ eventId }) => eventId === id);

describe('a cluster that has run for weeks', () => {
  const world = getInitialWorld(level, 1);

  it('has routine log entries in chronological order with unique IDs', () => {
    const events = listWindowsEvents(world, 'NODE1');
    expect(events.length).toBeGreaterThan(DAYS * 8);
    expect(events.every(({ at }, index) => at >= (events[index - 1]?.at ?? at))).toBe(true);
    expect(new Set(events.map(({ id }) => id)).size).toBe(events.length);
  });

  it('logs nightly store maintenance and backups on the active node (D-26, D-28, D-99)', () => {
    for (const id of [700, 701, 1221, 210, 213, 224]) {
      expect(eventsWithId(world, 'NODE1', id).length, String(id)).toBeGreaterThanOrEqual(DAYS - 1);
      expect(eventsWithId(world, 'NODE2', id), String(id)).toEqual([]);
    }
  });

  it('has routine entries in the Security log and, while the service is running, in cluster.log (Q-9)', () => {
    expect(eventsWithId(world, 'NODE2', 528).length).toBeGreaterThanOrEqual(DAYS - 1);
    // NODE2 has been down for a day.
    const degraded = getInitialWorld(getBuiltInLevel('28-the-red-light'), 1);
    const timers = (node: string) =>
      buildClusterLog(degraded, node).lines.filter(({ type }) => type === 'checkpoint.timer');
    expect(timers('NODE1').length).toBeGreaterThan(DAYS);
    expect(timers('NODE1').at(-1)?.at).toBeGreaterThan(-hours(12));
    expect(timers('NODE2').at(-1)?.at).toBeLessThan(-hours(12));
  });

  it('keeps logging routine events during play', () => {
    const session = createSession({ level, seed: 1 });
    const before = eventsWithId(session.frame().world, 'NODE1', 6013).length;
    session.advanceTo(hours(4));
    expect(eventsWithId(session.frame().world, 'NODE1', 6013)).toHaveLength(before + 1);
  });
});

it('a cluster that was built yesterday has no routine events', () => {
  const world = getInitialWorld(getBuiltInLevel('06-somebody-elses-cluster'), 1);
  expect(listWindowsEvents(world, 'NODE1').filter(({ type }) => type === 'routine')).toEqual([]);
});
