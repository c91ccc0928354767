import {
  attendantOf,
  type Command,
  deviceId,
  deviceStatus,
  evsNamed,
  resourceNamed,
  type World,
} from '#domain';
import { accountDeeds } from './account-steps.ts';
import { nlbCommands } from './build-nlb.ts';
import { diskCommand } from './disk-steps.ts';
import { deadDevice, faultCommands, healCommands } from './fault-steps.ts';
import { expandGroup, inOrder, named } from './given-words.ts';
import { goExchangeDeeds } from './goexchange-steps.ts';
import {
  connectionCommands,
  iscsiCommands,
  maskCommands,
  placeCommands,
  scsiCommands,
  takeOutCommands,
  teamCommands,
  zoneCommands,
} from './hardware.ts';
import { exchangeSetup, newResourceCommands, servicePassword } from './lab-builder.ts';
import { feedOf, type LabPlan } from './lab-setup.ts';
import { groupCommand, resourceCommands, said } from './properties.ts';
import type {
  GivenGroup,
  GivenResource,
  GivenVirtualServer,
  NewProperties,
  Step,
} from './scenario-schema.ts';
import type { Scene } from './scene.ts';
import { systemManagerCommand } from './system-manager.ts';
import { virtualServerCommands } from './virtual-server.ts';

type Deeds = {
  readonly [W in keyof Step]?: (value: NonNullable<Step[W]>, scene: Scene) => readonly Command[];
};

type SetupWords = Exclude<NonNullable<Step['setup']>, string>;

const setupDeeds = {
  install: (node: string, { path }: SetupWords) => ({ ...exchangeSetup(node), ...said({ path }) }),
  remove: (node: string) => ({ type: 'removeExchange', node }) as const,
  forestPrep: (node: string, { administrator }: SetupWords) =>
    ({ type: 'prepareForest', node, ...said({ administrator }) }) as const,
  domainPrep: (node: string) => ({ type: 'prepareDomain', node }) as const,
};

const deeds: Deeds = {
  pause: (node) => [{ type: 'pauseNode', node }],
  resume: (node) => [{ type: 'resumeNode', node }],
  evict: (node) => [{ type: 'evictNode', node }],
  add: (node) => [{ type: 'addNode', node, password: servicePassword }],
  installComponents: (given) => [{ type: 'installWindowsComponents', ...given }],
  setup: (given) => [
    typeof given === 'string' ? exchangeSetup(given) : setupDeeds[given.do](given.node, given),
  ],
  ...accountDeeds,
  ...goExchangeDeeds,
  startService: (given) => [
    typeof given === 'string'
      ? { type: 'startClusterService', node: given }
      : { type: 'startClusterService', node: given.node, ...said({ switches: given.switches }) },
  ],
  stopService: (node) => [{ type: 'stopClusterService', node }],
  backUp: (given) => [{ type: 'backUpNode', ...given }],
  cancelBackup: (node) => [{ type: 'cancelBackup', node }],
  floppy: (node) => [{ type: 'writeRecoveryFloppy', node }],
  replaceDisk: newSystemDisk,
  restore: (given) => [
    { type: 'restoreNode', ...(typeof given === 'string' ? { node: given, floppy: 1, media: 1 } : given) },
  ],
  reinstall: (node) => [{ type: 'reinstallWindows', node }],
  restoreState: (given) => [{ type: 'restoreSystemState', ...given }],
  powerOn: switchOn,
  shutdown: (node) => [{ type: 'shutDownComputer', node }],
  reboot: (node, scene) =>
    isHung(node, scene) ? switchOn(node, scene) : [{ type: 'restartComputer', node }],
  online: ({ group = '', resource }) => [
    resource === undefined ? { type: 'onlineGroup', group } : { type: 'onlineResource', resource },
  ],
  offline: ({ group = '', resource }) => [
    resource === undefined ? { type: 'offlineGroup', group } : { type: 'offlineResource', resource },
  ],
  delete: ({ group = '', resource }) => [
    resource === undefined ? { type: 'deleteGroup', group } : { type: 'deleteResource', resource },
  ],
  move: ({ group, to }) => [{ type: 'moveGroup', group, to: to === 'best' ? '' : to }],
  systemManager: (deed, { plan }) => [systemManagerCommand(deed, plan.nodes[0] ?? '')],
  disks: (step) => [diskCommand(step)],
  nlb: (step, { plan, world }) => nlbCommands(step, plan, world),
  create: creationOf,
  removeEvs: (evs, { world }) => [{ type: 'removeVirtualServer', resource: attendantName(world, evs) }],
  upgradeEvs: (evs, { world }) => [{ type: 'upgradeVirtualServer', resource: attendantName(world, evs) }],
  certificate: (node) => [{ type: 'installCertificate', node }],
  addDependency: ({ from, on }, { world }) => [
    {
      type: 'setResourceProperties',
      resource: from,
      dependsOn: [...dependenciesOf(world, from), on],
    },
  ],
  fail: (resource) => [{ type: 'failResource', resource }],
  set: propertiesOf,
  zones: (zones, { plan }) => zoneCommands(zones, plan),
  mask: (given, { world }) => maskCommands(given, world),
  scsi: (given) => scsiCommands(given),
  team: (given, { plan }) => teamCommands(given, plan),
  connection: connectionCommands,
  iscsi: (given) => iscsiCommands(given),
  place: (given, { world }) => placeCommands(given, world),
  takeOut: (given) => takeOutCommands(given),
  fit: (given) => [{ type: 'fitCard', ...given }],
  fault: faultCommands,
  heal: healCommands,
};

