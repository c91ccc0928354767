import { describe, expect, it } from 'vitest';
import { DEFAULT_ADMIN_PASSWORD } from '#domain/selectors';
import { getInitialWorld } from '#session';
import { getEventTimeSortKey } from '../../../../src/consoles/event-viewer/event-columns.ts';
import { findAdjacentEvent, readEventLog } from '../../../../src/consoles/event-viewer/event-rows.ts';
import { formatDate } from '../../../../src/consoles/shared/calendar.ts';
import { getBuiltInLevel } from '../../../levels/support.ts';
import { RackRoomFixture } from './rack-room-fixture.ts';

describe('Event Viewer', () => {
  it('lists each log separately, newest event first', () => {
    const room = new RackRoomFixture().boot();
    room.advanceMinutes(1);
    room.execute({ type: 'disconnectCable', port: 'NODE1/nic1' });
    const events = readEventLog(room.world, 'NODE1', 'System');
    expect(events[0]).toMatchObject({ eventId: 4202, source: 'Tcpip', at: room.world.now });
    expect(events.map((event) => event.at)).toEqual(
      events.map((event) => event.at).toSorted((a, b) => b - a),
    );
    expect(readEventLog(room.world, 'NODE1', 'Application')).toEqual([]);
  });

  it('merges simulated events and routine entries by time', () => {
    const events = readEventLog(
      getInitialWorld(getBuiltInLevel('26-another-colleague'), 1),
      'NODE1',
      'System',
    );
    expect(events.some(({ type }) => type === 'routine')).toBe(true);
    expect(events.toSorted((a, b) => getEventTimeSortKey(b) - getEventTimeSortKey(a))).toEqual(events);
  });

  it('records logons and logoffs in the Security log', () => {
    const room = new RackRoomFixture().boot();
    expect(readEventLog(room.world, 'NODE1', 'Security')).toEqual([]);
    room.execute({ type: 'logOff', node: 'NODE1' });
    room.execute({
      type: 'logOn',
      node: 'NODE1',
      account: 'NODE1\\Administrator',
      password: DEFAULT_ADMIN_PASSWORD,
    });
    const security = readEventLog(room.world, 'NODE1', 'Security');
    expect(security.map(({ eventId, level }) => [eventId, level])).toEqual([
      [528, 'successAudit'],
      [538, 'successAudit'],
    ]);
    expect(readEventLog(room.world, 'NODE2', 'Security')).toEqual([]);
  });

  it('moves to adjacent events and stops at the end of the log', () => {
    const room = new RackRoomFixture().boot();
    room.execute({ type: 'disconnectCable', port: 'NODE1/nic1' });
    const events = readEventLog(room.world, 'NODE1', 'System');
    const [newest, second] = events;
    if (newest === undefined || second === undefined) throw new Error('There are too few events.');
    expect(findAdjacentEvent(events, newest.id, 'previous')).toBeNull();
    expect(findAdjacentEvent(events, newest.id, 'next')).toBe(second);
    expect(findAdjacentEvent(events, second.id, 'previous')).toBe(newest);
    expect(findAdjacentEvent(events, 'gone', 'previous')).toBeNull();
  });

  it('counts days from midnight, not from the start of the level', () => {
    const nine = 9 * 3_600_000;
    expect(formatDate(nine, 0, 'de')).toBe(formatDate(nine, 14 * 3_600_000, 'de'));
    expect(formatDate(nine, 0, 'de')).not.toBe(formatDate(nine, 15 * 3_600_000, 'de'));
  });
});
