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
/** The least share of states that Help completes without any undo. */
const MIN_NO_UNDO = 0.8;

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
  const results: Pick<HelpedRun, 'retreats'>[] = [];

  it.each(sample(all, SAMPLE_INTERVAL))('completes $id from the state $kind $name', ({ kind, create }) => {
    const start = create();
    expectNoRepeatedStop(start);
    // The random player also issues commands for which the level has no console.
    const { session, restarts, retreats } = follow(start, kind !== 'random');
    results.push({ retreats });
    expect(restarts).toBe(0);
    expect(session.frame().world.goal.outcome).toBe('won');
  });

  it('rarely needs an undo', () => {
    const noUndo = results.filter(({ retreats }) => retreats.length === 0).length / results.length;
    if (isFullSweep()) console.info({ activity, states: results.length, noUndo });
    expect(noUndo).toBeGreaterThanOrEqual(MIN_NO_UNDO);
  });
});
