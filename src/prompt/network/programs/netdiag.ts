import type { ComputerNode, Nic, World } from '#domain';
import {
  canReachDomainController,
  clockSkewErrorParams,
  exceedsKerberosSkew,
  findConflictingNic,
  getActiveNetworkName,
  listDomainControllers,
  listReachableControllers,
  nicHasLink,
  nicsInBindingOrder,
  rows,
  sameName,
} from '#domain/selectors';
import type { PromptOutputItem } from '../../prompt-types.ts';
import { blankLine, outputResponse } from '../../responses.ts';
import { ANY_ADDRESS } from '../addresses.ts';
import { getControllerHostName } from '../domain-controller.ts';
import { listNetworkHosts } from '../hosts.ts';
import { listDnsServers, qualifyName, queryDnsServer } from '../names.ts';
import { line, parseSwitch, rejectArgument, serverProgram } from '../output.ts';
import { listWorkingNics, serverSender } from '../reachability.ts';

interface TestResult {
  readonly status: 'passed' | 'failed' | 'skipped';
  readonly details: readonly PromptOutputItem[];
}

const passed: TestResult = { status: 'passed', details: [] };
const skipped = (...details: readonly PromptOutputItem[]): TestResult => ({ status: 'skipped', details });
/** A test fails if it has found any errors. */
const failedBy = (...details: readonly PromptOutputItem[]): TestResult =>
  details.length === 0 ? passed : { status: 'failed', details };

const reachesGateway = (world: World, nic: Nic): boolean =>
  listNetworkHosts(world).some((host) => host.address === nic.gateway && host.isReachableFrom(nic));

/** Returns the resources in the groups that a node owns. */
const resourcesOn = (world: World, { node }: Nic) =>
  rows(world, 'resource').filter(({ group }) => world.entities.group[group]?.owner === node);

/** Lists the other computers that answer for an address or a name of this node's resources (F-21, F-22). */
const foreignHostsOn = (world: World, nic: Nic) =>
  listNetworkHosts(world).filter((host) => host.kind === 'foreign' && host.isReachableFrom(nic));

const adapterTests = {
  Ndis: (world, nic) => (nicHasLink(world, nic) ? passed : failedBy(line('netdiag.disconnected'))),
  IpConfig: (world, nic) => {
    if (nic.address === '') return failedBy(line('netdiag.noAddress'));
    const hosted = resourcesOn(world, nic).map(({ parameters }) => parameters.address);
    const taken = foreignHostsOn(world, nic).filter(({ address }) => hosted.includes(address));
    const conflicts = findConflictingNic(world, nic) === null ? taken : [nic, ...taken];
    return failedBy(...conflicts.map(({ address }) => line('netdiag.addressConflict', { address })));
  },
  DefGw: (world, nic) => {
    if (nic.gateway === '') return skipped(line('netdiag.noGateway'));
    return reachesGateway(world, nic)
      ? passed
      : failedBy(line('netdiag.gatewayDown', { address: nic.gateway }));
  },
  NbtNm: (world, nic) => {
    if (!nic.netbios) return skipped(line('netdiag.noNetbios'));
    const hosted = resourcesOn(world, nic).flatMap((resource) => getActiveNetworkName(resource) ?? []);
    const taken = foreignHostsOn(world, nic).filter(({ name }) => hosted.some((own) => sameName(own, name)));
    return failedBy(...taken.map(({ name }) => line('netdiag.nameConflict', { name })));
  },
} as const satisfies Readonly<Record<string, (world: World, nic: Nic) => TestResult>>;

type GlobalTest = (world: World, node: ComputerNode) => TestResult;

/** Defines a test that applies only to domain members and fails without a domain controller. */
const domainTest =
  (error: 'noController' | 'noSecureChannel', test: GlobalTest = () => passed): GlobalTest =>
  (world, node) => {
    if (node.domain === null) return skipped();
    if (canReachDomainController(world, node.id)) return test(world, node);
    return failedBy(line(`netdiag.${error}`, { domain: world.directory.netbiosName }));
  };

const testDns: GlobalTest = (world, node) => {
  const from = serverSender(node);
  const servers = listDnsServers(world, from);
  const working = servers.filter((server) => queryDnsServer(world, from, server) === 'answers');
  const silent = servers
    .filter((server) => !working.includes(server))
    .map((address) => line('netdiag.dnsServerDown', { address }));
  const [address] = working;
  if (address === undefined) return failedBy(...silent, line('netdiag.noDns'));
  if (!world.surroundings.dnsDown) return { status: 'passed', details: silent };
  return failedBy(...silent, line('netdiag.updateRejected', { address })); // F-23
};

