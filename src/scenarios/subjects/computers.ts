import { z } from 'zod';
import { type Command, deviceId, nicId, portId } from '#domain';
import {
  computerLoad,
  deviceOperatingStatus,
  findNodeByName,
  listWindowsEvents,
  quorumKind,
  rows,
  sameName,
  type WindowsEvent,
} from '#domain/selectors';
import { defineExpectation, defineNodeStep, defineStep, type StepContext } from '../definitions.ts';
import { boundFields, countSchema, nameSchema, namesSchema } from '../fields.ts';
import { componentsSchema } from '../given-schema.ts';
import { listCordsOf } from '../lab-equipment.ts';
import {
  createDeviceFailureFault,
  getAdapterPortForNetwork,
  getDevicePowerStripName,
  ISCSI_PORTAL_ADDRESS,
  STORAGE_ARRAY_NAME,
} from '../lab-setup.ts';
import { omitUndefined } from '../properties.ts';
import { fieldsReferTo } from '../validator.ts';

/**
 * Starts a computer, first restoring its power or forcing it off if it has stopped responding. Does nothing
 * if it is already running or starting.
 */
function switchOn(node: string, { world, plan }: StepContext): readonly Command[] {
  if (plan.power?.[node] !== undefined) return [{ type: 'resetBreaker', device: node }];
  const status = deviceOperatingStatus(world, deviceId(node));
  if (status === 'on' || status === 'starting') return [];
  const press = { type: 'pressPowerButton', device: node } as const;
  if (status === 'hung') return [{ type: 'holdPowerButton', device: node }, press];
  return status === 'noPower' && listCordsOf(plan, node).length === 0
    ? [{ type: 'healFault', ...createDeviceFailureFault(getDevicePowerStripName(node)) }, press]
    : [press];
}

/** The steps for a computer's power, Windows components and network connections. */
export const computerSteps = {
  /**
   * Starts a computer, first restoring its dedicated feed or forcing it off if it has stopped responding. For a PDU, it
   * resets the breaker.
   */
  powerOn: defineStep(nameSchema, switchOn, {
    validate(name, validator) {
      if (!validator.known.powerSources.includes(name)) validator.requireName('node', name);
    },
  }),
  /** Shuts down a computer. */
  shutdown: defineNodeStep((node) => [{ type: 'shutDownComputer', node }]),
  /** Restarts a computer. */
  reboot: defineNodeStep((node, context) =>
    deviceOperatingStatus(context.world, deviceId(node)) === 'hung'
      ? switchOn(node, context)
      : [{ type: 'restartComputer', node }],
  ),
  /** Powers off the server, replaces its system disk and boots it from the CD. */
  replaceDisk: defineStep(nameSchema, (node, { world }) => {
    const isOff = deviceOperatingStatus(world, deviceId(node)) === 'off';
    return [
      ...(isOff ? [] : [{ type: 'holdPowerButton', device: node } as const]),
      { type: 'replaceSystemDisk', node },
      { type: 'pressPowerButton', device: node },
    ];
  }),
  /** Reinstalls Windows without restoring a backup. */
  reinstall: defineStep(nameSchema, (node) => [{ type: 'reinstallWindows', node }]),
  /** Installs Windows components. */
  installComponents: defineStep(
    z.strictObject({ node: nameSchema, components: componentsSchema }),
    (step) => [{ type: 'installWindowsComponents', ...step }],
  ),
  /** Changes a connection's IP address or subnet mask and preserves its other settings (I-1). */
  connection: defineStep(
    z.strictObject({
      node: nameSchema,
      network: nameSchema,
      address: nameSchema.optional(),
      mask: nameSchema.optional(),
    }),
    ({ node, network, ...changed }, { world, plan }) => {
      const adapter = getAdapterPortForNetwork(plan, network);
      const nic = world.entities.nic[nicId(portId(node, adapter))];
      if (nic === undefined) return [];
      const { name, address, mask, gateway, dns, wins, registerInDns, netbios } = nic;
      const settings = { name, address, mask, gateway, dns: [...dns], registerInDns, netbios };
      const optional = omitUndefined({ wins: wins && [...wins], ...changed });
      return [{ type: 'configureConnection', node, adapter, ...settings, ...optional }];
    },
    { validate: fieldsReferTo('node') },
  ),
  /** Creates or dissolves an adapter team, which has the name and settings of its first network (W-36). */
  team: defineStep(
    z.strictObject({ node: nameSchema, networks: namesSchema.min(1), dissolve: z.boolean().optional() }),
    ({ node, networks, dissolve }, { plan }) => {
      const adapters = networks.map((network) => getAdapterPortForNetwork(plan, network));
      return dissolve === true
        ? [{ type: 'dissolveTeam', node, adapter: adapters[0] ?? '' }]
        : [{ type: 'teamAdapters', node, adapters, name: networks[0] ?? '' }];
    },
  ),
  /** Performs an action in the iSCSI initiator. `forget` removes a persistent target (T-18). */
  iscsi: defineStep(
    z.strictObject({
      node: nameSchema,
      do: z.enum(['addPortal', 'removePortal', 'logOn', 'logOff', 'forget']),
      portal: nameSchema.optional(),
      persistent: z.boolean().optional(),
    }),
    ({ node, do: action, portal: address = ISCSI_PORTAL_ADDRESS, persistent = true }) => {
      const target = STORAGE_ARRAY_NAME;
      const commands = {
        addPortal: { type: 'addTargetPortal', node, address },
        removePortal: { type: 'removeTargetPortal', node, address },
        logOn: { type: 'logOnTarget', node, target, persistent },
        logOff: { type: 'logOffTarget', node, target },
        forget: { type: 'removePersistentTarget', node, target },
      } as const satisfies Readonly<Record<typeof action, Command>>;
      return [commands[action]];
    },
  ),
};

