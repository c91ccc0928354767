import { z } from 'zod';
import {
  type Command,
  type FaultKind,
  type FaultTarget,
  faultSpecs,
  type World,
  type WorldSetup,
} from '#domain';
import {
  type FirewallTraffic,
  findResourceByName,
  firewallTrafficKinds,
  isAvailableIn,
  sameName,
} from '#domain/selectors';
import { defineStep, type StepContext } from '../definitions.ts';
import { expectSchema } from '../expectations.ts';
import {
  nameSchema,
  namesSchema,
  optionalSpanToMs,
  scenarioSizeToMb,
  sizeSchema,
  spanSchema,
} from '../fields.ts';
import { describeLab } from '../lab-directory.ts';
import { listCordsOf } from '../lab-equipment.ts';
import {
  createDeviceFailureFault,
  getAdapterPortForNetwork,
  getDevicePowerStripName,
  getNetworkSwitchName,
  type LabInventory,
  STORAGE_ARRAY_NAME,
  storageCables,
  switchPortFor,
} from '../lab-setup.ts';
import { MIRROR_ARRAY_NAME } from '../lab-sites.ts';
import { omitUndefined } from '../properties.ts';
import type { Validator } from '../validator.ts';
import { isNlbNetwork } from './balancing.ts';
import { findUnknownStore } from './databases.ts';
import { findUnknownPart } from './parts.ts';

/** Scenario-only fault kinds, which are shorthand for a device failure or for disconnected cables. */
const labFaults = ['array', 'mirror', 'domainController', 'hba', 'path'] as const;

type ScenarioFaultKind = FaultKind | (typeof labFaults)[number];

export const scenarioFaultKindSchema = z.enum([...(Object.keys(faultSpecs) as FaultKind[]), ...labFaults]);

/** A fault as written in a scenario. */
const faultSchema = z.strictObject({
  kind: scenarioFaultKindSchema,
  node: nameSchema.optional(),
  network: nameSchema.optional(),
  resource: nameSchema.optional(),
  between: z.array(namesSchema.min(1)).min(2).optional(),
  blocks: z
    .array(z.union([z.enum(firewallTrafficKinds), z.number().int().min(1).max(65_535)]))
    .min(1)
    .optional(),
  seenBy: z.enum(['looksAlive', 'isAlive']).optional(),
  inDirectoryOnly: z.boolean().optional(),
  evs: nameSchema.optional(),
  site: nameSchema.optional(),
  part: nameSchema.optional(),
  storageGroup: nameSchema.optional(),
  store: nameSchema.optional(),
  writes: sizeSchema.optional(),
  takes: spanSchema.optional(),
});

/** The value of a `fault` or `heal` step. */
export type ScenarioFault = z.output<typeof faultSchema>;

type Field = 'node' | 'network' | 'resource' | 'evs' | 'site' | 'part' | 'between';

/** The scenario fields that identify each kind of fault target, such as `node` and `network` for a port. */
const fieldsByTarget: Readonly<Record<FaultTarget['kind'], readonly Field[]>> = {
  node: ['node'],
  ownerOfEvs: [],
  ownerOfGroup: [],
  port: ['node', 'network'],
  device: ['network'],
  site: ['site'],
  part: ['part'],
  disk: ['resource'],
  resource: ['resource'],
  network: ['network'],
  evs: ['evs'],
  cluster: [],
};

const fieldsOfLabFaults: Readonly<Record<string, readonly Field[]>> = { hba: ['node'], path: ['node'] };

const findSpec = (faultKind: ScenarioFaultKind) =>
  Object.entries(faultSpecs).find(([kind]) => kind === faultKind)?.[1];

/** Whether the fault's optional `node` names a domain controller. By default, it affects all of them. */
const isControllerFault = (kind: ScenarioFaultKind): boolean =>
  kind === 'domainController' || findSpec(kind)?.targets === 'domainControllers';

export function requiredFaultFields(faultKind: ScenarioFaultKind): readonly Field[] {
  const spec = findSpec(faultKind);
  if (spec === undefined || isControllerFault(faultKind) || spec.targets === 'storageArrays')
    return fieldsOfLabFaults[faultKind] ?? [];
  return [...fieldsByTarget[spec.hits[0]], ...(spec.needs ?? [])];
}

function validateFault(fault: ScenarioFault, required: readonly Field[], validator: Validator): void {
  for (const key of required) if (fault[key] === undefined) validator.report('key.missing', { key });
  if (!isAvailableIn({}, findSpec(fault.kind) ?? {})) {
    validator.requireDynamicQuorum(fault, 'kind');
    // The other kinds ignore unused fields, because released scenarios may contain them.
    const used: readonly string[] = ['kind', ...required];
    for (const key of Object.keys(fault).filter((one) => one in faultSchema.shape && !used.includes(one)))
      validator
        .at(key)
        .report('value.rule', { rule: `A \`${fault.kind}\` fault does not use this key. Remove it.` });
  }
  validator.requireNames(fault, 'network', 'resource', 'evs');
  if (isControllerFault(fault.kind))
    validator.at('node').requireOneOf('domain controller', fault.node, validator.known.domainControllers);
  else validator.requireNames(fault, 'node');
}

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
  part: ({ part = '' }) => ({ kind: 'part', part }),
  site: ({ site = '' }) => ({ kind: 'site', site }),
  disk: (fault, { world }) => ({ kind: 'disk', letter: letterOf(world, fault) }),
  resource: ({ resource = '', seenBy, node, takes }) => ({
    kind: 'resource',
    resource,
    ...omitUndefined({ seenBy, node, takesMs: optionalSpanToMs(takes) }),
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
      takesMs: optionalSpanToMs(takes),
    }),
  }),
  cluster: ({ between, blocks }) => ({
    kind: 'cluster',
    ...omitUndefined({ between, blocks: blocks?.flatMap(toTraffic) }),
  }),
};

