// Rejects what cannot exist. A weak cluster is valid, because finding its weaknesses is the point.

import { isValidUnicastAddress } from '#domain/selectors';
import { valueAt } from '../correct-values.ts';
import type { LevelError, LevelErrorCode, LevelValuePath } from '../level-error.ts';
import type { DescribedCluster } from './complete-description.ts';
import { type ClusterDescription, quorumsByGeneration } from './description-schema.ts';
import {
  getHostAddress,
  isHostAddress,
  overlaps,
  parseSubnet,
  prefixLengths,
  type Subnet,
} from './subnet.ts';

type Report = (path: LevelValuePath, code: LevelErrorCode, params?: LevelError['params']) => void;

/** A value, and the field that it comes from. */
type Located = readonly [path: LevelValuePath, value: string];

/** The names that the builder gives to other devices. */
const EQUIPMENT = /^((LAN|FC|HB)-SW\d|HUB\d|ARRAY1|FEED\d|(PDU|UPS)-[A-Z]|PC-USER\d+|PC-ADMIN)$/;
/** Windows rejects a name of digits alone, and the names of its built-in security principals. */
const NOT_FOR_COMPUTERS =
  /^(\d+|ANONYMOUS|BATCH|BUILTIN|DIALUP|INTERACTIVE|INTERNET|LOCAL|NETWORK|NULL|PROXY|RESTRICTED|SELF|SERVER|SERVICE|SYSTEM|USERS|WORLD)$/;
const BUILT_IN_ACCOUNTS = /^(administrator|guest|krbtgt)$/i;
const FIELDS_OF_2003 = [['frontEnds'], ['servicePack'], ['logDrive'], ['cluster', 'account']];
/** A node can mount four storage groups, and every virtual server has at least one. */
const MAX_SERVERS_ON_TWO_NODES = 4;

/** Lists a field of every host. The defaults come first, so that a duplicate is reported where it was typed. */
function listHostValues(written: ClusterDescription, cluster: DescribedCluster, field: 'name' | 'address') {
  const lists = (['controllers', 'nodes', 'services', 'frontEnds'] as const).flatMap((key) =>
    cluster[key].map((host, index) => ({ at: [key, index], host, given: written[key]?.[index] })),
  );
  return [{ at: ['cluster'], host: cluster.cluster, given: written.cluster }, ...lists]
    .toSorted((a, b) => Number(a.given?.[field] !== undefined) - Number(b.given?.[field] !== undefined))
    .map(({ at, host }): Located => [[...at, field], host[field]]);
}

const isRepeated = (all: readonly Located[], index: number): boolean =>
  all.findIndex(([, value]) => value === all[index]?.[1]) < index;

function checkNames(written: ClusterDescription, cluster: DescribedCluster, report: Report): void {
  const names = listHostValues(written, cluster, 'name');
  for (const [index, [path, name]] of names.entries()) {
    if (isRepeated(names, index)) report(path, 'cluster.duplicateName', { name });
    else if (NOT_FOR_COMPUTERS.test(name)) report(path, 'cluster.windowsName', { name });
    else if (name === cluster.netbiosName) report(path, 'cluster.domainName', { name });
    else if (EQUIPMENT.test(name)) report(path, 'cluster.equipmentName', { name });
  }
  if (BUILT_IN_ACCOUNTS.test(cluster.account))
    report(['cluster', 'account'], 'cluster.builtInAccount', { name: cluster.account });
}

function checkAddresses(
  addresses: readonly Located[],
  subnet: Subnet,
  field: LevelValuePath,
  report: Report,
) {
  const [first, last] = [getHostAddress(subnet, 1), getHostAddress(subnet, subnet.hosts)];
  if (addresses.length > subnet.hosts)
    return report(field, 'cluster.smallSubnet', {
      subnet: subnet.text,
      hosts: subnet.hosts,
      needed: addresses.length,
    });
  for (const [index, [path, address]] of addresses.entries()) {
    if (!isValidUnicastAddress(address)) report(path, 'cluster.unusableAddress', { address });
    else if (!isHostAddress(subnet, address))
      report(path, 'cluster.outsideSubnet', { address, subnet: subnet.text, first, last });
    else if (isRepeated(addresses, index)) report(path, 'cluster.duplicateAddress', { address });
  }
}

