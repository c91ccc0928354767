import { describe, expect, it } from 'vitest';
import { forecastDowntime, isFutileAttempt, type World } from '#domain';
import { getLossWeightedUserCount } from '#domain/selectors';
import { forkForFailureTest, injectFailure, listFailures, simulateAftermath, TRIAL_LIMIT_MS } from '#session';
import { sandboxTemplateIds } from '../../../src/app/platform/routes/sandbox-ids.ts';
import { createTemplateSession } from '../../../src/app/sandbox/templates/template-level.ts';

const sumLoss = (world: World, until: number): number =>
  [...world.ledger.entries, ...forecastDowntime(world, until)].reduce(
    (sum, interval) => sum + getLossWeightedUserCount(interval) * (interval.to - interval.from),
    0,
  );

function simulateBothWays(id: (typeof sandboxTemplateIds)[number]) {
  const fork = forkForFailureTest(createTemplateSession(id).frame().world);
  const until = fork.now + TRIAL_LIMIT_MS;
  return listFailures(fork).map((failure) => {
    const failed = injectFailure(fork, failure);
    const [full, short] = [undefined, isFutileAttempt].map((isIgnored) => {
      const world = simulateAftermath(failed, until, undefined, isIgnored);
      return { loss: sumLoss(world, until), events: world.seq - fork.seq };
    });
    return { part: failure.part, full, short };
  });
}

describe('a trial that ignores the attempts of a group without its disk', () => {
  it.each(sandboxTemplateIds)('measures the same loss for every failure in %s', (id) => {
    expect(simulateBothWays(id).filter(({ full, short }) => full?.loss !== short?.loss)).toEqual([]);
  });

  it('skips most of the events that follow the loss of a mailbox disk', () => {
    const disks = simulateBothWays('eight-nodes').filter(({ part }) => part.kind === 'disk');
    expect(
      disks.filter(({ full, short }) => 5 * (short?.events ?? 0) < (full?.events ?? 0)).length,
    ).toBeGreaterThanOrEqual(7);
  });
});
