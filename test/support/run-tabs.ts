import { type RunActor, startRunActor } from '../../src/app/game/run-actor.ts';
import type { LockHost, LockRequest } from '../../src/app/game/run-locks.ts';
import type { AppServices } from '../../src/app/platform/services.ts';
import { createStore } from '../../src/app/platform/store/external-store.ts';
import { IndexedDbStore } from '../../src/app/platform/store/key-value-store.ts';
import { defaultSettings } from '../../src/app/platform/store/settings.ts';

export interface Tab {
  readonly services: AppServices;
  readonly actor: RunActor;
  /** While true, this tab's writes fail, as they do when the disk is full. */
  isFailing: boolean;
}

/** The storage, locks and messages that a browser's tabs share. Every operation first waits for `delay`. */
export class SimulatedBrowser {
  readonly database = new Map<string, unknown>();
  private readonly lockQueues = new Map<string, Promise<void>>();
  private readonly listeners = new Map<LockHost, (request: LockRequest) => void>();
  private readonly delay: () => Promise<void>;

  constructor(delay: () => Promise<void>) {
    this.delay = delay;
  }

  openTab(): Tab {
    const storage = new IndexedDbStore(this.connect(() => tab.isFailing));
    const services = { storage, settings: createStore(defaultSettings) } as unknown as AppServices;
    const tab: Tab = { services, actor: startRunActor(services, this.createLockHost()), isFailing: false };
    return tab;
  }

  private connect(isFailing: () => boolean) {
    const { database, delay } = this;
    const get = async (key: string) => database.get(key);
    const put = async (value: unknown, key: string) => {
      if (isFailing()) throw new DOMException('The disk is full', 'QuotaExceededError');
      if (value === undefined) database.delete(key);
      else database.set(key, value);
    };
    const store = { get, put, delete: (key: string) => put(undefined, key) };
    const connection = {
      get: (_store: string, key: string) => delay().then(() => get(key)),
      put: (_store: string, value: unknown, key: string) => delay().then(() => put(value, key)),
      delete: (_store: string, key: string) => delay().then(() => store.delete(key)),
      transaction: () => ({ store, done: delay() }),
    };
    return connection as unknown as ConstructorParameters<typeof IndexedDbStore>[0];
  }

  private createLockHost(): LockHost {
    const host: LockHost = {
      lock: (key) =>
        new Promise((grant) => {
          const previous = this.lockQueues.get(key) ?? Promise.resolve();
          this.lockQueues.set(
            key,
            previous.then(this.delay).then(() => new Promise<void>(grant)),
          );
        }),
      broadcast: (request) => {
        for (const [other, listener] of this.listeners)
          if (other !== host) void this.delay().then(() => listener(request));
      },
      onRequest: (listener) => this.listeners.set(host, listener),
    };
    return host;
  }
}
