import {
  type Command,
  deviceId,
  deviceOperatingStatus,
  findEvsByName,
  findResourceByName,
  findSystemAttendant,
  type World,
} from '#domain';
import { accountStepHandlers, getCurrentPassword } from './account-steps.ts';
import { nlbStepToCommands } from './build-nlb.ts';
import { filesCommand, storeBackupCommand, storeRestoreCommand } from './database-steps.ts';
import { arrayStepToCommand, diskStepToCommand } from './disk-steps.ts';
import { createDeviceFailureFault, injectFaultCommands, repairCommands } from './fault-steps.ts';
import { goExchangeStepHandlers } from './goexchange-steps.ts';
import {
  changeIpSettingsCommands,
  installDeviceCommands,
  iscsiCommands,
  lunMaskCommands,
  nicTeamCommands,
  removePartCommands,
  scsiCommands,
  zoneCommands,
} from './hardware.ts';
import { installExchangeCommand, newResourceCommands } from './lab-builder.ts';
import { getDevicePowerStripName, type LabInventory } from './lab-setup.ts';
import { configureResourceCommands, groupPropertiesCommand, omitUndefined } from './properties.ts';
import type {
  GivenGroup,
  GivenResource,
  ScenarioStep,
  SetStepArgs,
  VirtualServerStepArgs,
} from './scenario-schema.ts';
import { expandNameShorthand, expandNumberedGroups, sortByDependencies } from './shorthand.ts';
import type { StepContext } from './step-context.ts';
import { systemManagerCommand } from './system-manager-steps.ts';
import { applicationWizardCommands } from './virtual-server.ts';

type StepHandlers = {
  readonly [W in keyof ScenarioStep]?: (
    value: NonNullable<ScenarioStep[W]>,
    context: StepContext,
  ) => readonly Command[];
};

type SetupStep = Exclude<NonNullable<ScenarioStep['setup']>, string>;

function setupCommand(step: SetupStep): Command {
  const { node } = step;
  switch (step.do) {
    case 'install':
      return { ...installExchangeCommand(node), ...omitUndefined({ path: step.path }) };
    case 'remove':
      return { type: 'removeExchange', node };
    case 'forestPrep':
      return { type: 'prepareForest', node, ...omitUndefined({ administrator: step.administrator }) };
    case 'domainPrep':
      return { type: 'prepareDomain', node };
    case 'servicePack':
      return { type: 'installExchangeServicePack', node, pack: step.number };
    case 'cancelServicePack':
      return { type: 'cancelExchangeServicePack', node };
  }
}

const stepHandlers: StepHandlers = {
  pause: (node) => [{ type: 'pauseNode', node }],
  resume: (node) => [{ type: 'resumeNode', node }],
  evict: (node) => [{ type: 'evictNode', node }],
  add: (node, { world }) => [
    { type: 'addNode', node, password: getCurrentPassword(world, world.cluster?.serviceAccount ?? '') },
  ],
  installComponents: (value) => [{ type: 'installWindowsComponents', ...value }],
  setup: (value) => [typeof value === 'string' ? installExchangeCommand(value) : setupCommand(value)],
  ...accountStepHandlers,
  ...goExchangeStepHandlers,
  startService: (value) => [
    typeof value === 'string'
      ? { type: 'startClusterService', node: value }
      : { type: 'startClusterService', node: value.node, ...omitUndefined({ switches: value.switches }) },
  ],
  stopService: (node) => [{ type: 'stopClusterService', node }],
  backUp: (value, { world }) => [
    'evs' in value ? storeBackupCommand(value, world) : { type: 'backUpNode', ...value },
  ],
  files: (value, { world }) => [filesCommand(value, world)],
  stopTool: (node) => [{ type: 'stopDatabaseTool', node }],
  cancelBackup: (node) => [{ type: 'cancelBackup', node }],
  floppy: (value) => [
    typeof value === 'string'
      ? { type: 'writeRecoveryFloppy', node: value }
      : { type: 'recreateRecoveryFloppy', ...value },
  ],
  replaceDisk: newSystemDisk,
  restore(value, { world }) {
    if (typeof value === 'string') return [{ type: 'restoreNode', node: value, floppy: 1, media: 1 }];
    return ['evs' in value ? storeRestoreCommand(value, world) : { type: 'restoreNode', ...value }];
  },
  reinstall: (node) => [{ type: 'reinstallWindows', node }],
  restoreState: (value) => [{ type: 'restoreSystemState', ...value }],
  powerOn: switchOn,
  shutdown: (node) => [{ type: 'shutDownComputer', node }],
  reboot: (node, context) =>
    isHung(node, context) ? switchOn(node, context) : [{ type: 'restartComputer', node }],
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
  systemManager: (action, { plan, world }) => [systemManagerCommand(action, plan.nodes[0] ?? '', world)],
  disks: (step, { world }) => [diskStepToCommand(step, world)],
  array: (step, { world }) => [arrayStepToCommand(step, world)],
  recoverDisk: (step) => [{ type: 'replaceDiskResource', ...step }],
  stopCheck: (node) => [{ type: 'stopVolumeCheck', node }],
  nlb: (step, { plan, world }) => nlbStepToCommands(step, plan, world),
  router: (action) => [{ type: 'changeRouterArp', action }],
  iis: ({ node, server, hostHeaders }) => [
    { type: 'setIisHostHeaders', node, hostHeaders, ...omitUndefined({ server }) },
  ],
  create: createCommands,
  removeEvs: (evs, { world }) => [{ type: 'removeVirtualServer', resource: attendantName(world, evs) }],
  upgradeEvs(servers, { world }) {
    const [resource = '', ...together] = [servers].flat().map((evs) => attendantName(world, evs));
    return [{ type: 'upgradeVirtualServer', resource, ...(together.length === 0 ? {} : { together }) }];
  },
  cancelUpgrade: (server) => [{ type: 'cancelVirtualServerUpgrade', server }],
  certificate: (node) => [{ type: 'installCertificate', node }],
  addDependency: ({ from, on }, { world }) => [
    {
      type: 'setResourceProperties',
      resource: from,
      dependsOn: [...dependenciesOf(world, from), on],
    },
  ],
  fail: (resource) => [{ type: 'failResource', resource }],
  set: setCommands,
  zones: (zones, { plan }) => zoneCommands(zones, plan),
  mask: (value, { world }) => lunMaskCommands(value, world),
  scsi: (value) => scsiCommands(value),
  team: (value, { plan }) => nicTeamCommands(value, plan),
  connection: changeIpSettingsCommands,
  iscsi: (value) => iscsiCommands(value),
  place: (value, { world }) => installDeviceCommands(value, world),
  takeOut: (value) => removePartCommands(value),
  fit: (value) => [{ type: 'fitCard', ...value }],
  fault: injectFaultCommands,
  heal: repairCommands,
};

