import type { World } from '#domain';
import { getEvsIpAddress, listDomainControllers, rows } from '#domain/selectors';
import type { InteractiveProgram, ProgramResponse, PromptOutputItem } from '../../prompt-types.ts';
import { blankLine, outputResponse, rawLine } from '../../responses.ts';
import { stripQuotes } from '../../tokens.ts';
import { isDottedQuad } from '../addresses.ts';
import { getControllerHostName, isPdcEmulator } from '../domain-controller.ts';
import { listMailDomains } from '../mailboxes.ts';
import {
  findNameOfAddress,
  listDnsRecords,
  listDnsServers,
  qualifyName,
  queryDnsServer,
  resolveHostName,
} from '../names.ts';
import { failWith, line, networkProgram, rejectArgument } from '../output.ts';
import type { Sender } from '../reachability.ts';

/** The settings that apply to each query. */
interface Resolver {
  readonly from: Sender;
  readonly server: string;
  readonly type: string;
}

/** The ports of the service (SRV) records that a domain controller registers. */
const servicePorts: Readonly<Record<string, number>> = { ldap: 389, kerberos: 88, kpasswd: 464, gc: 3268 };

function hostAnswer(world: World, name: string): readonly PromptOutputItem[] {
  const addresses = listDnsRecords(world).flatMap((one) => (one.name === name ? [one.address] : []));
  if (addresses.length === 0) return [];
  const key = addresses.length === 1 ? 'nslookup.host' : 'nslookup.multihomedHost';
  return [line(key, { name, address: addresses.join(', ') })];
}

/** Returns the record, followed by the address of the host that it names. */
const withHost = (record: string, host: string, address: string): readonly PromptOutputItem[] => [
  rawLine(record),
  rawLine(`${host}  internet address = ${address}`),
];

function serviceAnswer(world: World, name: string): readonly PromptOutputItem[] {
  const [, service = '', zone] =
    /^_([a-z]+)\._(?:tcp|udp)\.(?:(?:dc|gc|pdc)\._msdcs\.)?(.+)$/.exec(name) ?? [];
  if (!Object.hasOwn(servicePorts, service) || zone !== world.directory.domain.toLowerCase()) return [];
  const port = name.includes('.gc._msdcs.') ? servicePorts.gc : servicePorts[service];
  return listDomainControllers(world)
    .filter((controller) => !name.includes('.pdc._msdcs.') || isPdcEmulator(world, controller))
    .flatMap((controller) => {
      const host = getControllerHostName(world, controller);
      const details = Object.entries({ priority: 0, weight: 100, port, 'svr hostname': host }).map(
        ([label, value]) => `\n          ${label.padEnd(14)} = ${value}`,
      );
      return withHost(`${name}  SRV service location:${details.join('')}`, host, controller.address);
    });
}

/** The mail exchanger (MX) record of each mail domain names the first Exchange Virtual Server [SIM]. */
function mailAnswer(world: World, name: string): readonly PromptOutputItem[] {
  const [evs] = rows(world, 'evs');
  if (evs === undefined || !listMailDomains(world).includes(name)) return [];
  const host = qualifyName(world, evs.name);
  return withHost(`${name}  MX preference = 10, mail exchanger = ${host}`, host, getEvsIpAddress(world, evs));
}

function nameServerAnswer(world: World, name: string): readonly PromptOutputItem[] {
  if (name !== world.directory.domain.toLowerCase()) return [];
  return listDomainControllers(world).flatMap((controller) => {
    const host = getControllerHostName(world, controller);
    return withHost(`${name}  nameserver = ${host}`, host, controller.address);
  });
}

const answerers = [hostAnswer, serviceAnswer, mailAnswer, nameServerAnswer];
const answerersByType = new Map([
  ['a', [hostAnswer]],
  ['ptr', []],
  ['srv', [serviceAnswer]],
  ['mx', [mailAnswer]],
  ['ns', [nameServerAnswer]],
  ['any', answerers],
  ['all', answerers],
]);

/** The record types that `-type` accepts. */
export const recordTypes: readonly string[] = [...answerersByType.keys()];

/** Describes the server, whose name nslookup finds by sending it a reverse query. */
function serverLines(
  world: World,
  { from, server }: Resolver,
  isDefault: boolean,
): readonly PromptOutputItem[] {
  const status = queryDnsServer(world, from, server);
  const name = (status === 'answers' ? findNameOfAddress(world, server) : undefined) ?? 'UnKnown';
  return [
    ...(status === 'timedOut' ? [line('nslookup.timeout')] : []),
    ...(status === 'answers' ? [] : [line(`nslookup.noServerName.${status}`, { address: server })]),
    line(isDefault ? 'nslookup.defaultServer' : 'nslookup.server', { name, address: server }),
    blankLine,
  ];
}

