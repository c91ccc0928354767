import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { describeClue } from '#content';
import { translateEnglish } from '#courseware/translate';
import {
  advanceWorldTo,
  causeRoles,
  executeCommand,
  isCommandAllowedForActor,
  pinFaultsToOccurrences,
  type World,
} from '#domain';
import {
  faultIdStartedBy,
  listWindowsEvents,
  lostUserMs,
  rows,
  WRAP_UP_MS,
  withLocalTimestamps,
} from '#domain/selectors';
import { contentLanguageIds } from '#i18n/languages';
import { ms, type SimTime } from '#kernel';
import type { CompiledLevel } from '#levels';
import {
  createSession,
  findMistakes,
  getInitialWorld,
  type Mistake,
  runScript,
  type Session,
} from '#session';
import { getLocalizedLevelText } from '../../src/app/game/level-text.ts';
import { analyzeCase, type CauseFinding } from '../../src/app/play/debrief/case-analysis.ts';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { type RandomStep, randomSteps, resolveRandomStep } from './random-steps.ts';

/** The number of runs per case. */
const RUNS = Number(process.env['DEBRIEF_RUNS'] ?? 2);

const caseIds = listBuiltInLevelIds().filter((id) => getBuiltInLevel(id).setup.causes !== undefined);

/** Plays part of the reference solution, then random actions, and then the rest of the solution. */
function play(level: CompiledLevel, seed: number, split: number, steps: readonly RandomStep[]): Session {
  const session = createSession({ level, seed });
  const { reference, setup } = session.level;
  const { given } = runScript(session, reference, split * 60_000);
  for (const step of steps.filter(({ family }) => family !== 'fault').slice(0, 4)) {
    const action = resolveRandomStep(session.frame().world, step);
    if (action !== null && 'command' in action) session.submit(action.command);
    session.advanceTo(ms(session.frame().world.now + step.waitMs));
  }
  runScript(session, reference.slice(given), setup.deadlineMs + WRAP_UP_MS + 1);
  return session;
}

const listStrikes = ({ events }: World) =>
  events.flatMap(({ type, at, data }) => (type === 'fault.struck' && at >= 0 ? { ...data, at } : []));

/** Replays the whole log from the start of the level, without checkpoints or the code under test. */
function replayIndependently(session: Session, { together = [], ...first }: Mistake, until: SimTime): World {
  const end = session.frame().world;
  const start = getInitialWorld(session.level, session.seed);
  const refused = end.events.flatMap(({ type, at, data }) =>
    type === 'command.refused' && at >= 0 ? data.seq : [],
  );
  const faults = listStrikes(end).map(({ fault, at }) => ({ fault, at }));
  // Without objectives and a deadline, the replay lasts as long as the run and its wrap-up.
  const queue = start.queue.filter(({ event }) => event.type !== 'DEADLINE');
  let world = pinFaultsToOccurrences({ ...start, queue, goal: { ...start.goal, objectives: [] } }, faults);
  for (const entry of session.log()) {
    const isOmitted = [first, ...together].some(
      ({ command, at }) => command === entry.command && at === entry.at,
    );
    if (isOmitted || refused.includes(entry.seq) || entry.at > until) continue;
    world = advanceWorldTo(world, entry.at);
    if (world.goal.outcome === 'running') world = executeCommand(world, entry).world;
  }
  return advanceWorldTo(world, until);
}

/** Returns the downtime without a mistake, and its value if the replay stops at a redirected fault. */
function listReplayedMinutes(session: Session, mistake: Mistake): readonly number[] {
  const end = session.frame().world;
  const replay = replayIndependently(session, mistake, end.now);
  const redirected = listStrikes(end).find(({ fault, hit }) =>
    listStrikes(replay).some((other) => other.fault === fault && other.hit !== hit),
  );
  if (redirected === undefined) return [lostUserMs(replay) / 60_000];
  const before = ms(redirected.at - 1);
  const saved =
    lostUserMs(session.worldAt(before)) - lostUserMs(replayIndependently(session, mistake, before));
  return [lostUserMs(replay) / 60_000, (lostUserMs(end) - saved) / 60_000];
}

/** Returns the self-inflicted downtime from a mistake's command onward. Later commands can widen its outage. */
function getChargedMinutes(session: Session, { command }: Mistake): number {
  const first = session.log().find((entry) => entry.command === command)?.seq ?? Number.NaN;
  const rows = session
    .report()
    .causes.flatMap(({ cause, kind, userMs }) =>
      kind === 'ownAction' && cause.kind === 'command' && cause.seq >= first
        ? { seq: cause.seq, userMs }
        : [],
    );
  expect(rows.map(({ seq }) => seq)).toContain(first);
  return rows.reduce((sum, { userMs }) => sum + userMs, 0) / 60_000;
}

