import { describe, expect, it } from 'vitest';
import { migrateWorld, type OldWorld } from '#domain';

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
