import { memo, type ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { WindowsEvent } from '#domain/selectors';
import { Button, type ListColumn, type ListSort, ListView, type MenuEntry } from '#ui';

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

/** A banner above the list that indicates an active filter and lets the user clear it. */
export function ActiveFilterBanner({
  matchCount: shown,
  totalCount: all,
  onClear,
}: {
  matchCount: number;
  totalCount: number;
  onClear: () => void;
}): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <div className="k-strip">
      <span>{t('viewer.filter.on', { shown, all })}</span>
      <Button onPress={onClear}>{t('viewer.filter.clear')}</Button>
    </div>
  );
}

/** A banner below the list that lets the user load more events. */
export function LoadMoreBanner({
  renderedCount: drawn,
  matchCount: shown,
  onLoadMore: onMore,
}: {
  renderedCount: number;
  matchCount: number;
  onLoadMore: () => void;
}): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <div className="k-strip">
      <span>{t('viewer.more.text', { drawn, shown })}</span>
      <Button onPress={onMore}>{t('viewer.more.button')}</Button>
    </div>
  );
}
