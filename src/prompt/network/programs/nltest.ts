import type { ComputerNode, DomainController, World } from '#domain';
import { findNodeByName, listDomainControllers } from '#domain/selectors';
import type { ProgramResponse, PromptOutputItem } from '../../prompt-types.ts';
import { outputResponse, rawLine } from '../../responses.ts';
import {
  getControllerHostName,
  isDomainName,
  isPdcEmulator,
  locateController,
  SITE_NAME,
} from '../domain-controller.ts';
import { canReachServer } from '../hosts.ts';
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

type Operation = (world: World, node: ComputerNode, domain: string, needsPdc: boolean) => ProgramResponse;

/** Defines an operation that first has to locate a domain controller. */
const withController =
  (describe: (world: World, controller: DomainController) => readonly PromptOutputItem[]): Operation =>
  (world, node, domain, needsPdc) => {
    const controller = locateController(world, node);
    const isKnown = domain === '' ? node.domain !== null : isDomainName(world, domain);
    return isKnown && controller !== undefined && (!needsPdc || isPdcEmulator(world, controller))
      ? succeed(...describe(world, controller))
      : fail('DsGetDcName', 'ERROR_NO_SUCH_DOMAIN');
  };

const describeController = (world: World, one: DomainController): readonly PromptOutputItem[] => [
  line('nltest.controller', {
    controller: getControllerHostName(world, one),
    address: one.address,
    domain: world.directory.domain,
    site: SITE_NAME,
    pdc: isPdcEmulator(world, one) ? 'PDC ' : '',
  }),
];

/** Lists the domain controllers that Active Directory knows, including those that are down. */
const listControllers = (world: World): readonly PromptOutputItem[] => [
  line('nltest.list', { domain: world.directory.domain }),
  ...listDomainControllers(world).map((one) =>
    line('nltest.listItem', {
      controller: getControllerHostName(world, one),
      pdc: isPdcEmulator(world, one) ? '[PDC]' : '     ',
      site: SITE_NAME,
    }),
  ),
];

/** Reports the secure channel. It does not use Kerberos, so clock skew does not affect it. */
const checkSecureChannel: Operation = (world, node, domain) => {
  // Net Logon runs only on domain members.
  if (node.domain === null) return fail('I_NetLogonControl', 'RPC_S_UNKNOWN_IF');
  if (domain !== '' && !isDomainName(world, domain)) return fail('I_NetLogonControl', 'ERROR_NO_SUCH_DOMAIN');
  const controller = locateController(world, node);
  const isUp = controller !== undefined;
  const channel = line('nltest.channel', {
    flags: isUp ? '30 HAS_IP  HAS_TIMESERV' : '0',
    controller: isUp ? `\\\\${getControllerHostName(world, controller)}` : '',
    status: formatStatus(isUp ? 'NERR_Success' : 'ERROR_NO_LOGON_SERVERS'),
  });
  return { ...succeed(channel), exitCode: isUp ? 0 : 1 };
};

const operations = new Map<string, Operation>([
  ['dsgetdc', withController(describeController)],
  ['dclist', withController(listControllers)],
  ['dsgetsite', withController(() => [rawLine(SITE_NAME)])],
  ['query', checkSecureChannel],
  ['sc_query', checkSecureChannel],
  ['sc_verify', checkSecureChannel],
  ['sc_reset', checkSecureChannel],
]);

export const nltestOperations: readonly string[] = [...operations.keys()];

/** The locator flags. Every domain controller satisfies them, except for `pdc`. */
const locatorFlags = ['force', 'pdc', 'gc', 'kdc', 'timeserv', 'writable'];

/** Simulates `nltest [/server:name] operation`. */
export const nltest = serverProgram('help.nltest', ({ world, args }, node) => {
  const known = [...nltestOperations, ...locatorFlags, 'server'];
  const invalid =
    args.find((arg) => !known.includes(parseSwitch(arg).name)) ??
    args.filter((arg) => operations.has(parseSwitch(arg).name))[1];
  if (invalid !== undefined) return rejectArgument(invalid, 'help.nltest');
  const switches = args.map(parseSwitch);
  const chosen = switches.find(({ name }) => operations.has(name));
  const operation = operations.get(chosen?.name ?? '');
  if (chosen === undefined || operation === undefined) return failWith('help.nltest');
  const server = switches.find(({ name }) => name === 'server')?.value.replace(/^\\\\/, '') ?? node.name;
  const target = findNodeByName(world, server);
  if (target === undefined || !canReachServer(world, node, target))
    return fail('I_NetLogonControl', 'RPC_S_SERVER_UNAVAILABLE');
  const needsPdc = switches.some(({ name }) => name === 'pdc');
  return operation(world, target, chosen.value.split('\\')[0] ?? '', needsPdc);
});
