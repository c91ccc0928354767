import { beforeAll, describe, expect, it } from 'vitest';
import { listSeedsCoveringVariants } from '#authoring';
import {
  canPlanHelp,
  createObjectiveTracker,
  createSession,
  followHelp,
  getNextStep,
  hidesCauses,
} from '#session';
import { describeDirections } from '../../../src/app/play/coach/directions.ts';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { isFullSweep } from '../../support/sample.ts';
import { loadEnglish } from '../inspector/support.ts';

beforeAll(loadEnglish);

const start = (id: string, seed = 4) => createSession({ level: getBuiltInLevel(id), seed });

describe.each(listBuiltInLevelIds().filter((id) => canPlanHelp(start(id))))('level %s', (id) => {
  it.each(isFullSweep() ? listSeedsCoveringVariants(getBuiltInLevel(id)) : [4])(
    'earns gold on seed %i with Help, which has directions for every step in the level’s own consoles',
    (seed) => {
      const { session, retreats } = followHelp(start(id, seed), {
        onStep(step, run) {
          if (step.kind === 'act')
            expect(
              describeDirections(run.frame().world, step.command, run.level.tools),
              step.command.type,
            ).not.toBeNull();
        },
      });
      expect([session.report().medal, retreats]).toEqual(['gold', []]);
    },
  );

  if (hidesCauses(start(id))) return;
  it('opens with the preparation if the solution starts with one', () => {
    const session = start(id);
    const { progress, steps = [] } = createObjectiveTracker(session).current() ?? {};
    const saysToWait = progress?.isAwaited === true && steps.every(({ isDone }) => isDone);
    expect(saysToWait).toBe(getNextStep(session).step.kind === 'wait');
  });
});
