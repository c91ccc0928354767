import { describe, expect, it } from 'vitest';
import { type Command, type ServerRole, validateCommand, type World } from '#domain';
import {
  type AssignableRole,
  findDefaultPublicStoreServer,
  findEvsByName,
  findEvsHoldingRole,
  findStoreByName,
  hasServerRole,
} from '#domain/selectors';
import { minutes, ms } from '#kernel';
import { createSession, type Session } from '#session';
import { getBuiltInLevel } from '../../../levels/support.ts';

const node = 'NODE1';
const storageGroup = 'First Storage Group';
const mailboxStore = (server: string) => ({ node, server, storageGroup, store: `Mailbox Store (${server})` });
const publicStore = (server: string) => ({
  node,
  server,
  storageGroup,
  store: `Public Folder Store (${server})`,
});
const assignRole = (role: AssignableRole, server: string): Command => ({
  type: 'setServerRole',
  node,
  role,
  server,
});
const replicas = (server: string, toServer: string): Command => ({
  type: 'moveReplicas',
  node,
  server,
  toServer,
});

let cachedSession: Session | null = null;

/** Starts level 11, which has three virtual servers and no mailboxes on EVS3. */
function startSession(): Session {
  cachedSession ??= createSession({ level: getBuiltInLevel('11-the-last-one-out'), seed: 7 });
  return cachedSession.fork(cachedSession.frame().world.now);
}

function submitOrThrow(session: Session, command: Command): void {
  const result = session.submit(command);
  if (!result.ok) throw new Error(`${command.type}: ${result.reason}`);
}

const advanceBy = (session: Session, time: number) => session.advanceTo(ms(session.frame().world.now + time));
const reasonOf = (world: World, command: Command) => {
  const result = validateCommand(world, command);
  return result.ok ? null : result.reason;
};
const evs = (world: World, name: string) => {
  const found = findEvsByName(world, name);
  if (found === undefined) throw new Error(`There is no ${name}.`);
  return found;
};
const holders = (world: World) =>
  (['routingGroupMaster', 'recipientUpdate', 'postmaster', 'publicFolders'] as const).map(
    (role: ServerRole) => findEvsHoldingRole(world, role, 'First Routing Group')?.name,
  );

describe('Exchange server roles (E-68)', () => {
  it('belong to the first server until they are reassigned', () => {
    const session = startSession();
    const { world } = session.frame();
    // The level assigns two roles to EVS3.
    expect(holders(world)).toEqual(['EVS3', 'EVS3', 'EVS1', 'EVS1']);
    expect(reasonOf(world, assignRole('postmaster', 'EVS1'))).toBe('role.alreadyHeld');
    submitOrThrow(session, assignRole('routingGroupMaster', 'EVS2'));
    expect(holders(session.frame().world)[0]).toBe('EVS2');
    expect(reasonOf(session.frame().world, assignRole('routingGroupMaster', 'EVS9'))).toBe('server.unknown');
  });

  it('block the removal of their server, each with its own reason', () => {
    const session = startSession();
    for (const role of ['routingGroupMaster', 'postmaster', 'recipientUpdate'] as const) {
      if (findEvsHoldingRole(session.frame().world, role, 'First Routing Group')?.name !== 'EVS3')
        submitOrThrow(session, assignRole(role, 'EVS3'));
    }
    if (!hasServerRole(session.frame().world, evs(session.frame().world, 'EVS3'), 'publicFolders')) {
      submitOrThrow(session, replicas('EVS1', 'EVS3'));
      advanceBy(session, minutes(21));
    }
    expect(holders(session.frame().world)).toEqual(['EVS3', 'EVS3', 'EVS3', 'EVS3']);
    const offline = session.fork(session.frame().world.now);
    submitOrThrow(offline, { type: 'offlineGroup', group: 'EVS3' });
    advanceBy(offline, minutes(5));
    const remove: Command = { type: 'removeVirtualServer', resource: 'EVS3 System Attendant' };
    const removalRejection = () => reasonOf(offline.frame().world, remove);
    expect(removalRejection()).toBe('exchange.isRoutingMaster');
    submitOrThrow(offline, assignRole('routingGroupMaster', 'EVS1'));
    expect(removalRejection()).toBe('exchange.hasPostmaster');
    submitOrThrow(offline, assignRole('postmaster', 'EVS1'));
    expect(removalRejection()).toBe('exchange.hasPublicFolders');
    // Moving replicas requires a mounted store.
    expect(reasonOf(offline.frame().world, replicas('EVS3', 'EVS1'))).toBe('store.notMounted');
    submitOrThrow(offline, { type: 'onlineGroup', group: 'EVS3' });
    advanceBy(offline, minutes(5));
    submitOrThrow(offline, replicas('EVS3', 'EVS1'));
    advanceBy(offline, minutes(21));
    submitOrThrow(offline, { type: 'offlineGroup', group: 'EVS3' });
    advanceBy(offline, minutes(5));
    expect(removalRejection()).toBe('exchange.hasRecipientUpdate');
    submitOrThrow(offline, assignRole('recipientUpdate', 'EVS2'));
    expect(removalRejection()).toBeNull();
    submitOrThrow(offline, remove);
    expect(holders(offline.frame().world)).toEqual(['EVS1', 'EVS2', 'EVS1', 'EVS1']);
  });

  it('include a bridgehead only if there are multiple routing groups', () => {
    const session = startSession();
    submitOrThrow(session, { type: 'offlineGroup', group: 'EVS3' });
    advanceBy(session, minutes(5));
    const { world } = session.frame();
    expect(reasonOf(world, assignRole('bridgehead', 'EVS2'))).toBe('role.noConnector');
    const twoRoutingGroups: World = {
      ...world,
      directory: {
        ...world.directory,
        routingGroups: ['First Routing Group', 'Far'],
        serverRoles: [
          { role: 'bridgehead', server: 'evs:EVS3', routingGroup: 'Far' },
          { role: 'routingGroupMaster', server: 'evs:EVS2', routingGroup: 'Far' },
        ],
      },
      entities: {
        ...world.entities,
        evs: {
          ...world.entities.evs,
          'evs:EVS2': { ...evs(world, 'EVS2'), routingGroup: 'Far' },
          'evs:EVS3': { ...evs(world, 'EVS3'), routingGroup: 'Far' },
        },
      },
    };
    const remove: Command = { type: 'removeVirtualServer', resource: 'EVS3 System Attendant' };
    expect(reasonOf(twoRoutingGroups, remove)).toBe('exchange.isBridgehead');
    expect(reasonOf(twoRoutingGroups, assignRole('bridgehead', 'EVS2'))).toBeNull();
  });
});

