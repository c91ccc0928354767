import { hasWeakness, type LocatedClue, type StateClue, type World } from '#domain';
import {
  answersToOwaName,
  computerState,
  countDismountedMailboxes,
  findCableAtPort,
  findDeviceByName,
  findEvsByName,
  findNetworkByName,
  findNlbHostByName,
  findNodeByName,
  findPart,
  findResourceByName,
  getPartLed,
  isDeviceOn,
  isRunningAsClusterMember,
  isSwitchFlooded,
  isWindowsRunning,
  listClusterNodes,
  listDevicePorts,
  listPowerSourcesOf,
  listReportedRisks,
  nlbHostStatus,
  nodeState,
  portLinkState,
  protocolSettings,
  resolvesClusterAddress,
  resourceState,
  rows,
  sameName,
} from '#domain/selectors';
import type { CompiledLevel, ConsoleId } from '#levels';
import {
  initialShellState,
  isFailureExitCode,
  type PipedTextFormatter,
  planCommandLine,
  renderOutput,
} from '#prompt';

type LevelTools = Pick<CompiledLevel, 'tools' | 'monitoring'>;
type CommandClue = Extract<StateClue, { kind: 'command' }>;

/** The console that shows each kind of clue. The rack room and the top bar need none. */
const consoleByClueKind = {
  event: 'event-viewer',
  clusterLog: 'cluster-log',
  command: 'command-prompt',
  node: 'cluster-administrator',
  resource: 'cluster-administrator',
  possibleOwners: 'cluster-administrator',
  networkRole: 'cluster-administrator',
  store: 'exchange-system-manager',
  sslRequired: 'exchange-system-manager',
  hostHeader: 'exchange-system-manager',
  routerArp: 'switch-and-router',
  switchFlooding: 'switch-and-router',
  nlbHost: 'nlb-manager',
  emptyPort: null,
  linkLight: null,
  powerLight: null,
  sharedFeed: null,
  powerCord: null,
  amberLed: null,
  flashingLed: null,
  trippedBreaker: null,
  systemDisk: null,
  screen: null,
  nodeRisk: null,
} as const satisfies Record<Exclude<LocatedClue['kind'], 'weakness'>, ConsoleId | null>;

/** In PowerShell, cmdlets replace the log viewers and show the states of nodes and resources. */
const POWERSHELL_CLUE_KINDS: readonly LocatedClue['kind'][] = [
  'command',
  'event',
  'clusterLog',
  'node',
  'resource',
];

/** Whether the trainee can see the clue in this world, using only the level's tools and monitoring. */
export function isClueVisible(level: LevelTools, world: World, clue: LocatedClue): boolean {
  const isInPowerShell = POWERSHELL_CLUE_KINDS.includes(clue.kind) && level.tools.includes('powershell');
  const usual = clue.kind === 'weakness' ? clue.console : consoleByClueKind[clue.kind];
  const tool = isInPowerShell ? 'powershell' : usual;
  if (tool !== null && !level.tools.some((one) => one === tool)) return false;
  if (usual === 'cluster-administrator' && !canConnectToCluster(world)) return false;
  if (clue.kind === 'nodeRisk') return listReportedRisks(world, level.monitoring ?? 'full').includes('node');
  if (clue.kind === 'weakness') return hasWeakness(world, { weakness: clue.weakness, subject: clue.name });
  if (clue.kind === 'command') return matchesCommandOutput(world, clue) === true;
  if (clue.kind === 'event' || clue.kind === 'clusterLog') return isRunning(world, clue.computer);
  if (clue.kind === 'node')
    return check(findNodeByName(world, clue.name), ({ id }) => nodeState(world, id) === clue.state);
  if (clue.kind === 'resource')
    return check(findResourceByName(world, clue.name), ({ id }) => resourceState(world, id) === clue.state);
  if (clue.kind === 'powerCord')
    return check(findDeviceByName(world, clue.name), (device) =>
      listPowerSourcesOf(world, device).some(({ name }) => sameName(name, clue.source)),
    );
  return objectChecks[clue.kind](world, clue.name);
}

/** Prints only a message's values, because a clue must be the same in every language. */
const valuesOnly: PipedTextFormatter = {
  text: (_, params) => Object.values(params).join(' '),
  reason: (_, params) => Object.values(params).join(' '),
  logLine: ({ type }) => type,
};

