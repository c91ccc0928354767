import { type DeviceId, deviceId, type PortId, portId } from '../core/ids.ts';
import type { Tx } from '../core/tx.ts';
import type { Device, PartPort } from './world.ts';

type SharedWithDevice =
  | ('name' | 'deviceKind' | 'model' | 'rack' | 'unit' | 'heightUnits')
  | ('switchedOn' | 'uplink' | 'listing' | 'slots' | 'canMirror' | 'zonesByWwn' | 'ratingWatts');

/** A device as defined in a level. */
export interface DeviceSetup extends Pick<Device, SharedWithDevice> {
  readonly ports: readonly PartPort[];
  /** The runtime of a UPS on a full battery at half load. */
  readonly batteryMs?: number;
  /** The sizes of a storage array's hot spares. */
  readonly hotSparesGb?: readonly number[];
}

/** Adds a device and its ports to a rack. */
export function addDevice(tx: Tx, setup: DeviceSetup): DeviceId {
  const id = deviceId(setup.name);
  const ports: PortId[] = setup.ports.map((port) => portId(setup.name, port.name));
  const { name, deviceKind, model, rack, unit, heightUnits, switchedOn, uplink, listing, slots } = setup;
  const { batteryMs, canMirror, zonesByWwn, ratingWatts } = setup;
  tx.put('device', id, {
    id,
    name,
    deviceKind,
    model,
    rack,
    unit,
    heightUnits,
    ports,
    switchedOn,
    uplink,
    broken: false,
    ...(listing === undefined ? {} : { listing }),
    ...(slots === undefined ? {} : { slots }),
    ...(canMirror === undefined ? {} : { canMirror }),
    ...(zonesByWwn && { zonesByWwn }),
    ...(ratingWatts === undefined ? {} : { ratingWatts }),
    ...(batteryMs === undefined
      ? {}
      : { battery: { state: 'off', capacityMs: batteryMs, chargeMs: batteryMs, since: tx.world.now } }),
  });
  for (const port of setup.ports) addPort(tx, id, port);
  return id;
}

/** Creates the row for one port of a device. */
export function addPort(tx: Tx, device: DeviceId, { name, ...part }: PartPort): PortId {
  const id = portId(tx.get('device', device).name, name);
  tx.put('port', id, { id, device, broken: false, ...part });
  return id;
}

/** Adds a disk to a storage array, either uninitialized or already set up as dynamic or GPT (L-31). */
export function addDisk(
  tx: Tx,
  disk: {
    readonly array: DeviceId;
    readonly number: number;
    readonly sizeMb: number;
    readonly dynamic: boolean;
    readonly gpt?: boolean;
  },
): void {
  const { array, number, sizeMb, dynamic, gpt = false } = disk;
  const id = `disk:${number}` as const;
  tx.put('disk', id, {
    id,
    array,
    number,
    sizeMb,
    initialised: dynamic || gpt,
    ...(dynamic ? { dynamic } : {}),
    ...(gpt ? { gpt } : {}),
    volume: null,
    broken: false,
  });
}
