import { type Design, designSchema } from '#domain';
import type { CompiledLevel } from '#levels';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';

type LevelIdentity = Pick<CompiledLevel, 'id' | 'hash'>;

const PREFIX = 'submitted-design:';

/** Two custom levels can have the same ID, and an upgrade can change a level's hash. */
const keyOf = ({ id, hash }: LevelIdentity): string => `${PREFIX}${hash}:${id}`;

/** The keys of release 802e4b09 contain only a hash. These are the hashes of its built-in challenges. */
const releasedHashes: Readonly<Record<string, string>> = {
  '55-design-small-office': 'd8073d6c90074571',
  '56-design-virtual-servers': '1839213a58104ce0',
  '57-design-webmail': '6df6e17d198fbab8',
  '58-design-two-sites': 'cc143efda0b7da04',
  '59-design-inherited-cluster': '9186ee7afc34a253',
  '60-design-for-maintenance': '679626108d43c74e',
};

/** The next run overwrites the finished one, so the design is stored separately. */
export const storeSubmittedDesign = (
  storage: KeyValueStore,
  level: LevelIdentity,
  design: Design,
): Promise<void> => storage.write(keyOf(level), design);

/** Whether a key can belong to an earlier version of a level. */
function isEarlierKey(key: string, { id }: LevelIdentity): boolean {
  const [hash, storedId] = key.slice(PREFIX.length).split(':');
  const builtInId = Object.keys(releasedHashes).find((one) => releasedHashes[one] === hash);
  const owner = storedId ?? builtInId;
  return owner === undefined ? !(id in releasedHashes) : owner === id;
}

/** Lists the design that was submitted for a level, followed by those for its earlier versions. */
export async function listSubmittedDesigns(
  storage: KeyValueStore,
  level: LevelIdentity,
): Promise<readonly Design[]> {
  const earlier = (await storage.keys()).filter((key) => key.startsWith(PREFIX) && isEarlierKey(key, level));
  const stored = await Promise.all([...new Set([keyOf(level), ...earlier])].map((key) => storage.read(key)));
  return stored.flatMap((value) => designSchema().safeParse(value).data ?? []);
}
