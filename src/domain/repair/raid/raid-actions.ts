import { assertDefined } from '../../core/checks.ts';
import type { DeviceId, DiskId } from '../../core/ids.ts';
import type { MachineSpec } from '../../core/machine-spec.ts';
import { withoutFields } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { isDeviceOn } from '../../hardware/devices.ts';
import { failRedundantCopy, repairFailedCopy } from '../../hardware/mirrors.ts';
import type { Bay } from '../../hardware/world.ts';
import { installTimesMs } from '../kinds/part-behavior.ts';
import { type DriveFacts, driveMachine } from './drive-machine.ts';
import { isDriveRejected, listBays, setDrive } from './drives.ts';
import { type RaidSetFacts, raidSetMachine } from './raid-set-machine.ts';
import { deriveRaidState, getRebuildMs, isSameMember, type RaidDisk } from './raid-sets.ts';

function getBay(world: World, chartId: string): Bay {
  const [array, number] = chartId.slice('drive:'.length).split('|');
  return assertDefined(listBays(world, array as DeviceId)[Number(number) - 1]);
}

const getDisk = (world: World, chartId: string): RaidDisk =>
  assertDefined(world.entities.disk[chartId.slice('raidSet:'.length) as DiskId]) as RaidDisk;

function getDriveRole(bay: Bay): DriveFacts['role'] {
  const { drive } = bay;
  if (drive === null) return 'absent';
  if (isDriveRejected(bay)) return 'failed';
  if (drive.holds === undefined) return drive.receives === undefined ? 'unused' : 'receiving';
  return drive.condition === 'predictive' ? 'failingMember' : 'member';
}

/** The drive takes over the member's data. If a hot spare held it, the spare is released (HW-18). */
function finishRebuild(tx: Tx, chartId: string): void {
  const bay = getBay(tx.world, chartId);
  const { receives, ...drive } = assertDefined(bay.drive ?? undefined);
  for (const other of listBays(tx.world, bay.array))
    if (other.drive !== null && isSameMember(other.drive.holds, receives))
      setDrive(tx, other, withoutFields(other.drive, 'holds'));
  setDrive(tx, bay, { ...drive, holds: assertDefined(receives) });
}

export const driveMachineSpec: MachineSpec = {
  machine: driveMachine,
  facts: (world, chartId): DriveFacts => ({ role: getDriveRole(getBay(world, chartId)) }),
  effects: { finishRebuild },
  delays: {
    // An array that is off spins up all of its drives before it checks its sets.
    spinUpMs: ({ world }, chartId) =>
      isDeviceOn(world, getBay(world, chartId).array) ? installTimesMs.drive : 0,
    rebuildMs({ world }, chartId) {
      const disk = world.entities.disk[getBay(world, chartId).drive?.receives?.disk ?? 'disk:'];
      return getRebuildMs(assertDefined(disk?.raid));
    },
  },
};

const reports = {
  'serving.healthy': ['raid.healthy', 'info'],
  'serving.degraded': ['raid.degraded', 'warning'],
  'serving.rebuilding': ['raid.rebuilding', 'info'],
  failed: ['raid.failed', 'error'],
} as const;

export const raidSetMachineSpec: MachineSpec = {
  machine: raidSetMachine,
  facts: (world, chartId): RaidSetFacts => ({ drives: deriveRaidState(world, getDisk(world, chartId)) }),
  effects: {
    stopDisk(tx, chartId) {
      const disk = getDisk(tx.world, chartId);
      if (!disk.broken && disk.mirror?.failed !== true && !failRedundantCopy(tx, disk))
        tx.patch('disk', disk.id, { broken: true });
    },
    startDisk(tx, chartId) {
      const disk = getDisk(tx.world, chartId);
      repairFailedCopy(tx, disk);
      tx.patch('disk', disk.id, { broken: false });
    },
  },
  onChange(tx, chartId, from, to) {
    const { id, array, number, destroyed } = getDisk(tx.world, chartId);
    // The fault that destroys a set has its own event.
    if (from === '' || destroyed) return;
    const [type, severity] = reports[to as keyof typeof reports];
    tx.emit(type, id, { array: tx.get('device', array).name, disk: number }, severity);
  },
};
