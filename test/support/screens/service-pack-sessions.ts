import type { Command } from '#domain';
import { minutes, ms } from '#kernel';
import { createSession, type Session } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';

/** Submits commands that must be accepted, and waits after each one. */
function submitAll(session: Session, commands: readonly Command[], waitMinutes: number): void {
  for (const command of commands) {
    const result =
      command.type === 'injectFault' ? session.submit(command, 'instructor') : session.submit(command);
    if (!result.ok) throw new Error(`${command.type}: ${result.reason}`);
    session.advanceTo(ms(session.frame().world.now + minutes(waitMinutes)));
  }
}

/**
 * Level 17, which does not list the service pack wizard, after an instructor has injected `partialUpdate` on
 * NODE2. EVS2 has failed to start there, and both virtual servers are now offline on that node.
 */
export function partialUpdateSession(): Session {
  const session = createSession({ level: getBuiltInLevel('17-two-at-work'), seed: 7 });
  const groups = ['EVS1', 'EVS2'];
  submitAll(session, [{ type: 'offlineGroup', group: 'EVS2' }], 3);
  submitAll(
    session,
    [{ type: 'injectFault', fault: 'partialUpdate', target: { kind: 'node', node: 'NODE2' } }],
    35,
  );
  const move = (group: string): readonly Command[] => {
    const command = { type: 'moveGroup', group, to: 'NODE2' } as const;
    return session.query(command).ok ? [command] : [];
  };
  submitAll(session, [...move('EVS2'), { type: 'onlineGroup', group: 'EVS2' }], 5);
  for (const group of groups) submitAll(session, [{ type: 'offlineGroup', group }], 3);
  submitAll(session, groups.flatMap(move), 1);
  return session;
}
