import { describe, expect, it } from 'vitest';
import {
  compileForEditorPlayMode,
  computeStartingStateEdits,
  createBlankLevelFiles,
  createLevelFileReader,
  editYaml,
  listStartingStateIds,
  parseLevelFiles,
  parseYaml,
  type StartingStateId,
  startingStates,
} from '#authoring';
import { listCurrentRiskReasons, listScoredServices, rows } from '#domain/selectors';
import type { LevelFileInput } from '#levels';
import { canPlayOnYourOwn, getInitialWorld, getLevelActivity } from '#session';
import { readLevelFile } from '../../levels/support.ts';
import { readLevelsSubfolder } from './level-files.ts';

const blank = createBlankLevelFiles('30-blank');
const presets = readLevelsSubfolder('presets', 'presets/');
const text = {
  title: 'Setup',
  summary: 'Setup',
  briefing: ['Setup'],
  plan: [],
  objectives: { made: { title: 'Setup', hints: ['1', '2', '3'] } },
  lessons: [],
};
const parse = (yaml: string) => parseYaml(yaml, 'level.yaml').value as LevelFileInput;

const choose = (yaml: string, id: StartingStateId): string =>
  computeStartingStateEdits(parse(yaml), id).reduce(
    (edited, { path, value }) => editYaml(edited, path, value),
    yaml,
  );

function compile(yaml: string) {
  const files = Object.entries({ ...blank, 'level.yaml': yaml }).map(
    ([name, content]) => [name, new TextEncoder().encode(content)] as const,
  );
  const parsed = parseLevelFiles(createLevelFileReader(new Map([...presets, ...files]), ''));
  return compileForEditorPlayMode('start', parsed, text);
}

describe("the editor's starting states", () => {
  const yaml = blank['level.yaml'] ?? '';

  it('are recorded in a run that is not offered on your own', () => {
    const compiled = compile(yaml);
    expect(compiled.ok && !canPlayOnYourOwn(getLevelActivity(compiled.value), compiled.value)).toBe(true);
  });

  it('cannot be built on the hardware of a blank level', () => {
    const past = { presets: startingStates.mail.presets, lasts: '48h' };
    expect(compile(editYaml(yaml, ['past'], past))).toMatchObject({
      error: [{ code: 'past.refused', params: { command: 'configureConnection' } }],
    });
  });

  it.each(listStartingStateIds({}))('builds "%s" in a blank level', (id) => {
    const compiled = compile(choose(yaml, id));
    if (!compiled.ok) return expect(compiled.error).toEqual([]);
    const world = getInitialWorld(compiled.value, 1);
    const servers = startingStates[id].presets.filter((name) => name.includes('-evs'));
    expect(rows(world, 'evs')).toHaveLength(servers.length);
    expect(listCurrentRiskReasons(world)).toEqual([]);
  });

  it.each(listStartingStateIds({ generation: 'current' }))('builds "%s" for a current cluster', (id) => {
    const compiled = compile(choose(editYaml(yaml, ['generation'], 'current'), id));
    if (!compiled.ok) return expect(compiled.error).toEqual([]);
    const world = getInitialWorld(compiled.value, 1);
    expect(listScoredServices(world).map(({ name }) => name)).toEqual(id === 'fileServer' ? ['FS1'] : []);
    expect(listCurrentRiskReasons(world)).toEqual([]);
  });

  it('adds only the disks when a larger state replaces a smaller one', () => {
    const edits = computeStartingStateEdits(parse(choose(yaml, 'mail')), 'two');
    expect(edits.map(({ path }) => path.join('.'))).toEqual(['disks.2', 'disks.3', 'past.presets']);
  });

  it('keeps the single power feeds and storage paths of an existing level', () => {
    const level = parse(readLevelFile('level', '02-two-of-everything'));
    expect(computeStartingStateEdits(level, 'cluster').map(({ path }) => path[0])).toEqual(['past']);
  });
});
