import type { WindowsEvent, WindowsEventLevel } from '#domain/selectors';
import { DAY_MS, SECOND_MS } from '#kernel/time';

/** The event types, in the order of the filter's check boxes. */
export const eventLevels = [
  'information',
  'warning',
  'error',
  'successAudit',
] as const satisfies readonly WindowsEventLevel[];

/** The criteria for filtering an event log. A null value matches all events. */
export interface EventFilter {
  readonly levels: readonly WindowsEventLevel[];
  readonly source: string | null;
  readonly eventId: number | null;
  /** The inclusive time range, in ms since the level started. */
  readonly from: number | null;
  readonly to: number | null;
}

/** The filter that matches every event. */
export const emptyEventFilter: EventFilter = {
  levels: eventLevels,
  source: null,
  eventId: null,
  from: null,
  to: null,
};

/** The unparsed input of the Filter dialog. */
export interface FilterForm {
  readonly levels: readonly WindowsEventLevel[];
  /** The event source, or an empty string to match all sources. */
  readonly source: string;
  readonly eventId: string;
  readonly from: TimeRangeBound;
  readonly to: TimeRangeBound;
}

/** The start or end of the time range. The range is open-ended unless `isSet` is true. */
export interface TimeRangeBound {
  readonly isSet: boolean;
  /** Days since the start of the level's first day. */
  readonly day: number;
  /** A time such as `09:35:55`. Seconds are optional. */
  readonly time: string;
}

/** A validation error in the filter form. */
export type FilterFormError = 'eventId' | 'from' | 'to' | 'order' | 'levels';

export function isFilterActive(filter: EventFilter): boolean {
  const { source, eventId, from, to } = filter;
  const hasCriteria = [source, eventId, from, to].some((value) => value !== null);
  return hasCriteria || filter.levels.length < eventLevels.length;
}

/** Whether an event passes the filter. The end time includes the whole of its last second. */
export function matchesFilter(filter: EventFilter, event: WindowsEvent): boolean {
  return (
    filter.levels.includes(event.level) &&
    (filter.source === null || event.source === filter.source) &&
    (filter.eventId === null || event.eventId === filter.eventId) &&
    (filter.from === null || event.at >= filter.from) &&
    (filter.to === null || event.at < filter.to + SECOND_MS)
  );
}

/** Lists the distinct event sources in alphabetical order. */
export function listEventSources(events: readonly WindowsEvent[]): readonly string[] {
  return [...new Set(events.map((event) => event.source))].toSorted((a, b) => (a < b ? -1 : 1));
}

/** Lists the days that have events, counted from the level's first day. */
export function listEventDays(events: readonly WindowsEvent[], startsAtMs: number): readonly number[] {
  return [...new Set(events.map((event) => dayOf(startsAtMs + event.at)))].toSorted((a, b) => a - b);
}

/** Converts a filter to form values. Unset bounds default to the times of the first and last events. */
export function filterToForm(
  filter: EventFilter,
  events: readonly WindowsEvent[],
  startsAtMs: number,
): FilterForm {
  const times = events.map((event) => event.at as number);
  const first = times.length === 0 ? 0 : Math.min(...times);
  const last = times.length === 0 ? 0 : Math.max(...times);
  return {
    levels: filter.levels,
    source: filter.source ?? '',
    eventId: filter.eventId === null ? '' : String(filter.eventId),
    from: toBound(filter.from, first, startsAtMs),
    to: toBound(filter.to, last, startsAtMs),
  };
}

/** Returns the form's validation errors in field order. */
export function validateFilterForm(form: FilterForm, startsAtMs: number): readonly FilterFormError[] {
  const problems: FilterFormError[] = [];
  if (form.levels.length === 0) problems.push('levels');
  if (form.eventId.trim() !== '' && !/^\d{1,5}$/.test(form.eventId.trim())) problems.push('eventId');
  for (const end of ['from', 'to'] as const)
    if (form[end].isSet && parseBoundTime(form[end], startsAtMs) === null) problems.push(end);
  const { from, to } = formToFilter(form, startsAtMs);
  if (from !== null && to !== null && from > to) problems.push('order');
  return problems;
}

/** Converts a valid form to a filter. */
export function formToFilter(form: FilterForm, startsAtMs: number): EventFilter {
  const eventId = form.eventId.trim();
  return {
    levels: eventLevels.filter((level) => form.levels.includes(level)),
    source: form.source === '' ? null : form.source,
    eventId: eventId === '' ? null : Number(eventId),
    from: form.from.isSet ? parseBoundTime(form.from, startsAtMs) : null,
    to: form.to.isSet ? parseBoundTime(form.to, startsAtMs) : null,
  };
}

function dayOf(clockMs: number): number {
  return Math.floor(clockMs / DAY_MS);
}

function toBound(at: number | null, defaultTime: number, startsAtMs: number): TimeRangeBound {
  const clock = startsAtMs + (at ?? defaultTime);
  const seconds = Math.floor((clock - dayOf(clock) * DAY_MS) / SECOND_MS);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  const time = parts.map((part) => String(part).padStart(2, '0')).join(':');
  return { isSet: at !== null, day: dayOf(clock), time };
}

function parseBoundTime(end: TimeRangeBound, startsAtMs: number): number | null {
  const found = /^(\d{1,2}):([0-5]\d)(?::([0-5]\d))?$/.exec(end.time.trim());
  if (found === null || Number(found[1]) > 23) return null;
  const [hours, minutes, seconds] = [found[1], found[2], found[3] ?? '0'].map(Number);
  const clock = ((hours ?? 0) * 3600 + (minutes ?? 0) * 60 + (seconds ?? 0)) * SECOND_MS;
  return end.day * DAY_MS + clock - startsAtMs;
}
