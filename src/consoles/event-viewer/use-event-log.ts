import { useCallback, useMemo, useState } from 'react';
import type { World } from '#domain';
import { listWindowsEvents, type WindowsEvent, withLocalTimestamps } from '#domain/selectors';
import { currentLanguage } from '#i18n';
import { type ListColumn, type ListSort, sortRows, useRetainedState } from '#ui';
import { type EventFilter, emptyEventFilter, isFilterActive, matchesFilter } from './event-filter.ts';
import { EVENTS_PER_PAGE, filterEventsByLog, type LogName } from './event-rows.ts';

export type LogTreeSelection = 'root' | LogName;

/** Event Viewer's view settings and the event lists derived from them. */
export interface EventViewerState {
  readonly place: LogTreeSelection;
  readonly selectLog: (place: LogTreeSelection) => void;
  readonly filter: EventFilter;
  readonly setFilter: (filter: EventFilter) => void;
  readonly sort: ListSort;
  readonly setSort: (sort: ListSort) => void;
  readonly selected: string | null;
  /** Selects an event and renders enough rows to include it. */
  readonly select: (id: string | null) => void;
  /** All events in the selected log. */
  readonly all: readonly WindowsEvent[];
  /** The events that match the filter, in display order. */
  readonly shown: readonly WindowsEvent[];
  /** The leading part of `shown` that is rendered. */
  readonly drawn: readonly WindowsEvent[];
  readonly drawMore: () => void;
  readonly countOf: (log: LogName) => number;
}

/** The default sort order. */
export const NEWEST_FIRST: ListSort = { column: 'date', direction: 'descending' };
export const OLDEST_FIRST: ListSort = { column: 'date', direction: 'ascending' };

const noFilters: Readonly<Record<LogName, EventFilter>> = {
  Application: emptyEventFilter,
  Security: emptyEventFilter,
  System: emptyEventFilter,
};
const nothingSelected: Readonly<Record<LogName, string | null>> = {
  Application: null,
  Security: null,
  System: null,
};

/** Manages Event Viewer's state. Each log has its own filter and selection, but all share one sort order. */
export function useEventViewerState(
  world: World,
  node: string,
  columns: readonly ListColumn<WindowsEvent>[],
): EventViewerState {
  const [place, go] = useRetainedState<LogTreeSelection>('place', 'System');
  const [filters, setFilters] = useRetainedState('filters', noFilters);
  const [chosen, setChosen] = useState(nothingSelected);
  const [sort, setSort] = useState<ListSort>(NEWEST_FIRST);
  const [lines, setLines] = useState(EVENTS_PER_PAGE);
  // The log depends only on events and adapters, so other changes do not require recomputing it.
  // biome-ignore lint/correctness/useExhaustiveDependencies: see above
  const events = useMemo(
    () => withLocalTimestamps(world, node, listWindowsEvents(world, node)),
    [world.events, world.entities.nic, node],
  );
  const all = useMemo(() => (place === 'root' ? [] : filterEventsByLog(events, place)), [events, place]);
  const filter = place === 'root' ? emptyEventFilter : filters[place];
  const { tag } = currentLanguage();
  const shown = useMemo(() => {
    const passed = isFilterActive(filter) ? all.filter((event) => matchesFilter(filter, event)) : all;
    return sortRows(passed, columns, sort, tag);
  }, [all, filter, columns, sort, tag]);
  const drawn = useMemo(() => shown.slice(0, lines), [shown, lines]);
  const select = useCallback(
    (id: string | null) => {
      if (place === 'root') return;
      setChosen((before) => ({ ...before, [place]: id }));
      const at = shown.findIndex((event) => event.id === id);
      setLines((before) => Math.max(before, Math.ceil((at + 1) / EVENTS_PER_PAGE) * EVENTS_PER_PAGE));
    },
    [place, shown],
  );
  return {
    place,
    selectLog: go,
    filter,
    setFilter: (next) => place !== 'root' && setFilters((before) => ({ ...before, [place]: next })),
    sort,
    setSort,
    selected: place === 'root' ? null : chosen[place],
    select,
    all,
    shown,
    drawn,
    drawMore: () => setLines((before) => before + EVENTS_PER_PAGE),
    countOf: (log) => events.filter((event) => event.log === log).length,
  };
}
