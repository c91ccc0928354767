import { memo, type ReactNode } from 'react';
import type { WindowsEvent } from '#domain/selectors';
import { type ListColumn, type ListSort, ListView, type MenuEntry } from '#ui';

export interface EventListProps {
  readonly label: string;
  readonly columns: readonly ListColumn<WindowsEvent>[];
  /** The events to render. */
  readonly rows: readonly WindowsEvent[];
  readonly sort: ListSort;
  readonly onSort: (sort: ListSort) => void;
  readonly selectedId: string | null;
  readonly onSelect: (id: string | null) => void;
  readonly onOpen: (id: string) => void;
  readonly contextMenu: (id: string | null) => readonly MenuEntry[];
  readonly emptyText: string;
}

const iconsByLevel = {
  critical: 'event-error',
  information: 'event-info',
  warning: 'event-warning',
  error: 'event-error',
  successAudit: 'key',
} as const;

/** The list of events. It is memoized because a long list is expensive to render. */
export const EventList = memo(function EventList(props: EventListProps): ReactNode {
  return (
    <ListView<WindowsEvent> {...props} fitsColumns icon={(event) => ({ name: iconsByLevel[event.level] })} />
  );
});
