import { type ReactNode, useCallback, useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { WindowsEvent } from '#domain/selectors';
import { Button, type ListColumn, ListView, useMinWidth } from '#ui';
import { arrangeEventColumns } from './event-columns.ts';
import { emptyEventFilter, isFilterActive } from './event-filter.ts';
import { EventList } from './event-list.tsx';
import { type LogName, logNames } from './event-rows.ts';
import type { EventViewerState } from './use-event-log.ts';
import { buildPropertiesMenuItem, type ViewerMenuContext } from './viewer-menus.ts';

export interface LogPaneProps {
  readonly node: string;
  readonly log: EventViewerState;
  readonly columns: readonly ListColumn<WindowsEvent>[];
  readonly actions: ViewerMenuContext;
  readonly onOpen: (id: string) => void;
}

/** The width in CSS pixels at which the Event column is in view in its usual place. */
const WIDE_LIST_MIN_WIDTH = 700;

/** The details pane, which shows either the list of logs or the selected log's events. */
export function LogPane(props: LogPaneProps): ReactNode {
  const { place } = props.log;
  return place === 'root' ? <LogOverview log={props.log} /> : <LogEvents {...props} place={place} />;
}

function LogEvents(props: LogPaneProps & { readonly place: LogName }): ReactNode {
  const { node, log, place, columns, actions, onOpen } = props;
  const { t } = useTranslation('consoles-windows');
  const { open } = actions;
  const contextMenu = useCallback(
    (id: string | null) => (id === null ? [] : [buildPropertiesMenuItem(t, true, () => open('details'))]),
    [t, open],
  );
  const pane = useRef<HTMLDivElement>(null);
  const isWide = useMinWidth(pane, WIDE_LIST_MIN_WIDTH);
  const shownColumns = useMemo(() => arrangeEventColumns(columns, place, isWide), [columns, place, isWide]);
  const isFiltered = isFilterActive(log.filter);
  return (
    <div className="k-log" ref={pane}>
      {isFiltered ? (
        <div className="k-strip">
          <span>{t('viewer.filter.on', { shown: log.shown.length, all: log.all.length })}</span>
          <Button onPress={() => log.setFilter(emptyEventFilter)}>{t('viewer.filter.clear')}</Button>
        </div>
      ) : null}
      <EventList
        label={t('viewer.list', { log: t(`viewer.log.${place}`), node })}
        columns={shownColumns}
        rows={log.drawn}
        sort={log.sort}
        onSort={log.setSort}
        selectedId={log.selected}
        onSelect={log.select}
        onOpen={onOpen}
        contextMenu={contextMenu}
        emptyText={t(log.all.length > 0 ? 'viewer.emptyFilter' : 'viewer.empty')}
      />
      {log.drawn.length < log.shown.length ? (
        <div className="k-strip">
          <span>{t('viewer.more.text', { drawn: log.drawn.length, shown: log.shown.length })}</span>
          <Button onPress={log.drawMore}>{t('viewer.more.button')}</Button>
        </div>
      ) : null}
    </div>
  );
}

type LogRow = { readonly id: LogName };

function LogOverview({ log }: { log: EventViewerState }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <ListView<LogRow>
      label={t('viewer.title')}
      rows={logNames.map((id) => ({ id }))}
      columns={[
        { id: 'name', label: t('viewer.column.name'), text: ({ id }) => t(`viewer.log.${id}`), width: 130 },
        {
          id: 'size',
          label: t('viewer.column.size'),
          text: ({ id }) => String(log.countOf(id)),
          sortBy: ({ id }) => log.countOf(id),
          width: 80,
          align: 'end',
        },
        {
          id: 'description',
          label: t('common.description'),
          text: ({ id }) => t(`viewer.logDescription.${id}`),
        },
      ]}
      icon={() => ({ name: 'book' })}
      onOpen={(id) => log.selectLog(id as LogName)}
    />
  );
}
