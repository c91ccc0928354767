import { describe, expect, it } from 'vitest';
import { listBuiltInLevelIds } from '#courseware';
import { type Command, listProposals, proposalSpecs } from '#domain';
import { isWrappingUp, WRAP_UP_MS } from '#domain/selectors';
import { translate } from '#i18n';
import { minutes, ms } from '#kernel';
import {
  allowsUndo,
  areStepsHidden,
  canPlayOnYourOwn,
  createPacer,
  createSession,
  earnsMark,
  getLevelActivity,
  isRealTimeShift,
  listMarkObstacles,
  openSave,
  runScriptOnTarget,
  type Session,
  sessionToScriptTarget,
  startRunWith,
  withoutMode,
} from '#session';
import { getLocalizedLevelText } from '../../src/app/game/level-text.ts';
import { listPagerMessages } from '../../src/app/game/pager/pager-messages.ts';
import { getPagerOptions } from '../../src/app/game/pager/pager-options.ts';
import { describeSkip } from '../../src/app/play/room/clock/skip-text.ts';
import { correctReportFor } from '../support/cases.ts';
import { listCorrectDiagnoses } from '../support/real-time-shift.ts';
import { sample } from '../support/sample.ts';
import { getBuiltInLevel } from './support.ts';

const CASE = '28-the-red-light';
const offering = listBuiltInLevelIds().filter((id) =>
  canPlayOnYourOwn(getLevelActivity(getBuiltInLevel(id)), getBuiltInLevel(id)),
);

const start = (id: string, seed: number, isGraded = false) =>
  startRunWith(createSession({ level: getBuiltInLevel(id), seed }), { onYourOwn: true }, isGraded);

function toCorrectReport(session: Session): Command {
  if (!getLevelActivity(session.level).hasDiagnosis) return { type: 'closeIncident' };
  const diagnoses = isRealTimeShift(session.frame().world) ? listCorrectDiagnoses(session) : [];
  return diagnoses.length > 0 ? { type: 'closeIncident', diagnoses } : correctReportFor(session);
}

/** Plays the reference solution as a trainee, and calls `look` before and after each command. */
function play(session: Session, toReport = toCorrectReport, look = () => {}) {
  const target = sessionToScriptTarget(session, () => 'trainee:1');
  const submit = (command: Command) => {
    look();
    const result = target.submit(command.type === 'closeIncident' ? toReport(session) : command);
    look();
    return result;
  };
  const advanceTo: typeof target.advanceTo = (at) => {
    target.advanceTo(at);
    for (const { id, state } of listProposals(target.world()))
      if (state === 'open')
        submit({ type: 'answerProposal', proposal: id, approve: proposalSpecs[id].isGood });
  };
  const { reference, setup } = session.level;
  runScriptOnTarget({ ...target, submit, advanceTo }, reference, setup.deadlineMs + WRAP_UP_MS / 2);
  if (isWrappingUp(session.frame().world)) session.submit(toReport(session));
  return session.report();
}

/** Lists the titles of the unmet objectives and their steps that the pager or the skip button shows. */
function listLeaks(session: Session): readonly string[] {
  const { world } = session.frame();
  if (!areStepsHidden(world)) return [];
  const text = getLocalizedLevelText(session.level, 'en', world);
  const hidden = world.goal.objectives
    .flatMap(({ id, metAt }) => (metAt === null ? (text?.objectives[id] ?? []) : []))
    .flatMap(({ title, steps = {} }) => [title, ...Object.values(steps)]);
  const pacer = createPacer(session, { now: () => 0, schedule: () => () => {} });
  const shown = JSON.stringify([
    listPagerMessages(world, translate, getPagerOptions(session.level, 'en', false)),
    [pacer.planSkip(), ...pacer.listOtherSkips()].map((plan) => describeSkip(world, plan)),
  ]);
  pacer.stop();
  return hidden.filter((title) => shown.includes(title));
}

describe.each(sample(offering, 4))('%s on your own', (id) => {
  it('earns the mark with the reference solution, and shows no hidden step', () => {
    const session = start(id, 2);
    const leaks = new Set<string>();
    const report = play(session, toCorrectReport, () => {
      for (const leak of listLeaks(session)) leaks.add(leak);
    });
    expect([listMarkObstacles(report), earnsMark(report), [...leaks]]).toEqual([[], true, []]);
  });

  it('keeps its medal but forfeits the mark after help and an undo', () => {
    const session = start(id, 3);
    session.advanceTo(ms(1));
    session.rewindTo(ms(0));
    session.submit({ type: 'useAid', aid: 'help' });
    expect(areStepsHidden(session.frame().world)).toBe(false);
    const report = play(session);
    expect([listMarkObstacles(report), earnsMark(report)]).toEqual([['help', 'undo'], false]);
  });
});

it('needs the correct diagnosis for the mark, but allows a pause, also after a reload', () => {
  expect(listMarkObstacles(play(start(CASE, 1), () => ({ type: 'closeIncident' })))).toEqual(['diagnosis']);
  const session = start(CASE, 1);
  session.submit({ type: 'useAid', aid: 'pause' });
  expect(session.query({ type: 'useAid', aid: 'pause' }).ok).toBe(false);
  const opened = openSave(JSON.stringify(session.save()), () => null);
  const report = play(opened.ok ? opened.value : expect.fail());
  expect([report.onYourOwn, earnsMark(report)]).toEqual([['pause'], true]);
});

it('gives no mark to a guided run, or to a run that is continued from its debrief', () => {
  expect(earnsMark(play(createSession({ level: getBuiltInLevel(CASE), seed: 1 })))).toBe(false);
  expect(play(withoutMode(start(CASE, 1)))).toMatchObject({ medal: 'gold' });
  expect(play(withoutMode(start(CASE, 1))).onYourOwn).toBeUndefined();
});

it('has no undo if it is graded, and is not offered by a tour or a design challenge', () => {
  expect([false, true].map((isGraded) => allowsUndo(start(CASE, 1, isGraded).frame().world))).toEqual([
    true,
    false,
  ]);
  for (const id of ['00-first-five-minutes', '60-design-for-maintenance'])
    expect(start(id, 1).log()).toEqual([]);
});

it('runs the clock while users are affected, although nothing is in progress', () => {
  const getPace = (session: Session) => {
    const pacer = createPacer(session, { now: () => 0, schedule: () => () => {} });
    pacer.open();
    const idle = pacer.pace();
    session.submit({ type: 'offlineGroup', group: 'EVS1' });
    session.advanceTo(minutes(5));
    return [idle, pacer.pace()];
  };
  const id = offering.find((one) => one.startsWith('46-')) ?? expect.fail();
  expect(getPace(start(id, 1))).toEqual(['paused', 1]);
  expect(getPace(createSession({ level: getBuiltInLevel(id), seed: 1 }))).toEqual(['paused', 'paused']);
});
