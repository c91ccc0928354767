import {
  type Command,
  type FaultKind,
  type FaultTarget,
  faultSpecs,
  resourceNamed,
  type World,
} from '#domain';
import type { ScenarioFault } from './fault-words.ts';
import {
  adapterOn,
  arrayName,
  controllerName,
  feedOf,
  fibreCablesOf,
  hubCableOf,
  type LabPlan,
  lanCableOf,
  switchOf,
  switchSocket,
} from './lab-setup.ts';
import { said } from './properties.ts';
import type { Scene } from './scene.ts';
import { spanMs } from './spans.ts';

type Port = `${string}/${string}`;

const portOf = (plan: LabPlan, { node = '', network = '' }: ScenarioFault): Port =>
  `${node}/${adapterOn(plan, network)}`;

function letterOf(world: World, { resource = '' }: ScenarioFault): string {
  const disk = resourceNamed(world, resource)?.parameters.disk;
  return disk === undefined ? '' : (world.entities.disk[disk]?.volume?.letter ?? '');
}

/** Builds an engine fault target from a scenario fault, keyed by the fault's primary target kind. */
const targetOf: {
  readonly [K in FaultTarget['kind']]: (
    fault: ScenarioFault,
    scene: Scene,
  ) => Extract<FaultTarget, { kind: K }>;
} = {
  node: ({ node = '' }) => ({ kind: 'node', node }),
  ownerOfEvs: () => ({ kind: 'ownerOfEvs' }),
  ownerOfGroup: () => ({ kind: 'ownerOfGroup', group: '' }),
  port: (fault, { plan }) => ({ kind: 'port', port: portOf(plan, fault) }),
  device: ({ network = '' }) => ({ kind: 'device', device: switchOf(network) }),
  disk: (fault, { world }) => ({ kind: 'disk', letter: letterOf(world, fault) }),
  resource: ({ resource = '', seenBy }) => ({ kind: 'resource', resource, ...said({ seenBy }) }),
  network: ({ network = '', between }) => ({ kind: 'network', network, ...said({ between }) }),
  evs: ({ evs = '', takes }) => ({
    kind: 'evs',
    evs,
    ...said({ takesMs: takes === undefined ? undefined : spanMs(takes) }),
  }),
  cluster: () => ({ kind: 'cluster' }),
};

/** Returns the fault that causes a complete device failure. */
export const deadDevice = (device: string) =>
  ({ fault: 'switch', target: { kind: 'device', device } }) as const;

/** Returns the engine fault to inject, or null if the fault is simulated by unplugging cables. */
function partOf(
  fault: ScenarioFault,
  scene: Scene,
): { readonly fault: FaultKind; readonly target: FaultTarget } | null {
  switch (fault.kind) {
    case 'cable':
    case 'hba':
    case 'path':
      return null;
    case 'power':
      return deadDevice(feedOf(fault.node ?? ''));
    case 'array':
      return deadDevice(arrayName);
    case 'domainController':
      return deadDevice(controllerName);
    default:
      return { fault: fault.kind, target: targetOf[faultSpecs[fault.kind].hits[0]](fault, scene) };
  }
}

/** Returns both ends of each cable that the fault disconnects. */
function plugsOf(fault: ScenarioFault, plan: LabPlan): readonly (readonly [Port, Port])[] {
  const { nodes } = plan;
  const { kind, node = '', network = '' } = fault;
  if (kind === 'cable') return [[portOf(plan, fault), switchSocket(nodes, node, network) as Port]];
  if (plan.storage === 'hub') return [hubCableOf(nodes, node) as readonly [Port, Port]];
  if (plan.storage === 'iscsi') return [lanCableOf(nodes, node) as readonly [Port, Port]];
  const paths = fibreCablesOf(nodes, node) as readonly (readonly [Port, Port])[];
  return kind === 'path' ? paths.slice(0, 1) : paths;
}

/** Returns the commands that inject a fault. */
export function faultCommands(fault: ScenarioFault, scene: Scene): readonly Command[] {
  const part = partOf(fault, scene);
  if (part !== null) return [{ type: 'injectFault', ...part }];
  return plugsOf(fault, scene.plan).map(([port]) => ({ type: 'disconnectCable', port }));
}

/**
 * Returns the commands that repair a fault. A server that lost power or stopped responding is also restarted.
 */
export function healCommands(fault: ScenarioFault, scene: Scene): readonly Command[] {
  const { kind, node = '' } = fault;
  const start = { type: 'pressPowerButton', device: node } as const;
  if (kind === 'hang') return [{ type: 'holdPowerButton', device: node }, start];
  if (kind === 'serviceCrash') return [{ type: 'startClusterService', node }];
  const part = partOf(fault, scene);
  if (part === null) {
    const cableKind = kind === 'cable' || scene.plan.storage === 'iscsi' ? 'lan' : 'fc';
    return plugsOf(fault, scene.plan).map(([from, to]) => ({ type: 'connectCable', cableKind, from, to }));
  }
  const repair = { type: 'healFault', ...part } as const;
  return kind === 'power' ? [repair, start] : [repair];
}
