import { levelIndex } from 'virtual:levels';
import { describe, expect, it } from 'vitest';
import { coreSteps, followsCore, hasSkippedLab } from '../../../src/app/platform/progress/core-course.ts';
import {
  completeStep,
  listCountedSteps,
  moveToStep,
  type PathStep,
  pathSteps,
} from '../../../src/app/platform/progress/learning-path.ts';
import { emptyProgress, parseProgress } from '../../../src/app/platform/progress/progress.ts';
import {
  findFollowedTakeover,
  findNextTakeoverStep,
  takeovers,
} from '../../../src/app/platform/progress/takeovers.ts';
import { templateDescriptions } from '../../../src/app/sandbox/templates/descriptions.ts';
import { getBuiltInLevel } from '../../levels/support.ts';

describe.each(takeovers)('the $id takeover', (takeover) => {
  const [first, second, , last] = takeover.steps as unknown as [PathStep, PathStep, PathStep, PathStep];
  const started = moveToStep(emptyProgress, first);

  it('has four labs that take about an hour', () => {
    const labs = levelIndex.filter(({ id }) => takeover.steps.some((step) => step.id === id));
    const total = labs.reduce((sum, { course }) => sum + (course?.minutes ?? 0), 0);
    expect(labs).toHaveLength(4);
    expect(Math.abs(total - 60)).toBeLessThanOrEqual(5);
  });

  it('stays in one generation, up to the form at its end', () => {
    const generations = [
      ...takeover.steps.map(({ id }) => getBuiltInLevel(id).setup.generation),
      templateDescriptions[takeover.template].generation,
    ];
    expect(generations.map((one) => one === 'current')).toEqual(Array(5).fill(takeover.id === 'current'));
  });

  it('is followed from any of its steps, even one that the core course shares, and after a reload', () => {
    for (const step of takeover.steps) {
      const stored = parseProgress(JSON.parse(JSON.stringify(moveToStep(emptyProgress, step))));
      expect(findFollowedTakeover(stored)).toBe(takeover);
      expect(followsCore(stored)).toBe(false);
      expect(findNextTakeoverStep(stored, takeover)).toBe(step);
    }
  });

  it('does not determine what follows another lab', () => {
    expect(findFollowedTakeover(started, '27-not-arrived')).toBeUndefined();
  });

  it('is left for the core course or a track', () => {
    for (const step of [...coreSteps, ...pathSteps])
      expect(findFollowedTakeover(moveToStep(started, step))).toBeUndefined();
  });

  it('returns to a skipped lab, and ends when all are completed', () => {
    const skipped = moveToStep(started, second);
    expect([first, second].map(({ id }) => hasSkippedLab(skipped, id))).toEqual([true, false]);
    const rest = takeover.steps.slice(1).reduce(completeStep, skipped);
    expect(findNextTakeoverStep(rest, takeover, last.id)).toBe(first);
    expect(findNextTakeoverStep(completeStep(rest, first), takeover)).toBeNull();
  });
});

it('a module that was completed before its audit was added stays complete', () => {
  const audit = pathSteps.find(({ id }) => id === '76-inherited-file-server') as PathStep;
  const others = pathSteps.filter((step) => step.module === audit.module && step !== audit);
  expect(listCountedSteps(others.reduce(completeStep, emptyProgress), audit.module)).toEqual(others);
});
