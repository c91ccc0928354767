import { describe, expect, it } from 'vitest';
import { runningProcesses } from '#domain/selectors';
import { minutes, ms, seconds } from '#kernel';
import { createSession, runScript } from '#session';
import { getEndProcessDisabledReason } from '../../../../src/consoles/task-manager/end-process.ts';
import {
  GRAPH_HEIGHT,
  GRAPH_PADDING,
  GRAPH_WIDTH,
  getPercentAxisMax,
  graphPath,
  maxVisibleValue,
} from '../../../../src/consoles/task-manager/graph-shape.ts';
import {
  appendSample,
  getLoadHistory,
  HISTORY_SPAN_MS,
  type LoadSample,
  takeLoadSample,
  toGraphPoints,
} from '../../../../src/consoles/task-manager/load-history.ts';
import { getFirstLevel } from '../../../levels/support.ts';
import { createClusterRun } from '../../../support/build-cluster.ts';
import { getNodeByName } from '../cluster-administrator/cluster-fixtures.ts';

const sample = (at: number, cpuPercent: number, network: Record<string, number> = {}): LoadSample => ({
  at,
  cpuPercent,
  commitKb: 1000,
  network,
});

describe('load history', () => {
  it('adds a sample only if a value changed', () => {
    const first = [sample(0, 2)];
    expect(appendSample(first, sample(10, 2))).toBe(first);
    expect(appendSample(first, sample(10, 3))).toHaveLength(2);
    expect(appendSample(first, sample(10, 2, { nic1: 1 }))).toHaveLength(2);
  });

  it('keeps only the last sample for each timestamp', () => {
    const history = appendSample(appendSample([sample(0, 2)], sample(10, 3)), sample(10, 4));
    expect(history.map(({ at, cpuPercent }) => [at, cpuPercent])).toEqual([
      [0, 2],
      [10, 4],
    ]);
  });

  it('keeps the visible samples and the one immediately before them', () => {
    const history = [sample(0, 1), sample(10, 2), sample(20, 3)];
    const trimmed = appendSample(history, sample(HISTORY_SPAN_MS + 15, 4));
    expect(trimmed.map(({ at }) => at)).toEqual([10, 20, HISTORY_SPAN_MS + 15]);
  });

  it('tracks the session and resets when Windows stops', () => {
    const level = getFirstLevel();
    const session = createSession({ level, seed: 7 });
    expect(getLoadHistory(session, 'NODE1')).toEqual([]);
    runScript(session, level.reference, level.horizonMs);
    const struck = session.frame().world.events.find(({ type }) => type === 'fault.struck');
    if (struck === undefined) throw new Error('The reference has no fault.');
    const before = session.fork(ms(struck.at - 1));
    for (const node of ['NODE1', 'NODE2']) expect(getLoadHistory(before, node)).toHaveLength(1);
    for (let second = 1; second <= 180; second += 1) {
      before.advanceTo(ms(struck.at + seconds(second)));
    }
    const cpu = toGraphPoints(getLoadHistory(before, 'NODE2'), ({ cpuPercent }) => cpuPercent);
    const values = cpu.map(({ value }) => value);
    expect(Math.max(...values)).toBeGreaterThan(values[0] ?? 0);
    expect(values.at(-1)).toBeGreaterThan(values[0] ?? 0);
    expect(getLoadHistory(before, 'NODE1')).toEqual([]);
  });
});

describe('load sample', () => {
  it('reports the current load, or null if Windows is not running', () => {
    const run = createClusterRun();
    expect(takeLoadSample(run.world, 'NODE1')).toMatchObject({ at: run.world.now, cpuPercent: 12 });
    expect(takeLoadSample(run.world, 'NODE9')).toBeNull();
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    run.wait(seconds(1));
    expect(takeLoadSample(run.world, 'NODE1')).toBeNull();
  });
});

describe('graph line', () => {
  const frame = { now: 1000, spanMs: 1000, top: 100 };

  it('is drawn in steps and extends to the right edge', () => {
    const points = [
      { at: 0, value: 0 },
      { at: 500, value: 50 },
    ];
    expect(graphPath(points, frame)).toBe(
      `M0 ${GRAPH_HEIGHT - GRAPH_PADDING}H${GRAPH_WIDTH / 2}V${GRAPH_HEIGHT / 2}H${GRAPH_WIDTH}`,
    );
  });

  it('starts at the first sample', () => {
    expect(graphPath([{ at: 900, value: 100 }], frame)).toBe(`M270 ${GRAPH_PADDING}H${GRAPH_WIDTH}`);
    expect(graphPath([], frame)).toBe('');
  });

  it('starts at the left edge with the value in effect at that time', () => {
    const points = [
      { at: 0, value: 10 },
      { at: 100, value: 20 },
      { at: 3000, value: 30 },
    ];
    expect(graphPath(points, { ...frame, now: 2000 })).toBe(`M0 78.8H${GRAPH_WIDTH}`);
    expect(maxVisibleValue(points, { now: 2000, spanMs: 1000 })).toBe(20);
    expect(maxVisibleValue(points, { now: 4000, spanMs: 1000 })).toBe(30);
  });

  it('is clamped to the graph area', () => {
    expect(graphPath([{ at: 0, value: 500 }], frame)).toBe(`M0 ${GRAPH_PADDING}H${GRAPH_WIDTH}`);
  });

  it('uses a scale that fits the highest value', () => {
    expect([0, 0.01, 1, 10.01, 49, 100].map(getPercentAxisMax)).toEqual([1, 1, 5, 25, 50, 100]);
  });
});

describe('End Process', () => {
  it('is enabled only for Task Manager itself and gives a reason for every other process', () => {
    const run = createClusterRun();
    run.wait(minutes(1));
    const reasons = Object.fromEntries(
      runningProcesses(run.world, getNodeByName(run.world, 'NODE1')).map((process) => [
        process.image,
        getEndProcessDisabledReason(process),
      ]),
    );
    expect(reasons).toMatchObject({
      'System Idle Process': 'core',
      'lsass.exe': 'core',
      'explorer.exe': 'windows',
      'clussvc.exe': 'cluster',
      'resrcmon.exe': 'cluster',
      'store.exe': 'clustered',
      'msdtc.exe': 'clustered',
      'taskmgr.exe': null,
    });
  });
});
