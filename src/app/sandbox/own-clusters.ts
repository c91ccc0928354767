import { type ClusterDescription, parseClusterDescription } from '#levels';
import { findSandboxId, isOwnClusterId, type OwnClusterId } from '../platform/routes/sandbox-ids.ts';
import type { KeyValueStore } from '../platform/store/key-value-store.ts';
import type { RunRecord } from '../platform/store/runs.ts';

const PREFIX = 'cluster:';

export interface OwnCluster {
  readonly id: OwnClusterId;
  /** Null if only its run was imported. */
  readonly description: ClusterDescription | null;
}

export async function readDescription(
  storage: KeyValueStore,
  id: OwnClusterId,
): Promise<ClusterDescription | null> {
  const parsed = parseClusterDescription(await storage.read(PREFIX + id));
  return parsed.ok ? parsed.value : null;
}

export const writeDescription = (storage: KeyValueStore, id: OwnClusterId, description: ClusterDescription) =>
  storage.write(PREFIX + id, description);

export const removeDescription = (storage: KeyValueStore, id: OwnClusterId) => storage.remove(PREFIX + id);

/** Lists the clusters that have a run, the latest first, and then those that have only a description. */
export async function listOwnClusters(
  storage: KeyValueStore,
  runs: readonly RunRecord[],
): Promise<readonly OwnCluster[]> {
  const described = (await storage.keys()).flatMap((key) =>
    key.startsWith(PREFIX) ? key.slice(PREFIX.length) : [],
  );
  const ids = new Set(
    [...runs.map(({ levelId }) => findSandboxId(levelId) ?? ''), ...described].filter(isOwnClusterId),
  );
  return Promise.all([...ids].map(async (id) => ({ id, description: await readDescription(storage, id) })));
}
