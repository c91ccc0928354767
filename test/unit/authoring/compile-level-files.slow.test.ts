import { describe, expect, it } from 'vitest';
import { compileLevelFiles } from '../../../src/authoring/compile-level-files.ts';
import { listBuiltInLevelIds, loadLevel } from '../../../src/courseware/load-level.ts';
import { readLevelsSubfolder } from './level-files.ts';

const presets = readLevelsSubfolder('presets', 'presets/');

describe('compileLevelFiles', () => {
  it('produces the same level as loading the folder from the command line', () => {
    for (const id of listBuiltInLevelIds()) {
      const read = loadLevel(id);
      if (!read.ok) throw new Error(id);
      expect(compileLevelFiles(new Map([...presets, ...readLevelsSubfolder(id)])), id).toEqual(read);
    }
  });

  it('supports a level in a subfolder next to custom presets', () => {
    const files = new Map([...presets, ...readLevelsSubfolder('02-two-of-everything', 'course/mine/')]);
    const own = new TextEncoder().encode('steps: [{ do: { type: nonsense } }]\n');
    expect(compileLevelFiles(files).ok).toBe(true);
    const broken = compileLevelFiles(new Map([...files, ['course/presets/msdtc.yaml', own]]));
    expect(broken.ok ? [] : broken.error.map(({ file, line }) => `${file}:${line}`)).toEqual([
      'course/presets/msdtc.yaml:1',
    ]);
  });

  it('reports the file and line of an error', () => {
    const text = new TextDecoder().decode(readLevelsSubfolder('01-first-cluster').get('level.yaml'));
    const level = new TextEncoder().encode(text.replace(/^mailUsers: .*/m, 'mailUsers: 1.000'));
    const files = new Map([...readLevelsSubfolder('01-first-cluster', 'mine/'), ['mine/level.yaml', level]]);
    const compiled = compileLevelFiles(files);
    const line = text.split('\n').findIndex((one) => one.startsWith('mailUsers:')) + 1;
    expect(compiled.ok ? null : compiled.error[0]).toMatchObject({
      file: 'mine/level.yaml',
      line,
      code: 'yaml.thousands',
    });
  });

  it('reports oversized and missing files', () => {
    const huge = new Map([['level.yaml', new Uint8Array(600 * 1024)]]);
    const codesOf = (files: ReadonlyMap<string, Uint8Array>) => {
      const compiled = compileLevelFiles(files);
      return compiled.ok ? [] : compiled.error.map(({ code, file }) => `${code} ${file}`);
    };
    expect(codesOf(huge)).toEqual(['file.large level.yaml']);
    expect(codesOf(new Map())).toEqual([
      'file.missing level.yaml',
      'file.missing solution.yaml',
      'file.missing blunders.yaml',
    ]);
  });
});