/** Returns the engine fault to inject, or null if the fault is simulated by unplugging cables. */
function toEngineFault(
  fault: ScenarioFault,
  context: StepContext,
): { readonly fault: FaultKind; readonly target: FaultTarget } | null {
  switch (fault.kind) {
    case 'cable':
      return null;
    case 'hba':
    case 'path':
      // Unplugging a SCSI cable would leave the bus unterminated for both nodes, so the controller fails instead.
      return context.plan.storage === 'scsi'
        ? { fault: 'nic', target: { kind: 'port', port: `${fault.node}/scsi1` } }
        : null;
    case 'power':
      if (listCordsOf(context.plan, fault.node ?? '').length > 0) return null;
      return createDeviceFailureFault(getDevicePowerStripName(fault.node ?? ''));
    case 'array':
      return createDeviceFailureFault(STORAGE_ARRAY_NAME);
    case 'mirror':
      return createDeviceFailureFault(MIRROR_ARRAY_NAME);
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

/** Returns the cables that the fault disconnects. */
function affectedCables(fault: ScenarioFault, plan: LabInventory) {
  const { kind, node = '', network = '' } = fault;
  if (kind === 'power')
    return listCordsOf(plan, node).map(({ cableKind, from, to }) => ({ cableKind, from: to, to: from }));
  const cables: WorldSetup['cables'] =
    kind === 'cable'
      ? [{ cableKind: 'lan', from: portOf(plan, fault), to: switchPortFor(plan.nodes, node, network) }]
      : storageCables(plan).filter(({ from }) => sameName(from.split('/')[0] ?? '', node));
  return cables
    .slice(0, kind === 'path' ? 1 : undefined)
    .map(({ cableKind, from, to }) => ({ cableKind, from: from as Port, to: to as Port }));
}

/** Expands a domain controller fault that names no controller into one fault for each. */
const expandFault = (fault: ScenarioFault, { plan }: StepContext): readonly ScenarioFault[] =>
  isControllerFault(fault.kind) && fault.node === undefined
    ? describeLab(plan).controllers.map(({ name }) => ({ ...fault, node: name }))
    : [fault];

function injectOne(fault: ScenarioFault, context: StepContext): readonly Command[] {
  const engineFault = toEngineFault(fault, context);
  if (engineFault !== null) return [{ type: 'injectFault', ...engineFault }];
  return affectedCables(fault, context.plan).map(({ from }) => ({ type: 'disconnectCable', port: from }));
}

function repairOne(fault: ScenarioFault, context: StepContext): readonly Command[] {
  const { kind, node = '' } = fault;
  const start = { type: 'pressPowerButton', device: node } as const;
  if (kind === 'hang') return [{ type: 'holdPowerButton', device: node }, start];
  if (kind === 'serviceCrash') return [{ type: 'startClusterService', node }];
  const engineFault = toEngineFault(fault, context);
  const repairs: readonly Command[] =
    engineFault === null
      ? affectedCables(fault, context.plan).map((cable) => ({ type: 'connectCable', ...cable }))
      : [{ type: 'healFault', ...engineFault }];
  return kind === 'power' ? [...repairs, start] : repairs;
}

/** The fields that postpone a step, either for a time span or until an expectation is met. */
export const triggerFields = { in: spanSchema.optional(), when: expectSchema.optional() };

/** The steps that inject and repair any fault in the engine's registry. */
export const faultSteps = {
  /**
   * Injects a fault, optionally after a delay (`in`) or when an expectation is met (`when`). With `flapping`,
   * it clears and recurs until a `heal` step repairs it. If the target exists but does not suit the fault,
   * the step has no effect.
   *
   * The fields are those of a level's target, except that `network` also selects a port or a switch,
   * `resource` selects a disk, and `writes` is a size. `blocks` also accepts the ports 3343, 135, 137 to 139
   * and 445. `inDirectoryOnly` is ignored. These kinds exist only in scenarios:
   *
   * - `hba`, `path`: All storage paths of `node` fail, or one of them.
   * - `array`, `mirror`: The first or the second storage array fails.
   * - `domainController`: All domain controllers fail, or only the one in `node`.
   */
  fault: defineStep(
    faultSchema.extend({
      ...triggerFields,
      flapping: z.strictObject({ bad: spanSchema, good: spanSchema }).optional(),
    }),
    (fault, context) => expandFault(fault, context).flatMap((one) => injectOne(one, context)),
    {
      validate: (fault, validator) => validateFault(fault, requiredFaultFields(fault.kind), validator),
      findUnknownName: ({ evs, storageGroup, store }, world) =>
        evs === undefined || (storageGroup ?? store) === undefined
          ? null
          : findUnknownStore(world, { evs, storageGroup, store }),
      isAlreadyDone: (reason) => reason === 'port.empty',
    },
  ),
  /**
   * Repairs a fault, unless it has already cleared, as `sick`, `crash` and `hangs` do when the resource
   * restarts. A server that lost power or stopped responding is also restarted, and repairing a `cut`
   * reconnects all partitions.
   */
  heal: defineStep(
    faultSchema,
    (fault, context) => expandFault(fault, context).flatMap((one) => repairOne(one, context)),
    {
      validate(fault, validator) {
        const required = requiredFaultFields(fault.kind).filter((key) => key !== 'between');
        validateFault(fault, required, validator);
      },
      findUnknownName: ({ part }, world) => (part === undefined ? null : findUnknownPart(world, part)),
      // The fault may have cleared by itself.
      isAlreadyDone: () => true,
    },
  ),
};
