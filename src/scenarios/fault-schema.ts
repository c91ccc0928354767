import { z } from 'zod';
import { type FaultKind, type FaultTarget, faultSpecs, firewallTrafficKinds } from '#domain';
import { sizeSchema } from './disk-schema.ts';
import { timeSpanPattern } from './time-spans.ts';

const name = z.string().min(1);

/** Scenario-only fault kinds, which are shorthand for a device failure or for disconnected cables. */
const labFaults = ['array', 'domainController', 'hba', 'path'] as const;

export type ScenarioFaultKind = FaultKind | (typeof labFaults)[number];

const scenarioFaultKinds: readonly ScenarioFaultKind[] = [
  ...(Object.keys(faultSpecs) as FaultKind[]),
  ...labFaults,
];

/** A fault as written in a scenario. */
export const faultSchema = z.strictObject({
  kind: z.enum(scenarioFaultKinds),
  node: name.optional(),
  network: name.optional(),
  resource: name.optional(),
  between: z.array(z.array(name).min(1)).min(2).optional(),
  blocks: z
    .array(z.union([z.enum(firewallTrafficKinds), z.number().int().min(1).max(65_535)]))
    .min(1)
    .optional(),
  seenBy: z.enum(['looksAlive', 'isAlive']).optional(),
  inDirectoryOnly: z.boolean().optional(),
  evs: name.optional(),
  storageGroup: name.optional(),
  store: name.optional(),
  writes: sizeSchema.optional(),
  takes: z.string().regex(timeSpanPattern, 'span').optional(),
});

/** The value of a `fault` or `heal` step. */
export type ScenarioFault = z.output<typeof faultSchema>;

type Field = 'node' | 'network' | 'resource' | 'evs' | 'between';

/** The scenario fields that identify each kind of fault target, such as `node` and `network` for a port. */
const fieldsByTarget: Readonly<Record<FaultTarget['kind'], readonly Field[]>> = {
  node: ['node'],
  ownerOfEvs: [],
  ownerOfGroup: [],
  port: ['node', 'network'],
  device: ['network'],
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
export const isControllerFault = (kind: ScenarioFaultKind): boolean =>
  kind === 'domainController' || findSpec(kind)?.targets === 'domainControllers';

export function requiredFaultFields(faultKind: ScenarioFaultKind): readonly Field[] {
  const spec = findSpec(faultKind);
  if (spec === undefined || isControllerFault(faultKind) || spec.targets === 'storageArrays')
    return fieldsOfLabFaults[faultKind] ?? [];
  return [...fieldsByTarget[spec.hits[0]], ...(spec.needs ?? [])];
}
