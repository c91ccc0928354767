import { levelIndex } from 'virtual:levels';
import { describe, expect, it } from 'vitest';
import { levelsInTeachingOrder } from '../../../src/app/progress/course-order.ts';
import { groupByChapter } from '../../../src/app/screens/course/chapters.ts';
import { compileWithFile, readLevelFile } from '../../levels/support.ts';

/** The course map has room for six rows of ten levels. */
const PLAN = { rows: 6, places: 10 };

describe('course chapters', () => {
  it('include every built-in level and fit on the course map', () => {
    const chapters = groupByChapter(levelIndex);
    expect(chapters.flatMap(({ levels }) => levels)).toHaveLength(levelIndex.length);
    expect(chapters.length).toBeLessThanOrEqual(PLAN.rows);
    for (const { id, levels } of chapters) expect(levels.length, id).toBeLessThanOrEqual(PLAN.places);
  });

  it('list every level after its prerequisites', () => {
    const ids = levelsInTeachingOrder.map(({ id }) => id);
    expect(groupByChapter(levelIndex).flatMap(({ levels }) => levels.map(({ id }) => id))).toEqual(ids);
    for (const [index, { id, course }] of levelsInTeachingOrder.entries())
      expect(ids.slice(0, index), id).toEqual(expect.arrayContaining([...(course?.buildsOn ?? [])]));
  });

  it.each(levelIndex)('$id declares its chapter', ({ id }) => {
    expect(readLevelFile('level', id)).toMatch(/^chapter: /m);
  });

  it('are optional in a level file, but must exist if specified', () => {
    const text = readLevelFile('level');
    expect(compileWithFile('level', text.replace(/chapter: .*\n/, '')).errors).toEqual([]);
    const wrong = compileWithFile('level', text.replace('chapter: foundation', 'chapter: fundation'));
    expect(wrong.errors).toMatchObject([
      {
        file: 'level.yaml',
        line: 3,
        path: 'chapter',
        code: 'value.notOneOfMeant',
        params: { meant: 'foundation' },
      },
    ]);
  });
});
