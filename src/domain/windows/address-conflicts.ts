import type { NicId, PortId } from '../core/ids.ts';
import { resourceState } from '../core/resource-state.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { isDeviceOn } from '../hardware/devices.ts';
import { isWindowsRunning } from './computers.ts';
import { getControllerName, listDomainControllers } from './directory/controllers.ts';
import { allPortals } from './iscsi.ts';
import { nicAddresses } from './nic-teams.ts';

/**
 * Returns the name of the running computer, storage array, domain controller, gateway or online resource that
 * uses an IP address, or null if there is none. Ignores the connection or port `except` (V-16, V-54).
 */
export function findAddressOwner(world: World, address: string, except: NicId | PortId): string | null {
  if (address === '') return null;
  const nic = rows(world, 'nic').find(
    (row) =>
      row.id !== except &&
      row.disabled !== true &&
      nicAddresses(row).includes(address) &&
      isWindowsRunning(world, row.node),
  );
  if (nic !== undefined) return world.entities.node[nic.node]?.name ?? '';
  const portal = allPortals(world).find(
    ({ port, array, ...own }) => port !== except && own.address === address && isDeviceOn(world, array),
  );
  if (portal !== undefined) return world.entities.device[portal.array]?.name ?? '';
  const controller = listDomainControllers(world).find((one) => one.address === address);
  if (controller !== undefined) return getControllerName(world, controller);
  if (address === world.directory.gateway) return 'gateway';
  const resource = rows(world, 'resource').find(
    (row) => row.parameters.address === address && resourceState(world, row.id) === 'Online',
  );
  return resource?.name ?? null;
}

/** Whether a computer, the gateway, an external host or another online resource uses the address (V-16). */
export function isAddressInUse(world: World, address: string, exceptResource?: string): boolean {
  return (
    rows(world, 'nic').some((nic) => nicAddresses(nic).includes(address)) ||
    listDomainControllers(world).some((one) => one.address === address) ||
    world.directory.gateway === address ||
    world.surroundings.foreignAddresses.includes(address) ||
    world.surroundings.oldServers?.some((server) => server.address === address) === true ||
    rows(world, 'resource').some(
      (other) =>
        other.id !== exceptResource &&
        other.parameters.address === address &&
        resourceState(world, other.id) === 'Online',
    )
  );
}