/** Converts a step to commands, which are submitted in order without advancing time. */
export function commandsOf(step: Step, world: World, plan: LabPlan): readonly Command[] {
  const [word] = Object.keys(step) as (keyof Step)[];
  const deed = word === undefined ? undefined : deeds[word];
  return word === undefined || deed === undefined ? [] : deed(step[word] as never, { world, plan });
}

function isHung(node: string, { world }: Scene): boolean {
  return deviceStatus(world, deviceId(node)) === 'hung';
}

/**
 * Starts a computer, first restoring its power or forcing it off if it has stopped responding. Does nothing
 * if it is already running or starting.
 */
function switchOn(node: string, { world }: Scene): readonly Command[] {
  const status = deviceStatus(world, deviceId(node));
  if (status === 'on' || status === 'starting') return [];
  const press = { type: 'pressPowerButton', device: node } as const;
  if (status === 'hung') return [{ type: 'holdPowerButton', device: node }, press];
  return status === 'noPower' ? [{ type: 'healFault', ...deadDevice(feedOf(node)) }, press] : [press];
}

/** Returns the name of an EVS's System Attendant resource, or the default name if it does not exist. */
function attendantName(world: World, name: string): string {
  const evs = evsNamed(world, name);
  const attendant = evs === undefined ? undefined : attendantOf(world, evs);
  return attendant?.name ?? `SA (${name})`;
}

/** Powers off the server, replaces its system disk and boots it from the CD. */
function newSystemDisk(node: string, { world }: Scene): readonly Command[] {
  const isOff = deviceStatus(world, deviceId(node)) === 'off';
  return [
    ...(isOff ? [] : [{ type: 'holdPowerButton', device: node } as const]),
    { type: 'replaceSystemDisk', node },
    { type: 'pressPowerButton', device: node },
  ];
}

function dependenciesOf(world: World, resource: string): readonly string[] {
  const row = resourceNamed(world, resource);
  return (row?.dependsOn ?? []).map((id) => world.entities.resource[id]?.name ?? '');
}

/**
 * Converts a `create` step to commands. Creating an EVS takes simulated time, so the runner handles that
 * case.
 */
function creationOf(
  { resource, group, evs, virtualServer }: NonNullable<Step['create']>,
  scene: Scene,
): readonly Command[] {
  const { world, plan } = scene;
  if (evs !== undefined) return [];
  const server = named<GivenVirtualServer>(virtualServer);
  if (server !== undefined) return virtualServerCommands(server, scene);
  const whole = named<GivenGroup>(group);
  const part = named<GivenResource>(resource);
  if (part !== undefined) return newResourceCommands(world, plan, whole?.name ?? '', part);
  if (whole === undefined) return [];
  const groups = expandGroup(whole);
  const parts = groups.flatMap(({ name, resources = [] }) =>
    inOrder(resources).map((each) => ({ name, each })),
  );
  return [
    ...groups.flatMap(newGroupCommands),
    ...parts.flatMap(({ name, each }, index) => {
      const before = parts.slice(0, index).filter((other) => other.each.type === each.type).length;
      return newResourceCommands(world, plan, name, each, before);
    }),
  ];
}

/**
 * Creates and configures a group. The cluster chooses the initial owner, so the group is moved while still
 * empty.
 */
function newGroupCommands(whole: GivenGroup): readonly Command[] {
  const { name, owner, preferredOwners = [] } = whole;
  const rest = groupCommand(name, whole);
  return [
    { type: 'createGroup', group: name, description: '', preferredOwners },
    ...(rest === null ? [] : [rest]),
    ...(owner === undefined ? [] : [{ type: 'moveGroup', group: name, to: owner } as const]),
  ];
}

function propertiesOf(
  { resource, group, network, role, priority, ...words }: NewProperties,
  { world }: Scene,
): readonly Command[] {
  if (resource !== undefined) return resourceCommands(resource, words);
  if (group !== undefined) {
    const command = groupCommand(group, words);
    return command === null ? [] : [command];
  }
  const name = network ?? '';
  return [
    ...(role === undefined ? [] : [{ type: 'setNetworkProperties', network: name, role } as const]),
    ...(priority === undefined ? [] : [priorityCommand(world, name, priority)]),
  ];
}

/** Moves a network to a 1-based position in the priority order. */
function priorityCommand(world: World, network: string, priority: number): Command {
  const order = (world.cluster?.networkPriority ?? []).map((id) => world.entities.network[id]?.name ?? '');
  const others = order.filter((name) => name !== network);
  return { type: 'setNetworkPriority', networks: others.toSpliced(priority - 1, 0, network) };
}
