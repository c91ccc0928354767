import type { Command, Diagnosis } from '#domain';
import { isWrappingUp } from '#domain/selectors';
import { ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import { createSession, type Session } from '#session';
import { getBuiltInLevel } from '../levels/support.ts';

/** Submits each command at its minute, and then advances to `untilMinute`. Throws if one is rejected. */
export function playTimed(
  level: CompiledLevel,
  seed: number,
  steps: readonly (readonly [minute: number, command: Command])[],
  untilMinute: number,
): Session {
  const session = createSession({ level, seed });
  for (const [minute, command] of steps) {
    session.advanceTo(ms(minute * 60_000));
    const result = session.submit(command, command.type === 'injectFault' ? 'instructor' : 'trainee:local');
    if (!result.ok) throw new Error(`${command.type} was rejected: ${result.reason}`);
  }
  session.advanceTo(ms(untilMinute * 60_000));
  return session;
}

/** Completes level 28 after restarting the only working node. NODE2 has clock skew, and later it hangs. */
export function playNeedlessRestart(diagnosis?: Diagnosis): Session {
  const steps = [
    [0, { type: 'restartComputer', node: 'NODE1' }],
    [15, { type: 'synchronizeClock', node: 'NODE2', source: 'domain' }],
    [16, { type: 'onlineGroup', group: 'EVS1' }],
  ] as const;
  const session = playTimed(getBuiltInLevel('28-the-red-light'), 90_210, steps, 90);
  if (!isWrappingUp(session.frame().world)) throw new Error('the objectives were not met');
  session.submit({ type: 'closeIncident', ...diagnosis });
  return session;
}
