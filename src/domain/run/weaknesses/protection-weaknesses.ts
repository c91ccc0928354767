// Protections that have no rule of their own: whatever was protected at the start must be at closing too.
import { findDeviceByName, rows, sameName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { findEvsResource, listMonitoredServices } from '../../exchange/exchange-servers.ts';
import type { ExchangeVirtualServer } from '../../exchange/world.ts';
import { hasPower, isDeviceOn } from '../../hardware/devices.ts';
import type { Device } from '../../hardware/world.ts';
import { findComputerByDevice } from '../../windows/computers.ts';
import { listPowerSourcesOf } from '../objectives/hardware-conditions.ts';
import { defineLoss } from './safeguards.ts';
import type { WeaknessSpec } from './weakness.ts';
import type { Safeguard } from './weakness-id.ts';
import { powerFeedLostWeakness, singlePowerFeedWeakness } from './wiring-weaknesses.ts';

/** Whether the level's plan says which sources supply the device. */
const isPowerPlanned = ({ goal }: World, { name }: Device): boolean =>
  (goal.handover.plan ?? []).some(
    (setting) => setting.kind === 'powerCords' && setting.devices.some((one) => sameName(one, name)),
  );

function isRetiredServer(world: World, { id }: Device): boolean {
  const computer = findComputerByDevice(world, id);
  return computer?.clusterMember === false && !world.frontEnds?.includes(computer.name);
}

/** Moving a cord away from a UPS that has failed is a repair. */
const hasUpsFailed = (world: World): boolean =>
  rows(world, 'device').some(
    ({ id, deviceKind, name }) =>
      deviceKind === 'ups' &&
      (!isDeviceOn(world, id) || rows(world, 'fault').some(({ hit }) => hit?.split('/')[0] === name)),
  );

/** A device no longer has a cord that leads to a UPS, so a power failure would stop it (L-65). */
export const upsLostWeakness: WeaknessSpec = {
  ...defineLoss('upsLost', (world) =>
    rows(world, 'device')
      .filter(
        (device) =>
          device.deviceKind !== 'powerStrip' &&
          listPowerSourcesOf(world, device).some(({ deviceKind }) => deviceKind === 'ups'),
      )
      .map(({ id, name }) => ({ id, kind: id, name })),
  ),
  // Other kinds report a device that has no power, has only one feed left or deviates from the plan.
  isAcceptable(world, subject) {
    const device = findDeviceByName(world, subject);
    return (
      device === undefined ||
      !hasPower(world, device.id) ||
      hasUpsFailed(world) ||
      isPowerPlanned(world, device) ||
      isRetiredServer(world, device) ||
      [singlePowerFeedWeakness, powerFeedLostWeakness].some((one) => one.standing(world).includes(subject))
    );
  },
};

const listMtaMonitors = (servers: readonly ExchangeVirtualServer[]): readonly Safeguard[] =>
  servers
    .filter((evs) => listMonitoredServices(evs).includes('mta'))
    .map(({ id, name }) => ({ id, kind: id, name, evs: id }));

/** The MTA is no longer monitored on the EVS that has it. On any other, the monitor is a false alarm (E-72). */
export const monitorRemovedWeakness = defineLoss(
  'monitorRemoved',
  (world) => listMtaMonitors(rows(world, 'evs')),
  (world) =>
    listMtaMonitors(
      rows(world, 'evs').filter((evs) =>
        findEvsResource(world, evs, 'Microsoft Exchange Message Transfer Agent'),
      ),
    ),
);
