import { describe, expect, it } from 'vitest';
import { mergeProgress, parseProgress, progressIn } from '../../../src/app/progress/progress.ts';
import { memoryKeeper } from '../../../src/app/store/keeper.ts';
import { parseSettings } from '../../../src/app/store/settings.ts';
import { share } from '../../../src/app/store/shared.ts';

const gold = (levelId: string) =>
  parseProgress({ levels: { [levelId]: { medal: 'gold', bestLostUserMs: 5, runs: 1, wins: 1 } } });

/** The tabs share a store but do not notify each other, so each starts from a stale value. */
describe('two tabs', () => {
  it("preserve each other's medals", async () => {
    const keeper = memoryKeeper();
    const one = await share(keeper, 'progress', parseProgress);
    const other = await share(keeper, 'progress', parseProgress);
    await Promise.all([
      one.change((now) => mergeProgress(now, gold('02-mailbox-move'))),
      other.change((now) => mergeProgress(now, gold('20-glass-doors'))),
    ]);
    const kept = parseProgress(await keeper.read('progress'));
    expect(Object.keys(kept.levels).toSorted()).toEqual(['02-mailbox-move', '20-glass-doors']);
  });

  it('count each run once', async () => {
    const keeper = memoryKeeper();
    const one = await share(keeper, 'progress', parseProgress);
    const other = await share(keeper, 'progress', parseProgress);
    const finish = (tab: typeof one) =>
      tab.change((now) => {
        const before = progressIn(now, 'a');
        return { version: 1, levels: { ...now.levels, a: { ...before, runs: before.runs + 1 } } };
      });
    await Promise.all([finish(one), finish(other), finish(one)]);
    expect(progressIn(parseProgress(await keeper.read('progress')), 'a').runs).toBe(3);
  });

  it('write only the settings that were changed', async () => {
    const keeper = memoryKeeper();
    const one = await share(keeper, 'settings', parseSettings);
    const other = await share(keeper, 'settings', parseSettings);
    await one.change((now) => ({ ...now, volume: 15 }));
    await other.change((now) => ({ ...now, theme: 'light' }));
    expect(parseSettings(await keeper.read('settings'))).toMatchObject({ volume: 15, theme: 'light' });
  });
});
