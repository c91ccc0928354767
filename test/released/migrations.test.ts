import { describe, expect, it } from 'vitest';
import { freeSpaceAtPathMb, getArchiveShare, migrateWorld, type OldWorld } from '#domain';
import { hours } from '#kernel';
import { buildDatabaseWorld, DatabaseLab, mailboxStore } from '../support/database-lab.ts';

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
    const world = migrateWorld(world9, 9);
    expect(world?.directory).toEqual({
      domain: 'corp.example',
      computerObjects: [{ name: 'EVS1', resource: names.kerberos }],
    });
  });
});

describe('migration from rules version 10', () => {
  it('puts committed logs on a full log drive, so that it stays full until they are moved (D-66)', () => {
    const { world, evs } = new DatabaseLab(buildDatabaseWorld({ logDrive: undefined }));
    const storageGroups = evs.storageGroups.map((group) => ({ ...group, halted: true }));
    const old = { ...world, entities: { ...world.entities, evs: { [evs.id]: { ...evs, storageGroups } } } };
    const lab = new DatabaseLab(migrateWorld(old, 10) ?? expect.fail());
    lab.run({ type: 'pauseNode', node: 'B' }).wait(hours(1));
    expect(freeSpaceAtPathMb(lab.world, 'E:')).toBe(0);
    expect(lab.attempt({ type: 'mountStore', ...mailboxStore })).toMatchObject({
      reason: 'store.logDriveFull',
    });
    const { store: _store, ...group } = mailboxStore;
    lab.run({ type: 'moveLogFiles', ...group, logs: 'committed', destination: getArchiveShare(lab.world) });
    expect(lab.attempt({ type: 'mountStore', ...mailboxStore }).ok).toBe(true);
  });
});
