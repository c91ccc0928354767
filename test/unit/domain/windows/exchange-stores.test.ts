import { describe, expect, it } from 'vitest';
import { type Command, validateCommand } from '#domain';
import {
  countAffectedEvsUsers,
  countAllAffectedUsers,
  countMailboxes,
  findEvsByName,
  findResourceByName,
  findStoreByName,
  getDismountReason,
  getEvsMonitoringStatus,
  rows,
} from '#domain/selectors';
import { minutes, seconds } from '#kernel';
import { createClusterRun } from '../../../support/build-cluster.ts';
import type { EngineHarness } from '../../../support/engine-harness.ts';

const node = 'NODE1';
const server = 'EVS1';
const first = { node, server, storageGroup: 'First Storage Group', store: 'Mailbox Store (EVS1)' };
const second = { node, server, storageGroup: 'Second', store: 'Sales' };
const newGroup: Command = {
  type: 'createStorageGroup',
  node,
  server,
  storageGroup: 'Second',
  logPath: 'S:\\Second',
  systemPath: 'S:\\Second',
};
const newStore: Command = { type: 'createMailboxStore', ...second, database: 'S:\\Second\\sales.edb' };
const move = (overrides: object = {}): Command => ({
  type: 'moveMailboxes',
  ...first,
  toServer: server,
  toStorageGroup: second.storageGroup,
  toStore: second.store,
  skipCorrupt: 5,
  ...overrides,
});

const evsOf = ({ world }: EngineHarness) => {
  const evs = findEvsByName(world, server);
  if (evs === undefined) throw new Error('There is no EVS1.');
  return evs;
};
const storeOf = (run: EngineHarness, { storageGroup, store } = first) => {
  const placed = findStoreByName(evsOf(run), storageGroup, store);
  if (placed === undefined) throw new Error(`There is no ${store}.`);
  return placed;
};
const problemOf = (run: EngineHarness, where = first) =>
  getDismountReason(run.world, evsOf(run), storeOf(run, where));
const eventsOf = ({ world }: EngineHarness, type: string) =>
  world.events.filter((event) => event.type === type);
const lastJob = ({ world }: EngineHarness) => rows(world, 'job').at(-1);

/** Returns a cluster with a second, mounted mailbox store. */
function withStore(): EngineHarness {
  const run = createClusterRun();
  run.do(newGroup);
  run.do(newStore);
  run.do({ type: 'mountStore', ...second });
  return run;
}

