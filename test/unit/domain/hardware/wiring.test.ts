import { describe, expect, it } from 'vitest';
import type { CableKind, PortId } from '#domain';
import {
  checkCableFits,
  compatibleCableKinds,
  evaluatePlugCandidates,
  recommendCableKind,
} from '#domain/selectors';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { twoNodeRoom } from '../../../support/worlds.ts';

const fits = (from: PortId, to: PortId, cableKind: CableKind) =>
  checkCableFits(new EngineHarness(twoNodeRoom()).world, from, to, cableKind);

describe('checkCableFits', () => {
  it.each([
    ['NODE1/nic1', 'LAN-SW1/2', 'lan'],
    ['NODE1/nic1', 'LAN-SW1/2', 'crossover'],
    ['NODE1/nic2', 'NODE2/nic2', 'lan'],
    ['NODE1/hba1', 'ARRAY1/a0', 'fc'],
    ['NODE1/psu1', 'PDU-A/out2', 'power'],
    ['PDU-A/out2', 'NODE1/psu1', 'power'],
  ] as const)('accepts %s to %s with a %s cable', (from, to, kind) => {
    expect(fits(from, to, kind)).toEqual({ ok: true, warnings: [] });
  });

  it.each([
    ['NODE1/nic1', 'NODE1/nic1', 'lan', 'plug.samePort'],
    ['NODE1/nic1', 'NODE1/nic2', 'crossover', 'plug.sameDevice'],
    ['NODE1/nic1', 'NODE2/hba1', 'lan', 'plug.doesNotFit'],
    ['NODE1/hba1', 'ARRAY1/a0', 'lan', 'plug.doesNotFit'],
    ['NODE1/psu1', 'NODE2/psu1', 'power', 'plug.doesNotFit'],
    ['PDU-A/out2', 'UPS-A/out2', 'power', 'plug.doesNotFit'],
    ['NODE1/nic1', 'LAN-SW1/1', 'lan', 'port.occupied'],
    ['DC1/nic1', 'LAN-SW1/2', 'lan', 'port.occupied'],
    ['NODE9/nic1', 'LAN-SW1/2', 'lan', 'port.unknown'],
    ['NODE1/nic1', 'LAN-SW1/99', 'lan', 'port.unknown'],
  ] as const)('rejects %s to %s with a %s cable (%s)', (from, to, kind, reason) => {
    expect(fits(from, to, kind)).toMatchObject({ ok: false, reason });
  });
});

describe('automatic cable selection', () => {
  const { world } = new EngineHarness(twoNodeRoom());

  it('picks a crossover cable between adapters, a patch cable for a switch, and the matching type otherwise', () => {
    expect(recommendCableKind(world, 'NODE1/nic2', 'NODE2/nic2')).toBe('crossover');
    expect(recommendCableKind(world, 'NODE1/nic1', 'DC1/nic2')).toBe('crossover');
    expect(recommendCableKind(world, 'NODE1/nic1', 'LAN-SW1/2')).toBe('lan');
    expect(recommendCableKind(world, 'NODE1/hba1', 'ARRAY1/b1')).toBe('fc');
    expect(recommendCableKind(world, 'NODE1/psu1', 'UPS-A/out3')).toBe('power');
  });

  it('matches the first port if no cable fits both, so that the engine can explain the rejection', () => {
    expect(recommendCableKind(world, 'NODE1/psu1', 'NODE2/psu1')).toBe('power');
    expect(recommendCableKind(world, 'NODE1/hba1', 'NODE2/nic1')).toBe('fc');
    expect(checkCableFits(world, 'NODE1/hba1', 'NODE2/nic1', 'fc')).toMatchObject({
      reason: 'plug.doesNotFit',
    });
  });

  it('lists the cable types that fit a port', () => {
    expect(compatibleCableKinds('rj45')).toEqual(['lan', 'crossover']);
    expect(compatibleCableKinds('outlet')).toEqual(['power']);
  });

  const validTargets = (from: PortId, cable: CableKind | 'auto', lifted?: string) =>
    evaluatePlugCandidates(world, from, cable, lifted).flatMap(({ port, verdict }) =>
      verdict.ok ? [port] : [],
    );

  it('offers only valid destination ports', () => {
    const offered = validTargets('NODE1/psu1', 'auto');
    expect(offered).toContain('PDU-A/out2');
    expect(offered).not.toContain('PDU-A/out1'); // occupied by the switch
    expect(offered.every((port) => port.startsWith('PDU-A/out') || port.startsWith('UPS-A/out'))).toBe(true);
    const direct = validTargets('NODE1/nic2', 'auto');
    expect(direct).toEqual(expect.arrayContaining(['NODE2/nic1', 'NODE2/nic2', 'DC1/nic2', 'LAN-SW1/16']));
    expect(direct.filter((port) => port.startsWith('NODE1/'))).toEqual([]);
    expect(validTargets('NODE1/nic2', 'fc')).toEqual([]);
  });
});

describe('a cable end that is being moved', () => {
  it('can return to its original port, and checking this does not change the world', () => {
    const run = new EngineHarness(twoNodeRoom());
    run.do({ type: 'connectCable', cableKind: 'lan', from: 'NODE1/nic1', to: 'LAN-SW1/2' });
    const answer = (lifted?: string) =>
      evaluatePlugCandidates(run.world, 'NODE1/nic1', 'lan', lifted).find(({ port }) => port === 'LAN-SW1/2')
        ?.verdict;
    expect(answer()).toMatchObject({ reason: 'port.occupied' });
    const cable = Object.values(run.world.entities.cable).find(({ to }) => to === 'LAN-SW1/2');
    expect(answer(cable?.id)).toEqual({ ok: true, warnings: [] });
    expect(Object.keys(run.world.entities.cable)).toContain(cable?.id);
  });
});

describe('cable commands', () => {
  it('connect a cable, reject an occupied port and disconnect from either end', () => {
    const run = new EngineHarness(twoNodeRoom());
    run.do({ type: 'connectCable', cableKind: 'lan', from: 'NODE1/nic1', to: 'LAN-SW1/2' });
    expect(
      run.try({ type: 'connectCable', cableKind: 'lan', from: 'NODE2/nic1', to: 'LAN-SW1/2' }),
    ).toMatchObject({ reason: 'port.occupied', params: { port: 'LAN-SW1/2' } });
    run.do({ type: 'disconnectCable', port: 'LAN-SW1/2' });
    expect(run.try({ type: 'disconnectCable', port: 'NODE1/nic1' })).toMatchObject({ reason: 'port.empty' });
    expect(run.try({ type: 'disconnectCable', port: 'NODE1/nic7' })).toMatchObject({
      reason: 'port.unknown',
    });
    expect(run.world.events.map((event) => event.type)).toEqual(
      expect.arrayContaining(['cable.connected', 'cable.disconnected']),
    );
  });
});
