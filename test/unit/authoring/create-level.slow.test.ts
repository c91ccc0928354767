import { describe, expect, it } from 'vitest';
import {
  compileForEditorPlayMode,
  compileParsedLevel,
  computeHardwareEdits,
  computeStartingStateEdits,
  createBlankLevelFiles,
  createLevelFileReader,
  defaultValidationOptions,
  type EditorPlayMode,
  editYaml,
  findSilverAndBronzeRuns,
  listSetupFaults,
  type ParsedLevel,
  parseLevelFiles,
  recordFaultyRun,
  recordSetupSteps,
  recordSolutionSteps,
  validateLevel,
  withRecordedTools,
} from '#authoring';
import type { Command, PortId } from '#domain';
import { ms } from '#kernel';
import type { LevelFileInput, LevelWithFaultyRuns } from '#levels';
import { createSession, type Session } from '#session';
import { adaptTarget } from '../../../src/app/editor/fault-targets.ts';
import { getFieldDefaults } from '../../../src/app/editor/field-defaults.ts';
import { type LevelFileKey, levelFileNames, readLevelFile } from '../../levels/support.ts';
import { readLevelsSubfolder } from './level-files.ts';

const siteText = {
  title: 'Workshop',
  summary: 'Workshop',
  briefing: ['Workshop'],
  plan: [],
  objectives: { made: { title: 'Made', hints: ['1', '2', '3'] } },
  lessons: [],
};

/** The files of a draft level, with methods that edit and open it as the level editor does. */
class Draft {
  files: Record<string, string> = { ...createBlankLevelFiles('30-from-nothing') };

  parsed(): ParsedLevel {
    const bytes = Object.entries(this.files).map(
      ([name, text]) => [name, new TextEncoder().encode(text)] as const,
    );
    return parseLevelFiles(
      createLevelFileReader(new Map([...readLevelsSubfolder('presets', 'presets/'), ...bytes]), ''),
    );
  }

  edit(file: string, path: readonly (string | number)[], value: unknown): void {
    this.files[file] = editYaml(this.files[file] ?? '', path, value);
  }

  compiled(): LevelWithFaultyRuns {
    const compiled = compileParsedLevel(this.parsed());
    if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
    return compiled.value;
  }

  open(workshop: EditorPlayMode, seed = 5): Session {
    const level = compileForEditorPlayMode(workshop, this.parsed(), siteText);
    if (!level.ok) throw new Error(JSON.stringify(level.error));
    return createSession({ level: level.value, seed });
  }
}

it.each(['build', 'start', 'solve'] as const)('opens a copy of a case in %s mode', (mode) => {
  const draft = new Draft();
  for (const [key, name] of Object.entries(levelFileNames))
    draft.files[name] = readLevelFile(key as LevelFileKey, '28-the-red-light');
  expect(draft.open(mode).frame().world.goal.incident !== undefined).toBe(mode === 'solve');
});

it('keeps a second domain controller in build mode', () => {
  const draft = new Draft();
  const { devices } = draft.parsed().sources.level as LevelFileInput;
  const device = { name: 'DC2', model: 'server-1u', rack: 'A', unit: 20 };
  draft.edit('level.yaml', ['devices'], [device, ...devices]);
  draft.edit('level.yaml', ['directory', 'otherControllers'], [{ device: 'DC2', address: '10.1.0.11' }]);
  const site = draft.open('build');
  expect(site.query({ type: 'removeDevice', device: 'DC2' }).ok).toBe(false);
  expect(computeHardwareEdits(site.frame().world, draft.parsed().sources.level as LevelFileInput)).toEqual(
    [],
  );
});

it('keeps RAID sets, the cart and a part fault while the hardware is edited', () => {
  const draft = new Draft();
  installHardware(draft);
  const getLevel = () => draft.parsed().sources.level as LevelFileInput;
  draft.edit('level.yaml', ['disks', 0, 'raid'], { level: 1, drives: 2 });
  draft.edit('level.yaml', ['spares'], { stock: [{ part: 'drive' }] });
  const target = adaptTarget('predictive', { kind: 'ownerOfEvs' }, getLevel(), {});
  expect(target).toEqual({ kind: 'part', part: 'ARRAY1/bay1' });
  draft.edit('level.yaml', ['faults'], [{ id: 'drive', kind: 'predictive', target, delay: ['1m', '1m'] }]);
  expect(computeHardwareEdits(draft.open('build').frame().world, getLevel())).toEqual([]);
  expect(draft.open('start').frame().world.spares?.stock).toEqual([
    { kind: 'drive', sizeGb: 72, left: null },
  ]);
});

