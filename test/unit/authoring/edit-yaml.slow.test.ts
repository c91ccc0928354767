import { describe, expect, it } from 'vitest';
import { compileLevelFiles, createLevelFileReader, parseLevelFiles } from '#authoring';
import { editYaml } from '../../../src/authoring/edit-yaml.ts';
import { listBuiltInLevelIds } from '../../../src/courseware/load-level.ts';
import { sample } from '../../support/sample.ts';
import { readLevelFilesWithPresets } from './level-files.ts';

const source = `# My level.
id: 30-mine   # its folder

# The room.
devices:
  - { name: DC1, on: true }   # the old one
  # spare
  - { name: DC2 }

# People.
mailUsers: 5
`;

describe('editYaml', () => {
  it('changes only the specified key', () => {
    expect(editYaml(source, ['mailUsers'], 7)).toBe(source.replace('5', '7'));
    expect(editYaml(source, ['id'], '31-mine')).toContain(
      'id: 31-mine # its folder\n\n# The room.\ndevices:',
    );
  });

  it('preserves adjacent comments', () => {
    const changed = editYaml(source, ['devices', 1, 'on'], false);
    expect(changed).toContain(
      '- { name: DC1, on: true } # the old one\n  # spare\n  - { name: DC2, on: false }\n',
    );
    expect(changed).toContain('\n# People.\nmailUsers: 5\n');
  });

  it('adds and removes keys', () => {
    expect(editYaml(source, ['deadline'], '2h')).toBe(`${source}deadline: 2h\n`);
    expect(editYaml(editYaml(source, ['deadline'], '2h'), ['deadline'], undefined)).toBe(source);
    expect(editYaml('', ['steps'], [])).toBe('steps: []\n');
  });

  it.each(sample(listBuiltInLevelIds(), 8))(
    'produces an identical level when every key in %s is rewritten',
    (id) => {
      const files = new Map(readLevelFilesWithPresets(id));
      const { sources, texts } = parseLevelFiles(createLevelFileReader(files, ''));
      const values = {
        ...sources.text,
        level: sources.level,
        solution: sources.solution,
        blunders: sources.blunders,
      };
      for (const [which, value] of Object.entries(values)) {
        const name = which in sources.text ? `text.${which}.yaml` : `${which}.yaml`;
        let text = texts.get(name) ?? '';
        for (const [key, own] of Object.entries(value as object)) text = editYaml(text, [key], own);
        files.set(name, new TextEncoder().encode(text));
      }
      const compiled = compileLevelFiles(files);
      expect(compiled.ok ? [] : compiled.error).toEqual([]);
      expect(compiled).toEqual(compileLevelFiles(new Map(readLevelFilesWithPresets(id))));
    },
  );
});
