import { z } from 'zod';
import type { Command, World } from '#domain';
import {
  findEvsByName,
  findNodeByName,
  findSystemAttendant,
  getEvsMonitoringStatus,
  listExchangeVirtualServers,
} from '#domain/selectors';
import { installExchange } from '#session';
import { defineExpectation, defineNodeStep, defineStep } from '../definitions.ts';
import { isSchema, nameSchema, namesSchema } from '../fields.ts';
import { omitUndefined } from '../properties.ts';
import { refersTo } from '../validator.ts';

const setupSchema = z.union([
  nameSchema,
  z.strictObject({
    node: nameSchema,
    do: z.enum(['install', 'remove', 'forestPrep', 'domainPrep']),
    administrator: nameSchema.optional(),
    path: nameSchema.optional(),
  }),
  z.strictObject({ node: nameSchema, do: z.literal('servicePack'), number: z.literal([1, 2]) }),
  z.strictObject({ node: nameSchema, do: z.literal('cancelServicePack') }),
]);

function setupCommand(step: z.output<typeof setupSchema>): Command {
  if (typeof step === 'string') return installExchange(step);
  const { node } = step;
  switch (step.do) {
    case 'install':
      return { ...installExchange(node), ...omitUndefined({ path: step.path }) };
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

/** Returns the name of an EVS's System Attendant resource, or the default name if it does not exist. */
function attendantName(world: World, name: string): string {
  const evs = findEvsByName(world, name);
  const attendant = evs === undefined ? undefined : findSystemAttendant(world, evs);
  return attendant?.name ?? `SA (${name})`;
}

/** The steps that install, update and remove Exchange. */
export const exchangeSteps = {
  /**
   * Starts Exchange Setup, by default to install Exchange or to upgrade Exchange 2000. `install` accepts a
   * `path`, and `forestPrep` an `administrator`. A service pack and its restart take about 30 minutes.
   */
  setup: defineStep(setupSchema, (step) => [setupCommand(step)], {
    validate: (step, validator) => validator.requireName('node', typeof step === 'string' ? step : step.node),
  }),
  /** Removes an Exchange Virtual Server. */
  removeEvs: defineStep(
    nameSchema,
    (evs, { world }) => [{ type: 'removeVirtualServer', resource: attendantName(world, evs) }],
    { validate: refersTo('evs') },
  ),
  /** Upgrades an EVS. A list starts several upgrades simultaneously, so that they block each other (Y-15). */
  upgradeEvs: defineStep(
    z.union([nameSchema, namesSchema.min(1).max(8)]),
    (servers, { world }) => {
      const [resource = '', ...together] = [servers].flat().map((evs) => attendantName(world, evs));
      return [{ type: 'upgradeVirtualServer', resource, ...(together.length === 0 ? {} : { together }) }];
    },
    {
      validate(servers, validator) {
        for (const evs of [servers].flat()) validator.requireName('evs', evs);
      },
    },
  ),
  /** Cancels the blocked upgrade of an EVS. */
  cancelUpgrade: defineStep(nameSchema, (server) => [{ type: 'cancelVirtualServerUpgrade', server }], {
    validate: refersTo('evs'),
  }),
  /** Installs a certificate for a node's website (E-75). */
  certificate: defineNodeStep((node) => [{ type: 'installCertificate', node }]),
};

export const exchangeExpectations = {
  /** The exact, ordered Servers list in Exchange System Manager. */
  exchangeServers: defineExpectation({
    schema: namesSchema,
    properties: {},
    check(world, wanted) {
      const found = listExchangeVirtualServers(world).map((evs) => evs.name);
      return found.join() === wanted.join() ? null : `the Exchange servers are ${found.join(', ')}`;
    },
  }),
  /** The status of an EVS in "Monitoring and Status". */
  monitoring: defineExpectation({
    schema: z.strictObject({ evs: nameSchema }),
    properties: { status: z.enum(['available', 'critical', 'unreachable']) },
    check(world, { evs: name }, { status }) {
      const evs = findEvsByName(world, name);
      if (evs === undefined) return `EVS ${name} does not exist`;
      const { state } = getEvsMonitoringStatus(world, evs);
      return status === undefined || status === state ? null : `${evs.name} is ${state}`;
    },
  }),
  /**
   * The Exchange service pack of a node or an EVS, after Setup or the upgrade has completed. The original
   * release is 0.
   */
  servicePack: defineExpectation({
    schema: z.union([z.strictObject({ node: nameSchema }), z.strictObject({ evs: nameSchema })]),
    properties: { is: isSchema },
    check(world, of, { is }) {
      const name = 'node' in of ? of.node : of.evs;
      const found = 'node' in of ? findNodeByName(world, name)?.exchange : findEvsByName(world, name);
      if (found == null) return `${name} has no Exchange installation`;
      const pack = found.servicePack ?? 0;
      return is === undefined || pack === is ? null : `${name} has service pack ${pack}`;
    },
  }),
};
