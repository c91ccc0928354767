import { listGroupPossibleOwners } from '../cluster/resources/resources.ts';
import { rows } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { ComputerNode } from '../windows/world.ts';
import { protocolSettings } from './exchange-servers.ts';
import type { ExchangeVirtualServer } from './world.ts';

/**
 * Lists the possible owners of an EVS that have no web server certificate. If SSL is required, Outlook Web
 * Access fails on these nodes (E-75).
 */
export function nodesWithoutCertificate(
  world: World,
  { group }: ExchangeVirtualServer,
): readonly ComputerNode[] {
  const row = world.entities.group[group];
  if (row === undefined) return [];
  const owners = listGroupPossibleOwners(world, row);
  return rows(world, 'node').filter((node) => owners.includes(node.id) && node.webCertificate !== true);
}

/** Whether browsers must use SSL, as they also must for forms-based authentication (J-37). */
export function isSslRequired(evs: ExchangeVirtualServer): boolean {
  const { requireSsl, formsAuthentication } = protocolSettings(evs, 'http');
  return requireSsl === true || formsAuthentication === true;
}

/**
 * Whether the SSL setting allows browser access. If SSL is required, the owner node needs a certificate and
 * there must be no front-end servers, because they forward plain HTTP (E-75).
 */
export function meetsSslRequirement(world: World, evs: ExchangeVirtualServer): boolean {
  if (!isSslRequired(evs)) return true;
  const owner = world.entities.group[evs.group]?.owner;
  return world.frontEnds === undefined && owner !== undefined && hasCertificate(world, owner);
}

const hasCertificate = (world: World, owner: ComputerNode['id']): boolean =>
  world.entities.node[owner]?.webCertificate === true;
