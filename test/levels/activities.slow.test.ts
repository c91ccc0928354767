import { levelIndex, loadLevel } from 'virtual:levels';
import { describe, expect, it } from 'vitest';
import { canPlayInTeams, getLabActivity, toLabFlags } from '#classroom';
import { createWorld, validateCommand } from '#domain';
import type { CompiledLevel } from '#levels';
import { getLevelActivity, levelActivities, START_REAL_TIME, toChallengeId } from '#session';
import { getPermissions, getRunPermissions, type ModeId } from '../../src/app/game/modes.ts';
import { getYearLevel, LAW_FIRM } from '../support/years.ts';

const builtIn = await Promise.all(levelIndex.map(({ id }) => loadLevel(id)));
const year = getYearLevel(await loadLevel(LAW_FIRM));
const levels = [...builtIn, year];

const listAllowed = (mode: ModeId, level: CompiledLevel) =>
  Object.entries(getRunPermissions(mode, level)).flatMap(([feature, isOn]) => (isOn ? feature : []));

it('has a built-in level for every row of the table', () => {
  expect(new Set(levels.map(getLevelActivity))).toEqual(new Set(Object.values(levelActivities)));
});

it('tells the title page the activity of each level before it is loaded', () => {
  expect(levelIndex.map(({ kind }) => levelActivities[kind])).toEqual(builtIn.map(getLevelActivity));
});

describe.each(levels.map((level) => [level.id, level] as const))('the activity of %s', (id, level) => {
  const activity = getLevelActivity(level);

  it('agrees with the engine and the level', () => {
    const world = createWorld(level.setup, 1);
    const { reference, objectives } = level;
    expect(activity).toMatchObject({
      hasDiagnosis: validateCommand(world, START_REAL_TIME).ok,
      isSubmitted: reference.some(({ command }) => command.type === 'submitDesign'),
      hasCatalog: world.goal.challenge !== undefined,
      hasFees: world.year !== undefined,
      isGenerated: objectives.length === 0,
    });
    expect(toChallengeId(id) !== null).toBe(activity.isGenerated);
  });

  it('is the same in the settings that a class stores', () => {
    const settings = { ...toLabFlags(level), ...(level === year && { year: { design: 'solution' } }) };
    expect(getLabActivity(settings)).toBe(activity);
    expect(canPlayInTeams(settings)).toBe(activity.hasDiagnosis || level.isTeamLab === true);
  });
});

it('allows a year no more in a class or at a watched desk than in its own mode', () => {
  const own = listAllowed('year', year);
  expect(listAllowed('class', year)).toEqual(own);
  expect(own).toEqual(expect.arrayContaining(listAllowed('watch', year)));
  expect(getPermissions('class').coach).toBe(true);
  expect(listAllowed('class', year)).not.toContain('coach');
});
