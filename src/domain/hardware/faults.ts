import { minutes } from '#kernel';
import type { FaultSpec } from '../core/fault-spec.ts';
import { computerTargetKinds } from '../core/fault-spec.ts';
import type { PortId } from '../core/ids.ts';
import {
  findCableAtPort,
  findDeviceByName,
  findNodeByName,
  listDevicePorts,
  rows,
  withoutFields,
} from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { unplugCable } from './cabling.ts';
import { hasInputPower, hasPowerButton } from './devices.ts';
import { listSiteDevices } from './sites.ts';
import type { Device } from './world.ts';

/** Resolves a node name or device name to its device. */
export function findTargetDevice(world: World, hit: string): Device | undefined {
  const node = findNodeByName(world, hit);
  return node === undefined ? findDeviceByName(world, hit) : world.entities.device[node.device];
}

/**
 * All power cords of a device are unplugged (F-7). The device stops immediately and stays off until it is
 * reconnected and powered on.
 */
const powerFault: FaultSpec = {
  hits: [...computerTargetKinds, 'device'],
  targets: 'computers',
  handbookPage: 'failover',
  inject(tx: Tx, hit: string) {
    const device = findTargetDevice(tx.world, hit);
    if (device === undefined) return;
    for (const port of listDevicePorts(tx.world, device).filter((row) => row.portKind === 'inlet')) {
      const cable = findCableAtPort(tx.world, port.id);
      if (cable !== undefined) unplugCable(tx, cable, port.id, 'debug');
    }
  },
  healed(world, hit) {
    const device = findTargetDevice(world, hit);
    return device !== undefined && hasInputPower(world, device.id);
  },
  isPresent(world, hit) {
    const device = findTargetDevice(world, hit);
    const ports = device === undefined ? [] : listDevicePorts(world, device);
    return ports.every(
      ({ id, portKind }) => portKind !== 'inlet' || findCableAtPort(world, id) === undefined,
    );
  },
};

/** A cable is unplugged (F-1, F-3). */
const cableFault: FaultSpec = {
  hits: ['port'],
  targets: 'cableEnds',
  handbookPage: 'hardware',
  inject(tx, hit) {
    const cable = findCableAtPort(tx.world, hit);
    if (cable !== undefined) unplugCable(tx, cable, hit as PortId, 'debug');
  },
  healed: (world, hit) => findCableAtPort(world, hit) !== undefined,
};

/** A port fails. The cable stays connected, but the link goes down (F-3, F-4). */
const nicFault: FaultSpec = {
  visitMs: minutes(20),
  hits: ['port'],
  targets: 'connectedPorts',
  handbookPage: 'networks',
  inject: (tx, hit) => tx.patch('port', hit as PortId, { broken: true }),
  heal: (tx, hit) =>
    tx.put('port', hit as PortId, {
      ...withoutFields(tx.get('port', hit as PortId), 'service'),
      broken: false,
    }),
  isInPart(world, hit) {
    const device = world.entities.device[world.entities.port[hit as PortId]?.device ?? 'dev:'];
    return device !== undefined && hasPowerButton(device);
  },
  healed: (world, hit) => world.entities.port[hit as PortId]?.broken === false,
};

/** An entire device fails, such as a switch or storage array (F-5, F-18). */
const switchFault: FaultSpec = {
  visitMs: minutes(20),
  hits: ['device'],
  targets: 'infrastructure',
  handbookPage: 'hardware',
  inject(tx, hit) {
    const device = findDeviceByName(tx.world, hit);
    if (device !== undefined) tx.patch('device', device.id, { broken: true });
  },
  heal(tx, hit) {
    const device = findDeviceByName(tx.world, hit);
    if (device !== undefined) tx.patch('device', device.id, { broken: false });
  },
  healed: (world, hit) => findDeviceByName(world, hit)?.broken === false,
};

/** A whole site is lost. Every device there stops immediately, even one on a UPS [SIM]. */
const siteFault: FaultSpec = {
  hits: ['site'],
  targets: 'sites',
  handbookPage: 'hardware',
  appliesTo: (world, site) => listSiteDevices(world, site).length > 0,
  inject(tx, site) {
    if (siteFault.healed(tx.world, site)) tx.emit('site.lost', site, { site }, 'error');
    for (const { id } of listSiteDevices(tx.world, site)) tx.patch('device', id, { siteDown: true });
  },
  heal(tx, site) {
    if (!siteFault.healed(tx.world, site)) tx.emit('site.restored', site, { site });
    for (const { siteDown: _, ...device } of listSiteDevices(tx.world, site))
      tx.put('device', device.id, device);
  },
  healed: (world, site) => listSiteDevices(world, site).every(({ siteDown }) => siteDown !== true),
};

/** Lists the feeds and self-supplied power strips. Where there are sites, the `site` fault covers them instead. */
const listBuildingFeeds = (world: World): readonly Device[] =>
  rows(world, 'device').filter(
    ({ deviceKind, uplink }) =>
      world.sites === undefined && uplink && (deviceKind === 'powerFeed' || deviceKind === 'powerStrip'),
  );

/** Whether the whole building has lost utility power. */
export function isBuildingWithoutPower(world: World): boolean {
  const feeds = listBuildingFeeds(world);
  return feeds.length > 0 && feeds.every(({ siteDown }) => siteDown === true);
}

/** Whether a UPS without an inlet is bridging a utility failure. Its battery never runs out [SIM]. */
export const isBridgingUtilityFailure = (world: World, { deviceKind, battery, broken }: Device): boolean =>
  deviceKind === 'ups' && battery === undefined && !broken && isBuildingWithoutPower(world);

const listBridgingUpss = (world: World): readonly Device[] =>
  rows(world, 'device').filter((device) => isBridgingUtilityFailure(world, device));

/** Lists the feed that has this name, or all feeds if the fault has no particular target. */
function listTargetFeeds(world: World, hit: string): readonly Device[] {
  const device = findDeviceByName(world, hit);
  return device?.deviceKind === 'powerFeed' ? [device] : listBuildingFeeds(world);
}

/** The utility supply fails. One building feed or all of them are dead, and no technician can change that (HW-37). */
const utilityFault: FaultSpec = {
  hits: ['cluster', 'device'],
  targets: 'cluster',
  handbookPage: 'hardware-repair',
  appliesTo: (world, hit) => listTargetFeeds(world, hit).length > 0,
  inject(tx, hit) {
    const wasOut = isBuildingWithoutPower(tx.world);
    for (const { id } of listTargetFeeds(tx.world, hit)) tx.patch('device', id, { siteDown: true });
    for (const { id, name } of wasOut ? [] : listBridgingUpss(tx.world))
      tx.emit('ups.utilityLost', id, { device: name }, 'warning');
  },
  heal(tx, hit) {
    for (const { id, name } of listBridgingUpss(tx.world)) tx.emit('ups.powerRestored', id, { device: name });
    for (const feed of listTargetFeeds(tx.world, hit))
      tx.put('device', feed.id, withoutFields(feed, 'siteDown'));
  },
  healed: (world, hit) => listTargetFeeds(world, hit).every(({ siteDown }) => siteDown !== true),
};

/** Power, cable, port, device and site faults. */
export const hardwareFaults = {
  power: powerFault,
  cable: cableFault,
  nic: nicFault,
  switch: switchFault,
  site: siteFault,
  utility: utilityFault,
};
