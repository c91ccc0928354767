import { describe, expect, it } from 'vitest';
import type { Command } from '#domain';
import {
  countInRanges,
  formatLogGeneration,
  freeSpaceAtPathMb,
  intersectRanges,
  listLogFiles,
  listMailLosses,
  listWindowsEvents,
  mergeRanges,
  RECOVERY_GROUP_NAME,
  RETAINED_BACKUPS,
  rows,
  subtractRanges,
} from '#domain/selectors';
import { hours, minutes } from '#kernel';
import { evaluatePredicate } from '../../../../src/domain/run/predicates.ts';
import { buildDatabaseWorld, DatabaseLab, mailboxStore } from '../../../support/database-lab.ts';

const { node, server, storageGroup, store } = mailboxStore;
const DATABASE = 'E:\\Exchsrvr\\MDBDATA\\priv1.edb';
const RECOVERED = 'E:\\RSG\\priv1.edb';
const recoveryStore = { ...mailboxStore, storageGroup: RECOVERY_GROUP_NAME };
const start = buildDatabaseWorld();

const backUp = { type: 'backUpStores', node, server, backupType: 'normal' } as const;
const schedule = (time: string) =>
  ({ type: 'scheduleBackup', node, server, backupType: 'normal', name: 'Nightly', time }) as const;
const damage: Command = { type: 'injectFault', fault: 'storeDamaged', target: { kind: 'evs', evs: server } };
const move = (path: string, destination: string): Command => ({
  type: 'moveDataFile',
  node,
  server,
  path,
  destination,
});
const restoreToRecoveryGroup: readonly Command[] = [
  { type: 'createRecoveryStorageGroup', node, server, logPath: 'E:\\RSG', systemPath: 'E:\\RSG' },
  { type: 'addToRecovery', ...mailboxStore },
  { type: 'restoreStore', ...mailboxStore, folder: 'E:\\Restore', lastRestoreSet: true },
];

const countLogs = ({ world, evs }: DatabaseLab) =>
  countInRanges(evs.storageGroups.flatMap((group) => listLogFiles(world, group)));
const countEvents = ({ world }: DatabaseLab, id: number) =>
  listWindowsEvents(world, node).filter(({ eventId }) => eventId === id).length;

describe('ranges', () => {
  it('join when they touch, and split when a part is removed', () => {
    expect(
      mergeRanges([
        [5, 6],
        [1, 4],
        [9, 8],
        [8, 9],
      ]),
    ).toEqual([
      [1, 6],
      [8, 9],
    ]);
    expect(
      subtractRanges(
        [[1, 9]],
        [
          [3, 4],
          [9, 12],
        ],
      ),
    ).toEqual([
      [1, 2],
      [5, 8],
    ]);
    expect(
      intersectRanges(
        [
          [1, 4],
          [7, 9],
        ],
        [[4, 7]],
      ),
    ).toEqual([
      [4, 4],
      [7, 7],
    ]);
  });
});

describe('log growth', () => {
  it('is the same whether time passes in one step or the store is updated in between (D-6)', () => {
    const skipped = new DatabaseLab(start).wait(hours(48));
    const updated = new DatabaseLab(start);
    for (let hour = 0; hour < 48; hour += 1)
      updated
        .wait(hours(1))
        .run({ type: 'setStorageGroupProperties', node, server, storageGroup, circularLogging: false });
    expect(countLogs(updated)).toBe(countLogs(skipped));
    expect(countLogs(skipped) - countLogs(new DatabaseLab(start))).toBeCloseTo(2 * 225, -1);
  });

  it('fills a drive at the predicted time, and the outage is not attributed to the last command (D-66)', () => {
    const lab = new DatabaseLab(start)
      .run({ type: 'setStoreProperties', ...mailboxStore, canBeOverwritten: true })
      .wait(hours(24 * 20));
    expect([countEvents(lab, 2013), countEvents(lab, 428), freeSpaceAtPathMb(lab.world, 'F:')]).toEqual([
      1, 1, 0,
    ]);
    expect(Object.values(lab.world.ledger.open)).toMatchObject([{ users: 500, cause: { kind: 'start' } }]);
  });

  it('is truncated every night by the default job, which keeps one tape', () => {
    const lab = new DatabaseLab(buildDatabaseWorld({ logDrive: undefined }));
    const freeMb = freeSpaceAtPathMb(lab.world, 'E:');
    expect(freeSpaceAtPathMb(lab.wait(hours(12)).world, 'E:')).toBeLessThan(freeMb - 800);
    expect(freeSpaceAtPathMb(lab.wait(hours(24 * 200)).world, 'E:')).toBeGreaterThan(freeMb - 1200);
    expect(lab.evs.backups).toMatchObject([{ number: 0, job: null }]);
  });
});

