import type { DomainController, World } from '#domain';
import {
  getControllerName,
  hasExchangeAuditingRight,
  isWindowsRunning,
  listDomainControllers,
  nicReachesDomainController,
  rows,
  visibleDeviceStatus,
} from '#domain/selectors';
import type { Disclosure } from './disclosure.ts';
import type { ControllerView } from './view-model.ts';

/** Lists the domain controllers. A domain's only controller is omitted for as long as it works. */
export function projectControllers(world: World, { internals }: Disclosure): readonly ControllerView[] {
  if (!internals) return [];
  const controllers = listDomainControllers(world).map((controller) => ({
    id: controller.device,
    name: getControllerName(world, controller),
    address: controller.address,
    problem: findProblem(world, controller),
  }));
  return controllers.length === 1 && controllers[0]?.problem === null ? [] : controllers;
}

function findProblem(world: World, controller: DomainController): ControllerView['problem'] {
  const status = visibleDeviceStatus(world, controller.device, true);
  if (status !== 'on') return status;
  const nics = rows(world, 'nic').filter(
    ({ node }) => world.entities.node[node]?.clusterMember === true && isWindowsRunning(world, node),
  );
  if (nics.length > 0 && !nics.some((nic) => nicReachesDomainController(world, nic, controller)))
    return 'unreachable';
  return hasExchangeAuditingRight(world) ? null : 'unsuitable';
}
