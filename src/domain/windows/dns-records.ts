import { hours, minutes } from '#kernel';
import type { DnsRecord } from '../core/network-environment.ts';
import { sameName } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';

/** The time to live of a network name's record (I-15). */
export const DNS_TTL_MINUTES = 20;

/** An online name renews its record daily (I-21), and sooner if the record is missing [SIM]. */
export const DNS_RENEWAL_MS = hours(24);
const MISSING_RECORD_RETRY_MS = minutes(15);

export const findDnsRecord = (world: World, name: string): DnsRecord | undefined =>
  world.surroundings.dnsRecords?.find((record) => sameName(record.name, name));

/** Whether the DNS server accepts dynamic updates (F-23, I-27). */
export const acceptsDnsUpdates = ({ surroundings }: World): boolean =>
  !surroundings.dnsDown && surroundings.dnsServerDown !== true;

export function storeDnsRecord(tx: Tx, record: DnsRecord): void {
  const others = (tx.world.surroundings.dnsRecords ?? []).filter(({ name }) => !sameName(name, record.name));
  tx.setSurroundings({ dnsRecords: [...others, record] });
}

/** Replaces a name's timer of this type. */
export function scheduleDnsTimer(
  tx: Tx,
  type: 'EXPIRE' | 'RENEW' | 'SCAVENGE',
  name: string,
  delayMs: number,
): void {
  const timer = `${type}:${name.toLowerCase()}`;
  tx.cancel('dns', timer);
  tx.schedule('dns', { type, name }, delayMs, timer);
}

/** Schedules a name's next attempt to register its record. */
export const scheduleDnsRenewal = (tx: Tx, { name, address }: DnsRecord): void =>
  scheduleDnsTimer(tx, 'RENEW', name, address === '' ? MISSING_RECORD_RETRY_MS : DNS_RENEWAL_MS);

/** Returns what clients have cached after a record changes. They do not cache a missing record [SIM]. */
function cacheAfterChange(
  { address, cached }: DnsRecord,
  next: string,
  changedAt: number,
): DnsRecord['cached'] {
  if (address === '' || address === next) return cached;
  // Clients that still hold an even older address keep it until it expires.
  if (cached !== undefined && cached.address !== next && next === '') return cached;
  // If the change is reversed, only the clients that have already fetched the other address must wait.
  return { address, changedAt, minutes: DNS_TTL_MINUTES - (cached?.address === next ? cached.minutes : 0) };
}

/** Writes a record as its new owner. An empty address deletes it. Clients follow as their caches expire. */
export function changeDnsRecord(tx: Tx, record: DnsRecord, address: string): void {
  const { name } = record;
  const cached = cacheAfterChange(record, address, tx.world.now);
  const isCached = cached !== undefined && cached.minutes > 0;
  storeDnsRecord(tx, { name, address, ...(isCached ? { cached } : {}) });
  if (isCached && cached !== record.cached) scheduleDnsTimer(tx, 'EXPIRE', name, minutes(1));
  if (address === '') scheduleDnsRenewal(tx, { name, address });
}

/** Expires another minute's share of the cached copies of a record. */
export function expireCachedRecords(tx: Tx, { cached, ...record }: DnsRecord): void {
  if (cached === undefined) return;
  const remaining = cached.minutes - 1;
  storeDnsRecord(tx, remaining === 0 ? record : { ...record, cached: { ...cached, minutes: remaining } });
  if (remaining > 0) scheduleDnsTimer(tx, 'EXPIRE', record.name, minutes(1));
}

/** Returns the fraction of clients that resolve a name to none of its addresses (I-15, I-23). */
export function misdirectedClientFraction(
  { address, cached }: DnsRecord,
  addresses: readonly string[],
): number {
  const caching = cached?.minutes ?? 0;
  const misdirected =
    (addresses.includes(cached?.address ?? '') ? 0 : caching) +
    (addresses.includes(address) ? 0 : DNS_TTL_MINUTES - caching);
  return misdirected / DNS_TTL_MINUTES;
}
