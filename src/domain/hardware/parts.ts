import type { PortId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import {
  getPortHoldingScsiSettings,
  isScsiTerminationOn,
  type ScsiBusProblem,
  scsiIdOf,
} from './scsi-bus.ts';
import { getDerivedWiringState } from './wiring-graph.ts';
import type { Device } from './world.ts';

export type { ScsiBusProblem };

/** The SCSI configuration and bus status of a controller or storage array (T-15). */
export interface ScsiPortStatus {
  /** The port that stores these settings. */
  readonly port: PortId;
  readonly id: number;
  readonly terminated: boolean;
  readonly problem: ScsiBusProblem | null;
}

/** Returns a port's SCSI settings, or null for a non-SCSI port or a storage array's second port. */
export function getScsiPortStatus(world: World, port: PortId): ScsiPortStatus | null {
  const row = world.entities.port[port];
  if (row?.portKind !== 'scsi' || getPortHoldingScsiSettings(world.entities, row) !== row) return null;
  return {
    port,
    id: scsiIdOf(world.entities, row),
    terminated: isScsiTerminationOn(world.entities, row),
    problem: getDerivedWiringState(world).busProblem.get(port) ?? null,
  };
}

/** Returns every rack position where a device of this height fits, from the top of each rack down. */
export function listFreeRackPositions(
  world: World,
  { heightUnits }: Pick<Device, 'heightUnits'>,
): readonly { readonly rack: string; readonly unit: number }[] {
  const devices = rows(world, 'device');
  const racks = [...new Set(devices.map(({ rack }) => rack))].toSorted();
  const top = (world.shelf?.units ?? 0) - heightUnits + 1;
  return racks.flatMap((rack) => {
    const installed = devices.filter((device) => device.rack === rack);
    const isFree = (unit: number) =>
      installed.every((other) => other.unit + other.heightUnits <= unit || unit + heightUnits <= other.unit);
    const units = Array.from({ length: Math.max(0, top) }, (_, index) => top - index);
    return units.filter(isFree).map((unit) => ({ rack, unit }));
  });
}
