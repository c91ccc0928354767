import { describe, expect, it } from 'vitest';
import type { WindowsEvent } from '#domain/selectors';
import { ms } from '#kernel';
import {
  emptyEventFilter,
  type FilterForm,
  filterToForm,
  formToFilter,
  isFilterActive,
  listEventDays,
  listEventSources,
  matchesFilter,
  validateFilterForm,
} from '../../../../src/consoles/event-viewer/event-filter.ts';
import { findAdjacentEvent } from '../../../../src/consoles/event-viewer/event-rows.ts';
import { findNextMatch } from '../../../../src/consoles/shared/find-next-match.ts';

const HOUR = 3_600_000;
const NINE = 9 * HOUR;

function event(id: string, at: number, fields: Partial<WindowsEvent>): WindowsEvent {
  return {
    id,
    at: ms(at),
    log: 'System',
    source: 'ClusSvc',
    eventId: 1069,
    level: 'error',
    type: 'resource.failed',
    params: {},
    ...fields,
  };
}

const events: readonly WindowsEvent[] = [
  event('1.6005', 0, { source: 'EventLog', eventId: 6005, level: 'information' }),
  event('2.1123', HOUR, { eventId: 1123, level: 'warning' }),
  event('3.1069', HOUR + 500, {}),
  event('4.1069', 16 * HOUR, {}),
];

const ids = (form: FilterForm) =>
  events.filter((one) => matchesFilter(formToFilter(form, NINE), one)).map((one) => one.id);
const initialForm = filterToForm(emptyEventFilter, events, NINE);

describe('Event Viewer filter', () => {
  it("matches all events by default and suggests the log's time range", () => {
    expect(ids(initialForm)).toHaveLength(events.length);
    expect(initialForm.from).toEqual({ isSet: false, day: 0, time: '09:00:00' });
    expect(initialForm.to).toEqual({ isSet: false, day: 1, time: '01:00:00' });
    expect(isFilterActive(formToFilter(initialForm, NINE))).toBe(false);
  });

  it('suggests a valid time for events before the first Monday', () => {
    const { from } = filterToForm(emptyEventFilter, [event('1.1069', -24 * HOUR + 1000, {})], NINE);
    expect(from).toEqual({ isSet: false, day: -1, time: '09:00:01' });
  });

  it('filters by type, source and event ID', () => {
    expect(ids({ ...initialForm, levels: ['warning', 'information'] })).toEqual(['1.6005', '2.1123']);
    expect(ids({ ...initialForm, source: 'EventLog' })).toEqual(['1.6005']);
    expect(ids({ ...initialForm, eventId: ' 1069 ' })).toEqual(['3.1069', '4.1069']);
    expect(ids({ ...initialForm, eventId: '1069', source: 'EventLog' })).toEqual([]);
  });

  it('filters by date and time, including the entire first and last second', () => {
    const ten = { isSet: true, day: 0, time: '10:00:00' };
    expect(ids({ ...initialForm, from: ten })).toEqual(['2.1123', '3.1069', '4.1069']);
    expect(ids({ ...initialForm, to: ten })).toEqual(['1.6005', '2.1123', '3.1069']);
    expect(ids({ ...initialForm, from: ten, to: ten })).toEqual(['2.1123', '3.1069']);
    expect(ids({ ...initialForm, from: { isSet: true, day: 1, time: '0:30' } })).toEqual(['4.1069']);
  });

  it('restores the entered values when reopened', () => {
    const form: FilterForm = {
      levels: ['error'],
      source: 'ClusSvc',
      eventId: '1069',
      from: { isSet: true, day: 0, time: '10:00:00' },
      to: { isSet: true, day: 1, time: '01:00:00' },
    };
    expect(filterToForm(formToFilter(form, NINE), events, NINE)).toEqual(form);
  });

  it('reports invalid fields', () => {
    expect(validateFilterForm(initialForm, NINE)).toEqual([]);
    expect(validateFilterForm({ ...initialForm, levels: [], eventId: 'x' }, NINE)).toEqual([
      'levels',
      'eventId',
    ]);
    for (const time of ['24:00', '9', '10:60', 'noon'])
      expect(validateFilterForm({ ...initialForm, from: { isSet: true, day: 0, time } }, NINE), time).toEqual(
        ['from'],
      );
    const late = { isSet: true, day: 1, time: '00:00' };
    const early = { isSet: true, day: 0, time: '10:00' };
    expect(validateFilterForm({ ...initialForm, from: late, to: early }, NINE)).toEqual(['order']);
  });

  it('offers the sources and days that occur in the log', () => {
    expect(listEventSources(events)).toEqual(['ClusSvc', 'EventLog']);
    expect(listEventDays(events, NINE)).toEqual([0, 1]);
    expect(listEventDays([], NINE)).toEqual([]);
  });
});

describe('event log search', () => {
  const textOf = (one: WindowsEvent) => `${one.source} ${one.eventId}`;
  const find = (from: string | null, searchText: string, direction: 'previous' | 'next') =>
    findNextMatch(events, from, { wanted: searchText, direction }, textOf)?.id ?? null;

  it('moves between matches and stops at either end', () => {
    expect(find(null, 'clussvc', 'next')).toBe('2.1123');
    expect(find('2.1123', 'clussvc', 'next')).toBe('3.1069');
    expect(find('4.1069', 'clussvc', 'next')).toBeNull();
    expect(find('3.1069', 'clussvc', 'previous')).toBe('2.1123');
    expect(find('2.1123', 'clussvc', 'previous')).toBeNull();
    expect(find(null, '1069', 'previous')).toBe('4.1069');
  });

  it('finds nothing for a blank query', () => {
    expect(find(null, '  ', 'next')).toBeNull();
    expect(findAdjacentEvent(events, '4.1069', 'next')).toBeNull();
  });
});
