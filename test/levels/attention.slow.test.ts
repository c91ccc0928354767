import { expect, it } from 'vitest';
import { ms } from '#kernel';
import { createSession, hasOutage, runScript, type Session, slowToHumanPace } from '#session';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { DIAGNOSIS_MS, HANDLING_MS } from '../../src/session/scoring/allowances.ts';
import { TimedDesk } from '../support/class/timed-desk.ts';
import { startVariant } from '../support/level-variants.ts';
import { sample } from '../support/sample.ts';
import { getBuiltInLevel } from './support.ts';

/** The trainee watches a wait at normal speed for this long, and then skips the rest. */
const PATIENCE_MS = 20 * 60_000;

/**
 * Plays the reference solution as a trainee who needs a minute for each step, and as long as par allows for a
 * diagnosis. Returns the steps before which they needed attention.
 */
function listFlaggedSteps(session: Session): readonly string[] {
  const reference = createSession({ level: getBuiltInLevel(session.level.id), seed: session.seed });
  const script = slowToHumanPace(reference);
  runScript(reference, script, session.level.setup.deadlineMs + 1);
  const desk = new TimedDesk(session);
  const flagged = reference.log().flatMap(({ at, actor, command }, index) => {
    const gapMs = at - session.frame().world.now;
    const isInOutage = gapMs > 0 && hasOutage(reference.worldAt(ms(at - 1)));
    const thinkingMs = isInOutage ? Math.min(gapMs, script[index]?.waitMs ?? 0, DIAGNOSIS_MS) : 0;
    const waitMs = gapMs - thinkingMs;
    const waiting = desk.wait(Math.min(waitMs, PATIENCE_MS), { simulatedMs: waitMs, isActive: false });
    session.advanceTo(ms(at - thinkingMs));
    const thinking = desk.wait(Math.max(HANDLING_MS, thinkingMs), { simulatedMs: thinkingMs });
    desk.submit(command, actor);
    const struggle = waiting ?? thinking ?? desk.struggle();
    return struggle === undefined ? [] : `${index + 1} ${command.type}: ${JSON.stringify(struggle)}`;
  });
  session.advanceTo(reference.frame().world.now);
  expect(session.hash()).toBe(reference.hash());
  return flagged;
}

it.each(listBuiltInLevelIds())('the reference solution of %s never needs attention at a human pace', (id) => {
  const level = getBuiltInLevel(id);
  expect(listFlaggedSteps(createSession({ level, seed: 9 }))).toEqual([]);
  for (const variant of sample(level.twists?.flatMap(({ from }) => from) ?? [], 6, 1))
    expect(listFlaggedSteps(startVariant(id, variant.id)), variant.id).toEqual([]);
});
