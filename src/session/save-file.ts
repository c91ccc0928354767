import { simVersion } from '#domain';
import { hashOf } from '#kernel';
import type { SaveFile, SaveFileV1 } from './session-types.ts';

type Content = Omit<SaveFile, 'seal'>;

/** The session data from which a save is built. */
export type SaveSource = Pick<
  SaveFile,
  'level' | 'seed' | 'world' | 'log' | 'hash' | 'base' | 'report' | 'takenBack' | 'workspace'
>;

/** Builds a save. `hash` is used to verify a replay, and `seal` is a checksum of the file. */
export function toSaveFile({ level, world, ...run }: SaveSource): SaveFile {
  const content: Content = {
    format: 'cluster-room-save',
    version: 2,
    simVersion,
    levelId: level.id,
    levelHash: level.hash,
    at: world.now,
    ...run,
    level,
    world,
  };
  return { ...content, seal: computeSaveChecksum(content) };
}

/** The state needed to resume a run under later rules. */
export type RunSnapshot = Pick<SaveFile, 'level' | 'world' | 'report'>;

/** Upgrades a version 1 save to version 2, using the snapshot produced by its original engine. */
export function upgradeVersion1Save({ seal: _, ...save }: SaveFileV1, snapshot: RunSnapshot): SaveFile {
  const content: Content = { ...save, version: 2, base: null, ...snapshot };
  return { ...content, seal: computeSaveChecksum(content) };
}

/** Caches the hashes of objects that do not change during a run. */
const hashCache = new WeakMap<object, string>();

function cachedHash(value: object | null): string {
  if (value === null) return '';
  const hash = hashCache.get(value) ?? hashOf(value);
  hashCache.set(value, hash);
  return hash;
}

/**
 * Computes a save's `seal` field. The world is covered indirectly by its hash, which is verified when the
 * world is used. The checksum detects corruption but is not a signature.
 */
export function computeSaveChecksum(content: Omit<SaveFileV1, 'seal'> | Content): string {
  if (content.version === 1) return hashOf(content, content.log);
  const { world: _, workspace: _workspace, level, base, ...rest } = content;
  return hashOf({ ...rest, level: cachedHash(level), base: cachedHash(base) }, content.log);
}
