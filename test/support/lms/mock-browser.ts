import { setImmediate } from 'node:timers/promises';
import { onTestFinished, vi } from 'vitest';
import type { LmsPackageConfig } from '#lms';
import { openLmsSyncedStore } from '../../../src/app/lms/open-lms-synced-store.ts';
import * as stores from '../../../src/app/platform/store/key-value-store.ts';
import { lmsLaunch } from '../../../src/app/study/exam/lms-launch.ts';
import type { LaunchMode, MoodleActivity } from './moodle-activity.ts';

export type PackageContent = Omit<LmsPackageConfig, 'version'>;

/** A mock browser whose storage persists between visits. Tests that use it must restore mocks and globals. */
export class MockBrowser {
  readonly storage = stores.createInMemoryStore();
  private page = new EventTarget();
  private readonly timers: ReturnType<typeof setTimeout>[] = [];

  /** Opens a package and returns the game's store. The previous page is abandoned, as in a crash. */
  async open(
    activity: Pick<MoodleActivity, 'player' | 'url' | 'isOffline' | 'version'>,
    content: PackageContent,
    launch: LaunchMode = {},
  ): Promise<stores.KeyValueStore> {
    this.clearTimers();
    onTestFinished(() => this.clearTimers());
    this.page = Object.assign(new EventTarget(), {
      parent: activity.player(launch),
      setTimeout: (callback: () => void, ms: number) => {
        const timer = setTimeout(callback, ms);
        this.timers.push(timer);
        return timer;
      },
    });
    vi.spyOn(stores, 'openKeyValueStore').mockResolvedValue(this.storage);
    vi.stubGlobal('window', this.page);
    vi.stubGlobal('document', Object.assign(new EventTarget(), { URL: activity.url }));
    vi.stubGlobal('fetch', async () => {
      if (activity.isOffline) throw new TypeError('Failed to fetch');
      return new Response();
    });
    onTestFinished(() => lmsLaunch.set(null));
    const store = await openLmsSyncedStore({ ...content, version: activity.version });
    await setImmediate();
    return store;
  }

  async dispatch(event: 'online' | 'pagehide'): Promise<void> {
    this.page.dispatchEvent(new Event(event));
    await setImmediate();
  }

  /** A page's timers end with the page. */
  private clearTimers(): void {
    for (const timer of this.timers.splice(0)) clearTimeout(timer);
  }
}
