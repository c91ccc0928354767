import { expect, expectTypeOf, it } from 'vitest';
import type { GameSetup } from '../../../src/app/game/game-setup.ts';
import { type Feature, getPermissions, type ModeId, modes } from '../../../src/app/game/modes.ts';

const modeIds = Object.keys(modes) as readonly ModeId[];
const listModesWith = (feature: Feature) => modeIds.filter((mode) => getPermissions(mode)[feature]);

it('lets a run turn features off, but never on', () => {
  expect(getPermissions('class', { hints: false }).hints).toBe(false);
  expect(getPermissions('exam', { hints: true }).hints).toBe(false);
});

it('gives an exam candidate nothing that reveals an answer or starts over', () => {
  const features = Object.entries(getPermissions('exam')).filter(([, isOn]) => isOn);
  expect(features.map(([name]) => name)).toEqual(['controls', 'objectives', 'technician', 'clusterView']);
});

it('records progress only for runs that the user plays, that are scored and that are stored', () => {
  for (const mode of listModesWith('progress')) {
    // A year is scored against its customer's target instead.
    const objectives = mode !== 'year';
    expect(getPermissions(mode), mode).toMatchObject({ controls: true, objectives, recording: false });
    expect(['tab', 'none'], mode).not.toContain(modes[mode].storage);
  }
});

it('locks every run that two tabs could overwrite', () => {
  const shared = modeIds.filter((mode) => !['tab', 'none'].includes(modes[mode].storage));
  expect(shared.filter((mode) => modes[mode].lock === 'none')).toEqual([]);
});

it('makes an opener supply exactly the parts that its row requires', () => {
  expectTypeOf<GameSetup<'solo'>['submit']>().toEqualTypeOf<undefined>();
  expectTypeOf<GameSetup<'watch'>['submit']>().toBeFunction();
  expectTypeOf<GameSetup<'class'>['discard']>().toBeFunction();
});
