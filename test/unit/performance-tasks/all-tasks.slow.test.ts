import { describe, expect, it } from 'vitest';
import type { CompiledLevel, CompiledScriptStep } from '#levels';
import { gradeTask } from '#session';
import { handbookPages } from '../../../src/app/handbook/pages.ts';
import { allFacts } from '../../../src/courseware/facts/fact-catalog.ts';
import { listTaskIds } from '../../../src/courseware/load-task.ts';
import { performTask, readTask } from '../../support/performance-tasks.ts';

const SEEDS = [1, 2, 731_904];

const listUnmet = (level: CompiledLevel, steps: readonly CompiledScriptStep[], seed = 1) =>
  gradeTask(performTask(level, steps, seed)).checks.flatMap(({ id, isMet }) => (isMet ? [] : [id]));

it('has at least 20 performance tasks', () => expect(listTaskIds().length).toBeGreaterThanOrEqual(20));

describe.each(listTaskIds())('%s', (id) => {
  const { level, cites, alternatives, mistakes } = readTask(id);

  it('rests on a documented fact and names a handbook page', () => {
    expect(cites.filter((fact) => allFacts[fact] === undefined)).toEqual([]);
    expect(allFacts[cites[0] ?? '']?.confidence).toContain('documented');
    expect(handbookPages.map((page) => page.id)).toContain(level.task?.handbook);
  });

  it.each(SEEDS)('gives full credit for the solution and none for doing nothing (seed %i)', (seed) => {
    expect(listUnmet(level, level.reference, seed)).toEqual([]);
    expect(listUnmet(level, [], seed)).not.toEqual([]);
  });

  it.each(Object.entries(alternatives))('gives full credit for the alternative %s', (_, steps) => {
    expect(listUnmet(level, steps)).toEqual([]);
  });

  it.each(mistakes)('gives no credit for the mistake $id', ({ script, fails }) => {
    expect(listUnmet(level, script)).toEqual(expect.arrayContaining([...fails]));
  });
});
