import { expect, it } from 'vitest';
import { fullDisclosure } from '#cluster-view';
import { createSession, runScript } from '#session';
import { findLessonStep } from '../../../src/app/play/coach/lesson-steps.ts';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { listWorlds } from '../../properties/cluster-view-checks.ts';

const testedLabs = listBuiltInLevelIds()
  .map(getBuiltInLevel)
  .filter(
    ({ coach, setup }) =>
      coach === 'on' && setup.objectives.some(({ predicate }) => predicate.kind === 'faultSurvived'),
  );

it.each(testedLabs)('the guided lab $id waits before its failure and at each phase, once (T7)', (level) => {
  const run = createSession({ level, seed: 1 });
  runScript(run, level.reference, level.setup.deadlineMs);
  const isSimple = level.hasGradualPanels === true;
  const steps = [...listWorlds(run)].flatMap(
    (world) => findLessonStep(world, fullDisclosure, isSimple) ?? [],
  );
  const ids = [...new Map(steps.map(({ key, id }) => [key, id])).values()];
  expect(ids).toEqual(['test', 'heartbeats', 'arbitration', 'start', ...(isSimple ? [] : ['replay'])]);
});
