import type { Seat } from '#classroom';
import { isRecord } from '#kernel';
import {
  EMPTY_WORKSPACE,
  isEmptyWorkspace,
  isWorkspace,
  mergeFiles,
  type Session,
  type Workspace,
} from '#session';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';
import { ServerScripts } from '../server-scripts.ts';

/** A progress file omits the stored seat because of its token. With a key of their own, the files are exported. */
const keyOf = ({ id }: Seat): string => `seat-files:${id}`;

/** A version that the server has not confirmed. It takes precedence over the server's. */
const toUnsent = (workspace: Workspace) => ({ ...workspace, isUnsent: true });

const isUnsent = (stored: unknown): boolean => isRecord(stored) && stored['isUnsent'] === true;

/** Restores the trainee's latest files, and stores every later change in this browser and on the server. */
export async function keepSeatFiles(
  storage: KeyValueStore,
  seat: Seat,
  token: string,
  { workspace }: Session,
) {
  const key = keyOf(seat);
  const server = new ServerScripts(token, seat.settings.levelId, (stored) => void storage.write(key, stored));
  const stored = await storage.read(key);
  if (isWorkspace(stored) && isEmptyWorkspace(workspace.get()))
    workspace.set({ files: stored.files, drafts: stored.drafts });
  if (isUnsent(stored)) server.save(workspace.get());
  else {
    const newer = await server.fetch();
    // The server has only the scripts, so this browser's other files stay.
    if (newer !== null) workspace.set({ ...newer, files: mergeFiles(workspace.get().files, newer.files) });
  }
  workspace.subscribe(() => {
    void storage.write(key, toUnsent(workspace.get()));
    server.save(workspace.get());
  });
}

/** A restart begins with the level's own scripts. */
export const discardSeatFiles = (storage: KeyValueStore, seat: Seat): Promise<void> =>
  storage.write(keyOf(seat), toUnsent(EMPTY_WORKSPACE));

export async function hasUnsentFiles(storage: KeyValueStore, seat: Seat): Promise<boolean> {
  const stored = await storage.read(keyOf(seat));
  return isUnsent(stored) && isWorkspace(stored) && !isEmptyWorkspace(stored);
}

export const deleteSeatFiles = (storage: KeyValueStore, seat: Seat): Promise<void> =>
  storage.remove(keyOf(seat));
