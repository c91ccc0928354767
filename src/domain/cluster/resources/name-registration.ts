import type { QueuedEvent } from '#kernel';
import type { DnsRecord } from '../../core/network-environment.ts';
import { rows, sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import {
  acceptsDnsUpdates,
  changeDnsRecord,
  expireCachedRecords,
  findDnsRecord,
  scheduleDnsRenewal,
  storeDnsRecord,
} from '../../windows/dns-records.ts';
import { getActiveNetworkName } from '../network-names.ts';
import { resourceState } from '../states.ts';
import type { Resource } from '../world.ts';
import { listDirectDependents } from './resources.ts';

/** Lists the addresses of the IP Address resources that a network name depends on. */
export const listNameAddresses = (world: World, { dependsOn }: Resource): readonly string[] =>
  dependsOn.flatMap((id) => world.entities.resource[id]?.parameters.address ?? []);

export const findNameResource = (world: World, name: string): Resource | undefined =>
  rows(world, 'resource').find(
    (row) => row.resourceType === 'Network Name' && sameName(getActiveNetworkName(row) ?? '', name),
  );

/** Returns a Network Name resource's DNS record. Unless one is stored, it holds the name's first address. */
export function getDnsRecordOf(world: World, resource: Resource): DnsRecord {
  const name = getActiveNetworkName(resource) ?? '';
  return findDnsRecord(world, name) ?? { name, address: listNameAddresses(world, resource)[0] ?? '' };
}

/** Lists the records of the cluster's network names that exist in the DNS zone. */
export const listClusterDnsRecords = (world: World): readonly DnsRecord[] =>
  rows(world, 'resource')
    .filter(({ resourceType }) => resourceType === 'Network Name')
    .map((resource) => getDnsRecordOf(world, resource))
    .filter(({ name, address }) => name !== '' && address !== '');

/** Lists the records that an administrator has added for names that do not belong to the cluster. */
export const listStaticDnsRecords = (world: World): readonly DnsRecord[] =>
  (world.surroundings.dnsRecords ?? []).filter(
    ({ name, isStatic }) => isStatic === true && findNameResource(world, name) === undefined,
  );

/** Returns the record of a network name, or one that an administrator has added. */
export const findManagedDnsRecord = (world: World, name: string): DnsRecord | undefined =>
  [...listClusterDnsRecords(world), ...listStaticDnsRecords(world)].find((record) =>
    sameName(record.name, name),
  );

/** Lists the static WINS mappings. Each points to the address of its network name [SIM] (I-32). */
export const listStaticWinsMappings = (
  world: World,
): readonly { readonly name: string; readonly address: string }[] =>
  (world.surroundings.staticWinsNames ?? []).map((name) => {
    const resource = findNameResource(world, name);
    return { name, address: (resource && listNameAddresses(world, resource)[0]) ?? '' };
  });

/** Stores the records of the names on an IP address that is about to change, because DNS keeps the old one. */
export function keepDnsRecords(tx: Tx, address: Resource): void {
  for (const name of listDirectDependents(tx.world, address.id))
    if (name.resourceType === 'Network Name' && address.parameters.address !== undefined)
      storeDnsRecord(tx, getDnsRecordOf(tx.world, name));
}

/** Whether NetBIOS is disabled on every IP address that a network name depends on. */
const lacksNetbios = (world: World, { dependsOn }: Resource): boolean =>
  dependsOn.every((id) => world.entities.resource[id]?.parameters.enableNetbios === false);

/** Returns the reason that a name cannot be registered and therefore fails (F-22, F-23, I-24, I-32, I-40). */
export function findRegistrationProblem(world: World, resource: Resource): string | null {
  const { networkName = '', requireDns = false } = resource.parameters;
  const { foreignNames, oldServers = [], staticWinsNames = [] } = world.surroundings;
  const isListed = (names: readonly string[]): boolean => names.some((name) => sameName(name, networkName));
  if (isListed(foreignNames) || isListed(oldServers.map(({ name }) => name))) return 'duplicateName';
  if (isListed(staticWinsNames) && !lacksNetbios(world, resource)) return 'winsConflict';
  if (acceptsDnsUpdates(world))
    return requireDns && findDnsRecord(world, networkName)?.isForeign === true ? 'dnsRecordForeign' : null;
  if (lacksNetbios(world, resource)) return 'nowhereToRegister'; // V-18
  return requireDns ? 'dnsFailed' : null;
}

/** Registers an online name in DNS. A failure is logged, but the name stays online (F-23, I-21 to I-23). */
export function registerName(tx: Tx, resource: Resource): void {
  const { world } = tx;
  const record = findDnsRecord(world, getActiveNetworkName(resource) ?? '');
  const group = tx.get('group', resource.group);
  const data = {
    resource: resource.name,
    group: group.name,
    node: tx.get('node', group.owner).name,
    required: false,
  };
  const addresses = listNameAddresses(world, resource);
  if (!acceptsDnsUpdates(world)) tx.emit('resource.dnsNotRegistered', resource.id, data, 'warning');
  else if (record?.isForeign === true)
    tx.emit('resource.dnsUpdateRefused', resource.id, { ...data, name: record.name }, 'warning');
  else {
    if (record !== undefined && !addresses.includes(record.address))
      changeDnsRecord(tx, record, addresses[0] ?? '');
    return;
  }
  if (record !== undefined) scheduleDnsRenewal(tx, record);
}

/** Handles the expiry of cached records, the renewal of a record, and its scavenging (I-15, I-21, I-25). */
export function handleDnsTimer(tx: Tx, { type, name }: QueuedEvent): void {
  const record = findDnsRecord(tx.world, String(name));
  if (record === undefined) return;
  const resource = findNameResource(tx.world, record.name);
  if (type === 'EXPIRE') expireCachedRecords(tx, record);
  else if (type === 'SCAVENGE' && record.isForeign === true && record.isStatic !== true)
    changeDnsRecord(tx, record, '');
  else if (type === 'RENEW' && resource !== undefined && resourceState(tx.world, resource.id) === 'Online')
    registerName(tx, resource);
}