describe('scheduled backups', () => {
  it('keep a bounded history and job table', () => {
    const lab = new DatabaseLab(start).run(schedule('22:00')).wait(hours(24 * 50));
    expect(lab.evs.backups?.length).toBe(RETAINED_BACKUPS);
    expect(rows(lab.world, 'job').filter(({ jobKind }) => jobKind === 'backUpStores')).toHaveLength(1);
  });

  it('run only on the selected days', () => {
    const lab = new DatabaseLab(start).run({ ...schedule('08:00'), days: [0, 4] }).wait(hours(24 * 7));
    expect(lab.evs.backups?.map(({ startedAt }) => startedAt)).toEqual([
      hours(24 * 4 - 1),
      hours(24 * 7 - 1),
    ]);
  });

  it.each([
    ['22:00', true, 2],
    ['23:45', false, 2],
    ['02:00', false, 0],
    ['05:00', true, 2],
  ])('at %s: outside the maintenance window is %s (D-16)', (time, isOutside, finishedPasses) => {
    const lab = new DatabaseLab(start).run(schedule(time)).wait(hours(23));
    expect(
      evaluatePredicate(lab.world, { kind: 'backupsScheduled', evs: server, outsideMaintenance: true }),
    ).toBe(isOutside);
    expect(countEvents(lab, 701)).toBe(finishedPasses);
  });
});

it('frees the space of a stopped defragmentation when its partial file is deleted (F2-9)', () => {
  const lab = new DatabaseLab(start).run({ type: 'dismountStore', ...mailboxStore });
  const freeMb = freeSpaceAtPathMb(lab.world, 'E:');
  lab.attempt({ type: 'runDatabaseTool', ...mailboxStore, tool: 'defragment' });
  lab.wait(hours(1)).run({ type: 'stopDatabaseTool', node });
  expect(freeSpaceAtPathMb(lab.world, 'E:')).toBeLessThan(freeMb - 4000);
  lab.run({ type: 'deleteDataFile', node, server, path: 'E:\\Exchsrvr\\MDBDATA\\tempdfrg-priv1.edb' });
  expect(freeSpaceAtPathMb(lab.world, 'E:')).toBe(freeMb);
});

