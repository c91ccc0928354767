import type { DeviceSetup, Shelf } from '#domain';
import { partKinds } from '#domain/selectors';
import { cardModels, type DeviceModel, deviceModels } from '#levels';

/** The first rack to be filled. Parts from the shelf are also installed here. */
export const FIRST_RACK_NAME = 'A';
/** The height of a standard rack. */
const RACK_UNITS = 42;

/** Placeholder values for a device that has not been assigned a rack position. */
export const placeholderPlacement = { model: 'lab', rack: FIRST_RACK_NAME, unit: 1, heightUnits: 1 } as const;

/** The order of device kinds in a rack, from bottom to top. Heavy devices go at the bottom. */
const order: readonly DeviceSetup['deviceKind'][] = [
  ...(['storageArray', 'domainController', 'server', 'fcHub', 'fcSwitch', 'hub', 'lanSwitch'] as const),
];

/** Assigns rack positions, grouping devices by kind. The power strips (`feeds`) go in an adjacent rack. */
export function assignRackPositions(
  machines: readonly DeviceSetup[],
  feeds: readonly DeviceSetup[],
): readonly DeviceSetup[] {
  const rank = ({ deviceKind }: DeviceSetup) => order.indexOf(deviceKind);
  // The first device of each kind goes on top.
  const upwards = machines.toReversed().toSorted((a, b) => rank(a) - rank(b));
  const placed = stackDevices(upwards, 0);
  return [...placed, ...stackDevices(feeds.toReversed(), 1 + Math.max(...placed.map(numberOfRack)))];
}

const rackOf = (number: number): string => String.fromCharCode(FIRST_RACK_NAME.charCodeAt(0) + number);
const numberOfRack = ({ rack }: DeviceSetup): number => rack.charCodeAt(0) - FIRST_RACK_NAME.charCodeAt(0);

function stackDevices(devices: readonly DeviceSetup[], firstNumber: number): readonly DeviceSetup[] {
  let [number, unit] = [firstNumber, 1];
  return devices.map((device) => {
    const appearance = selectModel(device);
    if (unit + appearance.heightUnits > RACK_UNITS + 1) [number, unit] = [number + 1, 1];
    const placed = { ...device, ...appearance, rack: rackOf(number), unit };
    unit += appearance.heightUnits;
    return placed;
  });
}

const plainUnits: Partial<Record<DeviceSetup['deviceKind'], number>> = { server: 2, storageArray: 3 };

/** Selects a model that has all of the device's ports, or falls back to a generic enclosure. */
function selectModel({ deviceKind, model, ports }: DeviceSetup): Pick<DeviceSetup, 'model' | 'heightUnits'> {
  const match = Object.entries<DeviceModel>(deviceModels).find(
    ([, known]) =>
      known.deviceKind === deviceKind &&
      ports.every((port) =>
        known.ports.some(({ name, portKind }) => name === port.name && portKind === port.portKind),
      ),
  );
  if (model !== placeholderPlacement.model || match === undefined)
    return { model, heightUnits: plainUnits[deviceKind] ?? 1 };
  return { model: match[0], heightUnits: match[1].heightUnits };
}

/** An unlimited supply of every part, for a full-height rack. */
export const labShelf: Shelf = {
  units: RACK_UNITS,
  devices: Object.entries(deviceModels).map(([model, part]) => ({
    listing: 'cluster' as const,
    slots: 0,
    ...part,
    model,
    edition: 'enterprise' as const,
    windowsComponents: [],
    left: null,
    disksMb: part.deviceKind === 'storageArray' ? [1_024] : [],
  })),
  cards: Object.entries(cardModels).map(([card, part]) => ({ card, ...part, left: null })),
};

export const labSpares = { stock: partKinds.map((kind) => ({ kind, left: null })) };
