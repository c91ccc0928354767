import { findNodeByName, sameName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { ComputerNode } from '../windows/world.ts';
import { canServeOwa, findRuleForTcpPort, hostsForPort, OWA_PORT } from './hosts.ts';

/** Finds a front-end server by its computer name. */
export const findFrontEnd = (world: World, name: string): ComputerNode | undefined =>
  world.frontEnds?.some((one) => sameName(one, name)) === true ? findNodeByName(world, name) : undefined;

/**
 * Whether Outlook Web Access users keep returning to the logon page. A logon cookie is valid only on the
 * front-end server that issued it, and without affinity, each connection can reach a different one (J-33).
 */
export function repeatsFormsLogon(world: World): boolean {
  const { nlb, clients, entities } = world;
  if (nlb === undefined || (clients?.owa ?? 0) === 0) return false;
  if (findRuleForTcpPort(nlb, OWA_PORT)?.affinity !== 'none') return false;
  const sharing = hostsForPort(nlb, OWA_PORT);
  const serving = nlb.hosts.filter((host) => sharing.includes(host.node) && canServeOwa(world, host));
  return serving.length > 1 && serving.some(({ node }) => entities.node[node]?.formsAuthentication === true);
}
