import { levelIndex } from 'virtual:levels';
import { describe, expect, it } from 'vitest';
import { compileWithFile, readLevelFile } from '../../levels/support.ts';

describe('level chapters', () => {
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
