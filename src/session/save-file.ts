import { simVersion } from '#domain';
import { hashOf } from '#kernel';
import type { FirstSaveFile, SaveFile } from './session-types.ts';

type Content = Omit<SaveFile, 'seal'>;

/** The session data from which a save is built. */
export type SaveSource = Pick<
  SaveFile,
  'level' | 'seed' | 'world' | 'log' | 'hash' | 'base' | 'report' | 'takenBack'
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
  return { ...content, seal: sealOf(content) };
}

/** The state needed to resume a run under later rules. */
export type Lived = Pick<SaveFile, 'level' | 'world' | 'report'>;

/** Upgrades a version 1 save to version 2, using the snapshot produced by its original engine. */
export function laterSave({ seal: _, ...save }: FirstSaveFile, lived: Lived): SaveFile {
  const content: Content = { ...save, version: 2, base: null, ...lived };
  return { ...content, seal: sealOf(content) };
}

/** Caches the hashes of objects that do not change during a run. */
const sealed = new WeakMap<object, string>();

function sealOnce(value: object | null): string {
  if (value === null) return '';
  const known = sealed.get(value) ?? hashOf(value);
  sealed.set(value, known);
  return known;
}

/**
 * Computes a save's `seal` field. The world is covered indirectly by its hash, which is verified when the
 * world is used. The checksum detects corruption but is not a signature.
 */
export function sealOf(content: Omit<FirstSaveFile, 'seal'> | Content): string {
  if (content.version === 1) return hashOf(content, content.log);
  const { world: _, level, base, ...rest } = content;
  return hashOf({ ...rest, level: sealOnce(level), base: sealOnce(base) }, content.log);
}