/** Converts a step to commands, which are submitted in order without advancing time. */
export function stepToCommands(step: ScenarioStep, world: World, plan: LabInventory): readonly Command[] {
  const [key] = Object.keys(step) as (keyof ScenarioStep)[];
  const action = key === undefined ? undefined : stepHandlers[key];
  return key === undefined || action === undefined ? [] : action(step[key] as never, { world, plan });
}

function isHung(node: string, { world }: StepContext): boolean {
  return deviceOperatingStatus(world, deviceId(node)) === 'hung';
}

/**
 * Starts a computer, first restoring its power or forcing it off if it has stopped responding. Does nothing
 * if it is already running or starting.
 */
function switchOn(node: string, { world }: StepContext): readonly Command[] {
  const status = deviceOperatingStatus(world, deviceId(node));
  if (status === 'on' || status === 'starting') return [];
  const press = { type: 'pressPowerButton', device: node } as const;
  if (status === 'hung') return [{ type: 'holdPowerButton', device: node }, press];
  return status === 'noPower'
    ? [{ type: 'healFault', ...createDeviceFailureFault(getDevicePowerStripName(node)) }, press]
    : [press];
}

/** Returns the name of an EVS's System Attendant resource, or the default name if it does not exist. */
function attendantName(world: World, name: string): string {
  const evs = findEvsByName(world, name);
  const attendant = evs === undefined ? undefined : findSystemAttendant(world, evs);
  return attendant?.name ?? `SA (${name})`;
}

/** Powers off the server, replaces its system disk and boots it from the CD. */
function newSystemDisk(node: string, { world }: StepContext): readonly Command[] {
  const isOff = deviceOperatingStatus(world, deviceId(node)) === 'off';
  return [
    ...(isOff ? [] : [{ type: 'holdPowerButton', device: node } as const]),
    { type: 'replaceSystemDisk', node },
    { type: 'pressPowerButton', device: node },
  ];
}

function dependenciesOf(world: World, resource: string): readonly string[] {
  const row = findResourceByName(world, resource);
  return (row?.dependsOn ?? []).map((id) => world.entities.resource[id]?.name ?? '');
}

/**
 * Converts a `create` step to commands. Creating an EVS takes simulated time, so the runner handles that
 * case.
 */
function createCommands(
  { resource, group, evs, virtualServer }: NonNullable<ScenarioStep['create']>,
  context: StepContext,
): readonly Command[] {
  const { world, plan } = context;
  if (evs !== undefined) return [];
  const server = expandNameShorthand<VirtualServerStepArgs>(virtualServer);
  if (server !== undefined) return applicationWizardCommands(server, context);
  const groupSpec = expandNameShorthand<GivenGroup>(group);
  const resourceSpec = expandNameShorthand<GivenResource>(resource);
  if (resourceSpec !== undefined)
    return newResourceCommands(world, plan, groupSpec?.name ?? '', resourceSpec);
  if (groupSpec === undefined) return [];
  const groups = expandNumberedGroups(groupSpec);
  const parts = groups.flatMap(({ name, resources = [] }) =>
    sortByDependencies(resources).map((each) => ({ name, each })),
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
function newGroupCommands(groupSpec: GivenGroup): readonly Command[] {
  const { name, owner, preferredOwners = [] } = groupSpec;
  const rest = groupPropertiesCommand(name, groupSpec);
  return [
    { type: 'createGroup', group: name, description: '', preferredOwners },
    ...(rest === null ? [] : [rest]),
    ...(owner === undefined ? [] : [{ type: 'moveGroup', group: name, to: owner } as const]),
  ];
}

function setCommands(
  { resource, group, network, role, priority, ...settings }: SetStepArgs,
  { world }: StepContext,
): readonly Command[] {
  if (resource !== undefined) return configureResourceCommands(resource, settings);
  if (group !== undefined) {
    const command = groupPropertiesCommand(group, settings);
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
