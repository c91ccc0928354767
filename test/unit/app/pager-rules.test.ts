import { describe, expect, it } from 'vitest';
import type { DomainEvent } from '#domain';
import { minutes, ms } from '#kernel';
import { listOutageCalls } from '../../../src/app/game/pager/calls.ts';

const event = (type: DomainEvent['type'], minute: number) =>
  ({ type, at: minutes(minute), data: { evs: 'evs:one', users: 120 } }) as DomainEvent;
const callsAt = (minute: number, events: readonly DomainEvent[], hasManager = false) =>
  listOutageCalls(events, ms(minutes(minute)), { hasManager, hasLateCalls: false }).map(({ turn }) => turn);
const outage = event('users.lost', 0);

describe('calls about an outage', () => {
  it('start after two minutes and stop when service is restored', () => {
    expect(callsAt(1, [outage])).toEqual([]);
    expect(callsAt(2, [outage])).toEqual(['waiting2']);
    expect(callsAt(60, [outage, event('users.restored', 11)])).toEqual(['waiting2', 'waiting10']);
  });

  it('include the manager during an on-call shift', () => {
    expect(callsAt(5, [outage, event('users.restored', 4)], true)).toEqual([
      'waiting2',
      'howLong',
      'whatWasThat',
    ]);
  });

  it('are suppressed during planned maintenance', () => {
    expect(callsAt(60, [event('goexchange.started', 0), outage])).toEqual([]);
  });
});
