import { findNameResource, listNameAddresses } from '../cluster/resources/name-registration.ts';
import type { DnsRecord } from '../core/network-environment.ts';
import type { World } from '../core/world.ts';
import { findDnsRecord, misdirectedClientFraction } from '../windows/dns-records.ts';
import { hasOffloadingProblem } from '../windows/node-software.ts';
import type { ExchangeVirtualServer } from './world.ts';

/** The share of users who are reconnecting at any time while their connections keep dropping (K-47) [SIM]. */
const RECONNECTING_FRACTION = 0.02;

/** Returns what the server's clients have cached. Nobody has an address from before it entered service (I-15). */
export function findCachedDnsRecord(world: World, evs: ExchangeVirtualServer): DnsRecord['cached'] {
  const cached = findDnsRecord(world, evs.name)?.cached;
  return cached !== undefined && cached.changedAt >= (evs.inServiceSince ?? world.now + 1)
    ? cached
    : undefined;
}

function countMisdirected(world: World, evs: ExchangeVirtualServer, includesCaches: boolean): number {
  const record = findDnsRecord(world, evs.name);
  const resource = record && findNameResource(world, evs.name);
  if (record === undefined || resource === undefined) return 0;
  const { cached: _cached, ...current } = record;
  const isCached = includesCaches && findCachedDnsRecord(world, evs) !== undefined;
  return Math.round(
    evs.users * misdirectedClientFraction(isCached ? record : current, listNameAddresses(world, resource)),
  );
}

/** Counts the users for whom the server's name resolves to another address or to none (I-15, I-23, I-25). */
export const countMisdirectedUsers = (world: World, evs: ExchangeVirtualServer): number =>
  countMisdirected(world, evs, true);

/** Counts the misdirected users who will find the server again when their DNS caches expire. */
export const countUsersWithStaleCaches = (world: World, evs: ExchangeVirtualServer): number =>
  Math.max(0, countMisdirected(world, evs, true) - countMisdirected(world, evs, false));

/** Counts the users whose connection the node's network driver has dropped (K-47). */
export function countDisconnectedUsers(world: World, evs: ExchangeVirtualServer): number {
  const owner = world.entities.group[evs.group]?.owner;
  return owner !== undefined && hasOffloadingProblem(world, owner)
    ? Math.ceil(evs.users * RECONNECTING_FRACTION)
    : 0;
}
