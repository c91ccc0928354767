import { describe, expect, it } from 'vitest';
import { createSession, runScript } from '#session';
import { getBuiltInLevel } from '../../../levels/support.ts';

const level = getBuiltInLevel('36-fifteen-minutes');

describe('a shift', () => {
  it('is won if all users can access their mailboxes when time runs out', () => {
    const session = createSession({ level, seed: 3 });
    runScript(session, session.level.reference, level.setup.deadlineMs + 1);
    expect(session.report()).toMatchObject({ outcome: 'won', endedAtMs: 15 * 60_000 });
  });

  it('is lost if any user is still affected when time runs out', () => {
    const session = createSession({ level, seed: 3 });
    runScript(
      session,
      level.reference.filter(({ name }) => name === 'work'),
      level.setup.deadlineMs + 1,
    );
    expect(session.report()).toMatchObject({ outcome: 'lost', endedAtMs: 15 * 60_000 });
  });

  it('has a reference solution that repairs a fault after a reaction delay', () => {
    const session = createSession({ level, seed: 3 });
    runScript(session, session.level.reference, level.setup.deadlineMs + 1);
    const faultAt =
      session
        .frame()
        .world.events.find(({ type, subject }) => type === 'fault.struck' && subject === 'fault:first')?.at ??
      0;
    expect(session.log()[1]?.at).toBe(faultAt + 90_000);
  });
});