function checkMistakes(session: Session): number {
  const mistakes = findMistakes(session);
  const lost = session.report().lostUserMs / 60_000;
  for (const mistake of mistakes) {
    expect(session.log()).toContainEqual(
      expect.objectContaining({ command: mistake.command, at: mistake.at }),
    );
    expect(isCommandAllowedForActor('trainee:local', mistake.command.type)).toBe(true);
    expect(mistake.lostUserMinutes).toBe(lost);
    // An unsafe act or a weakness is listed even if it cost nothing.
    if ((mistake.rule ?? mistake.weaknesses) !== undefined && mistake.without === lost) continue;
    expect(lost - mistake.without).toBeGreaterThan(0.999);
    if (mistake.outage === undefined)
      expect(listReplayedMinutes(session, mistake)).toContain(mistake.without);
    else expect(lost - mistake.without).toBeLessThanOrEqual(getChargedMinutes(session, mistake) + 1e-6);
  }
  const figures = mistakes.map(({ without }) => without);
  expect(figures).toEqual(figures.toSorted((a, b) => a - b));
  return mistakes.length;
}

/** Every period of downtime must follow the command or fault that it is attributed to. */
function checkDowntime(session: Session): void {
  const { events } = session.frame().world;
  const report = session.report();
  expect(report.causes.reduce((sum, { userMs }) => sum + userMs, 0)).toBe(report.lostUserMs);
  for (const { cause, kind, fromMs } of report.causes) {
    expect(kind !== 'ownAction' || cause.kind === 'command').toBe(true);
    if (cause.kind === 'command')
      expect(session.log().find(({ seq }) => seq === cause.seq)?.at).toBeLessThanOrEqual(fromMs);
    if (cause.kind === 'fault')
      expect(events.find((event) => faultIdStartedBy(event) === cause.fault)?.at).toBeLessThanOrEqual(fromMs);
  }
}

function checkFinding(world: World, { cause, summary, fix, clues }: CauseFinding): void {
  expect(summary, cause.id).not.toBeNull();
  expect([summary, ...fix].join(' ')).not.toMatch(/\{(hit|taker)/);
  const start = world.events.find(
    (event) => cause.fault !== undefined && faultIdStartedBy(event) === cause.fault,
  );
  expect(cause.occurredAt).toBe(start?.at ?? 0);
  const nodes = rows(world, 'node').map(({ name }) => name);
  if (start?.type === 'fault.struck' && nodes.includes(start.data.hit))
    expect(summary).toContain(start.data.hit);
  for (const { clue } of clues) {
    expect(describeClue(clue, translateEnglish, String)).not.toMatch(/[{}]|debrief:/);
    if (clue.kind === 'event')
      expect(
        withLocalTimestamps(world, clue.computer, listWindowsEvents(world, clue.computer)),
      ).toContainEqual(expect.objectContaining({ eventId: clue.id, at: clue.at }));
  }
}

function checkCauses(session: Session): void {
  const { world } = session.frame();
  const started = world.events.map(faultIdStartedBy);
  const expected = (session.level.setup.causes ?? []).filter(
    ({ fault }) => fault === undefined || started.includes(fault),
  );
  for (const language of contentLanguageIds) {
    const findings =
      analyzeCase(session.level, world, getLocalizedLevelText(session.level, language, world)) ?? [];
    expect(findings.map(({ cause }) => cause.id).toSorted()).toEqual(expected.map(({ id }) => id).toSorted());
    const ranks = findings.map(({ cause }) => causeRoles.indexOf(cause.role));
    expect(ranks).toEqual(ranks.toSorted());
    const blocking = findings.filter((one) => one.isUnfixed && one.cause.isRequired && !one.isRepairOrdered);
    expect(blocking.map(({ cause }) => cause.id).toSorted()).toEqual(
      session.report().unfixedCauses?.toSorted(),
    );
    if (blocking.length > 0) expect(session.report().medal).not.toBe('gold');
    for (const finding of findings) checkFinding(world, finding);
  }
}

describe('the debrief of a case with random extra actions', () => {
  let mistakeCount = 0;

  it.each(caseIds)(
    'agrees with the run in %s',
    async (id) => {
      const split = fc.constantFrom(0, 1, 10, 30, 60);
      const property = fc.property(fc.nat(99_999), split, randomSteps, (seed, minute, steps) => {
        const session = play(getBuiltInLevel(id), seed, minute, steps);
        checkCauses(session);
        checkDowntime(session);
        mistakeCount += checkMistakes(session);
      });
      await fc.assert(property, { seed: Number.parseInt(id, 10), numRuns: RUNS, endOnFailure: true });
    },
    RUNS * 60_000,
  );

  it('has checked enough mistakes to be meaningful', () => {
    expect(mistakeCount).toBeGreaterThan((caseIds.length * RUNS) / 8);
  });
});
