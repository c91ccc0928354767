import type { DeviceId, PortId } from '../core/ids.ts';
import { findDeviceByName, listDevicePorts, rows, sameName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { isPowerSource, isSwitchOrHub } from '../hardware/wiring-graph.ts';
import type { Device, PartPort, PortKind } from '../hardware/world.ts';
import type { PartKind } from './world.ts';

/** A place in a device that holds one replaceable part. */
export interface Slot {
  /** The name within the device, such as `bay3`, `psu1` or `nic1/cable`. */
  readonly slot: string;
  readonly kind: PartKind;
  /** The names of the ports that the part provides or, for a cable, the port that it is connected to. */
  readonly portNames: readonly string[];
}

/** A slot in the rack. The part is identified by its place, whether or not one is installed. */
export interface Part extends Omit<Slot, 'portNames'> {
  /** The device name and the slot, as in `ARRAY1/bay3`. */
  readonly name: string;
  readonly device: DeviceId;
  readonly ports: readonly PortId[];
}

type PortSummary = Pick<PartPort, 'name' | 'portKind'>;

const cardKinds: Partial<Record<PortKind, PartKind>> = { rj45: 'networkCard', fc: 'hba', scsi: 'scsiCard' };

export const isCard = (kind: PartKind): boolean => Object.values(cardKinds).includes(kind);

function listArraySlots(ports: readonly PortSummary[], bays: number): readonly Slot[] {
  const drives = Array.from(
    { length: bays },
    (_, index): Slot => ({ slot: `bay${index + 1}`, kind: 'drive', portNames: [] }),
  );
  const controllers = ['a', 'b'].flatMap((letter): Slot[] => {
    const portNames = ports.map(({ name }) => name).filter((name) => name.startsWith(letter));
    return portNames.length === 0
      ? []
      : [{ slot: `controller${letter.toUpperCase()}`, kind: 'controller', portNames }];
  });
  return [...drives, ...controllers, { slot: 'battery', kind: 'battery', portNames: [] }];
}

/** Lists the slots of a device that has these ports and this number of drive bays. Every port has a cable slot. */
export function listSlots(
  { deviceKind }: Pick<Device, 'deviceKind'>,
  ports: readonly PortSummary[],
  bays: number,
): readonly Slot[] {
  const isComputer = deviceKind === 'server' || deviceKind === 'domainController';
  const withOnePort = ports.flatMap(({ name, portKind }): Slot[] => {
    const card = isComputer ? cardKinds[portKind] : undefined;
    const kind = portKind === 'inlet' && !isPowerSource({ deviceKind }) ? 'supply' : card;
    return kind === undefined ? [] : [{ slot: name, kind, portNames: [name] }];
  });
  return [
    ...(deviceKind === 'storageArray' ? listArraySlots(ports, bays) : []),
    ...withOnePort,
    ...ports.map(({ name }): Slot => ({ slot: `${name}/cable`, kind: 'cable', portNames: [name] })),
  ];
}

const partsByDevice = new WeakMap<Device, readonly Part[]>();

function listPartsAndCables(world: World, device: Device): readonly Part[] {
  const known = partsByDevice.get(device);
  if (known !== undefined) return known;
  const ports = listDevicePorts(world, device).map(({ id, portKind }) => ({
    name: id.slice(id.indexOf('/') + 1),
    portKind,
  }));
  const parts = listSlots(device, ports, device.bays?.length ?? 0).map(({ portNames, ...slot }) => ({
    ...slot,
    name: `${device.name}/${slot.slot}`,
    device: device.id,
    ports: portNames.map((name): PortId => `${device.name}/${name}`),
  }));
  partsByDevice.set(device, parts);
  return parts;
}

/** Lists a device's parts, without its cables. */
export const listDeviceParts = (world: World, device: Device): readonly Part[] =>
  listPartsAndCables(world, device).filter(({ kind }) => kind !== 'cable');

/** Finds a part by name, ignoring case. A cable can be named after either of its ports. */
export function findPart(world: World, name: string): Part | undefined {
  const device = findDeviceByName(world, name.split('/', 1).join());
  return device && listPartsAndCables(world, device).find((part) => sameName(part.name, name));
}

/** Lists every device's parts, followed by the connected cables. A cable is named after the device that it serves. */
export function listParts(world: World): readonly Part[] {
  const isUpstream = (id: PortId): boolean => {
    const port = world.entities.port[id];
    const device = world.entities.device[port?.device ?? 'dev:'];
    return (
      port?.portKind !== 'inlet' && device !== undefined && (isPowerSource(device) || isSwitchOrHub(device))
    );
  };
  return [
    ...rows(world, 'device').flatMap((device) => listDeviceParts(world, device)),
    ...rows(world, 'cable').flatMap(
      ({ from, to }) => findPart(world, `${isUpstream(from) ? to : from}/cable`) ?? [],
    ),
  ];
}
