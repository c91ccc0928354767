import { DAY_MS, isRecord } from '#kernel';
import type { RunRecord } from '../../platform/store/runs.ts';

/** The `hash` and `seal` of a save cover its large fields, and `createdWith` describes only the file. */
function summarize(save: unknown): string {
  if (!isRecord(save)) return JSON.stringify(save ?? null);
  const { world: _world, level: _level, base: _base, createdWith: _label, ...others } = save;
  return JSON.stringify(others);
}

export const isSameSave = (a: RunRecord, b: RunRecord): boolean => summarize(a.save) === summarize(b.save);

/** Whether playing on from `earlier` can lead to `later`. A run also continues itself. */
function continues(later: RunRecord, earlier: RunRecord): boolean {
  const [a, b] = [later.save, earlier.save];
  if (!isRecord(a) || !isRecord(b) || !Array.isArray(a['log']) || !Array.isArray(b['log'])) return false;
  return (
    a['seed'] === b['seed'] &&
    Number(a['at']) >= Number(b['at']) &&
    JSON.stringify(a['log'].slice(0, b['log'].length)) === JSON.stringify(b['log'])
  );
}

/**
 * Whether an imported run takes the place of the browser's. Two computers' clocks can disagree, so a later time
 * is not enough: a run in progress gives way only to its own continuation, and no run to an earlier stage of itself.
 */
export function supersedes(theirs: RunRecord, mine: RunRecord): boolean {
  if (theirs.updatedAt <= mine.updatedAt || theirs.updatedAt > Date.now() + DAY_MS) return false;
  return continues(theirs, mine) || (mine.outcome !== 'running' && !continues(mine, theirs));
}