/** Passes as long as one domain controller responds, but warns about each of the others. */
const testControllerList: GlobalTest = (world, node) => {
  const reachable = listReachableControllers(world, node.id).map(({ device }) => device);
  const details = listDomainControllers(world)
    .filter(({ device }) => !reachable.includes(device))
    .map((one) => line('netdiag.controllerDown', { name: getControllerHostName(world, one) }));
  return { status: 'passed', details };
};

const globalTests = {
  Member: (_, node) => (node.domain === null ? skipped(line('netdiag.notMember')) : passed),
  DefGw: (world, node) =>
    listWorkingNics(world, node).some((nic) => reachesGateway(world, nic))
      ? passed
      : failedBy(line('netdiag.noGatewayReachable')),
  DNS: testDns,
  DsGetDc: domainTest('noController'),
  DcList: domainTest('noController', testControllerList),
  Trust: domainTest('noSecureChannel'),
  Kerberos: domainTest('noController', (_, node) =>
    exceedsKerberosSkew(node) ? failedBy(line('netdiag.clockSkew', clockSkewErrorParams(node))) : passed,
  ),
  Ldap: domainTest('noController', (_, node) =>
    exceedsKerberosSkew(node) ? failedBy(line('netdiag.bindFailed')) : passed,
  ),
} as const satisfies Readonly<Record<string, GlobalTest>>;

type TestName = keyof typeof adapterTests | keyof typeof globalTests;

const adapterTestNames = Object.keys(adapterTests) as (keyof typeof adapterTests)[];
const globalTestNames = Object.keys(globalTests) as (keyof typeof globalTests)[];

/** The tests that `/test` and `/skip` accept. */
export const netdiagTests: readonly string[] = [...new Set([...adapterTestNames, ...globalTestNames])];

type NamedResult = TestResult & { readonly name: TestName };

function formatResult({ name, status, details }: NamedResult): readonly PromptOutputItem[] {
  return [
    { kind: 'field', label: `prompt-network:netdiag.test.${name}`, value: line(`netdiag.${status}`) },
    ...details,
  ];
}

function adapterHeading({ name, address, mask, gateway, dns }: Nic): readonly PromptOutputItem[] {
  const settings = {
    address: address || ANY_ADDRESS,
    mask: mask || ANY_ADDRESS,
    gateway,
    dns: dns.join(', '),
  };
  return [blankLine, line('netdiag.adapter', { name, ...settings }), blankLine];
}

/** Simulates `netdiag`, which tests each enabled connection and then the computer's use of the domain. */
export const netdiag = serverProgram('help.netdiag', ({ world, args }, node) => {
  const invalid = args.find((arg) => {
    const { name, value } = parseSwitch(arg);
    if (name === 'test' || name === 'skip') return !netdiagTests.some((test) => sameName(test, value));
    return !/^(q|v|debug|fix)$/.test(name);
  });
  if (invalid !== undefined) return rejectArgument(invalid, 'help.netdiag');
  const switches = args.map(parseSwitch);
  const has = (wanted: string, test?: string) =>
    switches.some(({ name, value }) => name === wanted && (test === undefined || sameName(value, test)));
  const isSelected = (test: string) => !has('skip', test) && (!has('test') || has('test', test));
  const isShown = ({ status }: TestResult) => !has('q') || status === 'failed';
  const adapters = nicsInBindingOrder(world, node)
    .filter(({ disabled }) => disabled !== true)
    .map((nic) => {
      const names = nicHasLink(world, nic) ? adapterTestNames.filter(isSelected) : (['Ndis'] as const);
      return {
        nic,
        results: names.map((name) => ({ name, ...adapterTests[name](world, nic) })).filter(isShown),
      };
    })
    .filter(({ results }) => results.length > 0);
  const global = globalTestNames
    .filter(isSelected)
    .map((name) => ({ name, ...globalTests[name](world, node) }))
    .filter(isShown);
  const all = [...adapters.flatMap(({ results }) => results), ...global];
  const host = node.domain === null ? node.name.toLowerCase() : qualifyName(world, node.name);
  return outputResponse(
    [
      line('netdiag.heading', { name: node.name, host }),
      ...(adapters.length === 0 ? [] : [blankLine, line('netdiag.perInterface')]),
      ...adapters.flatMap(({ nic, results }) => [...adapterHeading(nic), ...results.flatMap(formatResult)]),
      ...(global.length === 0 ? [] : [blankLine, line('netdiag.global'), blankLine]),
      ...global.flatMap(formatResult),
      blankLine,
      line('netdiag.done'),
    ],
    all.some(({ status }) => status === 'failed') ? 1 : 0,
  );
});
