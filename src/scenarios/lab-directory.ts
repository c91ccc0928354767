import { type Directory, deviceId, type World } from '#domain';
import { countCreatedComputerObjects, listComputerObjects } from '#domain/selectors';

/** The name of the first domain controller, which hosts the file share witness. */
export const DOMAIN_CONTROLLER_NAME = 'DC';
/** The UNC path of the file share witness. */
export const witnessShare = `\\\\${DOMAIN_CONTROLLER_NAME}\\witness`;

/** Lists a lab's domain controllers: `DC`, `DC2` and so on. Each is also a DNS server. */
export const listLabControllers = ({ controllers = 1 }: { readonly controllers?: number | undefined }) =>
  Array.from({ length: controllers }, (_, index) => ({
    name: index === 0 ? DOMAIN_CONTROLLER_NAME : `${DOMAIN_CONTROLLER_NAME}${index + 1}`,
    address: `10.1.0.${10 + index}`,
  }));

/** Returns a domain that is prepared for Exchange and uses the same addresses as the course levels. */
export function exampleActiveDirectory(controller: string): Directory {
  return {
    domain: 'corp.example',
    netbiosName: 'CORP',
    controller: deviceId(controller),
    controllerAddress: '10.1.0.10',
    gateway: '10.1.0.1',
    forestPrepared: true,
    domainPrepared: true,
    administrativeGroups: ['First Administrative Group'],
    routingGroups: ['First Routing Group'],
  };
}

/** Adds objects of other clusters that share the service account, until it has created `total` (O-4). */
export function withCreatedComputerObjects(world: World, total: number): World {
  const length = total - countCreatedComputerObjects(world);
  if (length <= 0) return world;
  const others = Array.from({ length }, (_, index) => ({ name: `OTHER${index + 1}` }));
  return {
    ...world,
    directory: { ...world.directory, computerObjects: [...listComputerObjects(world), ...others] },
  };
}
