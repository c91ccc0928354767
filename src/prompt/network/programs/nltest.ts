import { type ComputerNode, canReachDomainController, findNodeByName, type World } from '#domain';
import type { ProgramResponse, PromptOutputItem } from '../../prompt-types.ts';
import { outputResponse, rawLine } from '../../responses.ts';
import { isDomainName, SITE_NAME } from '../domain-controller.ts';
import { canReachServer, domainControllerName } from '../hosts.ts';
import { qualifyName } from '../names.ts';
import { failWith, line, parseSwitch, rejectArgument, serverProgram } from '../output.ts';

const statusCodes = {
  NERR_Success: 0,
  ERROR_NO_LOGON_SERVERS: 1311,
  ERROR_NO_SUCH_DOMAIN: 1355,
  RPC_S_UNKNOWN_IF: 1717,
  RPC_S_SERVER_UNAVAILABLE: 1722,
} as const;
type Status = keyof typeof statusCodes;

const formatStatus = (status: Status): string =>
  `Status = ${statusCodes[status]} 0x${statusCodes[status].toString(16)} ${status}`;

const fail = (api: string, status: Status): ProgramResponse =>
  failWith('nltest.failed', { api, status: formatStatus(status) });

const succeed = (...output: readonly PromptOutputItem[]): ProgramResponse =>
  outputResponse([...output, line('nltest.done')]);

type Operation = (world: World, node: ComputerNode, domain: string) => ProgramResponse;

/** Defines an operation that first has to locate a domain controller. */
const withController =
  (describe: (world: World, controller: string) => PromptOutputItem): Operation =>
  (world, node, domain) =>
    (domain === '' ? node.domain !== null : isDomainName(world, domain)) &&
    canReachDomainController(world, node.id)
      ? succeed(describe(world, qualifyName(world, domainControllerName(world))))
      : fail('DsGetDcName', 'ERROR_NO_SUCH_DOMAIN');

/** Reports the secure channel. It does not use Kerberos, so clock skew does not affect it. */
const checkSecureChannel: Operation = (world, node, domain) => {
  // Net Logon runs only on domain members.
  if (node.domain === null) return fail('I_NetLogonControl', 'RPC_S_UNKNOWN_IF');
  if (domain !== '' && !isDomainName(world, domain)) return fail('I_NetLogonControl', 'ERROR_NO_SUCH_DOMAIN');
  const isUp = canReachDomainController(world, node.id);
  const channel = line('nltest.channel', {
    flags: isUp ? '30 HAS_IP  HAS_TIMESERV' : '0',
    controller: isUp ? `\\\\${qualifyName(world, domainControllerName(world))}` : '',
    status: formatStatus(isUp ? 'NERR_Success' : 'ERROR_NO_LOGON_SERVERS'),
  });
  return { ...succeed(channel), exitCode: isUp ? 0 : 1 };
};

const operations = new Map<string, Operation>([
  [
    'dsgetdc',
    withController(({ directory: { domain, controllerAddress: address } }, controller) =>
      line('nltest.controller', { controller, address, domain, site: SITE_NAME }),
    ),
  ],
  [
    'dclist',
    withController(({ directory: { domain } }, controller) =>
      line('nltest.list', { controller, domain, site: SITE_NAME }),
    ),
  ],
  ['dsgetsite', withController(() => rawLine(SITE_NAME))],
  ['query', checkSecureChannel],
  ['sc_query', checkSecureChannel],
  ['sc_verify', checkSecureChannel],
  ['sc_reset', checkSecureChannel],
]);

export const nltestOperations: readonly string[] = [...operations.keys()];

/** The locator flags, all of which the only domain controller satisfies. */
const locatorFlags = ['force', 'pdc', 'gc', 'kdc', 'timeserv', 'writable'];

/** Simulates `nltest [/server:name] operation`. */
export const nltest = serverProgram('help.nltest', ({ world, args }, node) => {
  const known = [...nltestOperations, ...locatorFlags, 'server'];
  const invalid = args.find((arg) => !known.includes(parseSwitch(arg).name));
  if (invalid !== undefined) return rejectArgument(invalid, 'help.nltest');
  const switches = args.map(parseSwitch);
  const chosen = switches.find(({ name }) => operations.has(name));
  const operation = operations.get(chosen?.name ?? '');
  if (chosen === undefined || operation === undefined) return failWith('help.nltest');
  const server = switches.find(({ name }) => name === 'server')?.value.replace(/^\\\\/, '') ?? node.name;
  const target = findNodeByName(world, server);
  if (target === undefined || !canReachServer(world, node, target))
    return fail('I_NetLogonControl', 'RPC_S_SERVER_UNAVAILABLE');
  return operation(world, target, chosen.value.split('\\')[0] ?? '');
});
