import { loadLevel } from 'virtual:levels';
import { canIssueCommand } from '#domain';
import { type CompactRun, expandToRecordedRun } from '#lms';
import { findPlayedLevel, replayRun } from '#released';
import { restoreSession, type SaveFile } from '#session';

/** Replays a run from suspend data with its original level and rules. Returns null if that fails. */
export async function replayCompactRun(compact: CompactRun): Promise<SaveFile | null> {
  const [levelId, levelHash, , seed, , , takenBack] = compact;
  const run = expandToRecordedRun(compact);
  if (!run.entries.every(({ actor, command }) => canIssueCommand(actor, command.type))) return null;
  const current = await loadLevel(levelId).catch(() => null);
  const level = await findPlayedLevel(current, { levelId, levelHash, seed }, run);
  if (level === null) return null;
  const replayed = await replayRun(level, seed, run);
  if (!replayed.ok) return null;
  const save = replayed.value.save();
  if (takenBack === 0) return save;
  const { log, world, base, report } = save;
  return restoreSession(level, seed, log, world.now, { base, report, takenBack }).save();
}
