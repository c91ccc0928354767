import { describe, expect, it } from 'vitest';
import { rows } from '#domain/selectors';
import { hours, minutes } from '#kernel';
import { createPacer, listScopedFaults } from '#session';
import { startBackupTemplate } from '../../support/backup-template.ts';

function start() {
  const run = startBackupTemplate();
  let now = 0;
  const callbacks = new Set<() => void>();
  const pacer = createPacer(run.session, {
    now: () => now,
    schedule(callback) {
      callbacks.add(callback);
      return () => callbacks.delete(callback);
    },
  });
  /** Skips ahead, and returns the simulated time that has passed. */
  const skip = (spanMs?: number): number => {
    const from = run.world().now;
    pacer.setPace('nextEvent', spanMs);
    for (const callback of callbacks) {
      callbacks.delete(callback);
      now += 16;
      callback();
    }
    return run.world().now - from;
  };
  return { ...run, skip };
}

describe('skipping ahead with nightly backups', () => {
  it('passes a successful backup, but stops at a failed one', () => {
    const run = start();
    expect(run.skip()).toBe(hours(24));
    run.inject('tapeDrive');
    expect(run.skip()).toBeLessThan(hours(14));
    expect(run.world().events.map(({ type }) => type)).toContain('storeBackup.failed');
  });

  it('stops at the end of a backup that was already running', () => {
    const run = start();
    run.submit({ type: 'backUpStores', node: 'NODE1', server: 'EVS1', backupType: 'normal' });
    const job = rows(run.world(), 'job').find(({ state }) => state === 'running');
    expect(run.skip()).toBe(job?.endsAt);
  });

  it('reaches the end of a restore in one skip', () => {
    const run = start();
    run.inject('storeDamaged');
    run.restoreInPlace();
    expect(run.skip()).toBeGreaterThan(minutes(25));
    expect(run.world().ledger.open).toEqual({});
  });

  it('does not waste a day while mailboxes are empty', () => {
    const run = start();
    run.inject('storeDamaged');
    run.mountDialTone();
    expect(run.skip()).toBe(minutes(5));
  });

  it('plays a whole week, unless the log drive is about to fill up', () => {
    const run = start();
    expect(run.skip(hours(168))).toBe(hours(168));
    run.inject('tapeDrive');
    expect(run.skip(hours(168))).toBeGreaterThan(hours(72));
    expect(run.world().events.at(-1)?.type).toBe('volume.nearlyFull');
  });
});

it('offers a choice of store or storage group only if the server has several', () => {
  const world = startBackupTemplate().world();
  const target = { kind: 'evs', evs: 'EVS1' } as const;
  expect(listScopedFaults(world, { fault: 'badPage', target })).toMatchObject([
    { target: { store: 'Mailbox Store (EVS1)' } },
    { target: { store: 'Public Folder Store (EVS1)' } },
  ]);
  for (const fault of ['mailLoop', 'tapeDrive'] as const)
    expect(listScopedFaults(world, { fault, target })).toEqual([]);
});
