import type { LabRun } from '#exam';
import type { CompiledLevel } from '#levels';
import { replayRun } from '#released';
import type { RecordedRun, Workspace } from '#session';
import type { RunRecord } from '../../platform/store/runs.ts';

/** Rebuilds a lab from the server's copy. Returns null if its log cannot be replayed. */
export async function restoreLabRun(
  level: CompiledLevel,
  seed: number,
  run: LabRun,
  scripts: Workspace | null,
): Promise<RunRecord | null> {
  const replayed = await replayRun(level, seed, { ...(run as RecordedRun), hash: null });
  if (!replayed.ok) return null;
  const session = replayed.value;
  if (scripts !== null) session.workspace.set(scripts);
  const { outcome } = session.frame().world.goal;
  return {
    version: 1,
    levelId: level.id,
    save: session.save(),
    outcome,
    hints: {},
    joined: [],
    updatedAt: Date.now(),
  };
}
