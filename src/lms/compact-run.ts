import { hashOf } from '#kernel';
import type { RecordedRun, SaveFile, SaveFileV1 } from '#session';

/** The actor that compact entries omit, because it issues nearly every command. */
const DEFAULT_ACTOR = 'trainee:1';

/** Replaces the hash of a run that was never played as recorded, so that its replay is not compared with it. */
export const NO_HASH = '';

/**
 * The minimum data needed to replay a run, as tuples. Each entry's time is relative to the previous entry.
 */
export type CompactRun = readonly [
  levelId: string,
  levelHash: string,
  simVersion: number,
  seed: number,
  at: number,
  hash: string,
  takenBack: number,
  log: readonly (readonly [after: number, command: unknown, actor?: string])[],
  /** The segments played under earlier rules. */
  earlier?: RecordedRun['earlier'],
];

/**
 * Reduces a save to what a replay needs.
 *
 * @param migrated the complete record of a run that began under earlier rules. Without it, such a run returns
 * null.
 */
export function toCompactRun(save: SaveFile, migrated?: RecordedRun): CompactRun | null {
  if (save.base !== null && migrated === undefined) return null;
  const { entries, simVersion, now, hash, earlier }: RecordedRun = migrated ?? {
    ...save,
    entries: save.log,
    now: save.at,
  };
  let before = 0;
  const log = entries.map(({ at, actor, command }) => {
    const after = at - before;
    before = at;
    return actor === DEFAULT_ACTOR ? ([after, command] as const) : ([after, command, actor] as const);
  });
  const { levelId, levelHash, seed, takenBack = 0 } = save;
  const compact = [levelId, levelHash, simVersion, seed, now, hash ?? save.hash, takenBack, log] as const;
  return earlier === undefined ? compact : [...compact, earlier];
}

export function expandToRecordedRun(compact: CompactRun): RecordedRun {
  const { simVersion, log, at, hash } = expandToSaveFile(compact);
  return { simVersion, entries: log, now: at, hash: hash === NO_HASH ? null : hash, earlier: compact[8] };
}

/**
 * Expands a compact run into a version 1 save, which every release can replay. It is validated only when it
 * is opened.
 */
export function expandToSaveFile([
  levelId,
  levelHash,
  simVersion,
  seed,
  at,
  hash,
  _,
  log,
]: CompactRun): SaveFileV1 {
  let before = 0;
  const entries = log.map(([after, command, actor = DEFAULT_ACTOR], index) => {
    before += after;
    return { seq: index + 1, at: before, actor, command };
  });
  const content = {
    format: 'cluster-room-save',
    version: 1,
    simVersion,
    levelId,
    levelHash,
    seed,
    at,
    log: entries as unknown as SaveFileV1['log'],
    hash,
  } as const;
  return { ...content, seal: hashOf(content, content.log) };
}