describe('storage groups and stores', () => {
  it('are created under the data directory of a new virtual server (E-4)', () => {
    const run = createClusterRun();
    expect(evsOf(run).storageGroups).toMatchObject([
      {
        name: 'First Storage Group',
        logPath: 'S:\\Exchsrvr\\MDBDATA',
        systemPath: 'S:\\Exchsrvr\\MDBDATA',
        stores: [
          {
            name: 'Mailbox Store (EVS1)',
            storeKind: 'mailbox',
            database: 'S:\\Exchsrvr\\MDBDATA\\priv1.edb',
            mailboxes: 500,
          },
          {
            name: 'Public Folder Store (EVS1)',
            storeKind: 'public',
            database: 'S:\\Exchsrvr\\MDBDATA\\pub1.edb',
            mailboxes: 0,
          },
        ],
      },
    ]);
  });

  it('must be mounted manually after they are added', () => {
    const run = createClusterRun();
    run.do(newGroup);
    run.do(newStore);
    expect(problemOf(run, second)).toBe('dismounted');
    expect(run.try({ type: 'dismountStore', ...second })).toMatchObject({
      reason: 'store.alreadyDismounted',
    });
    run.do({ type: 'mountStore', ...second });
    expect(problemOf(run, second)).toBeNull();
    expect(run.try({ type: 'mountStore', ...second })).toMatchObject({ reason: 'store.alreadyMounted' });
  });

  it('reject duplicate names, invalid paths and disks outside the group (E-4, E-32)', () => {
    const run = withStore();
    const reasonOf = (command: Command) => {
      const result = run.try(command);
      return result.ok ? null : result.reason;
    };
    expect(reasonOf(newGroup)).toBe('name.taken');
    expect(reasonOf(newStore)).toBe('name.taken');
    expect(reasonOf({ ...newGroup, storageGroup: 'Third', logPath: 'C:\\Third' } as Command)).toBe(
      'path.notOnServersDisk',
    );
    expect(reasonOf({ ...newGroup, storageGroup: 'Third', logPath: 'S:Third' } as Command)).toBe(
      'path.invalid',
    );
    expect(reasonOf({ ...newStore, store: 'Other', database: 'S:\\Second' } as Command)).toBe(
      'path.noDatabase',
    );
    expect(reasonOf({ ...newStore, store: 'Other' } as Command)).toBe('path.taken');
    expect(reasonOf({ ...newGroup, server: 'NODE1' } as Command)).toBe('server.unknown');
    expect(reasonOf({ ...newGroup, node: 'NODE3' } as Command)).toBe('node.unknown');
  });

  it('warn if logs and databases share a disk, or if a dismount would affect users (A-37)', () => {
    const run = withStore();
    const warningsOf = (command: Command) => {
      const result = validateCommand(run.world, command);
      return result.ok ? result.warnings.map(({ reason }) => reason) : result.reason;
    };
    expect(warningsOf({ ...newStore, store: 'Other', database: 'S:\\o.edb' } as Command)).toEqual([
      'storageGroup.logsBesideData',
    ]);
    expect(warningsOf({ type: 'dismountStore', ...first })).toEqual(['store.usersLoseMail']);
    expect(warningsOf({ type: 'dismountStore', ...second })).toEqual([]);
  });

  it('also warn when logs are moved to the database disk (A-37)', () => {
    const run = withStore();
    const result = validateCommand(run.world, {
      type: 'setStorageGroupPaths',
      node,
      server,
      storageGroup: second.storageGroup,
      logPath: 'S:\\Logs',
      systemPath: 'S:\\Logs',
    });
    expect(result).toMatchObject({ ok: true, warnings: [{ reason: 'storageGroup.logsBesideData' }] });
  });

  it('can be deleted only when empty, and leave their files on disk', () => {
    const run = withStore();
    const { store: _store, ...group } = second;
    const reasonOf = (command: Command) => {
      const result = run.try(command);
      return result.ok ? null : result.reason;
    };
    expect(reasonOf({ type: 'deleteStore', ...first })).toBe('store.hasMailboxes');
    expect(reasonOf({ type: 'deleteStore', ...second })).toBe('store.stillMounted');
    expect(reasonOf({ type: 'deleteStorageGroup', ...group })).toBe('storageGroup.notEmpty');
    run.do({ type: 'dismountStore', ...second });
    expect(validateCommand(run.world, { type: 'deleteStore', ...second })).toMatchObject({
      warnings: [{ reason: 'store.filesStay', params: { path: 'S:\\Second\\sales.edb' } }],
    });
    run.do({ type: 'deleteStore', ...second });
    expect(eventsOf(run, 'store.deleted').at(-1)?.data).toMatchObject({ path: 'S:\\Second\\sales.edb' });
    run.do({ type: 'deleteStorageGroup', ...group });
    expect(evsOf(run).storageGroups.map(({ name }) => name)).toEqual(['First Storage Group']);
    run.do(newGroup);
    run.do(newStore);
  });

  it('switch to the new path and remount only after their files have been moved', () => {
    const run = withStore();
    run.do({ type: 'setStorePath', ...second, database: 'S:\\Data\\sales.edb' });
    expect(problemOf(run, second)).toBe('moving');
    expect(storeOf(run, second).store.database).toBe('S:\\Second\\sales.edb');
    run.wait(minutes(1));
    expect(problemOf(run, second)).toBeNull();
    expect(storeOf(run, second).store.database).toBe('S:\\Data\\sales.edb');
    run.do({
      type: 'setStorageGroupPaths',
      node,
      server,
      storageGroup: 'Second',
      logPath: 'S:\\Logs',
      systemPath: 'S:\\Second',
    });
    run.wait(minutes(1));
    expect(storeOf(run, second).group.logPath).toBe('S:\\Logs');
    expect(countAllAffectedUsers(run.world)).toBe(0);
  });

  it('are unavailable to users while their database files are being moved', () => {
    const run = withStore();
    run.do({ type: 'setStorePath', ...first, database: 'S:\\Data\\priv1.edb' });
    expect(countAffectedEvsUsers(run.world, 'evs:EVS1')).toBe(500);
    run.wait(minutes(25));
    expect(countAffectedEvsUsers(run.world, 'evs:EVS1')).toBe(0);
    expect(eventsOf(run, 'database.moved')).toHaveLength(1);
  });
});

