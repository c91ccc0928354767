import { describe, expect, it } from 'vitest';
import { createWorld } from '#domain';
import { hours } from '#kernel';
import { formatSimulatedClock, weekdayKey } from '../../../src/app/play/room/clock-text.ts';
import { formatDate } from '../../../src/consoles/shared/calendar.ts';
import { compileWithFile, getFirstLevel, readLevelFile } from '../../levels/support.ts';
import { readLocaleFile } from '../../support/locale-files.ts';

describe('starting weekday', () => {
  const level = getFirstLevel();
  const world = createWorld(level.setup, 1);

  it('matches the briefing in every language', () => {
    for (const [language, { briefing }] of Object.entries(level.texts))
      expect(briefing[0]).toContain(readLocaleFile(language, 'common').weekday[weekdayKey(world)]);
  });

  it('matches the clock and the date in Event Viewer', () => {
    expect([weekdayKey(world), formatSimulatedClock(world)]).toEqual(['2', '09:00:00']);
    expect(formatDate(world.startsAtMs, 0, 'en-GB')).toBe('09/03/2005'); // a Wednesday
    expect([weekdayKey(world, hours(15)), formatSimulatedClock(world, hours(15))]).toEqual(['3', '00:00:00']);
    expect(formatDate(world.startsAtMs, hours(15), 'en-GB')).toBe('10/03/2005');
  });

  it('is required and must be valid', () => {
    const text = readLevelFile('level');
    const without = compileWithFile('level', text.replace('weekday: wednesday\n', ''));
    expect(without.errors).toMatchObject([{ code: 'key.missing', params: { key: 'weekday' } }]);
    const wrong = compileWithFile('level', text.replace('wednesday', 'wensday'));
    expect(wrong.errors).toMatchObject([
      { path: 'weekday', line: 6, code: 'value.notOneOfMeant', params: { meant: 'wednesday' } },
    ]);
  });
});
