import { findEvsByName, findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import { findControllerByName } from '../../windows/directory/controllers.ts';
import { findComputerObject } from './computer-objects.ts';

/** Lists the service principal names that Windows, the cluster and Exchange register themselves (O-121). */
function listDefaultPrincipalNames(world: World, name: string): readonly string[] {
  const object = findComputerObject(world, name);
  if (object?.passwordReset === true && object.disabled === true) return [];
  const services = [
    'HOST',
    ...(object?.resource === undefined ? [] : ['MSClusterVirtualServer']),
    ...(findEvsByName(world, name) === undefined ? [] : ['exchangeMDB', 'exchangeRFR']),
  ];
  const hosts = [name.toUpperCase(), `${name.toUpperCase()}.${world.directory.domain}`];
  return services.flatMap((service) => hosts.map((host) => `${service}/${host}`));
}

/** Lists a computer account's service principal names, or returns undefined if there is no such account. */
export function listPrincipalNames(world: World, name: string): readonly string[] | undefined {
  const object = findComputerObject(world, name);
  const isServer =
    findNodeByName(world, name)?.domain != null || findControllerByName(world, name) !== undefined;
  if (object === undefined && !isServer) return undefined;
  return [...listDefaultPrincipalNames(world, name), ...(object?.principalNames ?? [])];
}
