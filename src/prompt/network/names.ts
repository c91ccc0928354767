import type { Resource, World } from '#domain';
import {
  DNS_TTL_MINUTES,
  findCachedDnsRecord,
  findDnsRecord,
  getActiveNetworkName,
  getControllerName,
  listDomainControllers,
  listNameAddresses,
  listStaticDnsRecords,
  nicsInBindingOrder,
  nicsOf,
  rows,
  sameName,
} from '#domain/selectors';
import { clusterAddressesOn, isDottedQuad, LOOPBACK_ADDRESS } from './addresses.ts';
import { listControllerNames } from './domain-controller.ts';
import { listNetworkHosts, type NetworkHost } from './hosts.ts';
import {
  canReachHost,
  findRespondingHost,
  getClientPosition,
  listWorkingNics,
  passesFirewall,
  primaryAddress,
  type Sender,
} from './reachability.ts';

/** A host (A) record. The name is fully qualified and lowercase. */
export interface HostRecord {
  readonly name: string;
  readonly address: string;
}

/** Appends the domain's DNS suffix to a single-label name. */
export function qualifyName(world: World, name: string): string {
  return (name.includes('.') ? name.replace(/\.$/, '') : `${name}.${world.directory.domain}`).toLowerCase();
}

/** Whether DNS has rejected the name's registration and still rejects updates (F-23). */
export function hasFailedRegistration(world: World, { name }: Resource): boolean {
  return (
    world.surroundings.dnsDown &&
    world.events.some((event) => event.type === 'resource.dnsNotRegistered' && event.data.resource === name)
  );
}

/** Lists the addresses that DNS has for a network name, which can be wrong or missing (I-23, I-25). */
function listRegisteredAddresses(world: World, resource: Resource, name: string): readonly string[] {
  const addresses = listNameAddresses(world, resource);
  const stored = findDnsRecord(world, name)?.address;
  if (stored === undefined) return hasFailedRegistration(world, resource) ? [] : addresses;
  if (stored === '') return [];
  return addresses.includes(stored) ? addresses : [stored];
}

/** Returns the previous address of a name if a user's workstation still has it in its DNS cache (I-15). */
export function findCachedAddress(world: World, user: number, name: string): string | undefined {
  const evs = rows(world, 'evs').find((one) => qualifyName(world, one.name) === qualifyName(world, name));
  const cached = evs && findCachedDnsRecord(world, evs);
  if (cached === undefined) return undefined;
  return getClientPosition(user) < cached.minutes / DNS_TTL_MINUTES ? cached.address : undefined;
}

/** Lists the host records on the domain controllers. A record remains while its owner is offline. */
export function listDnsRecords(world: World): readonly HostRecord[] {
  const { directory, nlb } = world;
  const servers = rows(world, 'node').flatMap((node) => {
    const nics = nicsOf(world, node).filter(({ address }) => address !== '');
    const registered = nics.filter(({ registerInDns }) => registerInDns);
    // A server that registers no connection has a static record for its first address [SIM].
    return (registered.length > 0 ? registered : nics.slice(0, 1)).map(({ address }) => ({
      name: node.name,
      address,
    }));
  });
  const networkNames = rows(world, 'resource').flatMap((resource) => {
    const name = getActiveNetworkName(resource);
    return name === undefined
      ? []
      : listRegisteredAddresses(world, resource, name).map((address) => ({ name, address }));
  });
  return [
    ...listDomainControllers(world).flatMap((controller) =>
      [getControllerName(world, controller), directory.domain].map((name) => ({
        name,
        address: controller.address,
      })),
    ),
    ...servers,
    ...networkNames,
    ...listStaticDnsRecords(world),
    ...(nlb === undefined || nlb.name === '' ? [] : [nlb]),
  ].map(({ name, address }) => ({ name: qualifyName(world, name), address }));
}

/** Returns the name of the domain's forward lookup zone. */
export const getZoneName = ({ directory }: World): string => directory.domain.toLowerCase();

