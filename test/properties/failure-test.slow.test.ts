import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { rows } from '#domain/selectors';
import { hours, ms } from '#kernel';
import {
  buildDesign,
  createSession,
  DESIGN_SEED,
  forkForFailureTest,
  getLevelActivity,
  listFailures,
  listReferenceDesigns,
  runTrial,
  type Session,
  TRIAL_LIMIT_MS,
  type Trial,
} from '#session';
import { sandboxTemplateIds } from '../../src/app/platform/routes/sandbox-ids.ts';
import { createTemplateSession } from '../../src/app/sandbox/templates/template-level.ts';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { getBuiltInLevel } from '../levels/support.ts';
import { isFullSweep, sample } from '../support/sample.ts';
import {
  expectSameResult,
  expectTruthfulIndicator,
  runAllTrials,
  TRIAL_INTERVAL,
} from './failure-test-checks.ts';
import { randomSteps, resolveRandomStep } from './random-steps.ts';

/** Longer than the ten hours after which a domain controller outage affects everyone (O-57). */
const LONG_LIMIT_MS = hours(11);

const levels = listBuiltInLevelIds().map(getBuiltInLevel);

function expectSameInSession(start: Session, trial: Trial, limitMs: number): void {
  const before = start.frame().world;
  const session = start.fork(before.now);
  const { fault, target } = trial;
  expect(session.submit({ type: 'injectFault', fault, target }, 'instructor')).toMatchObject({ ok: true });
  session.advanceTo(ms(before.now + limitMs));
  expectSameResult(trial, before, session.frame().world);
}

describe('the failure test', () => {
  it.each(sandboxTemplateIds)('equals manually injected faults in the %s design', (id) => {
    const session = createTemplateSession(id);
    const [{ world }, json] = [session.frame(), JSON.stringify(session.frame().world)];
    const trials = runAllTrials(world);
    expect(JSON.stringify(world)).toBe(json);
    const hasRemoteWitness = ['share', 'cloud'].includes(world.cluster?.dynamicQuorum?.witness?.kind ?? '');
    const parts = (['device', 'cable', 'disk'] as const).map((kind) => rows(world, kind).length);
    expect(
      new Set(trials.flatMap(({ part, target }) => (part.kind === 'part' ? [] : JSON.stringify(target))))
        .size,
    ).toBe(parts.reduce((a, b) => a + b, Object.keys(world.sites ?? {}).length + Number(hasRemoteWitness)));
    for (const trial of trials) expectSameInSession(session, trial, TRIAL_LIMIT_MS);
    expectTruthfulIndicator(world, trials);
  });

  it('equals manually injected faults in a cluster that is already damaged', async () => {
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
      for (const failure of sample(listFailures(fork), TRIAL_INTERVAL, steps.length))
        expectSameInSession(session, runTrial(fork, failure, TRIAL_LIMIT_MS), TRIAL_LIMIT_MS);
    });
    await fc.assert(property, { seed: 1, numRuns: 6 });
  });

  it.each(
    levels
      .filter((level) => getLevelActivity(level).kind === 'challenge')
      .map((level) => [level.id, level] as const),
  )('equals manually injected faults in a reference design for %s', (_id, level) => {
    for (const { design } of listReferenceDesigns(level).slice(0, isFullSweep() ? undefined : 1)) {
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
      for (const failure of new Set([...delayed, ...sample(failures, TRIAL_INTERVAL)]))
        expectSameInSession(session, runTrial(fork, failure, LONG_LIMIT_MS), LONG_LIMIT_MS);
    }
  });
});