export const computerExpectations = {
  /** A computer's CPU utilization, in percent (L-11). */
  processors: defineExpectation({
    schema: z.strictObject({ node: nameSchema }),
    properties: boundFields,
    validate: fieldsReferTo('node'),
    check(world, { node: name }, { atLeast = 0, atMost = 100 }) {
      const node = findNodeByName(world, name);
      if (node === undefined) return `computer ${name} does not exist`;
      const { cpuPercent } = computerLoad(world, node);
      const matches = cpuPercent >= atLeast && cpuPercent <= atMost;
      return matches ? null : `CPU utilization on ${node.name} is ${cpuPercent}%`;
    },
  }),
  /**
   * An event with this ID was logged `on` a computer, by default on any. `about` must match one of its
   * parameters, and `count` is the exact number of matches. `since` defaults to `lastFault`.
   *
   * A misspelled `source` or `about` matches no event. Before you rely on `count: 0` or `never`, try the same
   * filter in a scenario that logs the event.
   */
  event: defineExpectation({
    schema: z.number().int(),
    properties: {
      source: nameSchema,
      on: nameSchema,
      log: z.enum(['System', 'Application']),
      about: nameSchema,
      count: countSchema,
      since: z.enum(['start', 'lastFault']),
    },
    findUnknownName: (world, _id, { on }) =>
      on === undefined || findNodeByName(world, on) !== undefined ? null : `computer ${on} does not exist`,
    check(world, id, { source, on, log, about, count, since = 'lastFault' }, baseline) {
      const logs = rows(world, 'node')
        .filter(({ name }) => on === undefined || sameName(name, on))
        .flatMap(({ name }) => listWindowsEvents(world, name));
      // Existing scenarios for Windows Server 2003 can also match the member that logged the event.
      const listSubjects = ({ params }: WindowsEvent) =>
        Object.values(quorumKind(world) === 'dynamic' ? { ...params, on: null } : params);
      const matches = (entry: WindowsEvent): boolean =>
        entry.eventId === id &&
        entry.at >= baseline[since] &&
        (source === undefined || sameName(entry.source, source)) &&
        (log === undefined || entry.log === log) &&
        (about === undefined ||
          listSubjects(entry).some((value) => typeof value === 'string' && sameName(value, about)));
      const found = logs.filter(matches).length;
      if (count !== undefined) return found === count ? null : `event ${id} was logged ${found} times`;
      return found > 0 ? null : `event ${id} was not logged`;
    },
  }),
};
