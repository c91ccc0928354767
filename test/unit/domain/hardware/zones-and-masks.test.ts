import { describe, expect, it } from 'vitest';
import type { Command, NodeId, PortId } from '#domain';
import { diskUnreachableReason, serversOnLoop } from '#domain/selectors';
import { powerOnDevices, wiringCommands } from '../../../support/build-cluster.ts';
import { EngineHarness } from '../../../support/engine-harness.ts';
import { roomWithShelf } from '../../../support/shelf.ts';

const fc = (from: PortId, to: PortId): Command => ({ type: 'connectCable', cableKind: 'fc', from, to });
const zones = (...all: (readonly string[])[]): Command => ({
  type: 'setZones',
  device: 'SAN',
  zones: all.map((ports, index) => ({ name: `Zone ${index}`, ports: [...ports] })),
});

/** Connects both nodes (ports 1 and 2) and two arrays (ports 3 and 4) to one Fibre Channel switch. */
function fabric(): EngineHarness {
  const run = new EngineHarness(roomWithShelf());
  for (const command of wiringCommands)
    if (command.type !== 'connectCable' || command.cableKind !== 'fc') run.do(command);
  run.do({ type: 'placeDevice', model: 'fc-switch-8', name: 'SAN', rack: 'A', unit: 20 });
  run.do({ type: 'placeDevice', model: 'storage-array', name: 'STORE', rack: 'A', unit: 26 });
  for (const [device, out] of [
    ['SAN', 7],
    ['STORE', 8],
  ] as const)
    run.do({ type: 'connectCable', cableKind: 'power', from: `${device}/psu1`, to: `PDU-A/out${out}` });
  const ends: readonly PortId[] = ['NODE1/hba1', 'NODE2/hba1', 'ARRAY1/a0', 'STORE/a0'];
  for (const [index, end] of ends.entries()) run.do(fc(end, `SAN/${index + 1}`));
  run.do({ type: 'pressPowerButton', device: 'STORE' });
  powerOnDevices(run);
  return run;
}

/** Returns whether each node can see disk 1 (in ARRAY1) and disk 3 (in STORE), or why it cannot. */
const diskVisibility = (run: EngineHarness) =>
  (['node:NODE1', 'node:NODE2'] as const).map((node: NodeId) =>
    (['disk:1', 'disk:3'] as const)
      .map((disk) => diskUnreachableReason(run.world, node, disk) ?? 'seen')
      .join(' '),
  );
const reasonOf = (run: EngineHarness, command: Command) => {
  const result = run.try(command);
  return result.ok ? 'ok' : result.reason;
};

describe('Fibre Channel zoning (T-17)', () => {
  it('is off by default, so every node sees every disk', () => {
    expect(diskVisibility(fabric())).toEqual(['seen seen', 'seen seen']);
  });

  it('connects ports that share a zone and is not transitive', () => {
    const run = fabric();
    run.do(zones(['1', '3'], ['1', '4'], ['2', '4']));
    expect(diskVisibility(run)).toEqual(['seen seen', 'zoned seen']);
    run.do(zones(['1', '3'], ['2', '4'], ['3', '4']));
    expect(diskVisibility(run)).toEqual(['seen zoned', 'zoned seen']);
    run.do(zones());
    expect(diskVisibility(run)).toEqual(['seen seen', 'seen seen']);
  });

  it('rejects unsupported devices, duplicate zone names and unknown ports', () => {
    const run = fabric();
    const twice: Command = {
      type: 'setZones',
      device: 'SAN',
      zones: [
        { name: 'One', ports: ['1'] },
        { name: 'one', ports: ['2'] },
      ],
    };
    expect(reasonOf(run, twice)).toBe('zone.nameTaken');
    expect(reasonOf(run, zones(['1', '9']))).toBe('zone.portUnknown');
    expect(reasonOf(run, zones(['psu1']))).toBe('zone.portUnknown');
    expect(reasonOf(run, { type: 'setZones', device: 'LAN-SW1', zones: [] })).toBe('device.noZones');
    run.do({ type: 'disconnectCable', port: 'SAN/psu1' });
    expect(reasonOf(run, zones())).toBe('device.notOn');
  });
});

describe('LUN masking (T-17)', () => {
  const mask = (disk: number, nodes: string[] | null): Command => ({ type: 'setLunMask', disk, nodes });

  it('presents a disk only to the listed nodes until the mask is removed', () => {
    const run = fabric();
    run.do(mask(1, ['NODE2']));
    expect(diskVisibility(run)).toEqual(['masked seen', 'seen seen']);
    run.do(mask(1, []));
    expect(diskVisibility(run)).toEqual(['masked seen', 'masked seen']);
    run.do(mask(1, null));
    expect(diskVisibility(run)).toEqual(['seen seen', 'seen seen']);
    expect(run.world.entities.disk['disk:1']).not.toHaveProperty('presentedTo');
  });

  it('rejects unknown disks, unknown servers and SCSI arrays', () => {
    const run = fabric();
    expect(reasonOf(run, mask(9, null))).toBe('disk.unknown');
    expect(reasonOf(run, mask(1, ['NODE9']))).toBe('node.unknown');
    run.do({ type: 'placeDevice', model: 'storage-array-scsi', name: 'BUS', rack: 'A', unit: 21 });
    expect(reasonOf(run, mask(4, null))).toBe('disk.noMasking');
    run.do({ type: 'pressPowerButton', device: 'STORE' });
    expect(reasonOf(run, mask(3, null))).toBe('device.notOn');
  });
});

describe('an arbitrated loop (T-16)', () => {
  it('consists of the servers that are connected directly to an array', () => {
    const run = fabric();
    expect(serversOnLoop(run.world, 'dev:ARRAY1')).toEqual([]);
    run.do(fc('NODE1/hba2', 'ARRAY1/a1'));
    run.do(fc('NODE2/hba2', 'ARRAY1/b1'));
    expect(serversOnLoop(run.world, 'dev:ARRAY1')).toEqual(['dev:NODE1', 'dev:NODE2']);
  });
});
