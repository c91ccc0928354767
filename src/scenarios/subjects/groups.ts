import { z } from 'zod';
import type { Command, World } from '#domain';
import {
  findGroupByName,
  findResourceByName,
  getGroupOwnerName,
  groupState,
  resourceState,
  resourceStateFromStatePath,
  rows,
} from '#domain/selectors';
import {
  defineExpectation,
  defineStep,
  type ExpectationCheckResult,
  type PropertyValues,
  type StepContext,
} from '../definitions.ts';
import { countSchema, nameSchema, namesSchema } from '../fields.ts';
import {
  evsSchema,
  type GivenGroup,
  type GivenResource,
  groupPropertyFields,
  groupSchema,
  networkRoleSchema,
  resourceProperties,
  resourceSchema,
} from '../given-schema.ts';
import { newResourceCommands } from '../lab-builder.ts';
import { configureResourceCommands, groupPropertiesCommand } from '../properties.ts';
import { expandNameShorthand, expandNumberedGroups, sortByDependencies } from '../shorthand.ts';
import { compareOwner, compareState, ownerFields, stateFields, statesBySelector } from '../states.ts';
import { refersTo, type Validator } from '../validator.ts';
import {
  applicationWizardCommands,
  type VirtualServerStepArgs,
  virtualServerSchema,
} from './application-wizard.ts';

const groupOrResource = z.strictObject({ group: nameSchema.optional(), resource: nameSchema.optional() });

/** Defines a step that applies to either a group or a resource. */
const defineGroupOrResourceStep = (action: 'online' | 'offline' | 'delete') =>
  defineStep(
    groupOrResource,
    ({ group = '', resource }) => {
      if (resource === undefined) return [{ type: `${action}Group`, group }];
      return [{ type: `${action}Resource`, resource }];
    },
    {
      validate(step, validator) {
        validator.requireOneKey(step, 'group', 'resource');
        validator.requireNames(step, 'group', 'resource');
      },
    },
  );

const createSchema = z.strictObject({
  virtualServer: z.union([nameSchema, virtualServerSchema]).optional(),
  resource: z.union([nameSchema, resourceSchema]).optional(),
  group: z.union([nameSchema, groupSchema]).optional(),
  evs: z.union([nameSchema, evsSchema]).optional(),
});

type CreateStep = z.output<typeof createSchema>;

/**
 * Converts a `create` step to commands. Creating an EVS takes simulated time, so the runner handles that
 * case.
 */
