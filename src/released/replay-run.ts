import { simVersion } from '#domain';
import { err, ok, type Result } from '#kernel';
import type { CompiledLevel } from '#levels';
import {
  createSession,
  listRunSegments,
  type RecordedRun,
  type ReplayFailure,
  type RunSegment,
  replaySegment,
  type SaveFile,
  type Session,
} from '#session';
import type { ArchivedEngine } from './archive-format.ts';
import { archivedSessions } from './archived-results.ts';
import { loadArchivedEngine } from './load-archive.ts';
import { openAnySave, withOriginalMedalCriteria } from './open-any-save.ts';

const UNSUPPORTED = err<ReplayFailure>({ seq: null, why: 'rules' });

/**
 * Replays each segment of a run under the rules that it was played with, and verifies the hashes. The resulting session
 * uses the current rules. The caller is responsible for checking who was allowed to issue each command.
 */
export async function replayRun(
  level: CompiledLevel,
  seed: number,
  run: RecordedRun,
): Promise<Result<Session, ReplayFailure>> {
  const started = await replayEarlierRuleSegments(level, seed, run);
  if (!started.ok || run.simVersion !== simVersion) return started;
  const offset = run.earlier?.at(-1)?.seq ?? 0;
  const failure = replaySegment(started.value, run.entries.slice(offset), run, offset);
  return failure === null ? started : err(failure);
}

/**
 * Replays only the segments that predate the current rules. If there are none, the session is at the level's start.
 *
 * @param oldestRules the oldest rules version that the run may use
 */
export async function replayEarlierRuleSegments(
  level: CompiledLevel,
  seed: number,
  run: RecordedRun,
  oldestRules = 0,
): Promise<Result<Session, ReplayFailure>> {
  const segments = listRunSegments(run);
  if (run.simVersion > simVersion || !isAscending(segments)) return UNSUPPORTED;
  if (segments.some((segment) => segment.simVersion < oldestRules)) return UNSUPPORTED;
  let last: Session | null = null;
  let offset = 0;
  for (const segment of segments.filter((one) => one.simVersion < simVersion)) {
    const engine = await loadArchivedEngine(segment.simVersion);
    if (engine === null) return UNSUPPORTED;
    const opened: Result<Session, unknown> =
      last === null ? ok(engine.createSession({ level, seed })) : await migrateTo(engine, last.save());
    if (!opened.ok) return UNSUPPORTED;
    const failure = replaySegment(opened.value, run.entries.slice(offset, segment.seq), segment, offset);
    if (failure !== null) return err(failure);
    last = opened.value;
    offset = segment.seq;
  }
  if (last === null) return ok(createSession({ level, seed }));
  const migrated = await openAnySave(last.save(), () => level);
  if (!migrated.ok) return UNSUPPORTED;
  if (run.simVersion < simVersion) archivedSessions.set(migrated.value, last);
  return migrated;
}

function isAscending(segments: readonly RunSegment[]): boolean {
  return segments.every((segment, index) => {
    const previous = segments[index - 1];
    return (
      previous === undefined || (previous.simVersion < segment.simVersion && previous.seq <= segment.seq)
    );
  });
}

/** Migrates a save to an archived release as that release did, including the medal criteria. */
async function migrateTo(engine: ArchivedEngine, save: SaveFile): Promise<Result<Session, unknown>> {
  const opened = engine.openSave(save, () => null);
  return opened.ok ? ok(await withOriginalMedalCriteria(opened.value, engine.continueSession)) : opened;
}
