import { z } from 'zod';
import type { Command, CommandOf, VirtualServerResourceFields, World } from '#domain';
import type { StepContext } from '../definitions.ts';
import { nameSchema, namesSchema } from '../fields.ts';
import { type GivenResource, groupPropertyFields, resourceSchema } from '../given-schema.ts';
import { newResourceCommands } from '../lab-builder.ts';
import type { LabInventory } from '../lab-setup.ts';
import { groupPropertiesCommand, omitUndefined } from '../properties.ts';
import { expandNameShorthand } from '../shorthand.ts';

export const virtualServerSchema = z.strictObject({
  name: nameSchema,
  existing: z.boolean().optional(),
  inGroup: nameSchema.optional(),
  possibleOwners: namesSchema.optional(),
  preferredOwners: groupPropertyFields.preferredOwners,
  failover: groupPropertyFields.failover,
  failback: groupPropertyFields.failback,
  application: z.union([nameSchema, resourceSchema]).optional(),
});

/** A virtual server that a step creates or adds an application to. */
export type VirtualServerStepArgs = z.output<typeof virtualServerSchema>;

/** Returns the names of the resources that the wizard creates for a virtual server. */
export const virtualServerResourceNames = (name: string): readonly string[] => [
  `IP (${name})`,
  `Name (${name})`,
];

/**
 * Returns the Cluster Application Wizard command (U-25), followed by commands that configure the application.
 */
export function applicationWizardCommands(
  server: VirtualServerStepArgs,
  { world, plan }: StepContext,
): readonly Command[] {
  const { name, existing, application } = server;
  const resource = expandNameShorthand<GivenResource>(application);
  const [createCommand, ...rest] =
    resource === undefined ? [] : newResourceCommands(world, plan, name, resource, existing === true ? 0 : 1);
  return [
    {
      type: 'configureApplication',
      group: name,
      virtualServer: existing === true ? null : newServer(server, world, plan),
      application:
        createCommand === undefined ? null : withoutGroup(createCommand as CommandOf<'createResource'>),
    },
    ...rest,
  ];
}

function withoutGroup({ type: _type, group: _group, ...fields }: CommandOf<'createResource'>) {
  return fields;
}

function newServer(
  server: VirtualServerStepArgs,
  world: World,
  plan: LabInventory,
): NonNullable<CommandOf<'configureApplication'>['virtualServer']> {
  const { name, inGroup = '' } = server;
  const [ip = '', networkName = ''] = virtualServerResourceNames(name);
  const { preferredOwners, failoverThreshold, failoverPeriodHours, failback } =
    groupPropertiesCommand(name, server) ?? {};
  return {
    existingGroup: inGroup,
    description: '',
    policy: omitUndefined({ preferredOwners, failoverThreshold, failoverPeriodHours, failback }),
    ipAddress: resourceFields(server, ip, 'IP Address', world, plan),
    networkName: {
      ...resourceFields(server, networkName, 'Network Name', world, plan),
      parameters: { networkName: name },
    },
  };
}

function resourceFields(
  { name, possibleOwners = [] }: VirtualServerStepArgs,
  resource: string,
  type: string,
  world: World,
  plan: LabInventory,
): VirtualServerResourceFields {
  const [createCommand] = newResourceCommands(world, plan, name, { name: resource, type });
  const { parameters } = createCommand as CommandOf<'createResource'>;
  return { resource, description: '', possibleOwners, parameters };
}
