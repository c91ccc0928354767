import type { ExchangeVirtualServer, World } from '#domain';
import {
  getControllerName,
  hasExchangeAuditingRight,
  listDomainControllers,
  listReachableControllers,
  mailServiceState,
} from '#domain/selectors';

/** A domain controller, as the node that hosts the server sees it. */
export interface ControllerRow {
  /** The controller's short name. */
  readonly id: string;
  readonly fullName: string;
  /** `unknown` if the server is not running, so that DSAccess cannot test the controller. */
  readonly state: 'available' | 'notResponding' | 'unsuitable' | 'unknown';
}

/** Lists all domain controllers with their state for a server (O-33, O-47). */
export function listControllerRows(world: World, evs: ExchangeVirtualServer): readonly ControllerRow[] {
  const owner = world.entities.group[evs.group]?.owner;
  const isRunning = owner !== undefined && mailServiceState(world, evs.id) !== 'down';
  const reachable = isRunning ? listReachableControllers(world, owner) : [];
  const responding = hasExchangeAuditingRight(world) ? 'available' : 'unsuitable';
  return listDomainControllers(world).map((controller) => {
    const id = getControllerName(world, controller);
    const state = reachable.some(({ device }) => device === controller.device) ? responding : 'notResponding';
    return { id, fullName: `${id}.${world.directory.domain}`, state: isRunning ? state : 'unknown' };
  });
}

/** Returns the names of a server's manually configured controllers, or null if it discovers them (O-48). */
export const getManualControllers = (world: World, evs: ExchangeVirtualServer): readonly string[] | null =>
  evs.directoryServers?.map((device) => getControllerName(world, { device })) ?? null;
