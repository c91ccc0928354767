import { type DesignScores, isCommandAllowedForActor } from '#domain';
import { type CompactRun, expandToRecordedRun } from '#lms';
import { findPlayedLevel, replayRun } from '#released';
import { getDesignKey, rememberDesignScores, restoreSessionFromLog, type SaveFile } from '#session';
import { loadLevelOrTask } from '../study/exam/load-level-or-task.ts';

/**
 * Replays a run from suspend data with its original level and rules. Returns null if that fails.
 *
 * @param scores the scores of the design that the run submitted, if any
 */
export async function replayCompactRun(compact: CompactRun, scores?: DesignScores): Promise<SaveFile | null> {
  const [levelId, levelHash, , seed, , , takenBack] = compact;
  const run = expandToRecordedRun(compact);
  if (!run.entries.every(({ actor, command }) => isCommandAllowedForActor(actor, command.type))) return null;
  const current = await loadLevelOrTask(levelId).catch(() => null);
  const level = await findPlayedLevel(current, { levelId, levelHash, seed }, run);
  if (level === null) return null;
  const replayed = await replayRun(level, seed, run);
  if (!replayed.ok) return null;
  const design = replayed.value.frame().world.goal.challenge?.submitted;
  if (design && scores) rememberDesignScores(getDesignKey(replayed.value.level, design), scores);
  const save = replayed.value.save();
  if (takenBack === 0) return save;
  const { log, world, base, report } = save;
  return restoreSessionFromLog(level, seed, log, world.now, { base, report, takenBack }).save();
}
