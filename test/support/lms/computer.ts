import { setImmediate } from 'node:timers/promises';
import { vi } from 'vitest';
import type { LmsPackage } from '#lms';
import { openLink } from '../../../src/app/lms/lms-link.ts';
import * as keepers from '../../../src/app/store/keeper.ts';
import type { LaunchMode, MoodleActivity } from './moodle-activity.ts';

export type Content = Omit<LmsPackage, 'version'>;

/** A mock browser whose storage persists between visits. Tests that use it must restore mocks and globals. */
export class Computer {
  readonly storage = keepers.memoryKeeper();
  private page = new EventTarget();

  /** Opens a package and returns the game's store. The previous page is abandoned, as in a crash. */
  async open(activity: MoodleActivity, content: Content, launch: LaunchMode = {}): Promise<keepers.Keeper> {
    this.page = Object.assign(new EventTarget(), { parent: activity.player(launch) });
    vi.spyOn(keepers, 'openKeeper').mockResolvedValue(this.storage);
    vi.stubGlobal('window', this.page);
    vi.stubGlobal('document', Object.assign(new EventTarget(), { URL: activity.url }));
    vi.stubGlobal('fetch', async () => {
      if (activity.isOffline) throw new TypeError('Failed to fetch');
      return new Response();
    });
    const store = await openLink({ ...content, version: activity.version });
    await setImmediate();
    return store;
  }

  async dispatch(event: 'online' | 'pagehide'): Promise<void> {
    this.page.dispatchEvent(new Event(event));
    await setImmediate();
  }
}
