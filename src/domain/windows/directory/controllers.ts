import { sameName } from '../../core/tables.ts';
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
