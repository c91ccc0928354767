import type { World } from '#domain';
import { countScoredUsers } from '#domain/selectors';
import type { CompiledLevel } from '#levels';
import { getLevelActivity } from '#session';
import { getPermissions, type ModeId } from '../../game/modes.ts';

/** Whether the results of a failure test would give nothing away that the trainee must find out. */
export function allowsFailureTest(level: CompiledLevel): boolean {
  const { showsInternals = false, monitoring = 'full', task } = level;
  return (
    !getLevelActivity(level).hasDiagnosis && task === undefined && showsInternals && monitoring === 'full'
  );
}

/** Whether a run's debrief offers the test. */
export function offersFailureTest(level: CompiledLevel, world: World, mode: ModeId): boolean {
  const can = getPermissions(mode);
  const { goal } = world;
  // Once a run has ended, nobody can bring a service online to test it.
  if (goal.outcome !== 'running' && countScoredUsers(world) === 0) return false;
  return can.failureTest && allowsFailureTest(level) && (can.rehearsal || goal.outcome !== 'running');
}
