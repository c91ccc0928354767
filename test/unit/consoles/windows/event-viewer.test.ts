import { describe, expect, it } from 'vitest';
import { givenPassword } from '#domain';
import { startWorld } from '#session';
import { orderOf } from '../../../../src/consoles/event-viewer/event-columns.ts';
import { eventsOf, neighbour } from '../../../../src/consoles/event-viewer/event-rows.ts';
import { formatDate } from '../../../../src/consoles/shared/calendar.ts';
import { levelCalled } from '../../../levels/support.ts';
import { Room } from './room.ts';

describe('Event Viewer', () => {
  it('lists each log separately, newest event first', () => {
    const room = new Room().boot();
    room.pass(1);
    room.give({ type: 'disconnectCable', port: 'NODE1/nic1' });
    const events = eventsOf(room.world, 'NODE1', 'System');
    expect(events[0]).toMatchObject({ eventId: 4202, source: 'Tcpip', at: room.world.now });
    expect(events.map((event) => event.at)).toEqual(
      events.map((event) => event.at).toSorted((a, b) => b - a),
    );
    expect(eventsOf(room.world, 'NODE1', 'Application')).toEqual([]);
  });

  it('merges simulated events and routine entries by time', () => {
    const events = eventsOf(startWorld(levelCalled('26-another-colleague'), 1), 'NODE1', 'System');
    expect(events.some(({ type }) => type === 'routine')).toBe(true);
    expect(events.toSorted((a, b) => orderOf(b) - orderOf(a))).toEqual(events);
  });

  it('records logons and logoffs in the Security log', () => {
    const room = new Room().boot();
    expect(eventsOf(room.world, 'NODE1', 'Security')).toEqual([]);
    room.give({ type: 'logOff', node: 'NODE1' });
    room.give({ type: 'logOn', node: 'NODE1', account: 'NODE1\\Administrator', password: givenPassword });
    const security = eventsOf(room.world, 'NODE1', 'Security');
    expect(security.map(({ eventId, level }) => [eventId, level])).toEqual([
      [528, 'successAudit'],
      [538, 'successAudit'],
    ]);
    expect(eventsOf(room.world, 'NODE2', 'Security')).toEqual([]);
  });

  it('moves to adjacent events and stops at the end of the log', () => {
    const room = new Room().boot();
    room.give({ type: 'disconnectCable', port: 'NODE1/nic1' });
    const events = eventsOf(room.world, 'NODE1', 'System');
    const [newest, second] = events;
    if (newest === undefined || second === undefined) throw new Error('There are too few events.');
    expect(neighbour(events, newest.id, 'previous')).toBeNull();
    expect(neighbour(events, newest.id, 'next')).toBe(second);
    expect(neighbour(events, second.id, 'previous')).toBe(newest);
    expect(neighbour(events, 'gone', 'previous')).toBeNull();
  });

  it('counts days from midnight, not from the start of the level', () => {
    const nine = 9 * 3_600_000;
    expect(formatDate(nine, 0, 'de')).toBe(formatDate(nine, 14 * 3_600_000, 'de'));
    expect(formatDate(nine, 0, 'de')).not.toBe(formatDate(nine, 15 * 3_600_000, 'de'));
  });
});