function submitAll(session: Session, ...commands: readonly Command[]): void {
  for (const command of commands)
    expect(session.submit(command, 'trainee:1'), JSON.stringify(command)).toMatchObject({ ok: true });
}

const cable = (cableKind: 'power' | 'lan' | 'crossover' | 'fc', from: PortId, to: PortId): Command => ({
  type: 'connectCable',
  cableKind,
  from,
  to,
});

/** Installs a second server and a storage array with redundant cabling. */
function installHardware(draft: Draft): void {
  const site = draft.open('build');
  submitAll(
    site,
    { type: 'placeDevice', model: 'server-2u', name: 'NODE2', rack: 'A', unit: 16 },
    { type: 'placeDevice', model: 'storage-array', name: 'ARRAY1', rack: 'A', unit: 19 },
    ...['NODE1', 'NODE2', 'ARRAY1'].flatMap((device, index) => [
      cable('power', `PDU-A/out${index + 2}`, `${device}/psu1`),
      cable('power', `UPS-A/out${index + 2}`, `${device}/psu2`),
    ]),
    cable('lan', 'NODE1/nic1', 'LAN-SW1/2'),
    cable('lan', 'NODE2/nic1', 'LAN-SW1/3'),
    cable('crossover', 'NODE1/nic2', 'NODE2/nic2'),
    cable('fc', 'NODE1/hba1', 'ARRAY1/a0'),
    cable('fc', 'NODE1/hba2', 'ARRAY1/b0'),
    cable('fc', 'NODE2/hba1', 'ARRAY1/a1'),
    cable('fc', 'NODE2/hba2', 'ARRAY1/b1'),
  );
  const level = draft.parsed().sources.level as LevelFileInput;
  for (const { path, value } of computeHardwareEdits(site.frame().world, level))
    draft.edit('level.yaml', path, value);
  // Reopening the draft must show the same hardware, so no further edits are needed.
  const reopened = draft.open('build').frame().world;
  expect(computeHardwareEdits(reopened, draft.parsed().sources.level as LevelFileInput)).toEqual([]);
}

describe('creating a level by recording', () => {
  it('turns an empty draft into a complete, winnable level that passes validation', () => {
    const draft = new Draft();
    installHardware(draft);
    const presets = [
      'windows-prepared',
      'two-node-cluster',
      'msdtc',
      'exchange-on-node1',
      'exchange-on-node2',
      'first-evs',
    ];
    draft.edit('level.yaml', ['past'], { presets, lasts: '48h' });
    const start = draft.open('start');
    start.advanceTo(ms(60_000));
    submitAll(start, { type: 'shutDownComputer', node: 'NODE2' });
    start.advanceTo(ms(600_000));
    const { steps, lasts } = recordSetupSteps(start);
    draft.edit('level.yaml', ['past', 'steps'], steps);
    draft.edit('level.yaml', ['past', 'lasts'], lasts);

    draft.edit('level.yaml', ['objectives'], [{ id: 'ready', need: { kind: 'clusterFormed', nodes: 2 } }]);
    const solve = draft.open('solve');
    solve.advanceTo(ms(30_000));
    submitAll(solve, { type: 'pressPowerButton', device: 'NODE2' });
    while (solve.frame().world.goal.outcome === 'running')
      solve.advanceTo(ms(solve.frame().world.now + 60_000));
    expect(solve.report().outcome).toBe('won');
    draft.edit('solution.yaml', ['steps'], recordSolutionSteps(solve));
    for (const language of ['en', 'de']) {
      const objectives = { ready: { title: 'Ready', hints: ['1', '2', '3'] } };
      for (const [key, value] of Object.entries({ ...siteText, objectives }))
        draft.edit(`text.${language}.yaml`, [key], value);
    }
    const compiled = draft.compiled();
    const { faults } = validateLevel(compiled, { seeds: 3, deepSeeds: 1 });
    expect(faults.map(({ code, params }) => `${code} ${params['medal']}`)).toEqual([
      'noMedal bronze',
      'noMedal silver',
    ]);

    const faultySession = draft.open('solve', 9);
    faultySession.advanceTo(ms(60_000));
    submitAll(faultySession, { type: 'disconnectCable', port: 'NODE1/nic1' });
    faultySession.advanceTo(ms(180_000));
    submitAll(faultySession, cable('lan', 'NODE1/nic1', 'LAN-SW1/2'));
    faultySession.advanceTo(ms(200_000));
    submitAll(
      faultySession,
      { type: 'onlineGroup', group: 'EVS1' },
      { type: 'pressPowerButton', device: 'NODE2' },
    );
    while (faultySession.frame().world.goal.outcome === 'running')
      faultySession.advanceTo(ms(faultySession.frame().world.now + 60_000));
    const { mistake, solutionEdits } = recordFaultyRun(
      faultySession,
      'mistake-1',
      recordSolutionSteps(solve),
    );
    expect(mistake.expect).toEqual({ outcome: 'won', medal: 'bronze' });
    expect(solutionEdits).toEqual([]);
    draft.edit('blunders.yaml', ['blunders'], [mistake]);
    const { faults: left } = validateLevel(draft.compiled(), { seeds: 3, deepSeeds: 3 });
    expect(left.map(({ code, params }) => `${code} ${params['medal']}`)).toEqual(['noMedal silver']);

    draft.edit('blunders.yaml', ['blunders'], findSilverAndBronzeRuns(compiled));
    expect(validateLevel(draft.compiled(), defaultValidationOptions)).toEqual({ faults: [], remarks: [] });
  });
});

