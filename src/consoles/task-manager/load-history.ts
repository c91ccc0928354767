import type { World } from '#domain';
import { computerLoad, computerState, findNodeByName, listNicLoads } from '#domain/selectors';
import type { Session } from '#session';
import { hasVisibleChanges } from '../shared/use-world.ts';

/** How much simulated time the graphs show, in ms. */
export const HISTORY_SPAN_MS = 5 * 60_000;

/** A server's load from time `at` until the next sample. */
export interface LoadSample {
  readonly at: number;
  readonly cpuPercent: number;
  readonly commitKb: number;
  /** Network utilization as a percentage of link speed, by connection ID. */
  readonly network: Readonly<Record<string, number>>;
}

/** A value that holds from time `at` until the next point. */
export interface GraphPoint {
  readonly at: number;
  readonly value: number;
}

type Histories = Map<string, readonly LoadSample[]>;

const stores = new WeakMap<Session, Histories>();

/**
 * Returns a server's load samples, recorded since its Task Manager was first opened. A sample is taken
 * whenever the world changes, so the history is exact at any speed. Recording continues while the window is
 * closed and ends when Windows stops. The history is not saved, so reloading the page clears it.
 */
export function getLoadHistory(session: Session, node: string): readonly LoadSample[] {
  const histories = historiesOf(session);
  const known = histories.get(node);
  if (known !== undefined) return known;
  const { world } = session.frame();
  const first = takeLoadSample(world, node);
  const initial = first === null ? [] : [first];
  histories.set(node, initial);
  return initial;
}

/** Appends a sample if the load changed, and drops samples that have scrolled off the graphs. */
export function appendSample(history: readonly LoadSample[], sample: LoadSample): readonly LoadSample[] {
  const last = history.at(-1);
  if (last !== undefined && sameLoad(last, sample)) return history;
  const from = sample.at - HISTORY_SPAN_MS;
  const firstShown = history.findLastIndex(({ at }) => at <= from);
  return [...history.slice(Math.max(0, firstShown)).filter(({ at }) => at < sample.at), sample];
}

/** Extracts one data series from the history. */
export function toGraphPoints(
  history: readonly LoadSample[],
  valueIn: (sample: LoadSample) => number,
): readonly GraphPoint[] {
  return history.map((sample) => ({ at: sample.at, value: valueIn(sample) }));
}

/** Samples a server's current load, or returns null if Windows is not running. */
export function takeLoadSample(world: World, node: string): LoadSample | null {
  const computer = findNodeByName(world, node);
  if (computer === undefined || computerState(world, computer.id) !== 'running') return null;
  const { cpuPercent, memory } = computerLoad(world, computer);
  const network = Object.fromEntries(
    listNicLoads(world, computer).map(({ id, utilisationPercent }) => [id, utilisationPercent]),
  );
  return { at: world.now, cpuPercent, commitKb: memory.commitTotal, network };
}

function historiesOf(session: Session): Histories {
  const known = stores.get(session);
  if (known !== undefined) return known;
  const histories: Histories = new Map();
  stores.set(session, histories);
  let previousWorld = session.frame().world;
  session.subscribe(({ world }) => {
    if (!hasVisibleChanges(previousWorld, world)) return;
    previousWorld = world;
    for (const [node, history] of histories) {
      const sample = takeLoadSample(world, node);
      if (sample === null) histories.delete(node);
      else histories.set(node, appendSample(history, sample));
    }
  });
  return histories;
}

function sameLoad(a: LoadSample, b: LoadSample): boolean {
  const ids = Object.keys(b.network);
  return (
    a.cpuPercent === b.cpuPercent &&
    a.commitKb === b.commitKb &&
    ids.length === Object.keys(a.network).length &&
    ids.every((id) => a.network[id] === b.network[id])
  );
}
