import { describe, expect, it } from 'vitest';
import {
  advanceWorldTo,
  currentRulesMigrationPlan,
  listInvariantViolations,
  migrateWorld,
  type OldWorld,
  type World,
} from '#domain';
import {
  findEvsByName,
  freeSpaceAtPathMb,
  getArchiveShare,
  getHostName,
  getNlbPhase,
  hasLostMail,
} from '#domain/selectors';
import { hours, minutes, ms } from '#kernel';
import { DatabaseLab, mailboxStore } from '../support/database-lab.ts';
import { listSavedLevelIds, readSaveFixture } from './saved-runs.ts';

const names = { plain: 'res:1', kerberos: 'res:2', neverOnline: 'res:3' };

const resource = (id: string, networkName: string, requireKerberos: boolean) => ({
  id,
  parameters: { networkName, requireKerberos },
});

const online = (subject: string) => ({ type: 'resource.stateChanged', subject, data: { to: 'online' } });

const world9: OldWorld = {
  simVersion: 9,
  directory: { domain: 'corp.example' },
  entities: {
    evs: {},
    resource: {
      [names.plain]: resource(names.plain, 'CLUSTER', false),
      [names.kerberos]: resource(names.kerberos, 'EVS1', true),
      [names.neverOnline]: resource(names.neverOnline, 'EVS2', true),
    },
  },
  events: [online(names.plain), online(names.kerberos)],
};

describe('migration from rules version 9', () => {
  it('creates a computer object for each network name that was online with Kerberos (O-1)', () => {
    const world = currentRulesMigrationPlan.migrations[9]?.(world9);
    expect(world?.['directory']).toEqual({
      domain: 'corp.example',
      computerObjects: [{ name: 'EVS1', resource: names.kerberos }],
    });
  });
});

/** Returns the world of a released save. Only the fields that later versions kept can be read. */
const readWorld = (release: string, id: string): World =>
  JSON.parse(readSaveFixture(release, `${id}.middle`)).world;

const migrate = (world: object, from: number): World => migrateWorld({ ...world }, from) ?? expect.fail();

/** Applies `change` to the storage groups of a released world's EVS1. */
function withGroups(world: World, change: object): World {
  const evs = findEvsByName(world, 'EVS1') ?? expect.fail();
  const storageGroups = evs.storageGroups.map((group) => ({ ...group, ...change }));
  return { ...world, entities: { ...world.entities, evs: { [evs.id]: { ...evs, storageGroups } } } };
}

describe('migration from rules version 10', () => {
  it('puts committed logs on a full log drive, so that it stays full until they are moved (D-66)', () => {
    const lab = new DatabaseLab(
      migrate(withGroups(readWorld('10', '00-first-five-minutes'), { halted: true }), 10),
    );
    const names = { ...mailboxStore, node: getHostName(lab.wait(minutes(5)).world, lab.evs) };
    expect(freeSpaceAtPathMb(lab.world, lab.evs.dataDirectory)).toBe(0);
    expect(lab.attempt({ type: 'mountStore', ...names })).toMatchObject({ reason: 'store.logDriveFull' });
    const { store: _store, ...group } = names;
    lab.run({ type: 'moveLogFiles', ...group, logs: 'committed', destination: getArchiveShare(lab.world) });
    expect(lab.attempt({ type: 'mountStore', ...names }).ok).toBe(true);
  });
});

describe('migration from rules version 11', () => {
  it.each(listSavedLevelIds('11'))('leaves %s consistent', (id) => {
    const old = readWorld('11', id);
    const world = migrate(old, 11);
    expect(listInvariantViolations(world)).toEqual([]);
    expect(world.events).toEqual(old.events);
    expect(listInvariantViolations(advanceWorldTo(world, ms(world.now + hours(24))))).toEqual([]);
  });

  it.each([
    ['06-somebody-elses-cluster', 'nightly'],
    ['44-dial-tone-recovery', 'none'],
    ['46-roll-out-service-pack', 'none'],
  ])('gives %s the backup policy %s', (id, backupPolicy) => {
    expect(findEvsByName(migrate(readWorld('11', id), 11), 'EVS1')).toMatchObject({ backupPolicy });
  });

  it('keeps the mail that an untracked store had lost', () => {
    const old = readWorld('11', '06-somebody-elses-cluster');
    const loss = { ...old.events.at(-1), type: 'mail.destroyed', data: { evs: 'EVS1', mailboxes: 1 } };
    expect(hasLostMail(migrate(old, 11))).toBe(false);
    expect(
      hasLostMail(migrate({ ...old, ledger: { dataLoss: true, ...old.ledger }, events: [loss] }, 11)),
    ).toBe(true);
  });

  it('completes an NLB convergence that was in progress', () => {
    const old = readWorld('11', '20-glass-doors');
    const nlb = { ...old.nlb, phase: 'converging', map: [] };
    const timer = { ...old.queue[0], at: old.now, to: 'nlb', timerId: 'nlb', event: { type: 'CONVERGED' } };
    const world = migrate({ ...old, nlb, queue: [timer] }, 11);
    expect(getNlbPhase(world)).toBe('converging');
    expect(advanceWorldTo(world, world.now).nlb?.map).toEqual(old.nlb?.aim);
  });
});