function checkNetworks(written: ClusterDescription, cluster: DescribedCluster, report: Report): void {
  const { subnet, heartbeat, gateway, nodes, nlb } = cluster;
  const isValid = (path: LevelValuePath, text: string | undefined) => {
    const isUsable = text === undefined || isValidUnicastAddress(parseSubnet(text)?.address ?? '');
    if (!isUsable) report(path, 'cluster.invalidSubnet', { subnet: text, ...prefixLengths });
    return isUsable;
  };
  const field = ['network', 'subnet'];
  const others: readonly Located[] = [
    [['network', 'gateway'], gateway],
    ...(nlb ? [[field, nlb.address] as const] : []),
  ];
  if (isValid(field, written.network?.subnet))
    checkAddresses([...others, ...listHostValues(written, cluster, 'address')], subnet, field, report);
  if (heartbeat === null) {
    for (const [index, { heartbeatAddress }] of written.nodes.entries())
      if (heartbeatAddress !== undefined) report(['nodes', index, 'heartbeatAddress'], 'cluster.noHeartbeat');
  } else if (isValid(['heartbeat'], written.heartbeat)) {
    if (overlaps(heartbeat, subnet))
      report(['heartbeat'], 'cluster.overlap', { heartbeat: heartbeat.text, subnet: subnet.text });
    const addresses = nodes.map(
      (node, index): Located => [['nodes', index, 'heartbeatAddress'], node.heartbeatAddress],
    );
    checkAddresses(addresses, heartbeat, ['heartbeat'], report);
  }
}

function checkOwners(
  { services = [] }: ClusterDescription,
  { nodes }: DescribedCluster,
  report: Report,
): void {
  const known = nodes.map(({ name }) => name);
  for (const [index, { owners = [] }] of services.entries()) {
    const all = owners.map((name, at): Located => [['services', index, 'owners', at], name]);
    for (const [at, [path, name]] of all.entries()) {
      if (!known.includes(name)) report(path, 'cluster.unknownOwner', { name, known: known.join(', ') });
      else if (isRepeated(all, at)) report(path, 'name.duplicate', { name });
    }
  }
}

/** With more than two nodes, Exchange runs one virtual server on a node, and needs a passive node. */
function checkVirtualServers({ nodes, services }: DescribedCluster, report: Report): void {
  const limit = nodes.length > 2 ? nodes.length - 1 : MAX_SERVERS_ON_TWO_NODES;
  const hosts = services.map(
    ({ preferredOwners: [host] }, index): Located => [['services', index, 'owners'], host],
  );
  if (services.length > limit) report(['services'], 'cluster.tooManyServers', { limit });
  else if (nodes.length > 2)
    for (const [path, name] of hosts.filter((_, index) => isRepeated(hosts, index)))
      report(path, 'cluster.sharedNode', { name });
}

function checkGeneration(written: ClusterDescription, cluster: DescribedCluster, report: Report): void {
  const allowed: readonly string[] = quorumsByGeneration[cluster.generation];
  if (!allowed.includes(cluster.quorum))
    report(['cluster', 'quorum'], 'value.notOneOf', { found: cluster.quorum, allowed: allowed.join(', ') });
  if (cluster.generation === '2003') checkVirtualServers(cluster, report);
  else
    for (const path of FIELDS_OF_2003)
      if (valueAt(written, path) !== undefined) report(path, 'cluster.only2003');
}

function checkSites({ nodes }: DescribedCluster, report: Report): void {
  const sites = [...new Set(nodes.flatMap(({ site }) => site ?? []))];
  for (const [index, { site }] of nodes.entries())
    if (site === undefined ? sites.length > 0 : sites.indexOf(site) > 1)
      report(['nodes', index, 'site'], 'cluster.sites', { sites: sites.slice(0, 2).join(', ') });
}

export function checkDescription(
  written: ClusterDescription,
  cluster: DescribedCluster,
  report: Report,
): void {
  for (const check of [checkNames, checkNetworks, checkOwners, checkGeneration])
    check(written, cluster, report);
  checkSites(cluster, report);
}
