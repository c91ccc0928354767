import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { type CommandResult, rejectedResult } from '../../core/reasons.ts';
import { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { SourceComputerFields } from '../../windows/commands/directory-support.ts';
import { sourceComputerSchemaFields } from '../../windows/commands/directory-support.ts';
import { resourceParametersSchema } from '../resources/parameter-schema.ts';
import type { ResourceDll } from '../resources/resource-dll.ts';
import { isVirtualServer } from '../virtual-servers.ts';
import { checkClusterReachable, checkGroupExists, getGroupByName } from './cluster-checks.ts';
import type { CreateGroup } from './create-group.ts';
import { createGroup } from './create-group.ts';
import type { CreateResource } from './create-resource.ts';
import { defineCreateResource, newResourceSchemaFields } from './create-resource.ts';
import type { RenameGroup } from './rename-group.ts';
import { renameGroup } from './rename-group.ts';
import type { SetGroupProperties } from './set-group-properties.ts';
import { groupPolicySchemaFields, setGroupProperties } from './set-group-properties.ts';

/** The settings for a new virtual server: its group, IP Address resource and Network Name resource. */
export interface NewVirtualServerFields {
  /** The name of an existing group to use. If empty, a new group is created. */
  readonly existingGroup: string;
  readonly description: string;
  /** Omitted settings keep their current values, or the defaults in a new group (P-1 to P-5). */
  readonly policy: Pick<
    SetGroupProperties,
    'preferredOwners' | 'failoverThreshold' | 'failoverPeriodHours' | 'failback'
  >;
  readonly ipAddress: VirtualServerResourceFields;
  readonly networkName: VirtualServerResourceFields;
}

/** The settings for a new virtual server's IP Address or Network Name resource. */
export type VirtualServerResourceFields = Pick<
  CreateResource,
  'resource' | 'description' | 'possibleOwners' | 'parameters'
>;

/** The Cluster Application wizard (U-25) creates a virtual server (G-23) and an application resource. */
export interface ConfigureApplication extends SourceComputerFields {
  readonly type: 'configureApplication';
  /** The virtual server's group. For a new virtual server, the group is given this name. */
  readonly group: string;
  /** Null if the group is already a virtual server. */
  readonly virtualServer: NewVirtualServerFields | null;
  /** Null to skip creating the application resource. */
  readonly application: Omit<CreateResource, 'type' | 'group' | 'incomplete' | 'from'> | null;
}

/** The commands to which the wizard delegates both validation and execution. */
type Subcommand = CreateGroup | RenameGroup | SetGroupProperties | CreateResource;

/** Identifies a wizard step. Rejections include it so that the wizard can return to the relevant page. */
type Part = 'group' | 'policy' | 'ipAddress' | 'networkName' | 'application';

type Step = readonly [part: Part, command: Subcommand];

function specOf({ type }: Subcommand, dll: ResourceDll): CommandSpec<never> {
  const specs = { createGroup, renameGroup, setGroupProperties, createResource: defineCreateResource(dll) };
  return specs[type] as unknown as CommandSpec<never>;
}

const partSchema = z.strictObject({
  resource: z.string(),
  description: z.string(),
  possibleOwners: z.array(z.string()),
  parameters: resourceParametersSchema,
});

/** Returns the steps that create the group, or rename an existing one, and set its policy (E-28). */
function groupSteps(group: string, { existingGroup, description, policy }: NewVirtualServerFields): Step[] {
  const { preferredOwners = [], ...rest } = policy;
  const isNew = existingGroup === '';
  const changes = isNew ? rest : { ...policy, description };
  return [
    isNew
      ? ['group', { type: 'createGroup', group, description, preferredOwners }]
      : ['group', { type: 'renameGroup', group: existingGroup, name: group }],
    ...(Object.keys(changes).length === 0
      ? []
      : [['policy', { type: 'setGroupProperties', group, ...changes }] satisfies Step]),
  ];
}

const newPart = (group: string, fields: VirtualServerResourceFields) =>
  ({ type: 'createResource', group, separateMonitor: false, ...fields }) as const;

const from = ({ from: computer }: SourceComputerFields): SourceComputerFields =>
  computer === undefined ? {} : { from: computer };

/** Expands the wizard command into an equivalent command sequence (E-25 to E-27, E-30). */
function stepsOf({ group, virtualServer, application, ...at }: ConfigureApplication): readonly Step[] {
  const steps: Step[] = [];
  if (virtualServer !== null) {
    const { ipAddress, networkName } = virtualServer;
    steps.push(
      ...groupSteps(group, virtualServer),
      ['ipAddress', { ...newPart(group, ipAddress), resourceType: 'IP Address', dependsOn: [] }],
      [
        'networkName',
        { ...newPart(group, networkName), resourceType: 'Network Name', dependsOn: [ipAddress.resource] },
      ],
    );
  }
  if (application !== null)
    steps.push(['application', { ...application, type: 'createResource', group, ...from(at) }]);
  return steps;
}

/** Runs the steps in order in a transaction that is then discarded. */
function dryRunSteps(world: World, steps: readonly Step[], dll: ResourceDll): CommandResult {
  const tx = new Tx(world, { kind: 'start' });
  for (const [part, command] of steps) {
    const result = specOf(command, dll).query(tx.world, command as never);
    if (!result.ok) return rejectedResult(result.reason, { ...result.params, part });
    specOf(command, dll).execute(tx, command as never);
  }
  return { ok: true, warnings: [] };
}

function query(world: World, command: ConfigureApplication, dll: ResourceDll): CommandResult {
  const { group, virtualServer, application } = command;
  const usesExistingServer = virtualServer === null;
  const used = usesExistingServer ? group : virtualServer.existingGroup;
  const result = runChecks([
    () => checkClusterReachable(world),
    () => (usesExistingServer || used !== '' ? checkGroupExists(world, used) : null),
    () =>
      rejectIf(
        usesExistingServer && !isVirtualServer(world, getGroupByName(world, used)),
        'group.notVirtualServer',
        {
          group,
        },
      ),
    () => rejectIf(usesExistingServer && application === null, 'application.nothingToDo'),
  ]);
  return result.ok ? dryRunSteps(world, stepsOf(command), dll) : result;
}

/**
 * Cluster Application wizard (U-25, A-53). Atomically creates the group and its IP Address, Network Name and
 * application resources.
 */
export const defineConfigureApplication = (dll: ResourceDll): CommandSpec<ConfigureApplication> => ({
  type: 'configureApplication',
  writesDatabase: true,
  schema: () =>
    z.strictObject({
      group: z.string(),
      virtualServer: z.nullable(
        z.strictObject({
          existingGroup: z.string(),
          description: z.string(),
          policy: z.strictObject(groupPolicySchemaFields),
          ipAddress: partSchema,
          networkName: partSchema,
        }),
      ),
      application: z.nullable(z.strictObject(newResourceSchemaFields)),
      ...sourceComputerSchemaFields,
    }),
  query: (world, command) => query(world, command, dll),
  execute(tx, command) {
    for (const [, step] of stepsOf(command)) specOf(step, dll).execute(tx, step as never);
  },
});
