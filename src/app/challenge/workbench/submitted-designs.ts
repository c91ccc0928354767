import { type Design, designSchema } from '#domain';
import type { CompiledLevel } from '#levels';
import type { KeyValueStore } from '../../platform/store/key-value-store.ts';

/** Two custom levels can have the same ID, so the key is the level's hash. */
const keyOf = (levelHash: string): string => `submitted-design:${levelHash}`;

/** The hashes under which release 802e4b09 stored the designs for the built-in challenges. */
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
  levelHash: string,
  design: Design,
): Promise<void> => storage.write(keyOf(levelHash), design);

export async function readSubmittedDesign(
  storage: KeyValueStore,
  { id, hash }: Pick<CompiledLevel, 'id' | 'hash'>,
): Promise<Design | undefined> {
  const stored = (await storage.read(keyOf(hash))) ?? (await storage.read(keyOf(releasedHashes[id] ?? hash)));
  return designSchema().safeParse(stored).data;
}
