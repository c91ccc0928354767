import type { World } from '#domain';
import type { CompiledLevel } from '#levels';
import { isCase } from '#session';

/** Whether the results of a failure test would give nothing away that the trainee must find out. */
export function allowsFailureTest(level: CompiledLevel, isExam: boolean): boolean {
  const { showsInternals = false, monitoring = 'full', task } = level;
  return !isExam && !isCase(level) && task === undefined && showsInternals && monitoring === 'full';
}

/** Whether a run's debrief offers the test. In a class or an LMS, it cannot be used to rehearse a run. */
export function offersFailureTest(
  level: CompiledLevel,
  { goal }: World,
  mode: { readonly isExam: boolean; readonly isSupervised: boolean },
): boolean {
  return allowsFailureTest(level, mode.isExam) && !(mode.isSupervised && goal.outcome === 'running');
}
