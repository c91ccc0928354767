import type { ComputerNode, World } from '#domain';
import { DNS_TTL_MINUTES, listClusterDnsRecords, sameName } from '#domain/selectors';
import { askToProceed } from '../../confirmation.ts';
import { notSimulatedResponse } from '../../programs/switch-table.ts';
import type { ProgramResponse, SwitchGroup } from '../../prompt-types.ts';
import { blankLine, commandResponse, outputResponse, preformatted } from '../../responses.ts';
import { listControllerNames } from '../domain-controller.ts';
import {
  getZoneName,
  type HostRecord,
  listDnsServers,
  listZoneRecords,
  qualifyName,
  queryDnsServer,
  resolveHostName,
} from '../names.ts';
import { failWith, line, type NetworkCall, rejectArgument, serverProgram } from '../output.ts';

/** The status codes that dnscmd reports, with their symbolic names (winerror.h). */
const statusNames = {
  1722: 'RPC_S_SERVER_UNAVAILABLE',
  9601: 'DNS_ERROR_ZONE_DOES_NOT_EXIST',
  9701: 'DNS_ERROR_RECORD_DOES_NOT_EXIST',
  9714: 'DNS_ERROR_NAME_DOES_NOT_EXIST',
} as const;

const fail = (code: keyof typeof statusNames): ProgramResponse =>
  outputResponse([line('dnscmd.failed', { status: statusNames[code], code }), line(`dnscmd.e${code}`)], 1);

const succeeded = line('dnscmd.done');

/** Returns a record's name within the zone. `@` is the zone itself. */
function getNodeName(world: World, name: string): string {
  const zone = getZoneName(world);
  return name === zone ? '@' : name.replace(`.${zone}`, '');
}

const findRecords = (world: World, typed: string): readonly HostRecord[] =>
  listZoneRecords(world).filter(({ name }) => name === qualifyName(world, typed));

/** Handles `/enumrecords zone node [/type A]`. The node `@` lists the whole zone. */
function enumerateRecords({ world, args }: NetworkCall): ProgramResponse {
  const [, name = '', ...options] = args;
  const [option, type = '', ...extra] = options;
  if (option !== undefined && (!sameName(option, '/type') || type === '' || extra.length > 0))
    return rejectArgument(options.join(' '), 'help.dnscmd');
  if (option !== undefined && !/^(a|all)$/i.test(type))
    return notSimulatedResponse('dnscmd', `/type ${type}`);
  const records = /^[@.]$/.test(name) ? listZoneRecords(world) : findRecords(world, name);
  if (records.length === 0) return fail(9714);
  const rows = records
    .map(
      ({ name: host, address }) =>
        `${getNodeName(world, host).padEnd(16)}${DNS_TTL_MINUTES * 60} A  ${address}`,
    )
    .toSorted();
  return outputResponse([line('dnscmd.records'), preformatted(rows), blankLine, succeeded]);
}

/** Handles `/recorddelete zone node A [address] [/f]` (I-24). */
function deleteRecord(call: NetworkCall, node: ComputerNode): ProgramResponse {
  const { world, args } = call;
  const isForce = (arg: string) => /^[/-]f$/i.test(arg);
  const [, typed = '', type, address, extra] = args.filter((arg) => !isForce(arg));
  if (type === undefined) return failWith('help.dnscmd');
  if (extra !== undefined) return rejectArgument(extra, 'help.dnscmd');
  const records = findRecords(world, typed);
  if (records.length === 0) return fail(9714);
  const record = records.find((one) => one.address === (address ?? one.address));
  if (record === undefined || !sameName(type, 'A')) return fail(9701);
  const remove = () =>
    commandResponse({
      commands: [{ type: 'deleteDnsRecord', node: node.name, name: getNodeName(world, record.name) }],
      getOutput: () => [line('dnscmd.deleted', { name: record.name }), succeeded],
      formatError: () => [],
      mapErrorCode: () => 1,
    });
  return args.some(isForce) ? remove() : askToProceed(call, [line('dnscmd.confirm', { ...record })], remove);
}

