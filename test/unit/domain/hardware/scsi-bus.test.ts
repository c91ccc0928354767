import { describe, expect, it } from 'vitest';
import type { Command, PortId } from '#domain';
import { diskUnreachableReason, getScsiPortStatus, portLinkState } from '#domain/selectors';
import { minutes } from '#kernel';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { roomWithShelf } from '../../../support/shelf.ts';

const cable = (cableKind: 'scsi' | 'power', from: PortId, to: PortId): Command => ({
  type: 'connectCable',
  cableKind,
  from,
  to,
});
const id = (port: PortId, value: number): Command => ({ type: 'setScsiId', port, id: value });
const setTermination = (port: PortId, terminated: boolean): Command => ({
  type: 'setTermination',
  port,
  terminated,
});

/**
 * Connects two servers' SCSI controllers to an array's two ports. All devices are off and have factory
 * settings.
 */
function bus(): EngineHarness {
  const run = new EngineHarness(roomWithShelf());
  run.do({ type: 'placeDevice', model: 'storage-array-scsi', name: 'STORE', rack: 'A', unit: 20 });
  for (const [index, name] of ['S1', 'S2'].entries()) {
    run.do({ type: 'placeDevice', model: 'server-2u-pci', name, rack: 'A', unit: 26 + 2 * index });
    run.do({ type: 'fitCard', device: name, slot: 1, card: 'scsi' });
    run.do(cable('scsi', `${name}/scsi1`, `STORE/${index === 0 ? 'a0' : 'b0'}`));
    run.do(cable('power', `${name}/psu1`, `PDU-A/out${3 + index}`));
  }
  run.do(cable('power', 'STORE/psu1', 'PDU-A/out5'));
  return run;
}

function powerOn(run: EngineHarness): EngineHarness {
  for (const device of ['STORE', 'S1', 'S2']) run.do({ type: 'pressPowerButton', device });
  run.wait(minutes(3));
  return run;
}

const diskProblems = (run: EngineHarness) =>
  (['node:S1', 'node:S2'] as const).map((node) => diskUnreachableReason(run.world, node, 'disk:3'));

describe('a parallel SCSI bus (T-15)', () => {
  it('works when the IDs are unique and both ends are terminated', () => {
    const run = bus();
    run.do(id('S2/scsi1', 6));
    run.do(setTermination('STORE/a0', false));
    expect(diskProblems(powerOn(run))).toEqual([null, null]);
    expect(portLinkState(run.world, 'S1/scsi1')).toBe('up');
  });

  it('shows no disks with factory settings, because the array terminates the middle of the bus', () => {
    const run = powerOn(bus());
    expect(diskProblems(run)).toEqual(['termination', 'termination']);
    expect(portLinkState(run.world, 'S1/scsi1')).toBe('down');
    expect(getScsiPortStatus(run.world, 'S1/scsi1')).toMatchObject({
      id: 7,
      terminated: true,
      problem: 'termination',
    });
    expect(getScsiPortStatus(run.world, 'STORE/a0')).toMatchObject({ id: 0, terminated: true });
    expect(getScsiPortStatus(run.world, 'STORE/b0')).toBeNull();
  });

  it('shows no disks if a controller shares its ID with another controller or the array', () => {
    const same = bus();
    same.do(setTermination('STORE/b0', false));
    expect(diskProblems(powerOn(same))).toEqual(['scsiId', 'scsiId']);
    const asArray = bus();
    asArray.do(setTermination('STORE/b0', false));
    asArray.do(id('S2/scsi1', 0));
    expect(diskProblems(powerOn(asArray))).toEqual(['scsiId', 'scsiId']);
    const moved = bus();
    moved.do(setTermination('STORE/b0', false));
    moved.do(id('S2/scsi1', 0));
    moved.do(id('STORE/b0', 1));
    expect(diskProblems(powerOn(moved))).toEqual([null, null]);
  });

  it('ignores powered-off devices for ID conflicts, but not for termination', () => {
    const run = bus();
    run.do(setTermination('STORE/a0', false));
    for (const device of ['STORE', 'S1']) run.do({ type: 'pressPowerButton', device });
    expect(diskProblems(run)[0]).toBeNull();
    run.do(setTermination('S2/scsi1', false));
    expect(diskProblems(run)[0]).toBe('termination');
  });

  it('is terminated by the array when only one server is connected', () => {
    const run = bus();
    run.do({ type: 'disconnectCable', port: 'STORE/b0' });
    powerOn(run);
    expect(diskProblems(run)).toEqual([null, 'noPath']);
  });

  it('accepts only valid IDs, and can be configured only while the device is off', () => {
    const run = bus();
    const reasonOf = (command: Command) => {
      const result = run.try(command);
      return result.ok ? 'ok' : result.reason;
    };
    expect(reasonOf(id('S1/scsi1', 16))).toBe('scsi.idInvalid');
    expect(reasonOf(id('S1/scsi1', -1))).toBe('scsi.idInvalid');
    expect(reasonOf(id('S1/nic1', 5))).toBe('port.notScsi');
    expect(reasonOf(setTermination('S1/scsi9', true))).toBe('port.unknown');
    powerOn(run);
    expect(reasonOf(id('S1/scsi1', 5))).toBe('device.stillOn');
    expect(reasonOf(setTermination('STORE/a0', false))).toBe('device.stillOn');
  });
});
