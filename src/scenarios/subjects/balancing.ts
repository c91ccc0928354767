import { z } from 'zod';
import type { Command, World } from '#domain';
import {
  findNetworkByName,
  findNlbHostByName,
  hostTrafficShare,
  networkAddress,
  nlbHostActions,
  nlbHostStatus,
  nlbPlugs,
  nlbPortActions,
} from '#domain/selectors';
import { hostFields, maskCommands } from '../build-nlb.ts';
import { defineExpectation, defineStep, type StepContext } from '../definitions.ts';
import { nameSchema, namesSchema } from '../fields.ts';
import { getAdapterPortForNetwork } from '../lab-setup.ts';
import {
  hostStateSchema,
  loadSchema,
  nlbModeSchema,
  portRulesSchema,
  portSchema,
  toNlbPortRule,
} from '../nlb-schema.ts';
import { omitUndefined } from '../properties.ts';
import { compareState, stateFields } from '../states.ts';
import { fieldsReferTo, refersTo } from '../validator.ts';

/** An action on an NLB cluster. */
const nlbStepSchema = z.discriminatedUnion('do', [
  z.strictObject({
    do: z.literal('addHost'),
    host: nameSchema,
    priority: z.number().int().optional(),
    network: nameSchema.optional(),
    initialState: hostStateSchema.optional(),
    retainSuspended: z.boolean().optional(),
  }),
  z.strictObject({ do: z.literal('setMode'), mode: nlbModeSchema }),
  z.strictObject({ do: z.literal('plug'), into: z.enum(nlbPlugs) }),
  z.strictObject({ do: z.literal('deleteHost'), host: nameSchema }),
  z.strictObject({ do: z.literal('control'), host: nameSchema, action: z.enum(nlbHostActions) }),
  z.strictObject({
    do: z.literal('controlPort'),
    host: nameSchema,
    action: z.enum(nlbPortActions),
    port: z.union([portSchema, z.literal('all')]),
  }),
  z.strictObject({ do: z.literal('setPortRules'), portRules: portRulesSchema, host: nameSchema.optional() }),
  z.strictObject({
    do: z.literal('setHostPort'),
    host: nameSchema,
    port: portSchema,
    load: loadSchema.optional(),
    handlingPriority: z.number().int().optional(),
  }),
]);

function nlbStepToCommands(
  step: z.output<typeof nlbStepSchema>,
  { world, plan }: StepContext,
): readonly Command[] {
  if (step.do === 'setPortRules') {
    const rules = step.portRules.map((rule) => toNlbPortRule(rule));
    return [{ type: 'setNlbPortRules', rules, ...omitUndefined({ node: step.host }) }];
  }
  if (step.do === 'setMode') return [{ type: 'setNlbMode', mode: step.mode }];
  if (step.do === 'plug') {
    const usesHub = [step.into, world.surroundings.nlbPlug].includes('hub');
    return [
      { type: 'plugNlbHosts', into: step.into },
      ...(usesHub ? maskCommands(world, step.into !== 'hub') : []),
    ];
  }
  if (step.do === 'addHost') {
    const { host, network, priority = (world.nlb?.hosts.length ?? 0) + 1, ...rest } = step;
    const fields = hostFields(plan, { name: host, priority, ...rest });
    const adapter = network === undefined ? fields.adapter : getAdapterPortForNetwork(plan, network);
    return [{ type: 'addNlbHost', ...fields, adapter }];
  }
  const node = step.host;
  if (step.do === 'deleteHost') return [{ type: 'deleteNlbHost', node }];
  if (step.do === 'control') return [{ type: 'controlNlbHost', node, action: step.action }];
  if (step.do === 'controlPort')
    return [{ type: 'controlNlbPort', node, action: step.action, port: step.port }];
  const { port, load, handlingPriority } = step;
  const fields = omitUndefined({ load: load === 'equal' ? null : load, handlingPriority });
  return [{ type: 'setNlbHostPort', node, port, ...fields }];
}

/** The steps for Network Load Balancing and the front-end servers. */
export const balancingSteps = {
  /**
   * Performs an action in NLB Manager, or connects the hosts to a switch, VLAN or hub. `into: hub` also sets
   * MaskSourceMAC to 0. Without `host`, `setPortRules` updates all hosts.
   */
  nlb: defineStep(nlbStepSchema, nlbStepToCommands, {
    validate: (step, validator) =>
      validator.at('host').requireName('node', 'host' in step ? step.host : undefined),
  }),
  /** Adds a static ARP entry for the NLB cluster, or removes an outdated entry, even a static one (J-10). */
  router: defineStep(z.enum(['addStaticArp', 'clearArp']), (action) => [{ type: 'changeRouterArp', action }]),
  /**
   * Sets the host headers in IIS Manager on the node that owns the EVS. Exchange overwrites them after 15
   * minutes or at the next failover (I-46).
   */
  iis: defineStep(
    z.strictObject({ node: nameSchema, server: nameSchema.optional(), hostHeaders: namesSchema }),
    ({ node, server, hostHeaders }) => [
      { type: 'setIisHostHeaders', node, hostHeaders, ...omitUndefined({ server }) },
    ],
    { validate: fieldsReferTo('node') },
  ),
};

/** Converts a share to a fraction. Values up to 1 are already fractions, and larger ones are percentages. */
const toFraction = (number: number): number => (number > 1 ? number / 100 : number);

/** The tolerance for comparing traffic shares, which absorbs floating-point error. */
const EPSILON = 1e-9;

export const balancingExpectations = {
  /**
   * A host's status in NLB Manager and its share of new connections (B-8, B-28a). A `share` up to 1 is a
   * fraction, and a larger one is a percentage. `port` defaults to the start of the first port rule.
   */
  nlbHost: defineExpectation({
    schema: nameSchema,
    properties: {
      ...stateFields,
      port: portSchema,
      share: z.strictObject({ atLeast: z.number().optional(), atMost: z.number().optional() }),
    },
    validate: refersTo('node'),
    check(world, name, { port, share: { atLeast = 0, atMost = 1 } = {}, ...expected }) {
      const { nlb } = world;
      const host = findNlbHostByName(world, name);
      if (nlb === undefined || host === undefined) return `NLB host ${name} does not exist`;
      const status = nlbHostStatus(world, nlb, host);
      const state = `${status.slice(0, 1).toUpperCase()}${status.slice(1)}`;
      const targetPort = port ?? nlb.rules[0]?.from ?? 0;
      const share = hostTrafficShare(world, nlb, host, targetPort);
      const matches = share >= toFraction(atLeast) - EPSILON && share <= toFraction(atMost) + EPSILON;
      return (
        compareState(`host ${name}`, state, expected) ??
        (matches
          ? null
          : `host ${name} handles ${Math.round(share * 100)}% of the traffic on port ${targetPort}`)
      );
    },
  }),
};

/** Whether the NLB cluster is on this network. Without a server cluster, only the heartbeat network is another one. */
export function isNlbNetwork(world: World, name: string): boolean {
  const { nlb } = world;
  const network = findNetworkByName(world, name);
  if (nlb === undefined) return false;
  return network === undefined
    ? name !== 'private'
    : network.subnet === networkAddress(nlb.address, nlb.mask);
}