describe('recorded setup steps', () => {
  function createCluster() {
    const draft = new Draft();
    const getLevel = () => draft.parsed().sources.level as LevelFileInput;
    for (const { path, value } of computeStartingStateEdits(getLevel(), 'mail'))
      draft.edit('level.yaml', path, value);
    return { draft, getLevel, site: draft.open('start') };
  }

  it('turn an unplugged cable into a fault whose repair an objective can require', () => {
    const { draft, getLevel, site } = createCluster();
    site.submit({ type: 'disconnectCable', port: 'NODE2/hba1' }, 'trainee:1');
    const { steps, lasts } = recordSetupSteps(site);
    draft.edit('level.yaml', ['past', 'steps'], steps);
    draft.edit('level.yaml', ['past', 'lasts'], lasts);
    const { edits, ...fault } = listSetupFaults(getLevel())[0] ?? expect.unreachable();
    draft.edit(
      'level.yaml',
      ['objectives'],
      [{ id: 'fix', need: { kind: 'initialFaultRepaired', ...fault } }],
    );
    const options = { seeds: 1, deepSeeds: 1 };
    const { faults } = validateLevel({ ...draft.open('solve').level, blunders: [] }, options);
    expect(faults.map(({ code }) => code)).toContain('objectiveFault');
    for (const { path, value } of edits) draft.edit('level.yaml', path, value);
    expect(listSetupFaults(getLevel())).toEqual([{ ...fault, edits: [] }]);
    const run = draft.open('solve');
    const to = getLevel().cables?.find(({ from }) => from === 'NODE2/hba1')?.to as PortId;
    expect(
      run.submit({ type: 'connectCable', cableKind: 'fc', from: 'NODE2/hba1', to }, 'trainee:1').ok,
    ).toBe(true);
    expect(run.frame().world.goal.objectives).toMatchObject([{ metAt: 0 }]);
  });

  it('add the consoles in which trainees can undo them', () => {
    const { site } = createCluster();
    site.submit({ type: 'pauseNode', node: 'NODE2' }, 'trainee:1');
    expect(withRecordedTools(['dns'], site)).toEqual(['dns', 'cluster-administrator', 'command-prompt']);
  });

  it('supply the names with which a new condition starts', () => {
    const readDefaults = (site: Session) => getFieldDefaults(site.frame().world);
    expect(readDefaults(createCluster().site)).toMatchObject({ evs: 'EVS1', resource: 'EVS1 Network Name' });
    expect(JSON.stringify(readDefaults(new Draft().open('start')))).not.toContain('EVS1');
  });
});
