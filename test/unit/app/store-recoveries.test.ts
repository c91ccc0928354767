import { describe, expect, it } from 'vitest';
import { listMailLosses } from '#domain/selectors';
import { hours, minutes } from '#kernel';
import { listStoreRecoveries } from '../../../src/app/play/debrief/store-recoveries.ts';
import { mailboxStore, startBackupTemplate } from '../../support/backup-template.ts';

/** Damages the mailbox store an hour into the run, and waits ten minutes. */
function loseStore() {
  const run = startBackupTemplate();
  run.wait(hours(1));
  run.inject('storeDamaged');
  run.wait(minutes(10));
  return { ...run, recoveries: () => listStoreRecoveries(run.session, run.world()) };
}

describe('the recovery times in the debrief', () => {
  it('reports no recovery if the trainee does nothing', () => {
    expect(loseStore().recoveries()).toMatchObject([
      { mailboxes: 300, lostAt: hours(1), serviceAt: null, completeAt: null, unavailableMs: minutes(10) },
    ]);
  });

  it('ends both times together after a restore in place', () => {
    const run = loseStore();
    run.restoreInPlace();
    run.finishJobs();
    const { now } = run.world();
    run.wait(hours(1));
    expect(run.recoveries()).toMatchObject([{ serviceAt: now, completeAt: now, emptyMs: 0 }]);
  });

  it('separates the two times in a dial-tone recovery, and agrees with the downtime', () => {
    const run = loseStore();
    run.mountDialTone();
    run.createRecoveryGroup();
    run.restore();
    run.finishJobs();
    expect(run.recoveries()).toMatchObject([{ serviceAt: minutes(70), completeAt: null }]);
    run.merge();
    run.finishJobs();
    const { now } = run.world();
    run.wait(hours(1));
    const emptyMs = now - minutes(70);
    expect(run.recoveries()).toMatchObject([{ completeAt: now, unavailableMs: minutes(10), emptyMs }]);
    expect(run.session.report().lostUserMs).toBe(300 * minutes(10) + 90 * emptyMs);
  });

  it('never reports all mail as recovered after a repair', () => {
    const run = loseStore();
    run.submit({ type: 'runDatabaseTool', ...mailboxStore, tool: 'repair' });
    run.finishJobs();
    run.submit({ type: 'mountStore', ...mailboxStore });
    expect(run.recoveries()).toMatchObject([{ serviceAt: run.world().now, completeAt: null }]);
    expect(listMailLosses(run.world())).toMatchObject([{ extent: 'items' }]);
  });

  it('ignores failovers and the public folder store', () => {
    const run = startBackupTemplate();
    run.inject('storeLeftDismounted');
    run.submit({ type: 'holdPowerButton', device: 'NODE1' });
    run.wait(hours(1));
    expect(run.session.report().lostUserMs).toBeGreaterThan(0);
    expect(listStoreRecoveries(run.session, run.world())).toEqual([]);
  });
});
