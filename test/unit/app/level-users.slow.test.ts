import { describe, expect, it } from 'vitest';
import { countScoredUsers, hasMailServiceStarted } from '#domain/selectors';
import { createSession, instantiateLevel, runScript } from '#session';
import { countLevelUsers } from '../../../src/app/play/briefing/level-users.ts';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

const seed = 7;

describe('the user count in the briefing diagram', () => {
  it.each(listBuiltInLevelIds())('matches the users of level %s', (id) => {
    const level = getBuiltInLevel(id);
    const session = createSession({ level, seed });
    // In a level that starts without a virtual server, users connect after the trainee builds one.
    if (!hasMailServiceStarted(session.frame().world))
      runScript(session, instantiateLevel(level, seed).reference, level.setup.deadlineMs + 1);
    const { world } = session.frame();
    // A lab that ends before Exchange serves anyone shows the users for whom the cluster is being built.
    const users = hasMailServiceStarted(world) ? countScoredUsers(world) : level.setup.mailUsers;
    expect(countLevelUsers(level)).toBe(users);
  });

  it('adds the users of a server that the level does not list by name', () => {
    expect(countLevelUsers(getBuiltInLevel('31-half-the-house'))).toBe(500);
  });
});