describe('dial-tone recovery', () => {
  const dialTone = new DatabaseLab(start)
    .run(backUp)
    .wait(hours(3))
    .run(damage)
    .wait(minutes(10))
    .run(
      move(DATABASE, 'E:\\Damaged\\priv1.edb'),
      { type: 'mountStore', ...mailboxStore },
      ...restoreToRecoveryGroup,
    ).world;
  const merge: readonly Command[] = [
    { type: 'mountStore', ...recoveryStore },
    { type: 'recoverMailboxData', node, server, store },
  ];
  const swapFiles: readonly Command[] = [
    { type: 'dismountStore', ...mailboxStore },
    move(DATABASE, 'E:\\Temp\\priv1.edb'),
    move(RECOVERED, DATABASE),
    move('E:\\Temp\\priv1.edb', RECOVERED),
  ];
  const mount: Command = { type: 'mountStore', ...mailboxStore };
  const swap: readonly Command[] = [
    { type: 'setStoreProperties', ...mailboxStore, canBeOverwritten: true },
    { type: 'setStoreProperties', ...recoveryStore, canBeOverwritten: true },
    ...swapFiles,
    mount,
  ];

  it('mounts swapped files only if the store can be overwritten (D-36, D-62)', () => {
    const lab = new DatabaseLab(dialTone).run(...swapFiles);
    for (const target of [mailboxStore, recoveryStore])
      expect(lab.attempt({ type: 'mountStore', ...target })).toMatchObject({
        reason: 'database.guidMismatch',
      });
  });

  it('needs the overwrite setting only for the first mount after a swap', () => {
    const lab = new DatabaseLab(dialTone).run(...swap, { type: 'dismountStore', ...mailboxStore });
    expect(lab.evs.storageGroups[0]?.stores.filter((one) => one.canBeOverwritten)).toEqual([]);
    lab.run(move(DATABASE, 'E:\\Temp\\priv1.edb'), move('E:\\Temp\\priv1.edb', DATABASE));
    expect(lab.attempt(mount)).toMatchObject({ ok: true });
  });

  it('counts empty mailboxes at 30% and reports all mail as missing (D-63)', () => {
    expect(Object.values(dialTone.ledger.open)).toMatchObject([{ users: 0, counted: 150 }]);
    expect(listMailLosses(dialTone)).toMatchObject([{ mailboxes: 500, extent: 'everything' }]);
  });

  it('records the restore as a repair, but not the wait after it', () => {
    expect(dialTone.ledger.entries.at(-1)).toMatchObject({ kind: 'repair' });
    expect(Object.values(dialTone.ledger.open)).toMatchObject([{ kind: 'diagnosis' }]);
  });

  it('loses the new mail after a swap, until it is merged (D-62)', () => {
    const lab = new DatabaseLab(dialTone).run(...swap);
    expect(lab.world.ledger.open).toEqual({});
    expect(listMailLosses(lab.world)).toMatchObject([{ extent: 'period' }]);
    expect(listMailLosses(lab.run(...merge).world)).toEqual([]);
    const isBackedUp = () =>
      evaluatePredicate(lab.world, { kind: 'storesBackedUp', evs: server, fresh: true });
    expect(isBackedUp()).toBe(false);
    lab.run(backUp);
    expect(isBackedUp()).toBe(true);
  });

  it('needs space for the whole store if the old mail is merged into the new database (D-62)', () => {
    const lab = new DatabaseLab(dialTone).run({
      type: 'deleteDataFile',
      node,
      server,
      path: 'E:\\Damaged\\priv1.edb',
    });
    const freeMb = freeSpaceAtPathMb(lab.world, 'E:');
    expect(listMailLosses(lab.run(...merge).world)).toEqual([]);
    expect(freeMb - freeSpaceAtPathMb(lab.world, 'E:')).toBeGreaterThan(20 * 1024);
  });

  it('keeps a recovered database on disk when its store is deleted, and uses it when it is added again', () => {
    const lab = new DatabaseLab(dialTone).run({ type: 'deleteStore', ...recoveryStore });
    expect(freeSpaceAtPathMb(lab.world, 'E:')).toBe(freeSpaceAtPathMb(dialTone, 'E:'));
    lab.run({ type: 'addToRecovery', ...mailboxStore }, { type: 'mountStore', ...recoveryStore });
    expect(evaluatePredicate(lab.world, { kind: 'restoreMounted', evs: server })).toBe(true);
  });
});

it('formats a log generation in uppercase hexadecimal', () => {
  expect([1, 171].map(formatLogGeneration)).toEqual(['0x1', '0xAB']);
});

it('needs a new full backup after a service pack upgrade (Y-14)', () => {
  const lab = new DatabaseLab(start).run(backUp);
  const isBackedUp = () => evaluatePredicate(lab.world, { kind: 'storesBackedUp', evs: server, fresh: true });
  lab.run({ type: 'installExchangeServicePack', node: 'B', pack: 2 }).wait(minutes(10));
  expect(isBackedUp()).toBe(true);
  lab.run({ type: 'offlineGroup', group: server }).wait(minutes(5));
  lab.run({ type: 'moveGroup', group: server, to: 'B' }).wait(minutes(1));
  lab.run({ type: 'upgradeVirtualServer', resource: `SA (${server})` });
  lab.run({ type: 'onlineGroup', group: server }).wait(minutes(5));
  expect([lab.evs.servicePack, isBackedUp()]).toEqual([2, false]);
  lab.run({ ...backUp, node: 'B' });
  expect(isBackedUp()).toBe(true);
});