/** Whether the command's output matches the clue. Null if it cannot be run or would change anything. */
export function matchesCommandOutput(
  world: World,
  { computer, line, input, shows, lacks }: CommandClue,
): boolean | null {
  if (!isRunning(world, computer)) return null;
  const start = planCommandLine(world, initialShellState(computer), line, valuesOnly);
  if (input !== undefined && start.place.interactive === undefined) return null;
  const plan = input === undefined ? start : planCommandLine(world, start.place, input);
  if (plan.commands.length > 0) return null;
  const result = plan.outcome([], world);
  if (shows === undefined && lacks === undefined) return isFailureExitCode(result.exitCode);
  const output = renderOutput([...plan.opening, ...result.output], valuesOnly).join('\n');
  return (shows === undefined || output.includes(shows)) && (lacks === undefined || !output.includes(lacks));
}

const check = <T>(found: T | undefined, test: (found: T) => boolean): boolean =>
  found !== undefined && test(found);

const isRunning = (world: World, name: string): boolean =>
  check(findNodeByName(world, name), ({ id }) => isWindowsRunning(world, id));

const canConnectToCluster = (world: World): boolean =>
  listClusterNodes(world).some(
    ({ id }) => isWindowsRunning(world, id) && isRunningAsClusterMember(world, id),
  );

const findPort = (world: World, name: string) => rows(world, 'port').find(({ id }) => sameName(id, name));

const findNlbCluster = ({ nlb }: World, name: string) => (sameName(nlb?.name ?? '', name) ? nlb : undefined);

function hasSharedFeed(world: World, name: string): boolean {
  const device = findDeviceByName(world, name);
  const sources = (device === undefined ? [] : listDevicePorts(world, device)).flatMap(({ id, portKind }) => {
    const cable = portKind === 'inlet' ? findCableAtPort(world, id) : undefined;
    return cable === undefined
      ? []
      : [world.entities.port[cable.from === id ? cable.to : cable.from]?.device];
  });
  return sources.length > 1 && new Set(sources).size === 1;
}

const objectChecks = {
  possibleOwners: (world, name) =>
    check(findResourceByName(world, name), ({ possibleOwners }) =>
      listClusterNodes(world).some(({ id }) => !possibleOwners.includes(id)),
    ),
  networkRole: (world, name) =>
    check(findNetworkByName(world, name), ({ role }) => role === 'client' || role === 'disabled'),
  store: (world, name) =>
    check(findEvsByName(world, name), (evs) => countDismountedMailboxes(world, evs) > 0),
  sslRequired: (world, name) =>
    check(findEvsByName(world, name), (evs) => protocolSettings(evs, 'http').requireSsl === true),
  hostHeader: (world, name) => check(findEvsByName(world, name), (evs) => !answersToOwaName(world, evs)),
  routerArp: (world, name) =>
    check(findNlbCluster(world, name), (nlb) => !resolvesClusterAddress(nlb, 'outside')),
  switchFlooding: (world, name) => findNlbCluster(world, name) !== undefined && isSwitchFlooded(world),
  nlbHost: (world, name) =>
    check(
      findNlbHostByName(world, name),
      (host) => world.nlb != null && nlbHostStatus(world, world.nlb, host) === 'stopped',
    ),
  emptyPort: (world, name) => check(findPort(world, name), ({ id }) => portLinkState(world, id) === 'none'),
  linkLight: (world, name) => check(findPort(world, name), ({ id }) => portLinkState(world, id) === 'down'),
  powerLight: (world, name) => check(findDeviceByName(world, name), ({ id }) => !isDeviceOn(world, id)),
  sharedFeed: hasSharedFeed,
  amberLed: (world, name) => check(findPart(world, name), (part) => getPartLed(world, part) === 'amber'),
  flashingLed: (world, name) =>
    check(findPart(world, name), (part) => getPartLed(world, part) === 'flashingAmber'),
  trippedBreaker: (world, name) => findDeviceByName(world, name)?.tripped === true,
  systemDisk: (world, name) => findNodeByName(world, name)?.systemDisk === 'dead',
  screen: (world, name) =>
    check(findNodeByName(world, name), ({ id }) => computerState(world, id) === 'hung'),
} satisfies Readonly<Record<string, (world: World, name: string) => boolean>>;
