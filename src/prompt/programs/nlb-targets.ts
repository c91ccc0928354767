import type { ComputerNode, NlbCluster, NlbHost, World } from '#domain';
import { findDefaultNlbHost, sameName } from '#domain/selectors';
import { isDottedQuad } from '../network/addresses.ts';

/** What follows a command name: nothing, one port or `all` ports. */
export type NlbPortArgument = 'none' | 'port' | 'portOrAll';

/** The parsed arguments of an `nlb` command. */
export interface NlbArguments {
  /** The cluster's address or name, or null for whichever cluster the local host belongs to. */
  readonly cluster: string | null;
  /** A host's priority, name or dedicated address, or null if the command does not name a host. */
  readonly host: string | null;
  /** Whether the command is restricted to the local host. */
  readonly isLocal: boolean;
  readonly port: number | 'all';
  /** The address in `vip:port`, or null if the command applies to all addresses. */
  readonly vip: string | null;
  /** The remote control switches, which the simulation does not need (B-28). */
  readonly ignored: readonly string[];
}

const isPort = (word: string): boolean => /^\d{1,5}$/.test(word) && Number(word) <= 65_535;

/** Parses `port`, `all`, `vip`, `vip:port` or `vip:all`, where `vip` can be `all`. */
function parsePortSpec(word: string): Pick<NlbArguments, 'port' | 'vip'> | null {
  const parts = word.split(':');
  const [vip = '', port = ''] = parts.length > 1 ? parts : isDottedQuad(word) ? [word, 'all'] : ['all', word];
  if (parts.length > 2 || !(vip === 'all' || isDottedQuad(vip)) || !(port === 'all' || isPort(port)))
    return null;
  return { vip: vip === 'all' ? null : vip, port: port === 'all' ? port : Number(port) };
}

/** Parses `cluster[:host]`, `all`, `all local`, `all global` or an omitted target. */
function parseTarget(words: readonly string[]): Pick<NlbArguments, 'cluster' | 'host' | 'isLocal'> | null {
  const text = words.join(' ');
  if (/^(|all|(all )?local)$/.test(text)) return { cluster: null, host: null, isLocal: true };
  if (/^(all )?global$/.test(text)) return { cluster: null, host: null, isLocal: false };
  const [, cluster, host = null] = /^([\w.-]+)(?::([\w.-]+))?$/.exec(text) ?? [];
  return cluster === undefined ? null : { cluster: cluster === 'all' ? null : cluster, host, isLocal: false };
}

/** Parses the lowercase words after the command name (B-22 to B-28). Returns null for a syntax error. */
export function parseNlbArguments(words: readonly string[], takes: NlbPortArgument): NlbArguments | null {
  const firstOption = words.findIndex((word) => /^[/-]/.test(word));
  const plain = firstOption < 0 ? words : words.slice(0, firstOption);
  const options = words.slice(plain.length).map((word) => ` ${word.replace(/^-/, '/')}`);
  if (!/^( \/local| \/passw( [^/ ]\S*)?| \/(port|dest) [\d.]+)*$/.test(options.join(''))) return null;
  const ports = takes === 'none' ? { port: 'all' as const, vip: null } : parsePortSpec(plain[0] ?? '');
  const target = parseTarget(takes === 'none' ? plain : plain.slice(1));
  if (ports === null || target === null || (takes === 'port' && ports.port === 'all')) return null;
  const ignored = options.map((word) => word.trim()).filter((word) => /^\/(passw|port|dest)$/.test(word));
  return { ...ports, ...target, ignored, isLocal: target.isLocal || options.includes(' /local') };
}

/** Whether the word is the cluster's Internet name or one of its addresses. */
export function namesNlbCluster(nlb: NlbCluster, word: string): boolean {
  const addresses = [nlb, ...(nlb.moreAddresses ?? [])].map(({ address }) => address);
  return [...addresses, nlb.name, nlb.name.split('.')[0] ?? ''].some((name) => sameName(name, word));
}

/** Returns the hosts that a command addresses. Host 0 is the default host. */
export function selectNlbHosts(
  world: World,
  nlb: NlbCluster,
  local: ComputerNode,
  { host: word, isLocal }: NlbArguments,
): readonly NlbHost[] {
  const namesOf = (host: NlbHost): readonly string[] => {
    const name = world.entities.node[host.node]?.name ?? '';
    const address = world.entities.nic[host.nic]?.address ?? '';
    const asDefault = host === findDefaultNlbHost(nlb, nlb.map) ? ['0'] : [];
    return [String(host.priority), name, `${name}.${world.directory.domain}`, address, ...asDefault];
  };
  return nlb.hosts.filter(
    (host) =>
      (!isLocal || host.node === local.id) &&
      (word === null || namesOf(host).some((name) => sameName(name, word))),
  );
}
