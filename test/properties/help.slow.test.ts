import { beforeAll, describe, expect, it } from 'vitest';
import {
  canPlanHelp,
  createSession,
  followHelp,
  getLevelActivity,
  type HelpedRun,
  type Session,
} from '#session';
import { describeDirections } from '../../src/app/play/coach/directions.ts';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { isFullSweep, sample } from '../support/sample.ts';
import { loadEnglish } from '../unit/inspector/support.ts';
import { expectNoRepeatedStop, expectOpenAction, expectTrueClues } from './help-laws.ts';
import { listGeneratedStates } from './mistaken-states.ts';

const SEED = 1;
const SAMPLE_INTERVAL = 13;
/** The least share of states that Help completes without a restart, and without any undo. */
const TARGETS = { lab: { noRestart: 0.97, noUndo: 0.8 }, case: { noRestart: 0.95, noUndo: 0.8 } };

beforeAll(loadEnglish);

const levels = listBuiltInLevelIds()
  .map(getBuiltInLevel)
  .filter((level) => canPlanHelp(createSession({ level, seed: SEED })));

/** Follows Help, and checks its hints before each action and at the first wait after it. */
function follow(start: Session, needsDirections: boolean): HelpedRun {
  let isWaiting = false;
  return followHelp(start, {
    onStep(step, session) {
      if (step.kind === 'act' || !isWaiting) expectTrueClues(session, step);
      isWaiting = step.kind === 'wait';
      if (step.kind !== 'act') return;
      expectOpenAction(session, step.command);
      if (needsDirections)
        expect(describeDirections(session.frame().world, step.command), step.command.type).not.toBeNull();
    },
  });
}

describe.each(['lab', 'case'] as const)('Help in a %s (H3)', (activity) => {
  const all = levels
    .filter((level) => getLevelActivity(level).kind === activity)
    .flatMap((level) =>
      listGeneratedStates(level, SEED).map((state) => ({
        ...state,
        id: level.id,
      })),
    );
  const results: (Omit<HelpedRun, 'session'> & { readonly state: string })[] = [];

  it.each(sample(all, SAMPLE_INTERVAL))(
    'completes $id from the state $kind $name',
    ({ id, kind, name, create }) => {
      const start = create();
      expectNoRepeatedStop(start);
      // The random player also issues commands for which the level has no console.
      const { session, ...counts } = follow(start, kind !== 'random');
      results.push({ ...counts, state: `${id} ${kind} ${name}` });
      expect(session.frame().world.goal.outcome).toBe('won');
    },
  );

  it('rarely needs an undo, and hardly ever a restart', () => {
    const restarted = results.filter(({ restarts }) => restarts > 0).map(({ state }) => state);
    const noRestart = 1 - restarted.length / results.length;
    const noUndo = results.filter(({ retreats }) => retreats.length === 0).length / results.length;
    if (isFullSweep()) console.info({ activity, states: results.length, noRestart, noUndo, restarted });
    expect(noRestart, restarted.join()).toBeGreaterThanOrEqual(TARGETS[activity].noRestart);
    expect(noUndo).toBeGreaterThanOrEqual(TARGETS[activity].noUndo);
  });
});
