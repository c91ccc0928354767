import { type ReactNode, useCallback, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  ConsoleFrame,
  MenuBar,
  SplitPane,
  StatusBar,
  ToolBar,
  TreeView,
  useCloseWindow,
  useRefreshFlash,
  useWindowShortcuts,
} from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { FindDialog } from '../shared/find-dialog.tsx';
import { findNextMatch, type SearchQuery } from '../shared/find-next-match.ts';
import { buildEventColumns } from './event-columns.ts';
import { EventDetailsDialog } from './event-details-dialog.tsx';
import { isFilterActive } from './event-filter.ts';
import { logNames } from './event-rows.ts';
import { getEventTitle, getSearchableText } from './event-text.ts';
import { FilterDialog } from './filter-dialog.tsx';
import { LogPane } from './log-pane.tsx';
import { type EventViewerState, type LogTreeSelection, useEventViewerState } from './use-event-log.ts';
import { useSettledWorld } from './use-settled-world.ts';
import {
  buildViewerMenus,
  buildViewerShortcuts,
  buildViewerToolbar,
  type ViewerDialogId,
} from './viewer-menus.ts';
import '../shared/windows-consoles.css';

/**
 * A server's live, read-only Event Viewer. The filter, sort order and selection persist until it is closed.
 */
export function EventViewer({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { startsAtMs } = world;
  const domain = world.directory.netbiosName;
  const columns = useMemo(
    () => buildEventColumns(t, startsAtMs, node, domain),
    [t, startsAtMs, node, domain],
  );
  const log = useEventViewerState(useSettledWorld(world), node, columns);
  const [dialog, setDialog] = useState<ViewerDialogId | null>(null);
  const [search, setSearch] = useState<SearchQuery>({ wanted: '', direction: 'next' });
  const openEvent = useCallback(
    (id: string) => {
      log.select(id);
      setDialog('details');
    },
    [log.select],
  );
  const actions = {
    log,
    close: useCloseWindow(),
    refresh: useRefreshFlash(),
    open: setDialog,
    findAgain: (direction: SearchQuery['direction']) =>
      search.wanted === '' ? setDialog('find') : void findNext(log, { ...search, direction }),
  };
  useWindowShortcuts(dialog === null ? buildViewerShortcuts(actions) : []);
  const selected = log.shown.find((event) => event.id === log.selected) ?? null;
  const close = () => setDialog(null);
  return (
    <ConsoleFrame
      menuBar={<MenuBar menus={buildViewerMenus(t, actions)} />}
      toolBar={<ToolBar label={t('viewer.title')} items={buildViewerToolbar(t, actions)} />}
      statusBar={<StatusBar parts={[<Count key="count" log={log} />]} />}
    >
      <SplitPane
        firstLabel={t('viewer.tree')}
        initialShare={0.2}
        secondLabel={log.place === 'root' ? t('viewer.title') : t(`viewer.log.${log.place}`)}
        first={
          <TreeView
            label={t('viewer.tree')}
            nodes={[
              {
                id: 'root',
                label: t('viewer.root', { node }),
                icon: 'events',
                children: logNames.map((id) => ({ id, label: t(`viewer.log.${id}`), icon: 'book' as const })),
              },
            ]}
            defaultExpandedIds={['root']}
            selectedId={log.place}
            onSelect={(id) => log.selectLog(id as LogTreeSelection)}
          />
        }
        second={<LogPane node={node} log={log} columns={columns} actions={actions} onOpen={openEvent} />}
      />
      {dialog === 'filter' ? (
        <FilterDialog
          filter={log.filter}
          events={log.all}
          startsAtMs={startsAtMs}
          onFilter={log.setFilter}
          onClose={close}
        />
      ) : null}
      {dialog === 'find' ? (
        <FindDialog
          title={t('viewer.find.title')}
          help={t('viewer.find.help')}
          notFoundText={t('viewer.find.nothing')}
          onFind={(wanted) => findNext(log, wanted)}
          search={search}
          onSearch={setSearch}
          onClose={close}
        />
      ) : null}
      {dialog === 'details' && selected !== null ? (
        <EventDetailsDialog
          session={session}
          event={selected}
          events={log.shown}
          node={node}
          domain={domain}
          startsAtMs={startsAtMs}
          onShow={(event) => log.select(event.id)}
          onClose={close}
        />
      ) : null}
    </ConsoleFrame>
  );
}

/** Selects the next match and returns its label, or null if there is none. */
function findNext(log: EventViewerState, search: SearchQuery): string | null {
  const found = findNextMatch(log.shown, log.selected, search, getSearchableText);
  if (found === null) return null;
  log.select(found.id);
  return `${found.eventId} ${getEventTitle(found)}`;
}

function Count({ log }: { log: EventViewerState }): ReactNode {
  const { t } = useTranslation('consoles-windows');
  if (log.place === 'root')
    return t('viewer.events', { count: logNames.reduce((sum, id) => sum + log.countOf(id), 0) });
  if (isFilterActive(log.filter))
    return t('viewer.filter.on', { shown: log.shown.length, all: log.all.length });
  return t('viewer.events', { count: log.all.length });
}
