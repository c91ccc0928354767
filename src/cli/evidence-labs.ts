import { customLevelFoldersByName, loadBuiltInLevelOrTask, loadLevel } from '#courseware';
import type { ExamEvidence, ExamTask, GradableRunReport } from '#exam';
import { findPlayedLevel, openAnySave, replayRun } from '#released';
import { getExamReport, listRunSegments, type SaveFile, type SaveFileV1, saveToRecordedRun } from '#session';

export interface ReplayedEvidenceLab {
  readonly id: string;
  /** Null if the save is not a valid run of this task. */
  readonly report: GradableRunReport | null;
  readonly notes: readonly string[];
}

/**
 * Replays a lab on the level and under the rules that it was played with. Returns null for a question or an
 * unplayed lab.
 *
 * @param isTrusted the evidence has a valid signature, which vouches for the level stored in it
 */
export async function replayEvidenceLab(
  { rooms }: ExamEvidence,
  task: ExamTask,
  folder: string | undefined,
  isTrusted: boolean,
): Promise<ReplayedEvidenceLab | null> {
  const { id } = task;
  if (task.kind === 'item' || rooms[id] === undefined) return null;
  const invalid = (reason: string): ReplayedEvidenceLab => ({
    id,
    report: null,
    notes: [`Lab ${id}: ${reason}`],
  });
  const opened = await openAnySave(rooms[id], () => null);
  if (!opened.ok) return invalid(`The run cannot be replayed: ${opened.error.code} ${opened.error.path}`);
  const save = (typeof rooms[id] === 'string' ? JSON.parse(rooms[id]) : rooms[id]) as SaveFileV1 | SaveFile;
  if (save.levelId !== id || save.seed !== task.seed) return invalid('The run belongs to a different task.');
  if (opened.value.takenBack() > 0) return invalid('An action was undone. Exams do not allow undo.');
  // A version 1 save contains only a log, so opening it has already replayed it.
  if (save.version === 1)
    return {
      id,
      report: opened.value.report(),
      notes: [`Lab ${id}: Played with rules version ${save.simVersion}.`],
    };
  const run = saveToRecordedRun(save);
  if (!run.entries.every(({ actor }) => actor.startsWith('trainee')))
    return invalid('The run contains actions that the candidate did not perform.');
  const level = isTrusted ? save.level : await playedLevel(save, folder);
  if (level === null) return invalid('The level does not match any known release.');
  const replayed = await replayRun(level, task.seed, run);
  if (!replayed.ok) return invalid(`The run cannot be replayed: ${replayed.error.why}`);
  const rules = listRunSegments(run)
    .map(({ simVersion }) => simVersion)
    .join(', then ');
  const notes = replayed.value.base === null ? [] : [`Lab ${id}: Played with rules version ${rules}.`];
  return { id, report: getExamReport(replayed.value), notes };
}

function playedLevel(save: SaveFile, folder: string | undefined) {
  const current = loadBuiltInLevelOrTask(save.levelId) ?? loadCustomLevel(save.levelId, folder);
  return findPlayedLevel(current, save, saveToRecordedRun(save));
}

function loadCustomLevel(id: string, folder: string | undefined) {
  const level = loadLevel(folder === undefined ? id : (customLevelFoldersByName(folder).get(id) ?? id));
  return level.ok ? level.value : null;
}
