import { describe, expect, it } from 'vitest';
import type { ScoreReport } from '#domain';
import { mergeProgress } from '../../../src/app/platform/progress/merge-progress.ts';
import { isProgressFile, parseProgressFile } from '../../../src/app/platform/progress/parse-progress-file.ts';
import {
  addRunToProgress,
  emptyProgress,
  getLevelProgress,
  parseProgress,
} from '../../../src/app/platform/progress/progress.ts';
import { createProgressFile } from '../../../src/app/platform/progress/progress-file.ts';
import { createInMemoryStore } from '../../../src/app/platform/store/key-value-store.ts';
import {
  archiveRun,
  getRunSeed,
  type RunRecord,
  readCurrentRun,
  readLatestRuns,
  writeCurrentRun,
} from '../../../src/app/platform/store/runs.ts';
import { defaultSettings, parseSettings } from '../../../src/app/platform/store/settings.ts';

const level = '01-first-cluster';

function report(
  outcome: ScoreReport['outcome'],
  medal: ScoreReport['medal'],
  lostUserMs: number,
): ScoreReport {
  return {
    outcome,
    seed: 7,
    endedAtMs: 1,
    lostUserMs,
    lostUserMinutesByEvs: {},
    served: true,
    availability: 1,
    slaBand: 0,
    timeAtRiskMs: 0,
    dataLoss: false,
    causes: [],
    objectives: [],
    floorUserMs: null,
    medal,
  };
}

function run(levelId: string, updatedAt: number): RunRecord {
  return {
    version: 1,
    levelId,
    save: { seed: 7 },
    outcome: 'running',
    joined: [2, 3],
    hints: { wire: 2 },
    updatedAt,
  };
}

describe('settings', () => {
  it('survive a storage round trip', () => {
    const changed = {
      ...defaultSettings,
      theme: 'contrast' as const,
      volume: 15,
      textSize: 130,
      language: 'de' as const,
    };
    expect(parseSettings(structuredClone(changed))).toEqual(changed);
  });

  it.each([null, 'dark', [], { theme: 'pink', volume: 400, textSize: 3, muted: 'yes', language: 'xx' }])(
    'fall back to their defaults: %j',
    (value) => {
      expect(parseSettings(value)).toEqual(defaultSettings);
    },
  );
});

describe('progress', () => {
  it('keeps the best of several runs', () => {
    const first = addRunToProgress(emptyProgress, level, report('won', 'silver', 900));
    const worse = addRunToProgress(first, level, report('won', 'bronze', 1200));
    const lost = addRunToProgress(worse, level, report('lost', 'none', 0));
    expect(getLevelProgress(lost, level)).toEqual({ medal: 'silver', bestLostUserMs: 900, runs: 3, wins: 2 });
  });

  it('never gets worse after an import', () => {
    const mine = addRunToProgress(emptyProgress, level, report('won', 'gold', 500));
    const theirs = addRunToProgress(emptyProgress, level, report('won', 'bronze', 400));
    expect(getLevelProgress(mergeProgress(mine, theirs), level)).toMatchObject({
      medal: 'gold',
      bestLostUserMs: 400,
    });
    expect(mergeProgress(mine, emptyProgress)).toEqual(mine);
  });

  it('discards invalid stored data', () => {
    expect(parseProgress({ levels: { a: 5, b: { medal: 'platinum', runs: -1, wins: 2.5 } } })).toEqual({
      version: 1,
      levels: { b: { medal: 'none', bestLostUserMs: null, runs: 0, wins: 0 } },
    });
    expect(parseProgress('x')).toEqual(emptyProgress);
  });
});

describe('saved runs', () => {
  it('load unchanged, newest first', async () => {
    const store = createInMemoryStore();
    await writeCurrentRun(store, run('a', 1));
    await writeCurrentRun(store, run('b', 2));
    expect((await readLatestRuns(store)).map((stored) => stored.levelId)).toEqual(['b', 'a']);
    expect(await readCurrentRun(store, 'a')).toEqual(run('a', 1));
    expect(getRunSeed(run('a', 1))).toBe(7);
  });

  it('are moved to a backup key instead of being deleted', async () => {
    const store = createInMemoryStore();
    await writeCurrentRun(store, run(level, 1));
    await archiveRun(store, level);
    expect(await readCurrentRun(store, level)).toBeNull();
    const [aside] = await store.keys();
    expect(aside).toMatch(/^set-aside:01-first-cluster:/);
    expect(await store.read(aside ?? '')).toEqual(run(level, 1));
  });

  it('pass a corrupt record through so that opening it reports the error', async () => {
    const store = createInMemoryStore();
    await store.write(`run:${level}`, '{"cut off');
    expect(await readCurrentRun(store, level)).toMatchObject({ save: '{"cut off', outcome: 'running' });
  });
});

describe('progress file', () => {
  it('preserves settings, progress and runs in a round trip', () => {
    const progress = addRunToProgress(emptyProgress, level, report('won', 'gold', 5));
    const file = createProgressFile(defaultSettings, progress, [run(level, 3)]);
    const read: unknown = JSON.parse(JSON.stringify(file));
    expect(isProgressFile(read)).toBe(true);
    expect(parseProgressFile(read)).toEqual(file);
  });

  it('is rejected if its version or format is unsupported', () => {
    expect(parseProgressFile({ format: 'cluster-room-progress', version: 2 })).toBeNull();
    expect(isProgressFile({ format: 'cluster-room-save' })).toBe(false);
  });
});
