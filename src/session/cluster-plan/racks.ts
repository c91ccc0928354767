// Installs devices in racks, and connects them to power.
import type { CableKind, DeviceSetup, WorldSetup } from '#domain';
import { createDeviceSetup, type DeviceModelName, deviceModels } from '#levels';
import { LARGE_DRIVE_GB } from './raid-layout.ts';

export type Cable = WorldSetup['cables'][number];

export interface RackItem {
  readonly name: string;
  readonly model: DeviceModelName;
  /** Whether a switch connects to the users. */
  readonly uplink?: true;
}

/** The devices of a rack, from top to bottom. */
export type Rack = readonly RackItem[];

type Cord = readonly [source: 'PDU' | 'UPS', inlet: string];

export const cable = (cableKind: CableKind, from: string, to: string): Cable => ({ cableKind, from, to });

export const getRackName = (index: number): string => String.fromCharCode('A'.charCodeAt(0) + index);

const countOutlets = (model: DeviceModelName): number =>
  deviceModels[model].ports.filter(({ portKind }) => portKind === 'outlet').length;

const hasTwoSupplies = ({ model }: RackItem): boolean =>
  deviceModels[model].ports.some(({ name }) => name === 'psu2');

/**
 * Connects redundant power supplies to both feeds, and lets the other devices alternate. Returns null if the outlets
 * run out, or if the two devices of a pair would share a feed.
 */
function assignTwoFeeds(rack: Rack): readonly Cord[] | null {
  const cords = rack.filter(hasTwoSupplies).flatMap(({ name }): Cord[] => [
    ['PDU', `${name}/psu1`],
    ['UPS', `${name}/psu2`],
  ]);
  const count = (source: Cord[0]) => cords.filter(([one]) => one === source).length;
  const singles = rack.filter((one) => !hasTwoSupplies(one));
  for (const [index, { name, model }] of singles.entries()) {
    const source = index % 2 === 0 && count('UPS') < countOutlets('ups-2u') ? 'UPS' : 'PDU';
    if (singles[index - 1]?.model === model && cords.at(-1)?.[0] === source) return null;
    cords.push([source, `${name}/psu1`]);
  }
  return count('UPS') <= countOutlets('ups-2u') && count('PDU') <= countOutlets('power-strip-8')
    ? cords
    : null;
}

/** Gives each group of devices a rack. Those for which it has no power go into the next one. */
export function fillRacks([group = [], ...others]: readonly Rack[]): readonly Rack[] {
  if (group.length === 0) return others.length === 0 ? [] : fillRacks(others);
  const count = 1 + group.findLastIndex((_, last) => assignTwoFeeds(group.slice(0, last + 1)) !== null);
  const [next = [], ...rest] = others;
  return [group.slice(0, count), ...fillRacks([[...group.slice(count), ...next], ...rest])];
}

function install(items: Rack, rack: string): readonly DeviceSetup[] {
  let nextUnit = 1;
  return items.toReversed().map((item) => {
    const device = createDeviceSetup({ ...item, rack, unit: nextUnit, on: true });
    nextUnit += device.heightUnits;
    return device.deviceKind === 'storageArray' ? { ...device, hotSparesGb: [LARGE_DRIVE_GB] } : device;
  });
}

/** With two feeds, each rack has a power strip and a UPS. With one, its PDU is connected to the feed of its site. */
function powerRack(
  items: Rack,
  rack: string,
  feed: { readonly name: string; readonly outlet: number } | null,
) {
  const cords =
    feed === null ? (assignTwoFeeds(items) ?? []) : items.map(({ name }): Cord => ['PDU', `${name}/psu1`]);
  const cables = cords.map(([source, inlet], index) => {
    const outlet = cords.slice(0, index + 1).filter(([one]) => one === source).length;
    return cable('power', `${source}-${rack}/out${outlet}`, inlet);
  });
  const pdu = `PDU-${rack}`;
  if (feed === null) {
    const sources: Rack = [
      { name: pdu, model: 'power-strip-8' },
      { name: `UPS-${rack}`, model: 'ups-2u' },
    ];
    return { sources, cables };
  }
  const sources: Rack = [
    { name: pdu, model: 'pdu-12' },
    ...(feed.outlet === 1 ? [{ name: feed.name, model: 'building-feed' } as const] : []),
  ];
  return { sources, cables: [cable('power', `${feed.name}/out${feed.outlet}`, `${pdu}/psu1`), ...cables] };
}

/** Returns the devices of each site's racks, switched on, and their power cords. */
export function installRacks(sites: readonly (readonly Rack[])[], powerFeeds: number) {
  const racks = sites
    .flatMap((site, number) =>
      site.map((items, index) => ({ items, feed: { name: `FEED${number + 1}`, outlet: index + 1 } })),
    )
    .map(({ items, feed }, index) => {
      const { sources, cables } = powerRack(items, getRackName(index), powerFeeds === 1 ? feed : null);
      return { devices: install([...items, ...sources], getRackName(index)), cables };
    });
  return { devices: racks.flatMap(({ devices }) => devices), cables: racks.flatMap(({ cables }) => cables) };
}
