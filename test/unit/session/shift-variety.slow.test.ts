import { expect, it } from 'vitest';
import { getRunSeed } from '#classroom';
import { lostUserMs } from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { createSession, getParSoFar, hasRepeatedIncident, isQuietShift, runScript } from '#session';
import { draftLab } from '../../../src/server/classes/new-class.ts';
import { getBuiltInLevel } from '../../levels/support.ts';
import { startVariant } from '../../support/level-variants.ts';
import { shiftIds } from '../../support/real-time-shift.ts';

const SHORT_SHIFT = '36-fifteen-minutes';
const draft = (levelId: string) =>
  draftLab('id', getBuiltInLevel(levelId), { title: '', levelId, seeds: 'own', clock: 'own' }).definition;

it('recognizes the seed of a shift that repeats an incident', () => {
  const shift = getBuiltInLevel(SHORT_SHIFT);
  expect([956_651, 982_060].map((seed) => hasRepeatedIncident(shift, seed))).toEqual([true, false]);
});

it('lets a class draw every variant of a shift whose problems overlap', () => {
  const shift = getBuiltInLevel('75-one-technician');
  expect([...Array(30).keys()].filter((seed) => hasRepeatedIncident(shift, seed))).toEqual([]);
});

it.each(shiftIds)('gives no trainee in a class a repeated incident in %s', (id) => {
  const lab = draft(id);
  const seeds = [...Array(100).keys()].map((seat) =>
    getRunSeed(956_651 + seat, lab, { seedRound: 1 + (seat % 2) }),
  );
  expect(seeds.filter((seed) => hasRepeatedIncident(getBuiltInLevel(id), seed))).toEqual([]);
});

it("keeps the seats' seeds in other labs and in existing classes", () => {
  expect([draft('06-somebody-elses-cluster'), {}].map((lab) => getRunSeed(956_651, lab))).toEqual([
    956_651, 956_651,
  ]);
});

it('calls a shift quiet only while nothing is left to do', () => {
  const session = startVariant(SHORT_SHIFT, 'first-hang', 'second-power');
  const isQuiet = () => isQuietShift(session, session.frame().world);
  expect(isQuiet()).toBe(false);
  runScript(session, session.level.reference.slice(0, 1), minutes(4));
  expect(isQuiet()).toBe(false);
  session.submit({ type: 'holdPowerButton', device: 'NODE1' });
  session.advanceTo(ms(minutes(4.5)));
  session.submit({ type: 'pressPowerButton', device: 'NODE1' });
  session.advanceTo(ms(minutes(9.5)));
  expect(isQuiet()).toBe(true);
});

it.each([
  [SHORT_SHIFT, 'first-cable'],
  ['37-half-an-hour', 'second-logs'],
  ['38-an-hour', 'third-logs'],
  ['49-on-call-shift', 'wrong-record'],
])('lets a quick response beat par in %s', (id, variant) => {
  const { level, seed } = startVariant(id, variant);
  const session = createSession({ level, seed });
  const script = level.reference.map((step) => (step.waitMs === 90_000 ? { ...step, waitMs: 15_000 } : step));
  runScript(session, script, level.setup.deadlineMs + 1);
  expect(lostUserMs(session.frame().world)).toBeLessThan(getParSoFar(session) ?? 0);
});
