import { type CommandOf, validateCommand } from '#domain';
import { networkAddress, rows } from '#domain/selectors';
import { parentOf } from '../../files/paths.ts';
import { requireValue } from '../binding.ts';
import type { Arguments, Change, CmdletCall, CmdletSpec, Operation, ParameterSpec } from '../cmdlet-spec.ts';
import { toRejectionError } from '../messages.ts';
import { runInOrder } from '../operations.ts';
import { clusterParameter, createOutput, waitParameter } from '../targets.ts';
import { stopResource } from './resource-cmdlets.ts';
import { getRoleName, listDiskNames, requireAddress, startGroup } from './role-cmdlets.ts';

type Application = Pick<
  NonNullable<CommandOf<'configureApplication'>['application']>,
  'resource' | 'resourceType' | 'parameters'
>;

/** Returns the cluster network whose subnet contains the address. */
function findNetwork({ world }: CmdletCall, address: string) {
  const network = rows(world, 'network').find(({ subnet, mask }) => networkAddress(address, mask) === subnet);
  if (network === undefined)
    throw toRejectionError({ reason: 'address.noClientNetwork', params: { address } });
  return network;
}

const defaultNames: Partial<Record<Application['resourceType'], string>> = {
  'Generic Application': 'GenApp',
  'Generic Service': 'GenSvc',
  'Generic Script': 'GenScript',
};

/** Creates the group with its access point and application, adds the disks, and starts the role. */
function addRole(call: CmdletCall, application: Application): Change {
  const { args } = call;
  const group = getRoleName(call, defaultNames[application.resourceType] ?? '');
  const address = requireAddress(args);
  const disks = [...(args.Storage ?? [])];
  // The engine decides whether the name, address and disks are free, exactly as it does for a file server.
  const availability = validateCommand(call.world, { type: 'addFileServerRole', group, address, disks });
  if (!availability.ok) throw toRejectionError(availability);
  const { name: network, mask } = findNetwork(call, address);
  const defaults = { description: '', possibleOwners: [] };
  const command: CommandOf<'configureApplication'> = {
    type: 'configureApplication',
    group,
    virtualServer: {
      existingGroup: '',
      description: '',
      policy: {},
      ipAddress: { ...defaults, resource: `IP Address ${address}`, parameters: { address, mask, network } },
      networkName: {
        ...defaults,
        resource: group,
        parameters: { networkName: group, requireKerberos: true },
      },
    },
    application: {
      ...defaults,
      ...application,
      separateMonitor: false,
      dependsOn: [group],
      checkpoints: [...(args.CheckpointKey ?? [])],
    },
  };
  const addDisk = (disk: string): readonly Operation[] => [
    stopResource(disk),
    { command: { type: 'changeResourceGroup', resource: disk, group } },
    { command: { type: 'setResourceProperties', resource: application.resource, addDependency: [disk] } },
  ];
  return {
    ...runInOrder([{ command }, ...disks.flatMap(addDisk), startGroup(call, group)]),
    getOutput: createOutput('ClusterGroup', [group]),
  };
}

const createRoleCmdlet = (
  name: CmdletSpec['name'],
  parameters: readonly ParameterSpec[],
  example: string,
  toApplication: (args: Arguments) => Application,
): CmdletSpec => ({
  name,
  parameters: [
    { name: 'Name', type: 'string', isPositional: true },
    ...parameters,
    { name: 'Storage', type: 'list', suggest: listDiskNames },
    { name: 'StaticAddress', type: 'string' },
    clusterParameter,
    waitParameter,
  ],
  omittedParameters: ['IgnoreNetwork'],
  inputs: ['Cluster'],
  output: 'ClusterGroup',
  examples: [`${name} APP1 ${example} -StaticAddress 10.1.0.160`],
  change: (call) => addRole(call, toApplication(call.args)),
});

const checkpointParameter: ParameterSpec = { name: 'CheckpointKey', type: 'list' };

/** Returns a file's name without its folder or extension. */
const getBaseName = (path: string): string => path.replace(/^.*\\/, '').replace(/\.\w+$/, '');

export const genericRoleCmdlets: readonly CmdletSpec[] = [
  createRoleCmdlet(
    'Add-ClusterGenericApplicationRole',
    [
      { name: 'CommandLine', type: 'string', isRequired: true },
      { name: 'Parameters', type: 'string' },
      checkpointParameter,
    ],
    '-CommandLine C:\\Apps\\orders.exe',
    (args) => {
      const path = requireValue(args, 'CommandLine');
      const commandLine = [path, ...(args.Parameters ?? [])].join(' ');
      const currentDirectory = path.includes('\\') ? parentOf(path) : 'C:\\Windows\\System32';
      return {
        resource: `${getBaseName(path)} Application`,
        resourceType: 'Generic Application',
        parameters: { commandLine, currentDirectory },
      };
    },
  ),
  createRoleCmdlet(
    'Add-ClusterGenericServiceRole',
    [{ name: 'ServiceName', type: 'string', isRequired: true }, checkpointParameter],
    '-ServiceName W32Time',
    (args) => {
      const serviceName = requireValue(args, 'ServiceName');
      return { resource: serviceName, resourceType: 'Generic Service', parameters: { serviceName } };
    },
  ),
  createRoleCmdlet(
    'Add-ClusterGenericScriptRole',
    [{ name: 'ScriptFilePath', type: 'string', isRequired: true }],
    '-ScriptFilePath C:\\Scripts\\orders.vbs',
    (args) => {
      const scriptFilePath = requireValue(args, 'ScriptFilePath');
      return {
        resource: `${getBaseName(scriptFilePath)} Script`,
        resourceType: 'Generic Script',
        parameters: { scriptFilePath },
      };
    },
  ),
];
