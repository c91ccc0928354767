import copy from 'copy-to-clipboard';
import { type ReactNode, useCallback, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import {
  Button,
  ConsoleFrame,
  LogLineList,
  MenuBar,
  StatusBar,
  useCloseWindow,
  useWindowShortcuts,
} from '#ui';
import { formatClusterLogLine } from '../shared/cluster-log-line.ts';
import type { ConsoleProps } from '../shared/console-props.ts';
import { FindDialog } from '../shared/find-dialog.tsx';
import { findNextMatch, type SearchQuery } from '../shared/find-next-match.ts';
import { PinButton } from '../shared/pin-button.tsx';
import { GoToDialog } from './go-to-dialog.tsx';
import { describeComponentAndSeverity, emptyLogFilter, explainLogLine, isFilterActive } from './log-lines.ts';
import { buildLogMenus, buildLogShortcuts } from './log-menus.ts';
import { type ClusterLogState, useClusterLog } from './use-cluster-log.ts';
import '../shared/windows-consoles.css';

const tones = { INFO: undefined, WARN: 'warning', ERR: 'error' } as const;

/** A live, read-only view of a server's cluster log, which has more detail than Event Viewer. */
export function ClusterLogViewer({ session, node, world }: ConsoleProps): ReactNode {
  const { t } = useTranslation('cluster-log');
  const { startsAtMs } = world;
  const log = useClusterLog(world, node);
  const [isFinding, setFinding] = useState(false);
  const [isGoToOpen, setGoToOpen] = useState(false);
  const [search, setSearch] = useState<SearchQuery>({ wanted: '', direction: 'next' });
  const [copied, setCopied] = useState('');
  const find = (wanted: SearchQuery) => findNext(log, wanted, startsAtMs);
  const actions = {
    log,
    close: useCloseWindow(),
    openFind: () => setFinding(true),
    openGoTo: () => setGoToOpen(true),
    findAgain: (direction: SearchQuery['direction']) =>
      search.wanted.trim() === '' ? setFinding(true) : void find({ ...search, direction }),
    copy: () => {
      if (log.selected === null) return;
      copy(formatClusterLogLine(log.selected, startsAtMs)).then((done) =>
        setCopied(t(done ? 'window.copied' : 'window.notCopied')),
      );
    },
  };
  useWindowShortcuts(isFinding || isGoToOpen ? [] : buildLogShortcuts(actions));
  const clearCopyStatus = useCallback(() => setCopied(''), []);
  const count = isFilterActive(log.filter)
    ? t('window.filtered', { shown: log.shown.length, all: log.size })
    : t('window.lines', { lines: log.size });
  return (
    <ConsoleFrame
      menuBar={<MenuBar menus={buildLogMenus(t, actions)} />}
      statusBar={
        <StatusBar
          parts={[
            count,
            <span key="copied" role="status">
              {copied}
            </span>,
          ]}
        />
      }
    >
      <div className="k-log">
        <HiddenLineBanners log={log} />
        <LogLines log={log} node={node} startsAtMs={startsAtMs} onChosen={clearCopyStatus} />
        <LineExplanation log={log} />
        {log.selected && (
          <PinButton
            session={session}
            evidence={{ source: 'clusterLog', node, at: log.selected.at, id: log.selected.id }}
          />
        )}
      </div>
      {isFinding ? (
        <FindDialog
          title={t('find.title')}
          help={t('find.help')}
          notFoundText={t('find.nothing')}
          search={search}
          onSearch={setSearch}
          onFind={find}
          onClose={() => setFinding(false)}
        />
      ) : null}
      {isGoToOpen ? <GoToDialog log={log} onClose={() => setGoToOpen(false)} /> : null}
    </ConsoleFrame>
  );
}

/** Explains the selected line and the component that logged it. */
function LineExplanation({ log: { selected, size } }: { log: ClusterLogState }): ReactNode {
  const { t } = useTranslation('cluster-log');
  const hint = size === 0 ? '' : t('window.choose');
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll
    <section className="k-log-about" aria-label={t('window.explanation')} aria-live="polite" tabIndex={0}>
      {selected === null ? (
        hint
      ) : (
        <>
          <p>{explainLogLine(selected)}</p>
          <p>{describeComponentAndSeverity(selected)}</p>
        </>
      )}
    </section>
  );
}

interface LinesProps {
  readonly log: ClusterLogState;
  readonly node: string;
  readonly startsAtMs: number;
  readonly onChosen: () => void;
}

function LogLines({ log, node, startsAtMs, onChosen }: LinesProps): ReactNode {
  const { t } = useTranslation('cluster-log');
  const { drawn, selected, select } = log;
  const lines = useMemo(
    () =>
      drawn.map((line) => ({
        id: line.id,
        text: formatClusterLogLine(line, startsAtMs),
        tone: tones[line.level],
      })),
    [drawn, startsAtMs],
  );
  const choose = useCallback(
    (id: string | null) => {
      select(id);
      onChosen();
    },
    [select, onChosen],
  );
  return (
    <LogLineList
      label={t('window.list', { node })}
      language="en"
      lines={lines}
      selectedId={selected?.id ?? null}
      onSelect={choose}
      wraps={log.wraps}
      emptyText={t(log.size === 0 ? 'window.empty' : 'window.emptyFilter')}
    />
  );
}

/** Banners that report filtered, overwritten or not yet rendered lines. */
function HiddenLineBanners({ log }: { log: ClusterLogState }): ReactNode {
  const { t } = useTranslation('cluster-log');
  const { shown, drawn, overwritten, size, filter } = log;
  return (
    <>
      {isFilterActive(filter) ? (
        <div className="k-strip">
          <span>{t('window.filtered', { shown: shown.length, all: size })}</span>
          <Button onPress={() => log.setFilter(emptyLogFilter)}>{t('window.clear')}</Button>
        </div>
      ) : null}
      {overwritten > 0 ? (
        <div className="k-strip">{t('window.overwritten', { lines: overwritten })}</div>
      ) : null}
      {drawn.length < shown.length ? (
        <div className="k-strip">
          <span>{t('window.earlierText', { drawn: drawn.length, shown: shown.length })}</span>
          <Button onPress={log.drawMore}>{t('window.earlier')}</Button>
        </div>
      ) : null}
    </>
  );
}

/** Selects the next match and returns its text, or null if there is none. */
function findNext(log: ClusterLogState, search: SearchQuery, startsAtMs: number): string | null {
  const textOf = (line: Parameters<typeof formatClusterLogLine>[0]) => formatClusterLogLine(line, startsAtMs);
  const found = findNextMatch(log.shown, log.selected?.id ?? null, search, textOf);
  if (found === null) return null;
  log.select(found.id);
  return textOf(found);
}
