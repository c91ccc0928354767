import { expect, it } from 'vitest';
import { hashOf } from '#kernel';
import { createSession } from '#session';
import { getBuiltInLevel } from '../../levels/support.ts';
import { solutionOf } from '../../support/class/solution.ts';

it("a session's incremental hash equals the full hash after every command and event, and after an undo", () => {
  const level = getBuiltInLevel('04-first-virtual-server');
  // Reading the world changes how its tables are shared, so the expected values come from a second session.
  const sessions = [createSession({ level, seed: 1 }), createSession({ level, seed: 1 })] as const;
  const [hashed, observed] = sessions;
  const step = (action: (session: typeof hashed) => unknown) => {
    for (const session of sessions) action(session);
    expect(hashed.hash()).toBe(hashOf(observed.frame().world));
  };
  for (const { at, command } of solutionOf(level, 1).entries) {
    for (let next = hashed.nextEventAt(); next !== null && next < at; next = hashed.nextEventAt()) {
      const eventAt = next;
      step((session) => session.advanceTo(eventAt));
    }
    step((session) => session.advanceTo(at));
    step((session) => session.submit(command));
  }
  step((session) => session.takeBack(2));
  expect(hashed.takenBack()).toBe(1);
});