function createCommands(
  { resource, group, evs, virtualServer }: CreateStep,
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

function validateCreation(step: CreateStep, validator: Validator): void {
  const { resource, group } = step;
  if (resource === undefined) {
    validator.requireOneKey(step, 'group', 'evs', 'virtualServer');
    const server = expandNameShorthand<VirtualServerStepArgs>(step.virtualServer);
    validator.at('virtualServer', 'inGroup').requireName('group', server?.inGroup);
    const application = expandNameShorthand<GivenResource>(server?.application);
    validator.at('virtualServer', 'application', 'type').requireResourceType(application?.type);
    return;
  }
  if (typeof resource === 'object') validator.at('resource', 'type').requireResourceType(resource.type);
  if (group === undefined) validator.report('key.missing', { key: 'group' });
  else validator.at('group').requireName('group', typeof group === 'string' ? group : group.name);
}

const setSchema = z.strictObject({
  resource: nameSchema.optional(),
  group: nameSchema.optional(),
  network: nameSchema.optional(),
  role: networkRoleSchema.optional(),
  priority: z.number().int().min(1).optional(),
  ...resourceProperties,
  ...groupPropertyFields,
});

function setCommands(
  { resource, group, network, role, priority, ...settings }: z.output<typeof setSchema>,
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

/** The steps for groups and resources. `set` also changes the properties of networks. */
export const groupSteps = {
  /**
   * Creates a group, a resource in a `group`, or an EVS from a name or from a definition as in `given`.
   * Creating an EVS advances time by a few seconds.
   *
   * `virtualServer` runs the Cluster Application Wizard, which creates a group or renames `inGroup`. It adds
   * `IP (NAME)`, `Name (NAME)` and the optional `application`, or only the application if `existing` is true.
   */
  create: defineStep(createSchema, createCommands, {
    validate: validateCreation,
  }),
  /** Deletes a group or a resource. */
  delete: defineGroupOrResourceStep('delete'),
  /** Brings a group or a resource online. */
  online: defineGroupOrResourceStep('online'),
  /** Takes a group or a resource offline. */
  offline: defineGroupOrResourceStep('offline'),
  /** Moves a group. For the Best Possible option, specify `to: best`. */
  move: defineStep(
    z.strictObject({ group: nameSchema, to: nameSchema }),
    ({ group, to }) => [{ type: 'moveGroup', group, to: to === 'best' ? '' : to }],
    {
      validate(step, validator) {
        validator.requireNames(step, 'group');
        if (step.to !== 'best') validator.at('to').requireName('node', step.to);
      },
    },
  ),
  /** Initiates a resource failure. */
  fail: defineStep(nameSchema, (resource) => [{ type: 'failResource', resource }], {
    validate: refersTo('resource'),
  }),
  /**
   * Changes the properties of a `resource`, `group` or `network`, with the same keys as `given`. On an online
   * resource, `requireDns` applies at the next start, and a change to `requireKerberos` is rejected.
   */
  set: defineStep(setSchema, setCommands, {
    validate(step, validator) {
      validator.requireOneKey(step, 'resource', 'group', 'network');
      validator.requireNames(step, 'resource', 'group', 'network');
    },
  }),
  /** Makes the `from` resource depend on the `on` resource. */
  addDependency: defineStep(
    z.strictObject({ from: nameSchema, on: nameSchema }),
    ({ from, on }, { world }) => {
      const ids = findResourceByName(world, from)?.dependsOn ?? [];
      const existing = ids.map((id) => world.entities.resource[id]?.name ?? '');
      return [{ type: 'setResourceProperties', resource: from, dependsOn: [...existing, on] }];
    },
    {
      validate(step, validator) {
        for (const key of ['from', 'on'] as const) validator.at(key).requireName('resource', step[key]);
      },
    },
  ),
};

const ownerAndStateFields = { ...ownerFields, ...stateFields };
type OwnerAndState = PropertyValues<typeof ownerAndStateFields>;

const compareOwnerAndState = (what: string, owner: string, state: string, expected: OwnerAndState) =>
  compareOwner(what, owner, expected) ?? compareState(what, state, expected);

export const groupExpectations = {
  /** A group's state and owner. */
  group: defineExpectation({
    schema: nameSchema,
    properties: ownerAndStateFields,
    validate: refersTo('group'),
    check(world, name, expected) {
      const group = findGroupByName(world, name);
      if (group === undefined) return `group ${name} does not exist`;
      const owner = getGroupOwnerName(world, group);
      return compareOwnerAndState(`group ${name}`, owner, groupState(world, group), expected);
    },
  }),
  /**
   * A resource's state and owner. `within`, `always` and `never` also detect momentary states, such as Failed
   * before an immediate restart.
   */
  resource: defineExpectation({
    schema: nameSchema,
    properties: ownerAndStateFields,
    validate: refersTo('resource'),
    check(world, name, expected) {
      const resource = findResourceByName(world, name);
      if (resource === undefined) return `resource ${name} does not exist`;
      const owner = getGroupOwnerName(world, world.entities.group[resource.group]);
      return compareOwnerAndState(`resource ${name}`, owner, resourceState(world, resource.id), expected);
    },
  }),
  /**
   * The groups whose names match a pattern, in which `*` stands for any text, have at least `ownersAtLeast`
   * distinct owners and are all in `allState`.
   */
  groups: defineExpectation({
    schema: nameSchema,
    properties: { ownersAtLeast: countSchema, allState: z.enum(statesBySelector.group) },
    check(world, pattern, { ownersAtLeast, allState }) {
      const pieces = pattern.split('*').map((piece) => piece.replaceAll(/[^\w\s]/g, String.raw`\$&`));
      const shape = new RegExp(`^${pieces.join('.*')}$`);
      const chosen = rows(world, 'group').filter(({ name }) => shape.test(name));
      if (chosen.length === 0) return `no group name matches ${pattern}`;
      const owners = new Set(chosen.map(({ owner }) => owner)).size;
      if (ownersAtLeast !== undefined && owners < ownersAtLeast)
        return `the groups that match ${pattern} have ${owners} owners`;
      const other = chosen.find((group) => allState !== undefined && groupState(world, group) !== allState);
      return other === undefined ? null : `group ${other.name} is ${groupState(world, other)}`;
    },
  }),
  /** Resources began coming online in the expected order, or simultaneously, since the last request. */
  started: defineExpectation({
    schema: z.union([namesSchema.min(1), z.strictObject({ together: namesSchema.min(1) })]),
    properties: {},
    check(world, started, _expected, since) {
      const wanted = Array.isArray(started) ? started : started.together;
      const starts = world.events.flatMap((event) =>
        event.type === 'resource.starting' &&
        event.at >= since.lastRequest &&
        wanted.includes(event.data.resource)
          ? [{ name: event.data.resource, at: event.at }]
          : [],
      );
      const missing = wanted.find((name) => !starts.some((start) => start.name === name));
      if (missing !== undefined) return `${missing} has not started coming online`;
      const firsts = wanted.map((name) => starts.findIndex((start) => start.name === name));
      if (!Array.isArray(started)) {
        const times = new Set(firsts.map((place) => starts[place]?.at));
        return times.size === 1 ? null : `the resources started at ${times.size} different times`;
      }
      const inOrder = firsts.every((place, index) => index === 0 || place > (firsts[index - 1] ?? -1));
      const order = firsts.toSorted((a, b) => a - b).map((place) => starts[place]?.name);
      return inOrder ? null : `the resources started in this order: ${order.join(', ')}`;
    },
  }),
};

/**
 * Checks each state that a resource has entered since event index `sinceEvent`. This includes states with no
 * duration, such as Failed before an immediate restart.
 */
export function checkResourceStateHistory(
  world: World,
  { resource: name, ...expected }: OwnerAndState & { readonly resource?: string | undefined },
  sinceEvent: number,
): readonly ExpectationCheckResult[] {
  const row = name === undefined ? undefined : findResourceByName(world, name);
  if (row === undefined) return [];
  return world.events.slice(sinceEvent).flatMap((event) => {
    if (event.type !== 'resource.stateChanged' || event.data.resource !== row.name) return [];
    const state = resourceStateFromStatePath(event.data.to);
    return [compareOwnerAndState(`resource ${row.name}`, event.data.node, state, expected)];
  });
}
