import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { advanceWorldTo, type World } from '#domain';
import { lostUserMs, lostUserMsForEvs, rows } from '#domain/selectors';
import { hours, ms } from '#kernel';
import {
  buildDesign,
  createSession,
  DESIGN_SEED,
  forkForFailureTest,
  injectFailure,
  isChallenge,
  listFailures,
  listReferenceDesigns,
  readRiskIndicator,
  runScript,
  runTrial,
  type Session,
  TRIAL_LIMIT_MS,
  type Trial,
} from '#session';
import { sandboxTemplateIds } from '../../src/app/platform/routes/sandbox-ids.ts';
import { createTemplateSession } from '../../src/app/sandbox/templates/template-level.ts';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { randomSteps, resolveRandomStep } from './random-steps.ts';

/** Every nth trial is repeated manually, except in a healthy sandbox template, where all are. */
const INTERVAL = Number(process.env['TRIAL_INTERVAL'] ?? 12);
/** Longer than the ten hours after which a domain controller outage affects everyone (O-57). */
const LONG_LIMIT_MS = hours(11);

const levels = listBuiltInLevelIds().map(getBuiltInLevel);
const sample = <T>(items: readonly T[], offset: number): readonly T[] =>
  items.filter((_, index) => (index + offset) % INTERVAL === 0);

function runAllTrials(world: World): readonly Trial[] {
  const fork = forkForFailureTest(world);
  return listFailures(fork).map((failure) => runTrial(fork, failure, TRIAL_LIMIT_MS));
}

/** Compares a trial with a world that has delivered every event until the trial's limit. */
function expectSameResult(trial: Trial, before: World, after: World): void {
  const lostByEvs = rows(after, 'evs')
    .map(({ id, name }) => [name, lostUserMsForEvs(after, id) - lostUserMsForEvs(before, id)] as const)
    .filter(([, lost]) => lost > 0);
  const { target, recovered, outages } = trial;
  expect({
    target,
    recovered,
    lost: trial.lostUserMs,
    byEvs: outages.map((one) => [one.evs, one.lostUserMs]),
  }).toEqual({
    target,
    recovered: Object.keys(after.ledger.open).length === 0,
    lost: lostUserMs(after) - lostUserMs(before),
    byEvs: lostByEvs,
  });
}

function expectSameInSession(start: Session, trial: Trial, limitMs: number): void {
  const before = start.frame().world;
  const session = start.fork(before.now);
  const { fault, target } = trial;
  expect(session.submit({ type: 'injectFault', fault, target }, 'instructor')).toMatchObject({ ok: true });
  session.advanceTo(ms(before.now + limitMs));
  expectSameResult(trial, before, session.frame().world);
}

/** Checks the indicator with and without the results of the test, and in each monitoring mode. */
function expectTruthfulIndicator(world: World, trials: readonly Trial[]): void {
  const hasRisk = trials.some(({ recovered }) => !recovered);
  for (const monitoring of ['full', 'alarms', 'none'] as const)
    for (const known of [trials, null]) {
      const { fixable, accepted, otherwise } = readRiskIndicator(world, monitoring, known);
      const claimsNoRisk = fixable.length + accepted.length === 0 && otherwise === 'none';
      expect(claimsNoRisk && hasRisk, `${monitoring} monitoring`).toBe(false);
    }
}

describe('the failure test', () => {
  it.each(sandboxTemplateIds)('equals manually injected faults in the %s design', (id) => {
    const session = createTemplateSession(id);
    const [{ world }, json] = [session.frame(), JSON.stringify(session.frame().world)];
    const trials = runAllTrials(world);
    expect(JSON.stringify(world)).toBe(json);
    const parts = (['device', 'cable', 'disk'] as const).map((kind) => rows(world, kind).length);
    expect(new Set(trials.map(({ target }) => JSON.stringify(target))).size).toBe(
      parts.reduce((a, b) => a + b, Object.keys(world.sites ?? {}).length),
    );
    for (const trial of trials) expectSameInSession(session, trial, TRIAL_LIMIT_MS);
    expectTruthfulIndicator(world, trials);
  });

  it('equals manually injected faults in a cluster that is already damaged', () => {
    const property = fc.property(randomSteps, (steps) => {
      const session = createTemplateSession('n-plus-one');
      for (const step of steps) {
        const action = resolveRandomStep(session.frame().world, step);
        if (action !== null)
          session.submit(
            'command' in action ? action.command : { type: 'injectFault', ...action },
            'instructor',
          );
        session.advanceTo(ms(session.frame().world.now + step.waitMs));
      }
      const fork = forkForFailureTest(session.frame().world);
      for (const failure of sample(listFailures(fork), steps.length))
        expectSameInSession(session, runTrial(fork, failure, TRIAL_LIMIT_MS), TRIAL_LIMIT_MS);
    });
    fc.assert(property, { seed: 1, numRuns: 6 });
  });

  it.each(
    levels.filter((level) => !isChallenge(level)).map((level, index) => [level.id, level, index] as const),
  )('tests the finished level %s', (_id, level, index) => {
    const session = createSession({ level, seed: 1 });
    runScript(session, session.level.reference, level.setup.deadlineMs + 1);
    const { world } = session.frame();
    expect(world.goal.outcome).toBe('won');
    const trials = runAllTrials(world);
    expectTruthfulIndicator(world, trials);
    // A finished session accepts no commands, so the fork stands in for it.
    const fork = forkForFailureTest(world);
    for (const trial of sample(trials, index))
      expectSameResult(
        trial,
        fork,
        advanceWorldTo(injectFailure(fork, trial), ms(fork.now + TRIAL_LIMIT_MS)),
      );
  });

  it.each(levels.filter(isChallenge).map((level) => [level.id, level] as const))(
    'equals manually injected faults in a reference design for %s',
    (_id, level) => {
      for (const { design } of listReferenceDesigns(level).slice(0, INTERVAL === 1 ? undefined : 1)) {
        const built = buildDesign(level, design);
        if (!built.ok) throw new Error(`A reference design for ${level.id} cannot be built`);
        const session = createSession({ level: built.value, seed: DESIGN_SEED });
        const fork = forkForFailureTest(session.frame().world);
        const failures = listFailures(fork);
        // These have the longest delays: a battery that runs out, and tickets that expire.
        const delayed = failures.filter(
          ({ part }) =>
            part.kind === 'site' ||
            (part.kind === 'device' && ['powerFeed', 'domainController'].includes(part.deviceKind)),
        );
        for (const failure of new Set([...delayed, ...sample(failures, 0)]))
          expectSameInSession(session, runTrial(fork, failure, LONG_LIMIT_MS), LONG_LIMIT_MS);
      }
    },
  );
});
