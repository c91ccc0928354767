import type { ComputerNode, DomainController, World } from '#domain';
import {
  getControllerName,
  listDomainControllers,
  listReachableControllers,
  sameName,
} from '#domain/selectors';

export const SITE_NAME = 'Default-First-Site-Name';

/** Whether the name is the domain's DNS name or NetBIOS name. */
export function isDomainName({ directory }: World, name: string): boolean {
  return sameName(name, directory.domain) || sameName(name, directory.netbiosName);
}

/** Returns the domain controller that a server uses, which is the first one that responds (O-47). */
export const locateController = (world: World, { id }: ComputerNode): DomainController | undefined =>
  listReachableControllers(world, id)[0];

export const getControllerHostName = (world: World, controller: DomainController): string =>
  `${getControllerName(world, controller)}.${world.directory.domain}`.toLowerCase();

export const listControllerNames = (world: World): readonly string[] =>
  listDomainControllers(world).map((controller) => getControllerName(world, controller));

export const findControllerByAddress = (world: World, address: string | null): DomainController | undefined =>
  listDomainControllers(world).find((controller) => controller.address === address);

/** The first domain controller holds the operations master roles [SIM]. */
export const isPdcEmulator = ({ directory }: World, { device }: DomainController): boolean =>
  device === directory.controller;
