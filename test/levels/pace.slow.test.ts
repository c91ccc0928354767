import { describe, expect, it } from 'vitest';
import { getLevelDisclosure } from '#cluster-view';
import type { World } from '#domain';
import { isWrappingUp, listNeglectedServices, listWork, SHORT_WAIT_MS } from '#domain/selectors';
import { createSession, getLevelActivity, getTimeLimit } from '#session';
import { listBuiltInLevelIds } from '../../src/courseware/load-level.ts';
import { planSkip } from '../../src/session/pace/skip-plan.ts';
import { followScript, startPacedRun } from '../support/paced-run.ts';
import { getBuiltInLevel } from './support.ts';

const ids = listBuiltInLevelIds().filter((id) => getLevelActivity(getBuiltInLevel(id)).hasSimulation);

const withoutPlannedEvents = (world: World): World => ({
  ...world,
  queue: world.queue.filter(({ to, event }) => to !== 'colleagues' && event.type !== 'STRIKE'),
});

describe('the laws of time, for a trainee who follows the reference solution', () => {
  it.each(ids)('hold in %s', (id) => {
    const run = startPacedRun(createSession({ level: getBuiltInLevel(id), seed: 1 }));
    const { session, pacer } = run;
    const visibility = { ...getLevelDisclosure(session.level, false), arrays: true };
    const broken = new Set<string>();
    let eventCount = -1;
    const waits = followScript(run, session.level.reference, () => {
      const world = run.world();
      if (world.events.length === eventCount || world.goal.outcome !== 'running') return;
      eventCount = world.events.length;
      const pace = pacer.pace();
      const plan = planSkip(world, visibility);
      const laws = {
        'T1: what the trainee has started runs':
          pace !== 'paused' || !listWork(world).some(({ isOwn }) => isOwn),
        'T2: an outage is never accelerated':
          Object.keys(world.ledger.open).length === 0 || (pace !== 10 && pace !== 60),
        'T3: a skip reveals no planned event':
          JSON.stringify(plan) === JSON.stringify(planSkip(withoutPlannedEvents(world), visibility)),
        'T5: a skip asks before it prolongs an outage':
          listNeglectedServices(world).length === 0 || plan.costs.includes('outage'),
        'T5: a skip asks before it ends the wrap-up':
          !isWrappingUp(world) || plan.until < getTimeLimit(world) || plan.costs.includes('timeLimit'),
      };
      for (const [law, holds] of Object.entries(laws)) if (!holds) broken.add(`${law}, at ${world.now} ms`);
    });
    expect([...broken]).toEqual([]);
    expect(run.world().goal.outcome === 'won' || isWrappingUp(run.world())).toBe(true);
    // A solution can sit out an outage whose end is hidden. The trainee must confirm such a skip (T5).
    const skipped = waits.map((wait) => ({
      ...wait,
      skips: wait.skips.filter(({ plan }) => plan.costs.length === 0),
    }));
    const hasRepeatedSkip = ({ skips }: (typeof waits)[number]) =>
      skips.filter(({ end }) => end !== 'decision').length > 1;
    expect(skipped.filter(hasRepeatedSkip), 'T4: one wait takes one press').toEqual([]);
    expect(
      skipped.filter(({ lengthMs, skips }) => lengthMs <= SHORT_WAIT_MS && skips.length > 0),
      'T2: a short wait needs no skip',
    ).toEqual([]);
  });
});
