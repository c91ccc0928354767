import { describe, expect, it } from 'vitest';
import { mergeProgress } from '../../../src/app/platform/progress/merge-progress.ts';
import { getLevelProgress, parseProgress } from '../../../src/app/platform/progress/progress.ts';
import { openCrossTabStore } from '../../../src/app/platform/store/cross-tab-store.ts';
import { createInMemoryStore } from '../../../src/app/platform/store/key-value-store.ts';
import { parseSettings } from '../../../src/app/platform/store/settings.ts';

const gold = (levelId: string) =>
  parseProgress({ levels: { [levelId]: { medal: 'gold', bestLostUserMs: 5, runs: 1, wins: 1 } } });

/** The tabs share a store but do not notify each other, so each starts from a stale value. */
describe('two tabs', () => {
  it("preserve each other's medals", async () => {
    const store = createInMemoryStore();
    const one = await openCrossTabStore(store, 'progress', parseProgress);
    const other = await openCrossTabStore(store, 'progress', parseProgress);
    await Promise.all([
      one.change((now) => mergeProgress(now, gold('02-mailbox-move'))),
      other.change((now) => mergeProgress(now, gold('20-glass-doors'))),
    ]);
    const stored = parseProgress(await store.read('progress'));
    expect(Object.keys(stored.levels).toSorted()).toEqual(['02-mailbox-move', '20-glass-doors']);
  });

  it('count each run once', async () => {
    const store = createInMemoryStore();
    const one = await openCrossTabStore(store, 'progress', parseProgress);
    const other = await openCrossTabStore(store, 'progress', parseProgress);
    const finish = (tab: typeof one) =>
      tab.change((now) => {
        const before = getLevelProgress(now, 'a');
        return { version: 1, levels: { ...now.levels, a: { ...before, runs: before.runs + 1 } } };
      });
    await Promise.all([finish(one), finish(other), finish(one)]);
    expect(getLevelProgress(parseProgress(await store.read('progress')), 'a').runs).toBe(3);
  });

  it('write only the settings that were changed', async () => {
    const store = createInMemoryStore();
    const one = await openCrossTabStore(store, 'settings', parseSettings);
    const other = await openCrossTabStore(store, 'settings', parseSettings);
    await one.change((now) => ({ ...now, volume: 15 }));
    await other.change((now) => ({ ...now, theme: 'light' }));
    expect(parseSettings(await store.read('settings'))).toMatchObject({ volume: 15, theme: 'light' });
  });
});