describe('public folder stores (E-68)', () => {
  /** Moves any public folders from EVS3 to EVS1. EVS2 keeps its public folder store. */
  function emptied(): Session {
    const session = startSession();
    const { world } = session.frame();
    if (hasServerRole(world, evs(world, 'EVS3'), 'publicFolders')) {
      submitOrThrow(session, replicas('EVS3', 'EVS1'));
      advanceBy(session, minutes(21));
    }
    return session;
  }

  it('must be mounted for replicas to move', () => {
    const session = emptied();
    const { world } = session.frame();
    expect(reasonOf(world, replicas('EVS2', 'EVS1'))).toBe('publicFolders.none');
    expect(reasonOf(world, replicas('EVS1', 'EVS1'))).toBe('publicFolders.sameServer');
    submitOrThrow(session, replicas('EVS1', 'EVS2'));
    expect(reasonOf(session.frame().world, replicas('EVS1', 'EVS3'))).toBe('publicFolders.alreadyMoving');
    submitOrThrow(session, { type: 'dismountStore', ...publicStore('EVS2') });
    advanceBy(session, minutes(21));
    expect(session.frame().world.events.map(({ type }) => type)).toContain('job.failed');
    expect(findEvsHoldingRole(session.frame().world, 'publicFolders')?.name).toBe('EVS1');
  });

  it('can be deleted only when empty, dismounted and not used as a default public store', () => {
    const session = emptied();
    const remove: Command = { type: 'deleteStore', ...publicStore('EVS2') };
    const removalRejection = () => reasonOf(session.frame().world, remove);
    expect(reasonOf(session.frame().world, { type: 'deleteStore', ...publicStore('EVS1') })).toBe(
      'store.holdsFolders',
    );
    expect(removalRejection()).toBe('store.isDefaultPublic');
    const other: Command = { type: 'setDefaultPublicStore', ...mailboxStore('EVS2'), publicServer: 'EVS1' };
    submitOrThrow(session, other);
    expect(reasonOf(session.frame().world, other)).toBe('publicFolders.alreadyDefault');
    expect(removalRejection()).toBe('store.stillMounted');
    submitOrThrow(session, { type: 'dismountStore', ...publicStore('EVS2') });
    submitOrThrow(session, remove);
    const { world } = session.frame();
    const placed = findStoreByName(evs(world, 'EVS2'), storageGroup, 'Mailbox Store (EVS2)');
    if (placed === undefined) throw new Error('The mailbox store is gone.');
    expect(findDefaultPublicStoreServer(world, evs(world, 'EVS2'), placed.store)?.name).toBe('EVS1');
    expect(world.events.findLast(({ type }) => type === 'store.deleted')?.data).toMatchObject({
      path: 'T:\\Exchsrvr\\MDBDATA\\pub1.edb',
    });
    expect(reasonOf(world, replicas('EVS1', 'EVS2'))).toBe('publicFolders.noStore');
  });

  it('are limited to one per server, and the last one in an administrative group cannot be deleted', () => {
    const session = emptied();
    const recreateStore = (server: string): Command => ({
      type: 'createPublicStore',
      ...publicStore(server),
      database: 'T:\\Exchsrvr\\again.edb',
    });
    expect(reasonOf(session.frame().world, recreateStore('EVS2'))).toBe('store.publicExists');
    for (const server of ['EVS2', 'EVS3']) {
      submitOrThrow(session, {
        type: 'setDefaultPublicStore',
        ...mailboxStore(server),
        publicServer: 'EVS1',
      });
      submitOrThrow(session, { type: 'dismountStore', ...publicStore(server) });
      submitOrThrow(session, { type: 'deleteStore', ...publicStore(server) });
    }
    expect(reasonOf(session.frame().world, { type: 'deleteStore', ...publicStore('EVS1') })).toBe(
      'store.lastPublic',
    );
    submitOrThrow(session, recreateStore('EVS2'));
    expect(reasonOf(session.frame().world, replicas('EVS1', 'EVS2'))).toBe('store.notMounted');
  });
});