function query(world: World, resolver: Resolver, typed: string): ProgramResponse {
  const heading = serverLines(world, resolver, false);
  const status = queryDnsServer(world, resolver.from, resolver.server);
  if (status !== 'answers')
    return outputResponse([...heading, line(`nslookup.${status}`, { name: typed })], 1);
  const isReverse = isDottedQuad(typed);
  const name = isReverse ? findNameOfAddress(world, typed) : qualifyName(world, typed);
  const exists = name !== undefined && answerers.some((answer) => answer(world, name).length > 0);
  const server = findNameOfAddress(world, resolver.server) ?? resolver.server;
  const params = { server, name: typed, type: resolver.type.toUpperCase() };
  if (!exists) return outputResponse([...heading, line('nslookup.noSuchName', params)], 1);
  const records = isReverse
    ? [line('nslookup.host', { name, address: typed })]
    : (answerersByType.get(resolver.type) ?? []).flatMap((answer) => answer(world, name));
  return records.length > 0
    ? outputResponse([...heading, ...records])
    : outputResponse([...heading, line('nslookup.noRecords', params)], 1);
}

/** Applies an option such as `type=mx`. Returns null if it is invalid. */
function applyOption(resolver: Resolver, option: string): Resolver | null {
  const [name = '', value = ''] = option.toLowerCase().split('=');
  if (/^(timeout|retry|(no)?(recurse|search|debug))$/.test(name)) return resolver;
  return /^(q|querytype|ty|type)$/.test(name) && answerersByType.has(value)
    ? { ...resolver, type: value }
    : null;
}

/** Looks up `name [server]`. */
function lookUp(world: World, resolver: Resolver, [name = '', other]: readonly string[]): ProgramResponse {
  const server = other === undefined ? resolver.server : resolveHostName(world, resolver.from, other);
  if (server === null) return failWith('nslookup.unknownServer', { name: other ?? '' });
  return server === '' ? failWith('nslookup.noServers') : query(world, { ...resolver, server }, name);
}

function interactiveMode(resolver: Resolver): InteractiveProgram {
  return {
    prompt: '> ',
    readLine: ({ world, words }) => {
      const args = words.map(stripQuotes);
      const [first = '', value = ''] = args;
      const verb = first.toLowerCase();
      const stay = (response: ProgramResponse, next = resolver) => ({
        ...response,
        interactive: interactiveMode(next),
      });
      if (verb === 'exit') return {};
      if (verb === '') return stay({});
      if (verb === 'help' || verb === '?') return stay(outputResponse([line('help.nslookup')]));
      if (verb === 'set') {
        const next = applyOption(resolver, value);
        return next === null ? stay(failWith('badArgument', { argument: value })) : stay({}, next);
      }
      if (verb !== 'server' && verb !== 'lserver') return stay(lookUp(world, resolver, args));
      const server = resolveHostName(world, resolver.from, value);
      if (server === null) return stay(failWith('nslookup.unknownServer', { name: value }));
      const next = { ...resolver, server };
      return stay(outputResponse(serverLines(world, next, true)), next);
    },
  };
}

/** Simulates `nslookup`. Unlike other programs, it asks only the first DNS server and never uses NetBIOS. */
export const nslookup = networkProgram('help.nslookup', ({ world, from, args }) => {
  let resolver: Resolver = { from, server: listDnsServers(world, from)[0] ?? '', type: 'a' };
  const isOption = (arg: string) => /^-./.test(arg);
  for (const arg of args.filter(isOption)) {
    const next = applyOption(resolver, arg.slice(1));
    if (next === null) return rejectArgument(arg, 'help.nslookup');
    resolver = next;
  }
  const names = args.filter((arg) => !isOption(arg));
  const [name = '-', other, extra] = names;
  if (extra !== undefined) return rejectArgument(extra, 'help.nslookup');
  if (name !== '-') return lookUp(world, resolver, names);
  const server = other === undefined ? resolver.server : resolveHostName(world, from, other);
  if (server === null) return failWith('nslookup.unknownServer', { name: other ?? '' });
  const chosen = { ...resolver, server };
  const output = server === '' ? [line('nslookup.noServers')] : serverLines(world, chosen, true);
  return { output, interactive: interactiveMode(chosen) };
});
