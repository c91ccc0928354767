import type { CableKind, DeviceSetup, Shelf, WorldSetup } from '#domain';
import { exchangePrerequisiteComponents } from '#domain/selectors';
import {
  cardModels,
  createDeviceSetup,
  type DeviceModel,
  type DeviceModelName,
  deviceModels,
  getRatingField,
} from '#levels';
import { LARGE_DRIVE_GB, listDiskSizesMb } from '#session';
import { listDevices, listOtherControllers, type SandboxTemplate } from './catalog.ts';

type Cable = WorldSetup['cables'][number];

const modelsByPrefix = {
  NODE: 'server-2u',
  WEB: 'server-2u',
  DC: 'server-1u',
  'LAN-SW': 'lan-switch-16',
  HUB: 'hub-8',
  'FC-SW': 'fc-switch-8',
  ARRAY: 'storage-array',
  'PDU-': 'power-strip-8',
  'UPS-': 'ups-2u',
} as const satisfies Readonly<Record<string, DeviceModelName>>;

const modelOf = (name: string): DeviceModelName =>
  modelsByPrefix[name.replace(/\d+$|(?<=-)[A-Z]$/, '') as keyof typeof modelsByPrefix];
const rackName = (index: number): string => String.fromCharCode('A'.charCodeAt(0) + index);
const cable = (cableKind: CableKind, from: string, to: string): Cable => ({ cableKind, from, to });

/** The number of nodes that share a pair of Fibre Channel switches. */
const NODES_PER_SWITCH_PAIR = 4;
/** Without backups, the logs of 300 users fill this disk in less than a week. */
export const LOG_DISK_MB = 3_072;

/** Returns the template's devices, installed in their racks and switched on. */
export function createDevices({ racks }: SandboxTemplate): readonly DeviceSetup[] {
  return racks.flatMap((names, index) => {
    const rack = rackName(index);
    let nextUnit = 1;
    return [`UPS-${rack}`, `PDU-${rack}`, ...names.toReversed()].map((name) => {
      const model = modelOf(name);
      const { deviceKind, heightUnits, uplink } = deviceModels[model];
      const unit = nextUnit;
      nextUnit += heightUnits;
      const device = createDeviceSetup({
        name,
        model,
        rack,
        unit,
        on: true,
        uplink: uplink || deviceKind === 'lanSwitch',
      });
      return deviceKind === 'storageArray' ? { ...device, hotSparesGb: [LARGE_DRIVE_GB] } : device;
    });
  });
}

/** Returns the cables for two power feeds, two networks and two storage paths. */
export function createCables(template: SandboxTemplate): readonly Cable[] {
  return [...template.racks.flatMap(powerCables), ...networkCables(template), ...storageCables(template)];
}

/** Connects redundant power supplies to both feeds. Other devices alternate between the feeds. */
function powerCables(names: readonly string[], index: number): readonly Cable[] {
  const usedOutlets = { PDU: 0, UPS: 0 };
  const plug = (feed: 'PDU' | 'UPS', inlet: string) => {
    usedOutlets[feed] += 1;
    return cable('power', `${feed}-${rackName(index)}/out${usedOutlets[feed]}`, inlet);
  };
  const isRedundant = (name: string) =>
    deviceModels[modelOf(name)].ports.some((port) => port.name === 'psu2');
  return [
    ...names
      .filter(isRedundant)
      .flatMap((name) => [plug('PDU', `${name}/psu1`), plug('UPS', `${name}/psu2`)]),
    ...names
      .filter((name) => !isRedundant(name))
      .map((name, position) => {
        const hasUpsOutlet = usedOutlets.UPS < deviceModels['ups-2u'].ports.length;
        return plug(position % 2 === 0 && hasUpsOutlet ? 'UPS' : 'PDU', `${name}/psu1`);
      }),
  ];
}

function networkCables(template: SandboxTemplate): readonly Cable[] {
  const nodes = listDevices(template, 'NODE');
  const siteOf = (name: string) =>
    template.isMultiSite ? template.racks.findIndex((rack) => rack.includes(name)) + 1 : 1;
  const publicCables = [
    'DC1',
    ...listOtherControllers(template),
    ...nodes,
    ...listDevices(template, 'WEB'),
  ].map((name, index) => cable('lan', `${name}/nic1`, `LAN-SW${siteOf(name)}/${index + 1}`));
  const privateCables =
    nodes.length === 2
      ? [cable('crossover', 'NODE1/nic2', 'NODE2/nic2')]
      : nodes.map((node, index) => cable('lan', `${node}/nic2`, `HUB${siteOf(node)}/${index + 1}`));
  const siteLinks = [cable('lan', 'LAN-SW1/16', 'LAN-SW2/16'), cable('lan', 'HUB1/8', 'HUB2/8')];
  return [...publicCables, ...privateCables, ...(template.isMultiSite ? siteLinks : [])];
}

function storageCables(template: SandboxTemplate): readonly Cable[] {
  const switches = listDevices(template, 'FC-SW');
  const arrayPort = (index: number) => `ARRAY1/${index % 2 === 0 ? 'a' : 'b'}${Math.floor(index / 2)}`;
  const nodeCables = listDevices(template, 'NODE').flatMap((node, index) =>
    [0, 1].map((path) => {
      const fabricSwitch = switches[2 * Math.floor(index / NODES_PER_SWITCH_PAIR) + path];
      const switchPort = `${fabricSwitch}/${(index % NODES_PER_SWITCH_PAIR) + 1}`;
      return cable('fc', `${node}/hba${path + 1}`, fabricSwitch ? switchPort : arrayPort(2 * index + path));
    }),
  );
  return [...nodeCables, ...switches.map((name, index) => cable('fc', arrayPort(index), `${name}/8`))];
}

/** An unlimited supply of every part. Servers have Windows and the Exchange prerequisites installed. */
export const fullShelf: Shelf = {
  units: 24,
  devices: Object.entries<DeviceModel>(deviceModels).map(([model, part]) => ({
    listing: 'cluster',
    slots: 0,
    ...part,
    ...getRatingField(model, true),
    model,
    edition: 'enterprise',
    windowsComponents: exchangePrerequisiteComponents,
    left: null,
    disksMb: part.deviceKind === 'storageArray' ? listDiskSizesMb(7) : [],
  })),
  cards: Object.entries(cardModels).map(([card, part]) => ({ card, ...part, left: null })),
};
