import { describe, expect, it } from 'vitest';
import { describeCommand } from '#content';
import { translateEnglish } from '#courseware/translate';
import { type Command, listInjectableFaults } from '#domain';
import { countAllAffectedUsers, findResourceByName, listTechnicianCallOptions } from '#domain/selectors';
import { minutes, seconds } from '#kernel';
import { createSession, type Session } from '#session';
import { faultSpecs } from '../../../../src/domain/run/faults/fault-specs.ts';
import de from '../../../../src/i18n/locales/de/room.json' with { type: 'json' };
import en from '../../../../src/i18n/locales/en/room.json' with { type: 'json' };
import { getBuiltInLevel } from '../../../levels/support.ts';

const startSession = () => createSession({ level: getBuiltInLevel('06-somebody-elses-cluster'), seed: 1 });
const address = { kind: 'resource', resource: 'EVS1 IP Address' } as const;
const call = (resource = 'EVS1 IP Address'): Command => ({
  type: 'callTechnician',
  fault: 'duplicateAddress',
  target: { kind: 'resource', resource },
});
const technicianEvents = (session: Session) =>
  session
    .frame()
    .world.events.flatMap(({ type, at }) =>
      type.startsWith('technician') ? [`${type} ${at / 60_000}`] : [],
    );

describe.each([
  ['an instructor', listInjectableFaults],
  ['a technician', listTechnicianCallOptions],
])('the faults offered for %s', (_, listFaults) => {
  it.each([
    ['duplicateAddress', 'IP Address'],
    ['duplicateName', 'Network Name'],
  ])('include %s only for %s resources', (kind, resourceType) => {
    const { world } = startSession().frame();
    const types = listFaults(world).flatMap(({ fault, target }) =>
      fault === kind && target.kind === 'resource'
        ? [findResourceByName(world, target.resource)?.resourceType]
        : [],
    );
    expect(new Set(types)).toEqual(new Set([resourceType]));
  });
});

describe('a technician', () => {
  it('repairs the reported fault on arrival', () => {
    const session = startSession();
    session.submit({ type: 'injectFault', fault: 'duplicateAddress', target: address }, 'instructor');
    session.submit({ type: 'offlineGroup', group: 'EVS1' });
    session.advanceTo(minutes(3));
    session.submit({ type: 'onlineGroup', group: 'EVS1' });
    session.advanceTo(minutes(10));
    expect(countAllAffectedUsers(session.frame().world)).toBeGreaterThan(0);
    expect(session.submit(call()).ok).toBe(true);
    session.advanceTo(minutes(21));
    expect(technicianEvents(session)).toEqual(['technician.called 10', 'technician.mended 20']);
    session.submit({ type: 'onlineGroup', group: 'EVS1' });
    session.advanceTo(minutes(25));
    expect(countAllAffectedUsers(session.frame().world)).toBe(0);
  });

  it('counts as repair time from the moment of the call, which has a readable description', () => {
    const session = startSession();
    const full = { fault: 'logDriveFull', target: { kind: 'evs', evs: 'EVS1' } } as const;
    session.submit({ type: 'injectFault', ...full }, 'instructor');
    session.advanceTo(minutes(3));
    session.submit({ type: 'callTechnician', ...full });
    session.advanceTo(minutes(20));
    expect(session.report().causes.at(-1)).toMatchObject({
      kind: 'repair',
      fromMs: minutes(3),
      toMs: minutes(13),
    });
    expect(describeCommand({ type: 'callTechnician', ...full }, translateEnglish)).toMatch(
      /\(Full log drive: EVS1\)$/,
    );
  });

  it('finds nothing after a false alarm and cannot take another call in the meantime', () => {
    const session = startSession();
    session.submit(call('Cluster IP Address'));
    expect(session.submit(call())).toMatchObject({ reason: 'technician.busy' });
    session.advanceTo(minutes(10));
    expect(technicianEvents(session)).toEqual(['technician.called 0', 'technician.foundNothing 10']);
    expect(session.submit(call()).ok).toBe(true);
  });

  it('cannot be called for a fault that the trainee can fix', () => {
    const port = { kind: 'port', port: 'NODE1/nic1' } as const;
    expect(startSession().submit({ type: 'callTechnician', fault: 'cable', target: port })).toMatchObject({
      reason: 'fault.mendedByHand',
    });
  });

  it('can be called for any possible fault, so the list does not reveal the actual one', () => {
    const session = startSession();
    const before = listTechnicianCallOptions(session.frame().world);
    session.submit({ type: 'injectFault', fault: 'duplicateAddress', target: address }, 'instructor');
    session.advanceTo(seconds(1));
    expect(listTechnicianCallOptions(session.frame().world)).toEqual(before);
    expect(new Set(before.map(({ fault }) => fault)).size).toBe(16);
  });

  it.each([
    ['en', en],
    ['de', de],
  ])('has a label in %s for exactly the faults that can be reported', (_, room) => {
    const reportable = Object.entries(faultSpecs).flatMap(([kind, { visitMs, findByReport }]) =>
      visitMs !== undefined && findByReport === undefined ? [kind] : [],
    );
    expect(Object.keys(room.call.kind).toSorted()).toEqual(reportable.toSorted());
  });

  it.each([
    ['duplicateAddress', 'EVS1 IP Address', 'mended', 0],
    ['duplicateName', 'EVS1 Network Name', 'mended', 0],
    ['duplicateAddress', 'Cluster IP Address', 'foundNothing', 1],
  ] as const)('looks for a retired server when %s is reported for %s', (fault, resource, result, left) => {
    const session = startSession();
    const target = { kind: 'evs', evs: 'EVS1' } as const;
    session.submit({ type: 'injectFault', fault: 'oldServer', target }, 'instructor');
    session.submit({ type: 'callTechnician', fault, target: { kind: 'resource', resource } });
    session.advanceTo(minutes(11));
    expect(technicianEvents(session)).toEqual(['technician.called 0', `technician.${result} 10`]);
    expect(session.frame().world.surroundings.oldServers).toHaveLength(left);
  });
});