/** Handles `/recordadd zone node [ttl] A address`. */
function addRecord({ world, args }: NetworkCall, node: ComputerNode): ProgramResponse {
  const [, typed = '', type, address, extra] = args;
  if (type === undefined || address === undefined) return failWith('help.dnscmd');
  if (!sameName(type, 'A')) return notSimulatedResponse('dnscmd', /^\d+$/.test(type) ? 'TTL' : type);
  if (extra !== undefined) return rejectArgument(extra, 'help.dnscmd');
  const name = qualifyName(world, typed);
  return commandResponse({
    commands: [{ type: 'addDnsRecord', node: node.name, name: getNodeName(world, name), address }],
    getOutput: () => [line('dnscmd.added', { name, address }), succeeded],
    formatError: () => [],
    mapErrorCode: () => 1,
  });
}

/** The operations on a zone, with the number of arguments that each requires. */
const zoneOperations = new Map<string, readonly [count: number, run: typeof addRecord]>([
  ['/enumrecords', [2, enumerateRecords]],
  ['/recordadd', [2, addRecord]],
  ['/recorddelete', [2, deleteRecord]],
  ['/zoneprint', [1, (call) => enumerateRecords({ ...call, args: ['', '@', ...call.args.slice(1)] })]],
]);
const operationNames = ['/enumzones', '/clearcache', ...zoneOperations.keys()];

export const dnscmdSwitches: readonly SwitchGroup[] = [
  {
    effective: [...operationNames.map((name) => name.slice(1)), 'f', 'type'],
    noEffect: ['detail', 'continue', 'authority', 'child', 'primary', 'forward', 'ds'],
    notSimulated: [
      ...['info', 'config', 'statistics', 'restart', 'writebackfiles', 'startscavenging', 'ageallrecords'],
      ...['resetlistenaddresses', 'resetforwarders', 'nodedelete', 'aging', 'openacl', 'glue', 'additional'],
      ...['startchild', 'node', 'secondary', 'reverse', 'cache', 'auto-created', 'forwarder', 'stub', 'file'],
      ...['info', 'add', 'delete', 'pause', 'resume', 'reload', 'writeback', 'refresh', 'export'].map(
        (verb) => `zone${verb}`,
      ),
      ...['updatefromds', 'resettype', 'resetsecondaries', 'resetscavengeservers', 'resetmasters'].map(
        (verb) => `zone${verb}`,
      ),
      ...['enum', 'create', 'delete', 'enlist', 'unenlist', 'zonechange'].map(
        (verb) => `${verb}directorypartition${verb === 'enum' ? 's' : ''}`,
      ),
      ...['directorypartitioninfo', 'createbuiltindirectorypartitions'],
    ],
  },
];

/** Whether the named server, or without a name any of this computer's DNS servers, responds. */
function isServerResponding({ world, from }: NetworkCall, server: string | undefined): boolean {
  const addresses =
    server === undefined ? listDnsServers(world, from) : [resolveHostName(world, from, server) ?? ''];
  return addresses.some((address) => queryDnsServer(world, from, address) === 'answers');
}

/** Simulates `dnscmd [server] /operation`. */
export const dnscmd = serverProgram('help.dnscmd', (call, node) => {
  const { world } = call;
  const words = [...call.args];
  const server = words[0]?.startsWith('/') === true ? undefined : words.shift()?.replace(/^\\\\/, '');
  const [typed, ...args] = words;
  if (typed === undefined) return failWith('help.dnscmd');
  if (!operationNames.some((name) => sameName(name, typed))) return rejectArgument(typed, 'help.dnscmd');
  const [count = 0, operation] = zoneOperations.get(typed.toLowerCase()) ?? [];
  if (args.length < count || (operation === undefined && args.length > 0)) return failWith('help.dnscmd');
  if (!isServerResponding(call, server)) return fail(1722);
  const zone = getZoneName(world);
  if (operation === undefined)
    return outputResponse([
      line(sameName(typed, '/enumzones') ? 'dnscmd.zones' : 'dnscmd.cacheCleared', { zone }),
      blankLine,
      succeeded,
    ]);
  return sameName(args[0]?.replace(/\.$/, '') ?? '', zone) ? operation({ ...call, args }, node) : fail(9601);
});

export function completeDnscmd(world: World, words: readonly string[]): readonly string[] {
  const at = words.findIndex((word) => word.startsWith('/'));
  if (at < 0) return [...(words.length === 0 ? listControllerNames(world) : []), ...operationNames];
  const names = listClusterDnsRecords(world).map(({ name }) => name);
  const byPosition = sameName(words[at] ?? '', '/recorddelete')
    ? [names, ['A'], ['/f']]
    : [['@', ...names], ['/type'], ['A']];
  return [[getZoneName(world)], ...byPosition][words.length - at - 1] ?? [];
}
