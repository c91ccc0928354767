import { expect, it } from 'vitest';
import { listInvariantViolations } from '#domain';
import { createSession, getLevelActivity, instantiateLevel, runScript } from '#session';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from './support.ts';

/** The slow tests already validate each level on seeds 1 to 3. */
const seed = 9;

/** The seed has no effect on a challenge. */
const ids = listBuiltInLevelIds().filter((id) => getLevelActivity(getBuiltInLevel(id)).kind !== 'challenge');

it.each(ids)('the reference solution for level %s earns gold', (id) => {
  const level = getBuiltInLevel(id);
  const session = createSession({ level, seed });
  const { refused } = runScript(session, instantiateLevel(level, seed).reference, level.setup.deadlineMs + 1);
  expect(refused).toEqual([]);
  expect(session.report()).toMatchObject({ outcome: 'won', medal: 'gold' });
  expect(listInvariantViolations(session.frame().world)).toEqual([]);
});
