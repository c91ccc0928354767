import { resourceState } from '../cluster/states.ts';
import type { NicId, PortId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { isDeviceOn } from '../hardware/devices.ts';
import { isRunning } from './computers.ts';
import { allPortals } from './iscsi.ts';
import { addressesOf } from './teams.ts';

/**
 * Who answers to the address already, except for the one that is to have it: a computer that runs, an array, the
 * controller, the router, or a resource that is online (V-16, V-54).
 */
export function addressHolder(world: World, address: string, except: NicId | PortId): string | null {
  if (address === '') return null;
  const nic = rows(world, 'nic').find(
    (row) =>
      row.id !== except &&
      row.disabled !== true &&
      addressesOf(row).includes(address) &&
      isRunning(world, row.node),
  );
  if (nic !== undefined) return world.entities.node[nic.node]?.name ?? '';
  const portal = allPortals(world).find(
    ({ port, array, ...own }) => port !== except && own.address === address && isDeviceOn(world, array),
  );
  if (portal !== undefined) return world.entities.device[portal.array]?.name ?? '';
  const { controller, controllerAddress, gateway } = world.directory;
  if (address === controllerAddress) return world.entities.device[controller]?.name ?? '';
  if (address === gateway) return 'gateway';
  const resource = rows(world, 'resource').find(
    (row) => row.parameters.address === address && resourceState(world, row.id) === 'Online',
  );
  return resource?.name ?? null;
}

/** Whether anything else on the network uses this address: another computer, the controller or another resource that is online (V-16). */
export function addressInUse(world: World, address: string, exceptResource?: string): boolean {
  return (
    rows(world, 'nic').some((nic) => addressesOf(nic).includes(address)) ||
    world.directory.controllerAddress === address ||
    world.directory.gateway === address ||
    world.surroundings.foreignAddresses.includes(address) ||
    rows(world, 'resource').some(
      (other) =>
        other.id !== exceptResource &&
        other.parameters.address === address &&
        resourceState(world, other.id) === 'Online',
    )
  );
}
