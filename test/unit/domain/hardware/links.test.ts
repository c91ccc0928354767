import { describe, expect, it } from 'vitest';
import type { CableKind, PortId } from '#domain';
import { cableStatusAtPort, getPortSegmentId, portLinkState, segmentHasUplink } from '#domain/selectors';
import { powerOnDevices, wiringCommands } from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { breakPort, changeDevice, twoNodeRoom } from '../../../support/worlds.ts';

const cable = (cableKind: CableKind, from: PortId, to: PortId) =>
  ({ type: 'connectCable', cableKind, from, to }) as const;

/** Cables and turns on both nodes, but omits the heartbeat cable. */
function room(): EngineHarness {
  const run = new EngineHarness(twoNodeRoom());
  for (const command of wiringCommands)
    if (command.type === 'connectCable' && command.cableKind !== 'crossover') run.do(command);
  powerOnDevices(run);
  return run;
}

describe('a LAN link', () => {
  it('requires a crossover cable between two adapters', () => {
    const run = room();
    run.do(cable('lan', 'NODE1/nic2', 'NODE2/nic2'));
    expect(portLinkState(run.world, 'NODE1/nic2')).toBe('down');
    run.do({ type: 'disconnectCable', port: 'NODE1/nic2' });
    expect(portLinkState(run.world, 'NODE1/nic2')).toBe('none');
    run.do(cable('crossover', 'NODE1/nic2', 'NODE2/nic2'));
    expect(portLinkState(run.world, 'NODE2/nic2')).toBe('up');
  });

  it('requires both ends to be turned on and healthy', () => {
    const run = room();
    expect(portLinkState(run.world, 'NODE1/nic1')).toBe('up');
    expect(portLinkState(breakPort(run.world, 'LAN-SW1/5'), 'NODE1/nic1')).toBe('down');
    expect(portLinkState(changeDevice(run.world, 'dev:LAN-SW1', { broken: true }), 'NODE1/nic1')).toBe(
      'down',
    );
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    expect(portLinkState(run.world, 'LAN-SW1/5')).toBe('down');
  });

  it('distinguishes a failure from a device that is off or has no power', () => {
    const run = room();
    expect(cableStatusAtPort(run.world, 'NODE1/nic1')).toBe('up');
    expect(cableStatusAtPort(run.world, 'NODE1/nic2')).toBe('none');
    expect(cableStatusAtPort(breakPort(run.world, 'LAN-SW1/5'), 'NODE1/nic1')).toBe('down');
    expect(cableStatusAtPort(changeDevice(run.world, 'dev:LAN-SW1', { broken: true }), 'NODE1/nic1')).toBe(
      'down',
    );
    run.do({ type: 'holdPowerButton', device: 'NODE1' });
    expect(cableStatusAtPort(run.world, 'NODE1/nic1')).toBe('off');
    expect(cableStatusAtPort(run.world, 'LAN-SW1/5')).toBe('off');
    for (const port of ['NODE1/psu1', 'NODE1/psu2'] as const) run.do({ type: 'disconnectCable', port });
    expect(cableStatusAtPort(run.world, 'LAN-SW1/5')).toBe('noPower');
  });

  it('emits one event per end when it goes down or comes up', () => {
    const run = room();
    const before = run.world.events.length;
    run.do({ type: 'disconnectCable', port: 'NODE1/nic1' });
    run.do(cable('lan', 'NODE1/nic1', 'LAN-SW1/9'));
    const linkEvents = run.world.events.slice(before).filter((event) => event.type.startsWith('link.'));
    expect(linkEvents.map((event) => `${event.type} ${event.subject}`)).toEqual([
      'link.down LAN-SW1/5',
      'link.down NODE1/nic1',
      'link.up LAN-SW1/9',
      'link.up NODE1/nic1',
    ]);
  });
});

describe('LAN segments', () => {
  it('include all ports on a switch, but not the crossover heartbeat link', () => {
    const run = room();
    run.do(cable('crossover', 'NODE1/nic2', 'NODE2/nic2'));
    const { world } = run;
    const lan = getPortSegmentId(world, 'NODE1/nic1');
    expect(lan).not.toBeNull();
    expect(getPortSegmentId(world, 'NODE2/nic1')).toBe(lan);
    expect(getPortSegmentId(world, 'DC1/nic1')).toBe(lan);
    expect(segmentHasUplink(world, lan ?? '')).toBe(true);
    const heartbeat = getPortSegmentId(world, 'NODE1/nic2');
    expect(heartbeat).toBe(getPortSegmentId(world, 'NODE2/nic2'));
    expect(heartbeat).not.toBe(lan);
    expect(segmentHasUplink(world, heartbeat ?? '')).toBe(false);
  });

  it('include a heartbeat adapter that is connected to the public switch', () => {
    const run = room();
    run.do(cable('lan', 'NODE1/nic2', 'LAN-SW1/7'));
    expect(getPortSegmentId(run.world, 'NODE1/nic2')).toBe(getPortSegmentId(run.world, 'NODE1/nic1'));
  });

  it('disappear when the switch loses power', () => {
    const run = room();
    run.do({ type: 'disconnectCable', port: 'LAN-SW1/psu1' });
    expect(getPortSegmentId(run.world, 'NODE1/nic1')).toBeNull();
  });
});
