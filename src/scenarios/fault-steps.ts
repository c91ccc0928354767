import {
  type Command,
  type FaultKind,
  type FaultTarget,
  type FirewallTraffic,
  faultSpecs,
  findResourceByName,
  type World,
} from '#domain';
import { isControllerFault, type ScenarioFault } from './fault-schema.ts';
import { listLabControllers } from './lab-directory.ts';
import {
  getAdapterPortForNetwork,
  getDevicePowerStripName,
  getNetworkSwitchName,
  getNodeFibreCableEnds,
  getNodeHubCableEnds,
  getNodeIscsiCableEnds,
  type LabInventory,
  STORAGE_ARRAY_NAME,
  switchPortFor,
} from './lab-setup.ts';
import { isNlbNetwork } from './nlb-expectation.ts';
import { omitUndefined } from './properties.ts';
import { scenarioSizeToMb } from './sizes.ts';
import type { StepContext } from './step-context.ts';
import { timeSpanToMs } from './time-spans.ts';

type Port = `${string}/${string}`;

const portOf = (plan: LabInventory, { node = '', network = '' }: ScenarioFault): Port =>
  `${node}/${getAdapterPortForNetwork(plan, network)}`;

function letterOf(world: World, { resource = '' }: ScenarioFault): string {
  const disk = findResourceByName(world, resource)?.parameters.disk;
  return disk === undefined ? '' : (world.entities.disk[disk]?.volume?.letter ?? '');
}

const trafficByPort: Readonly<Record<number, FirewallTraffic>> = {
  3343: 'heartbeat',
  135: 'rpc',
  137: 'names',
  138: 'names',
  139: 'names',
  445: 'names',
};

/** Returns the cluster traffic that a blocked port carries. A single dynamic RPC port is no obstacle (K-18 to K-20). */
const toTraffic = (blocked: FirewallTraffic | number): FirewallTraffic | [] =>
  typeof blocked === 'string' ? blocked : (trafficByPort[blocked] ?? []);

/** Builds an engine fault target from a scenario fault, keyed by the fault's primary target kind. */
const targetBuilders: {
  readonly [K in FaultTarget['kind']]: (
    fault: ScenarioFault,
    context: StepContext,
  ) => Extract<FaultTarget, { kind: K }>;
} = {
  node: ({ node = '' }) => ({ kind: 'node', node }),
  ownerOfEvs: () => ({ kind: 'ownerOfEvs' }),
  ownerOfGroup: () => ({ kind: 'ownerOfGroup', group: '' }),
  port: (fault, { plan }) => ({ kind: 'port', port: portOf(plan, fault) }),
  device: ({ network = '' }) => ({ kind: 'device', device: getNetworkSwitchName(network) }),
  disk: (fault, { world }) => ({ kind: 'disk', letter: letterOf(world, fault) }),
  resource: ({ resource = '', seenBy, node, takes }) => ({
    kind: 'resource',
    resource,
    ...omitUndefined({ seenBy, node, takesMs: takes === undefined ? undefined : timeSpanToMs(takes) }),
  }),
  network: ({ network = '', between }, { world }) => ({
    kind: 'network',
    network: world.cluster === null && isNlbNetwork(world, network) ? (world.nlb?.name ?? '') : network,
    ...omitUndefined({ between }),
  }),
  evs: ({ evs = '', takes, storageGroup, store, writes }) => ({
    kind: 'evs',
    evs,
    ...omitUndefined({
      storageGroup,
      store,
      writesMb: writes === undefined ? undefined : scenarioSizeToMb(writes),
      takesMs: takes === undefined ? undefined : timeSpanToMs(takes),
    }),
  }),
  cluster: ({ between, blocks }) => ({
    kind: 'cluster',
    ...omitUndefined({ between, blocks: blocks?.flatMap(toTraffic) }),
  }),
};

/** Returns the fault that causes a complete device failure. */
export const createDeviceFailureFault = (device: string) =>
  ({ fault: 'switch', target: { kind: 'device', device } }) as const;

