import { minutes } from '#kernel';
import type { DeviceId } from '../../core/ids.ts';
import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { DomainController } from './world.ts';

/** Lists the domain controllers. The first one also holds the archive and witness shares. */
export const listDomainControllers = ({ directory }: World): readonly DomainController[] => [
  { device: directory.controller, address: directory.controllerAddress },
  ...(directory.otherControllers ?? []),
];

export const getControllerName = (world: World, { device }: Pick<DomainController, 'device'>): string =>
  world.entities.device[device]?.name ?? '';

/** Finds a domain controller by its short or fully qualified name. */
export const findControllerByName = (world: World, name: string): DomainController | undefined =>
  listDomainControllers(world).find((one) => {
    const own = getControllerName(world, one);
    return sameName(name, own) || sameName(name, `${own}.${world.directory.domain}`);
  });

/** The time for which a domain controller is unavailable while it installs updates and restarts [SIM]. */
const RESTART_MS = minutes(13);

export const isControllerRestarting = ({ surroundings }: World, device: DeviceId): boolean =>
  surroundings.restartingControllers?.includes(device) === true;

/** Begins the restart. One that is already in progress starts over, as it does after a power cycle. */
export function restartController(tx: Tx, device: DeviceId): void {
  const { restartingControllers = [] } = tx.world.surroundings;
  tx.setSurroundings({ restartingControllers: [...new Set([...restartingControllers, device])] });
  tx.cancel('controllers', device);
  tx.schedule('controllers', { type: 'RESTARTED', device }, RESTART_MS, device);
}

export function finishControllerRestart(tx: Tx, device: DeviceId): void {
  tx.cancel('controllers', device);
  const { restartingControllers = [] } = tx.world.surroundings;
  tx.setSurroundings({ restartingControllers: restartingControllers.filter((one) => one !== device) });
}