describe('moving mailboxes', () => {
  it('affects one user at a time and raises no alert', () => {
    const run = withStore();
    const alarms = eventsOf(run, 'users.lost').length;
    run.do(move({ mailboxes: 30 }));
    run.wait(minutes(5));
    expect(countAllAffectedUsers(run.world)).toBe(1);
    expect(storeOf(run, second).store.mailboxes).toBe(15);
    run.wait(minutes(6));
    expect(countAllAffectedUsers(run.world)).toBe(0);
    expect(storeOf(run, second).store.mailboxes).toBe(30);
    expect(countMailboxes(evsOf(run))).toBe(500);
    expect(eventsOf(run, 'users.lost')).toHaveLength(alarms);
    expect(lastJob(run)?.state).toBe('done');
  });

  it('leaves mailboxes with corrupt items behind unless the skip limit allows them', () => {
    const run = withStore();
    run.do(move({ skipCorrupt: 0 }));
    run.wait(minutes(170));
    const left = storeOf(run).store.mailboxes;
    expect(left).toBeGreaterThan(0);
    expect(left).toBeLessThan(40);
    expect(storeOf(run).store.corruptMailboxes).toHaveLength(left);
    expect(eventsOf(run, 'mailboxes.moved').at(-1)).toMatchObject({
      severity: 'warning',
      data: { moved: 500 - left, left, items: 0 },
    });
    run.do(move({ skipCorrupt: 5 }));
    run.wait(minutes(15));
    expect(storeOf(run).store).toMatchObject({ mailboxes: 0 });
    expect(storeOf(run).store.corruptMailboxes).toEqual([]);
    expect(eventsOf(run, 'mailboxes.moved').at(-1)?.data).toMatchObject({ moved: left, left: 0 });
  });

  it('is not blamed for an unrelated outage that occurs during the move', () => {
    const run = withStore();
    run.do(move());
    run.wait(minutes(5));
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    run.wait(seconds(1));
    const { open } = run.world.ledger;
    expect(open['evs:EVS1']).toMatchObject({ users: 500 });
    expect(open['evs:EVS1']?.moving).toBeUndefined();
    run.wait(minutes(10));
    expect(lastJob(run)).toMatchObject({ jobKind: 'moveMailboxes', state: 'failed' });
    expect(countAllAffectedUsers(run.world)).toBe(0);
    expect(countMailboxes(evsOf(run))).toBe(500);
  });

  it('fails if the target store is dismounted', () => {
    const run = withStore();
    run.do(move());
    run.wait(minutes(5));
    run.do({ type: 'dismountStore', ...second });
    run.wait(minutes(1));
    expect(lastJob(run)).toMatchObject({ state: 'failed' });
    expect(eventsOf(run, 'job.failed').at(-1)?.data).toMatchObject({ reason: 'exchange.storeUnavailable' });
    expect(storeOf(run, second).store.mailboxes).toBe(15);
  });

  it('rejects invalid stores, mailbox counts and start times', () => {
    const run = withStore();
    const reasonOf = (overrides: object) => {
      const result = run.try(move(overrides));
      return result.ok ? null : result.reason;
    };
    expect(reasonOf({ toStorageGroup: first.storageGroup, toStore: first.store })).toBe('store.sameStore');
    expect(reasonOf({ toStorageGroup: first.storageGroup, toStore: 'Public Folder Store (EVS1)' })).toBe(
      'store.notMailbox',
    );
    expect(reasonOf({ mailboxes: 501 })).toBe('mailboxes.tooMany');
    expect(reasonOf({ beginsAt: '25:00' })).toBe('time.invalid');
    expect(reasonOf({ ...second, toStorageGroup: first.storageGroup, toStore: first.store })).toBe(
      'mailboxes.none',
    );
    run.do({ type: 'dismountStore', ...second });
    expect(reasonOf({})).toBe('store.notMounted');
  });
});

describe('protocols and monitoring', () => {
  const set = (overrides: object): Command => ({
    type: 'setProtocolProperties',
    node,
    server,
    protocol: 'smtp',
    ...overrides,
  });
  const leftBehind = (run: EngineHarness) => eventsOf(run, 'protocol.logLeftBehind').map(({ data }) => data);

  it('a group move leaves a protocol log behind on a local drive, but not on a shared disk (E-73)', () => {
    const local = withStore();
    local.do(set({ logDirectory: 'C:\\Logs' }));
    local.do({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
    local.wait(minutes(5));
    expect(leftBehind(local)).toEqual([{ server, from: 'NODE1', to: 'NODE2' }]);
    const shared = withStore();
    shared.do(set({ logDirectory: 'S:\\Logs' }));
    shared.do({ type: 'moveGroup', group: 'EVS1', to: 'NODE2' });
    shared.wait(minutes(5));
    expect(leftBehind(shared)).toEqual([]);
    shared.do(set({ logDirectory: null }));
    expect(evsOf(shared).protocols).toEqual({ smtp: {} });
  });

  it('unsupported settings are rejected and risky settings trigger warnings (E-73, E-74)', () => {
    const run = withStore();
    expect(run.try(set({ protocol: 'pop3', unassigned: true }))).toMatchObject({
      reason: 'protocol.unknown',
    });
    expect(run.try(set({ protocol: 'http', logDirectory: 'S:\\L' }))).toMatchObject({
      reason: 'protocol.noLog',
    });
    expect(validateCommand(run.world, set({ unassigned: true, logDirectory: 'C:\\L' }))).toMatchObject({
      warnings: [{ reason: 'protocol.unassigned' }, { reason: 'protocol.logLocal' }],
    });
  });

  it('a server is critical while a monitored service is stopped (E-72)', () => {
    const run = withStore();
    const status = () => getEvsMonitoringStatus(run.world, evsOf(run));
    expect(status()).toEqual({ state: 'available', stopped: [] });
    const mta = rows(run.world, 'resource').find(({ resourceType }) =>
      resourceType.includes('Transfer Agent'),
    );
    run.do({ type: 'offlineResource', resource: mta?.name ?? '' });
    run.wait(minutes(1));
    expect(status()).toEqual({ state: 'critical', stopped: ['mta'] });
    run.do({ type: 'setMonitoring', node, server, watchMta: false });
    expect(status()).toEqual({ state: 'available', stopped: [] });
    expect(run.try({ type: 'setMonitoring', node, server, watchMta: false })).toMatchObject({
      reason: 'monitoring.unchanged',
    });
    expect(findResourceByName(run.world, 'Name (EVS1)')).toBeDefined();
  });
});
