import type { ComputerNode, DomainController, World } from '#domain';
import {
  canReachDomainController,
  domainControllerSegments,
  exceedsKerberosSkew,
  findNodeByName,
  getControllerName,
  listDomainControllers,
  sameName,
} from '#domain/selectors';
import type { ProgramResponse, PromptOutputItem } from '../../prompt-types.ts';
import { blankLine, outputResponse } from '../../responses.ts';
import {
  findControllerByAddress,
  isDomainName,
  isPdcEmulator,
  locateController,
  SITE_NAME,
} from '../domain-controller.ts';
import { qualifyName, resolveHostName } from '../names.ts';
import { failWith, line, parseSwitch, rejectArgument, serverProgram } from '../output.ts';
import { connectTcp } from '../ports.ts';
import { serverSender } from '../reachability.ts';

const LDAP_PORT = 389;
const defaultTests = [
  'Replications',
  'NetLogons',
  'Advertising',
  'KnowsOfRoleHolders',
  'Services',
  'FsmoCheck',
];

/** The tests that `/test` accepts. Connectivity always runs, and DNS runs only on request. */
export const dcdiagTests: readonly string[] = ['Connectivity', ...defaultTests, 'DNS'];

interface TestResult {
  readonly test: string;
  /** The lines that explain a failure. Empty if the test passed. */
  readonly errors: readonly PromptOutputItem[];
}

/** Connects and authenticates to the server. Returns the error, or null if it is a usable domain controller. */
function bind(world: World, node: ComputerNode, server: string): ProgramResponse | null {
  const from = serverSender(node);
  const address = resolveHostName(world, from, server);
  const fail = (error: PromptOutputItem) => outputResponse([line('dcdiag.heading'), error], 1);
  if (address === null) return fail(line('dcdiag.unknownServer', { server }));
  if (connectTcp(world, from, address, LDAP_PORT) === null) {
    const key = findNodeByName(world, server) === undefined ? 'dcdiag.noConnection' : 'dcdiag.notController';
    return fail(line(key, { server }));
  }
  return exceedsKerberosSkew(node) ? fail(line('dcdiag.clockSkew', { server })) : null; // F-31
}

/** Lists the domain controllers that are turned off or disconnected. */
const listFailedControllers = (world: World): readonly DomainController[] =>
  listDomainControllers(world).filter(({ device }) => domainControllerSegments(world, device).length === 0);

function runTest(world: World, node: ComputerNode, server: string, test: string): TestResult {
  const { domain } = world.directory;
  const name = qualifyName(world, server);
  if (test === 'Connectivity' && !canReachDomainController(world, node.id))
    return { test, errors: [line('dcdiag.notResolved', { name })] };
  if (test === 'DNS' && world.surroundings.dnsDown)
    return { test, errors: [line('dcdiag.noDynamicUpdate', { domain })] }; // F-23
  const needsPdc = test === 'KnowsOfRoleHolders' || test === 'FsmoCheck';
  const errors = listFailedControllers(world)
    .filter((one) => test === 'Replications' || (needsPdc && isPdcEmulator(world, one)))
    .map((one) =>
      line(needsPdc ? 'dcdiag.roleHolderDown' : 'dcdiag.partnerDown', {
        server: getControllerName(world, one),
      }),
    );
  return { test, errors };
}

/** Simulates `dcdiag /s:server`, which tests a domain controller from a member server. */
export const dcdiag = serverProgram('help.dcdiag', ({ world, args }, node) => {
  const invalid = args.find((arg) => {
    const { name, value } = parseSwitch(arg);
    if (name === 'test' || name === 'skip') return !dcdiagTests.some((test) => sameName(test, value));
    return !/^(s|n|a|e|q|v|c|fix|dnsbasic|dnsdynamicupdate|dnsall)$/.test(name);
  });
  if (invalid !== undefined) return rejectArgument(invalid, 'help.dcdiag');
  const valuesOf = (wanted: string) =>
    args.map(parseSwitch).flatMap(({ name, value }) => (name === wanted ? [value] : []));
  const [domain] = valuesOf('n');
  if (domain !== undefined && !(isDomainName(world, domain) && canReachDomainController(world, node.id)))
    return failWith('dcdiag.unknownDomain', { domain });
  const located = domain === undefined ? undefined : locateController(world, node);
  const [target = located === undefined ? node.name : getControllerName(world, located)] = valuesOf('s');
  const error = bind(world, node, target);
  if (error !== null) return error;
  const tested = findControllerByAddress(world, resolveHostName(world, serverSender(node), target));
  const server = tested === undefined ? target : getControllerName(world, tested);
  const isListed = (name: string, test: string) => valuesOf(name).some((value) => sameName(value, test));
  const isSelected = (test: string) =>
    valuesOf('test').length > 0 ? isListed('test', test) : test !== 'DNS' || valuesOf('c').length > 0;
  const connectivity = runTest(world, node, server, 'Connectivity');
  const primary = (connectivity.errors.length > 0 ? [] : dcdiagTests.slice(1))
    .filter((test) => isSelected(test) && !isListed('skip', test))
    .map((test) => runTest(world, node, server, test));
  const failures = [connectivity, ...primary].filter(({ errors }) => errors.length > 0);
  const format = ({ test, errors }: TestResult) => [
    line('dcdiag.starting', { test }),
    ...errors,
    line(errors.length === 0 ? 'dcdiag.passed' : 'dcdiag.failed', { server, test }),
  ];
  const testing = line('dcdiag.testing', { site: SITE_NAME, server });
  const report = [
    line('dcdiag.heading'),
    line('dcdiag.initialTests'),
    testing,
    ...format(connectivity),
    blankLine,
    line('dcdiag.primaryTests'),
    testing,
    ...(connectivity.errors.length > 0 ? [line('dcdiag.skipping', { server })] : primary.flatMap(format)),
  ];
  return outputResponse(
    valuesOf('q').length > 0 ? failures.flatMap(format) : report,
    Math.sign(failures.length),
  );
});
