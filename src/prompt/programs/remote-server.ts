import type { ComputerNode, DomainController, World } from '#domain';
import { type FirewallTraffic, findNodeByName, nicsOf, rows } from '#domain/selectors';
import { clusterAddressesOn } from '../network/addresses.ts';
import { findControllerByAddress } from '../network/domain-controller.ts';
import { canReachServer } from '../network/hosts.ts';
import { resolveHostName } from '../network/names.ts';
import { findRespondingHost, findSender, serverSender } from '../network/reachability.ts';
import type { ProgramContext } from '../prompt-types.ts';

/**
 * Finds the server that answers to a name or address, with or without leading backslashes. A cluster network
 * name leads to its current owner. Without a name, returns the local server. The firewall must allow
 * `traffic` (K-19, K-20).
 */
export function findServer(
  { world, at }: ProgramContext,
  typed?: string,
  traffic: FirewallTraffic = 'rpc',
): ComputerNode | undefined {
  const from = findNodeByName(world, at.node);
  const name = typed?.replace(/^\\\\/, '') ?? '.';
  if (from === undefined || /^(\.|localhost|127\.0\.0\.1)$/i.test(name)) return from;
  if (findNodeByName(world, name)?.id === from.id) return from;
  const address = resolveHostName(world, serverSender(from), name);
  if (address === null || findRespondingHost(world, serverSender(from), address, traffic) === undefined)
    return undefined;
  return rows(world, 'node').find(
    (node) =>
      [...nicsOf(world, node), ...clusterAddressesOn(world, node)].some((each) => each.address === address) &&
      canReachServer(world, from, node),
  );
}

/** Finds the domain controller that answers to a name or address. */
export function findRespondingController(
  { world, at }: ProgramContext,
  host: string,
): DomainController | undefined {
  const from = findSender(world, at);
  const address = from && resolveHostName(world, from, host);
  if (from === undefined || address == null) return undefined;
  const isController = findRespondingHost(world, from, address)?.kind === 'controller';
  return isController ? findControllerByAddress(world, address) : undefined;
}

export const listServerNames = (world: World): readonly string[] =>
  rows(world, 'node').map(({ name }) => name);
