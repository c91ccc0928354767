import { expect, it } from 'vitest';
import type { Command } from '#domain';
import { databaseMb, findStoreByName, hasLostMail } from '#domain/selectors';
import { hours } from '#kernel';
import { buildDatabaseWorld, DatabaseLab, mailboxStore } from '../../../support/database-lab.ts';

const { node, server, storageGroup, store } = mailboxStore;
const onGroup = { node, server, storageGroup };
const newStore = { ...onGroup, store: 'New' };
const DATABASE = 'E:\\Exchsrvr\\MDBDATA\\priv1.edb';
const start = buildDatabaseWorld({ users: 20, storeSize: '808MB' });

const backUp: Command = { type: 'backUpStores', node, server, backupType: 'normal' };
const dismount: Command = { type: 'dismountStore', ...mailboxStore };
const mount: Command = { type: 'mountStore', ...mailboxStore };
const inject = (fault: 'badPage' | 'dataDriveFull' | 'logDriveFull') =>
  ({ type: 'injectFault', fault, target: { kind: 'evs', evs: server } }) as const;
const move = (path: string, destination: string): Command => ({
  type: 'moveDataFile',
  node,
  server,
  path,
  destination,
});
const createNewStore: readonly Command[] = [
  { type: 'createMailboxStore', ...newStore, database: 'E:\\New\\new.edb' },
  { type: 'mountStore', ...newStore },
];
const moveMailboxes = (from: string, toStore: string): Command => ({
  type: 'moveMailboxes',
  ...onGroup,
  store: from,
  toServer: server,
  toStorageGroup: storageGroup,
  toStore,
  skipCorrupt: 10,
});
const restore = (target: typeof newStore): readonly Command[] => [
  { type: 'setStoreProperties', ...target, canBeOverwritten: true },
  { type: 'restoreStore', ...target, folder: 'E:\\Restore', lastRestoreSet: true, mountAfterRestore: true },
];

it('does not point a store at a file that already exists', () => {
  const lab = new DatabaseLab(start).run(dismount, move(DATABASE, 'E:\\Old\\priv1.edb'));
  expect(
    lab.attempt({ type: 'setStorePath', ...mailboxStore, database: 'E:\\Old\\priv1.edb' }),
  ).toMatchObject({ reason: 'file.exists' });
});

it('uses the logs that are already in a new log folder', () => {
  const lab = new DatabaseLab(start).run(backUp).wait(hours(30));
  lab.run(
    dismount,
    { type: 'moveLogFiles', ...onGroup, logs: 'committed', destination: 'E:\\Logs' },
    { type: 'setStorageGroupPaths', ...onGroup, logPath: 'E:\\Logs', systemPath: 'E:\\Logs' },
    ...restore(mailboxStore),
  );
  expect([lab.world.ledger.open, hasLostMail(lab.world)]).toEqual([{}, false]);
});

it('repairs a full log drive after the logs have moved to another folder on it', () => {
  const lab = new DatabaseLab(start).run(
    inject('logDriveFull'),
    { type: 'setStorageGroupPaths', ...onGroup, logPath: 'F:\\Other', systemPath: 'F:\\Other' },
    { ...inject('logDriveFull'), type: 'healFault' },
  );
  expect(lab.world.ledger.open).toEqual({});
});

it('closes the databases at the moment that their log drive fills up (D-66)', () => {
  const target = { kind: 'evs', evs: server, writesMb: 1_000_000 } as const;
  const lab = new DatabaseLab(start).run({ type: 'injectFault', fault: 'mailLoop', target }).wait(hours(2));
  const filledAt = lab.world.events.find(({ type }) => type === 'exchange.logDriveFull')?.at;
  const placed = findStoreByName(lab.evs, storageGroup, store);
  expect(placed?.group).toMatchObject({ halted: true, logs: { writers: 0 } });
  expect(placed?.store.usage?.at(-1)?.at).toBe(filledAt);
});

it('rejects the database of a store that has the same name in another storage group', () => {
  const twin = { ...mailboxStore, storageGroup: 'Twin' };
  const lab = new DatabaseLab(start).run(
    dismount,
    { type: 'deleteDataFile', node, server, path: DATABASE },
    {
      type: 'createStorageGroup',
      node,
      server,
      storageGroup: 'Twin',
      logPath: 'F:\\Twin',
      systemPath: 'F:\\Twin',
    },
    { type: 'createMailboxStore', ...twin, database: 'E:\\Twin\\priv1.edb' },
  );
  expect(lab.attempt(move('E:\\Twin\\priv1.edb', DATABASE))).toMatchObject({ reason: 'database.otherStore' });
});

it('replays the mailbox moves since the backup, including the loss that they brought', () => {
  const lab = new DatabaseLab(start).run(
    ...createNewStore,
    backUp,
    dismount,
    move(DATABASE, 'E:\\Old\\priv1.edb'),
    mount,
  );
  lab.run(moveMailboxes(store, 'New'), { type: 'dismountStore', ...newStore }, ...restore(newStore));
  const restored = findStoreByName(lab.evs, storageGroup, 'New')?.store ?? expect.fail();
  expect([restored.mailboxes, databaseMb(restored), hasLostMail(lab.world)]).toEqual([20, 808, true]);
});

it('loses nothing when mailboxes return to a store that was repaired while it was empty', () => {
  const lab = new DatabaseLab(start).run(
    inject('badPage'),
    ...createNewStore,
    moveMailboxes(store, 'New'),
    dismount,
  );
  lab.run({ type: 'runDatabaseTool', ...mailboxStore, tool: 'repair' }, mount, moveMailboxes('New', store));
  expect(hasLostMail(lab.world)).toBe(false);
});

it('still needs free space after a database on a full drive is renamed and renamed back', () => {
  const lab = new DatabaseLab(start).run(
    inject('dataDriveFull'),
    move(DATABASE, 'E:\\x.edb'),
    move('E:\\x.edb', DATABASE),
  );
  expect(lab.attempt(mount)).toMatchObject({ reason: 'database.driveFull' });
});

it('ignores surrounding spaces when it checks that a storage group name is free', () => {
  const paths = { logPath: 'E:\\Logs', systemPath: 'E:\\Logs' };
  expect(
    new DatabaseLab(start).attempt({
      type: 'createStorageGroup',
      ...onGroup,
      storageGroup: `${storageGroup} `,
      ...paths,
    }),
  ).toMatchObject({ reason: 'name.taken' });
});
