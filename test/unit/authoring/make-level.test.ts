import { describe, expect, it } from 'vitest';
import {
  compileParsedLevel,
  editYaml,
  findMistakes,
  hardwareEdits,
  levelFilesIn,
  mistakeFrom,
  newLevelFiles,
  openWorkshop,
  type ParsedLevel,
  parseLevelFiles,
  pastFrom,
  proveLevel,
  solutionFrom,
  usualProof,
  type Workshop,
} from '#authoring';
import type { Command, PortId } from '#domain';
import { ms } from '#kernel';
import type { ProvableLevel, WrittenLevel } from '#levels';
import { createSession, type Session } from '#session';
import { filesOf } from './level-files.ts';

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
  files: Record<string, string> = { ...newLevelFiles('30-from-nothing') };

  parsed(): ParsedLevel {
    const bytes = Object.entries(this.files).map(
      ([name, text]) => [name, new TextEncoder().encode(text)] as const,
    );
    return parseLevelFiles(levelFilesIn(new Map([...filesOf('presets', 'presets/'), ...bytes]), ''));
  }

  edit(file: string, path: readonly (string | number)[], value: unknown): void {
    this.files[file] = editYaml(this.files[file] ?? '', path, value);
  }

  compiled(): ProvableLevel {
    const compiled = compileParsedLevel(this.parsed());
    if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
    return compiled.value;
  }

  open(workshop: Workshop, seed = 5): Session {
    const level = openWorkshop(workshop, this.parsed(), siteText);
    if (!level.ok) throw new Error(JSON.stringify(level.error));
    return createSession({ level: level.value, seed });
  }
}

function give(session: Session, ...commands: readonly Command[]): void {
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
function putUpHardware(draft: Draft): void {
  const site = draft.open('build');
  give(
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
  const level = draft.parsed().sources.level as WrittenLevel;
  for (const { path, value } of hardwareEdits(site.frame().world, level))
    draft.edit('level.yaml', path, value);
  // Reopening the draft must show the same hardware, so no further edits are needed.
  const again = draft.open('build').frame().world;
  expect(hardwareEdits(again, draft.parsed().sources.level as WrittenLevel)).toEqual([]);
}

describe('creating a level by recording', () => {
  it('turns an empty draft into a complete, winnable level that passes validation', () => {
    const draft = new Draft();
    putUpHardware(draft);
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
    give(start, { type: 'shutDownComputer', node: 'NODE2' });
    start.advanceTo(ms(600_000));
    const { steps, lasts } = pastFrom(start);
    draft.edit('level.yaml', ['past', 'steps'], steps);
    draft.edit('level.yaml', ['past', 'lasts'], lasts);

    draft.edit('level.yaml', ['objectives'], [{ id: 'ready', need: { kind: 'clusterFormed', nodes: 2 } }]);
    const solve = draft.open('solve');
    solve.advanceTo(ms(30_000));
    give(solve, { type: 'pressPowerButton', device: 'NODE2' });
    while (solve.frame().world.goal.outcome === 'running')
      solve.advanceTo(ms(solve.frame().world.now + 60_000));
    expect(solve.report().outcome).toBe('won');
    draft.edit('solution.yaml', ['steps'], solutionFrom(solve));
    for (const language of ['en', 'de']) {
      const objectives = { ready: { title: 'Ready', hints: ['1', '2', '3'] } };
      for (const [key, value] of Object.entries({ ...siteText, objectives }))
        draft.edit(`text.${language}.yaml`, [key], value);
    }
    const compiled = draft.compiled();
    const { faults } = proveLevel(compiled, { seeds: 3, deepSeeds: 1 });
    expect(faults.map(({ code, params }) => `${code} ${params['medal']}`)).toEqual([
      'noMedal bronze',
      'noMedal silver',
    ]);

    const badly = draft.open('solve', 9);
    badly.advanceTo(ms(60_000));
    give(badly, { type: 'disconnectCable', port: 'NODE1/nic1' });
    badly.advanceTo(ms(180_000));
    give(badly, cable('lan', 'NODE1/nic1', 'LAN-SW1/2'), { type: 'pressPowerButton', device: 'NODE2' });
    while (badly.frame().world.goal.outcome === 'running')
      badly.advanceTo(ms(badly.frame().world.now + 60_000));
    const { mistake, solutionEdits } = mistakeFrom(badly, 'mistake-1', solutionFrom(solve));
    expect(mistake.expect).toEqual({ outcome: 'won', medal: 'bronze' });
    expect(solutionEdits).toEqual([]);
    draft.edit('blunders.yaml', ['blunders'], [mistake]);
    const { faults: left } = proveLevel(draft.compiled(), { seeds: 3, deepSeeds: 3 });
    expect(left.map(({ code, params }) => `${code} ${params['medal']}`)).toEqual(['noMedal silver']);

    draft.edit('blunders.yaml', ['blunders'], findMistakes(compiled));
    expect(proveLevel(draft.compiled(), usualProof)).toEqual({ faults: [], remarks: [] });
  });
});
