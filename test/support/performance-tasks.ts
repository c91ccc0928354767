import type { CompiledLevel, CompiledScriptStep, CompiledTask } from '#levels';
import { createSession, type Session, sessionToScriptTarget, simulateUntil } from '#session';
import { formatLevelError } from '../../src/courseware/errors.ts';
import { loadTask } from '../../src/courseware/load-task.ts';

export function readTask(id: string): CompiledTask {
  const task = loadTask(id);
  if (!task.ok) throw new Error(task.error.map(formatLevelError).join('\n'));
  return task.value;
}

/**
 * Performs the steps as a candidate and stops right after the last one, without waiting for its effects.
 * Throws if a step is rejected, so that a mistake cannot fail its checks by doing nothing.
 */
export function performTask(level: CompiledLevel, steps: readonly CompiledScriptStep[], seed = 1): Session {
  const session = createSession({ level, seed });
  const target = sessionToScriptTarget(session, () => 'trainee:1');
  for (const { command, waitMs, patienceMs } of steps) {
    simulateUntil(target, target.world().now + waitMs, () => false);
    simulateUntil(target, target.world().now + patienceMs, () => target.query(command).ok);
    const result = target.submit(command);
    if (!result.ok) throw new Error(`${command.type} was rejected: ${JSON.stringify(result)}`);
  }
  return session;
}