/** Lists the records in that zone. An NLB cluster can have a name outside it. */
export const listZoneRecords = (world: World): readonly HostRecord[] =>
  listDnsRecords(world).filter(({ name }) => `.${name}`.endsWith(`.${getZoneName(world)}`));

/** Lists the sender's DNS servers in the order in which it tries them. */
export function listDnsServers(world: World, from: Sender): readonly string[] {
  if (from.kind === 'workstation') return listDomainControllers(world).map(({ address }) => address);
  const nics = nicsInBindingOrder(world, from.node).filter(({ disabled }) => disabled !== true);
  return [...new Set(nics.flatMap(({ dns }) => dns))];
}

/** `refused` means that the host is up but does not run DNS. Only domain controllers do (L-46, I-27). */
export type DnsServerStatus = 'answers' | 'refused' | 'timedOut';

export function queryDnsServer(world: World, from: Sender, server: string): DnsServerStatus {
  const host = findRespondingHost(world, from, server);
  if (host === undefined) return 'timedOut';
  return host.kind === 'controller' && world.surroundings.dnsServerDown !== true ? 'answers' : 'refused';
}

/** Whether any of the sender's DNS servers answers queries. */
export function hasWorkingDns(world: World, from: Sender): boolean {
  return listDnsServers(world, from).some((server) => queryDnsServer(world, from, server) === 'answers');
}

/** Lists the NetBIOS names that a host has registered at its address (W-33). */
export function listNetbiosNames(
  world: World,
  { kind, name, node, address }: NetworkHost,
): readonly string[] {
  if (kind === 'controller' || kind === 'foreign') return [name];
  if (kind !== 'server' || node === undefined) return [];
  const shared = clusterAddressesOn(world, node).find((one) => one.address === address);
  if (shared !== undefined) return shared.resource.parameters.enableNetbios === false ? [] : shared.names;
  return nicsOf(world, node).some((nic) => nic.address === address && nic.netbios) ? [name] : [];
}

/** Broadcasts a NetBIOS name query and returns the host that answers. */
export function findHostByNetbiosName(world: World, from: Sender, name: string): NetworkHost | undefined {
  const nics = from.kind === 'server' ? listWorkingNics(world, from.node).filter((nic) => nic.netbios) : null;
  return listNetworkHosts(world).find(
    (host) =>
      listNetbiosNames(world, host).some((own) => sameName(own, name)) &&
      passesFirewall(world, from, host, 'names') &&
      (nics === null ? canReachHost(world, from, host) : nics.some(host.isReachableFrom)),
  );
}

/**
 * Resolves a host name as Windows does: the computer's own name, then its cache, then DNS, then a NetBIOS
 * broadcast. Returns null if resolution fails.
 */
export function resolveHostName(world: World, from: Sender, typed: string): string | null {
  if (isDottedQuad(typed)) return typed;
  if (sameName(typed, 'localhost')) return LOOPBACK_ADDRESS;
  const name = qualifyName(world, typed);
  if (name === qualifyName(world, from.name)) return primaryAddress(world, from);
  const cached = from.kind === 'workstation' ? findCachedAddress(world, from.user, name) : undefined;
  if (cached !== undefined) return cached;
  const records = hasWorkingDns(world, from) ? listDnsRecords(world).filter((one) => one.name === name) : [];
  return records[0]?.address ?? findHostByNetbiosName(world, from, typed)?.address ?? null;
}

/** Returns the name in an address's pointer (PTR) record, if it has one. */
export function findNameOfAddress(world: World, address: string): string | undefined {
  return listDnsRecords(world).find((record) => record.address === address)?.name;
}

/** Lists the host names that tab completion offers. */
export function listHostNames(world: World): readonly string[] {
  return [
    ...rows(world, 'node').map(({ name }) => name),
    ...rows(world, 'resource').flatMap((resource) => getActiveNetworkName(resource) ?? []),
    ...listControllerNames(world),
    ...(world.nlb === undefined ? [] : [world.nlb.name]),
  ];
}