/** Returns the engine fault to inject, or null if the fault is simulated by unplugging cables. */
function toEngineFault(
  fault: ScenarioFault,
  context: StepContext,
): { readonly fault: FaultKind; readonly target: FaultTarget } | null {
  switch (fault.kind) {
    case 'cable':
    case 'hba':
    case 'path':
      return null;
    case 'power':
      return createDeviceFailureFault(getDevicePowerStripName(fault.node ?? ''));
    case 'array':
      return createDeviceFailureFault(STORAGE_ARRAY_NAME);
    case 'domainController':
      return createDeviceFailureFault(fault.node ?? '');
    default: {
      const { hits, targets } = faultSpecs[fault.kind];
      if (targets === 'storageArrays')
        return { fault: fault.kind, target: { kind: 'device', device: STORAGE_ARRAY_NAME } };
      if (targets === 'domainControllers')
        return { fault: fault.kind, target: { kind: 'device', device: fault.node ?? '' } };
      return { fault: fault.kind, target: targetBuilders[hits[0]](fault, context) };
    }
  }
}

/** Returns both ends of each cable that the fault disconnects. */
function affectedCables(fault: ScenarioFault, plan: LabInventory): readonly (readonly [Port, Port])[] {
  const { nodes } = plan;
  const { kind, node = '', network = '' } = fault;
  if (kind === 'cable') return [[portOf(plan, fault), switchPortFor(nodes, node, network) as Port]];
  if (plan.storage === 'hub') return [getNodeHubCableEnds(nodes, node) as readonly [Port, Port]];
  if (plan.storage === 'iscsi') return [getNodeIscsiCableEnds(nodes, node) as readonly [Port, Port]];
  const paths = getNodeFibreCableEnds(nodes, node) as readonly (readonly [Port, Port])[];
  return kind === 'path' ? paths.slice(0, 1) : paths;
}

/** Expands a domain controller fault that names no controller into one fault for each. */
const expandFault = (fault: ScenarioFault, { plan }: StepContext): readonly ScenarioFault[] =>
  isControllerFault(fault.kind) && fault.node === undefined
    ? listLabControllers(plan).map(({ name }) => ({ ...fault, node: name }))
    : [fault];

/** Returns the commands that inject a fault. */
export const injectFaultCommands = (fault: ScenarioFault, context: StepContext): readonly Command[] =>
  expandFault(fault, context).flatMap((one) => injectOne(one, context));

/** Returns the commands that repair a fault. A server that lost power or stopped responding is also restarted. */
export const repairCommands = (fault: ScenarioFault, context: StepContext): readonly Command[] =>
  expandFault(fault, context).flatMap((one) => repairOne(one, context));

function injectOne(fault: ScenarioFault, context: StepContext): readonly Command[] {
  const engineFault = toEngineFault(fault, context);
  if (engineFault !== null) return [{ type: 'injectFault', ...engineFault }];
  return affectedCables(fault, context.plan).map(([port]) => ({ type: 'disconnectCable', port }));
}

function repairOne(fault: ScenarioFault, context: StepContext): readonly Command[] {
  const { kind, node = '' } = fault;
  const start = { type: 'pressPowerButton', device: node } as const;
  if (kind === 'hang') return [{ type: 'holdPowerButton', device: node }, start];
  if (kind === 'serviceCrash') return [{ type: 'startClusterService', node }];
  const engineFault = toEngineFault(fault, context);
  if (engineFault === null) {
    const cableKind = kind === 'cable' || context.plan.storage === 'iscsi' ? 'lan' : 'fc';
    return affectedCables(fault, context.plan).map(([from, to]) => ({
      type: 'connectCable',
      cableKind,
      from,
      to,
    }));
  }
  const repair = { type: 'healFault', ...engineFault } as const;
  return kind === 'power' ? [repair, start] : [repair];
}
