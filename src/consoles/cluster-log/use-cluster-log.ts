import { useMemo, useState } from 'react';
import type { World } from '#domain';
import { buildClusterLog, type ClusterLogLine, withLocalTimestamps } from '#domain/selectors';
import { emptyLogFilter, filterLogLines, type LogFilter } from './log-lines.ts';

/** The number of lines rendered at first and added by each `drawMore`. It keeps long logs responsive. */
const LINES_PER_PAGE = 200;

/** The log window's view settings and the lines derived from them. */
export interface ClusterLogState {
  readonly filter: LogFilter;
  readonly setFilter: (filter: LogFilter) => void;
  readonly wraps: boolean;
  readonly setWraps: (wraps: boolean) => void;
  readonly selected: ClusterLogLine | null;
  readonly select: (id: string | null) => void;
  /** The total number of lines in the log file. */
  readonly size: number;
  readonly overwritten: number;
  /** The lines that match the filter, oldest first. */
  readonly shown: readonly ClusterLogLine[];
  /** The most recent matching lines, which are the ones rendered. Always includes the selected line. */
  readonly drawn: readonly ClusterLogLine[];
  readonly drawMore: () => void;
}

/** Reads a server's cluster log and manages filtering, selection and paging. */
export function useClusterLog(world: World, node: string): ClusterLogState {
  const [filter, setFilter] = useState(emptyLogFilter);
  const [wraps, setWraps] = useState(true);
  const [selectedId, select] = useState<string | null>(null);
  const [requestedLines, setLines] = useState(LINES_PER_PAGE);
  // The log is derived from events, so other state changes do not require recomputing it.
  // biome-ignore lint/correctness/useExhaustiveDependencies: see above
  const log = useMemo(() => {
    const { lines, overwritten } = buildClusterLog(world, node);
    return { lines: withLocalTimestamps(world, node, lines), overwritten };
  }, [world.events, world.entities.nic, node]);
  const shown = useMemo(() => filterLogLines(log.lines, filter), [log, filter]);
  const at = shown.findIndex((line) => line.id === selectedId);
  const fromEnd = at < 0 ? 0 : Math.ceil((shown.length - at) / LINES_PER_PAGE) * LINES_PER_PAGE;
  const count = Math.max(requestedLines, fromEnd);
  const drawn = useMemo(() => shown.slice(-count), [shown, count]);
  return {
    filter,
    setFilter,
    wraps,
    setWraps,
    selected: shown[at] ?? null,
    select,
    size: log.lines.length,
    overwritten: log.overwritten,
    shown,
    drawn,
    drawMore: () => setLines(count + LINES_PER_PAGE),
  };
}
