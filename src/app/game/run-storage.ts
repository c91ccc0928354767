import { isRecord } from '#kernel';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';
import {
  archiveRun,
  isCurrentRunStored,
  type RunRecord,
  readCurrentRun,
  writeCurrentRun,
} from '../platform/store/runs.ts';
import { type Mode, type ModeId, modes } from './modes.ts';

/** Identifies a run. The key is a level ID or, in a mode with `lab` storage, a storage key. */
export interface RunId {
  readonly mode: ModeId;
  readonly key: string;
}

export interface RunStorage {
  read(): Promise<RunRecord | null>;
  save(run: RunRecord): Promise<void>;
  discard(): Promise<void>;
  /** Retries a failed save. Resolves to whether other tabs would read the latest one. */
  isStored(): Promise<boolean>;
}

type OpenStorage = (store: KeyValueStore, key: string) => RunStorage;

const level: OpenStorage = (store, levelId) => ({
  read: () => readCurrentRun(store, levelId),
  save: (run) => writeCurrentRun(store, run),
  discard: () => archiveRun(store, levelId),
  isStored: () => isCurrentRunStored(store, levelId),
});

const lab: OpenStorage = (store, key) => ({
  async read() {
    const run = await store.read(key);
    return isRecord(run) ? (run as unknown as RunRecord) : null;
  },
  save: (run) => store.write(key, run),
  discard: () => store.remove(key),
  isStored: () => store.isStored(key),
});

const none: OpenStorage = () => ({
  read: async () => null,
  save: async () => {},
  discard: async () => {},
  isStored: async () => true,
});

/** Seats and exercises have formats of their own, which their openers read and write. */
const storages = { level, package: level, lab, seat: none, server: none, tab: none, none } satisfies Record<
  Mode['storage'],
  OpenStorage
>;

/** Returns the storage that a run's mode uses. */
export const openRunStorage = (store: KeyValueStore, { mode, key }: RunId): RunStorage =>
  storages[modes[mode].storage](store, key);
