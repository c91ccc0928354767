import {
  type CommandOf,
  getExpectedSignature,
  isSignatureRecognized,
  type Resource,
  type ResourceParameterFields,
  type ResourceTypeName,
  type RestartAction,
  shouldBeOnline,
  volumeAccessPath,
  type World,
} from '#domain';
import { networkNameStatusProperties } from './network-name-status.ts';
import {
  definePersistentStateProperty,
  dwordToBoolean,
  type FieldProperty,
  type PropertySpec,
  storedDword,
  storedString,
} from './properties.ts';
import { maxDword } from './property-values.ts';

/** The `setResourceProperties` fields that property assignments can change. */
export type ResourcePatch = Partial<Omit<CommandOf<'setResourceProperties'>, 'type' | 'resource'>>;

type ResourceProperty = FieldProperty<Resource, ResourcePatch>;
type ResourceProperties = readonly PropertySpec<Resource, ResourcePatch>[];

const restartActions: readonly RestartAction[] = ['doNotRestart', 'restart', 'restartAffectGroup'];

/** Returns the drive, such as `S:`, or the mount point path of a disk that the resource recognizes (L-14). */
function driveOf(world: World, { parameters }: Resource): string {
  const disk = parameters.disk === undefined ? undefined : world.entities.disk[parameters.disk];
  return disk === undefined || !isSignatureRecognized(world, parameters) ? '' : volumeAccessPath(world, disk);
}

/**
 * Defines a LooksAlive or IsAlive poll interval property. "Use the resource type's value" is the maximum
 * DWORD in cluster.exe and 0 in the engine command.
 */
const intervalProperty = (
  name: string,
  read: (row: Resource) => number | null,
  write: (value: number) => ResourcePatch,
): ResourceProperty => ({
  name,
  format: 'dword',
  read: (_, row) => read(row) ?? maxDword,
  write: (value: number) => (value === 0 ? null : write(value === maxDword ? 0 : value)),
  usual: maxDword,
});

const numberProperty = (
  name: string,
  read: (row: Resource) => number,
  write: (value: number) => ResourcePatch | null,
  usual: number,
): ResourceProperty => ({ name, format: 'dword', read: (_, row) => read(row), write, usual });

/** A resource's common properties. */
export const commonProperties: ResourceProperties = [
  { name: 'Name', format: 'string', read: (_, row) => row.name },
  { name: 'Type', format: 'string', read: (_, row) => row.resourceType },
  {
    name: 'Description',
    format: 'string',
    read: (_, row) => row.description,
    write: (description: string) => ({ description }),
    usual: '',
  },
  numberProperty(
    'SeparateMonitor',
    (row) => Number(row.separateMonitor),
    (value) => {
      const separateMonitor = dwordToBoolean(value);
      return separateMonitor === null ? null : { separateMonitor };
    },
    0,
  ),
  definePersistentStateProperty((world, row) => shouldBeOnline(world, row)),
  intervalProperty(
    'LooksAlivePollInterval',
    (row) => row.looksAliveMs,
    (looksAliveMs) => ({ looksAliveMs }),
  ),
  intervalProperty(
    'IsAlivePollInterval',
    (row) => row.isAliveMs,
    (isAliveMs) => ({ isAliveMs }),
  ),
  numberProperty(
    'RestartAction',
    (row) => restartActions.indexOf(row.restartAction),
    (value) => {
      const restartAction = restartActions[value];
      return restartAction === undefined ? null : { restartAction };
    },
    2,
  ),
  numberProperty(
    'RestartThreshold',
    (row) => row.restartThreshold,
    (restartThreshold) => ({ restartThreshold }),
    3,
  ),
  numberProperty(
    'RestartPeriod',
    (row) => row.restartPeriodMs,
    (restartPeriodMs) => ({ restartPeriodMs }),
    900_000,
  ),
  numberProperty(
    'RetryPeriodOnFailure',
    (row) => row.retryPeriodMs ?? maxDword,
    (value) => ({ retryPeriodMs: value === maxDword ? null : value }),
    maxDword,
  ),
  numberProperty(
    'PendingTimeout',
    (row) => row.pendingTimeoutMs,
    (pendingTimeoutMs) => ({ pendingTimeoutMs }),
    180_000,
  ),
  storedString('DebugPrefix'),
  storedDword('LoadBalStartupInterval', 300_000),
  storedDword('LoadBalSampleInterval', 10_000),
  storedDword('LoadBalAnalysisInterval', 300_000),
];

const stringProperty = (name: string, key: keyof ResourceParameterFields): ResourceProperty => ({
  name,
  format: 'string',
  read: (_, row) => String(row.parameters[key] ?? ''),
  write: (value: string) => ({ parameters: { [key]: value } satisfies ResourceParameterFields }),
});

const optionalString = (name: string, key: keyof ResourceParameterFields): ResourceProperty => ({
  ...stringProperty(name, key),
  usual: '',
});

const booleanProperty = (
  name: string,
  key: keyof ResourceParameterFields,
  usual: number,
): ResourceProperty => ({
  name,
  format: 'dword',
  read: (_, row) => Number(row.parameters[key] ?? usual),
  write: (value: number) => {
    const set = dwordToBoolean(value);
    return set === null ? null : { parameters: { [key]: set } satisfies ResourceParameterFields };
  },
  usual,
});

/** How long an Exchange resource can take to respond to an IsAlive check (E-42). */
const isAliveTimeout: ResourceProperty = {
  name: 'IsAliveTimeout',
  format: 'dword',
  read: (_, row) => row.parameters.isAliveTimeoutMs ?? 180_000,
  write: (isAliveTimeoutMs: number) => ({ parameters: { isAliveTimeoutMs } }),
  usual: 180_000,
};

const privateByType: { readonly [T in ResourceTypeName]?: ResourceProperties } = {
  'IP Address': [
    {
      ...stringProperty('Network', 'network'),
      read: (world, { parameters: { network } }) =>
        network === undefined ? '' : (world.entities.network[network]?.name ?? ''),
    },
    stringProperty('Address', 'address'),
    stringProperty('SubnetMask', 'mask'),
    booleanProperty('EnableNetBIOS', 'enableNetbios', 1),
    storedDword('OverrideAddressMatch', 0, 1),
  ],
  'Network Name': [
    stringProperty('Name', 'networkName'),
    booleanProperty('RequireDNS', 'requireDns', 0), // Whether DNS registration must succeed
    booleanProperty('RequireKerberos', 'requireKerberos', 0),
    storedDword('RemapPipeNames', 0, 1),
    ...networkNameStatusProperties,
  ],
  'Physical Disk': [
    {
      ...stringProperty('Drive', 'disk'),
      read: driveOf,
      write: (value: string) => ({ parameters: { disk: value.replace(/:?\\?$/, '').toUpperCase() } }),
    },
    {
      name: 'Signature', // H-28, H-31
      format: 'dword',
      read: (world, { parameters }) => Number.parseInt(getExpectedSignature(world, parameters) || '0', 16),
    },
    storedDword('SkipChkdsk', 0, 1), // H-7
    storedDword('ConditionalMount', 1, 1),
  ],
  'File Share': [
    stringProperty('ShareName', 'shareName'),
    stringProperty('Path', 'sharePath'),
    optionalString('Remark', 'remark'),
    {
      name: 'MaxUsers',
      format: 'dword',
      read: (_, row) => row.parameters.maxUsers ?? maxDword,
      write: (value: number) => ({ parameters: { maxUsers: value === maxDword ? null : value } }),
      usual: maxDword,
    },
    { name: 'Security', format: 'security', usual: ['Everyone,grant,R'] },
    storedDword('ShareSubDirs', 0, 1),
    storedDword('HideSubDirShares', 0, 1),
    storedDword('IsDfsRoot', 0, 1),
    storedDword('CSCCache', 0),
  ],
  'Print Spooler': [
    stringProperty('DefaultSpoolDirectory', 'spoolDirectory'),
    {
      name: 'JobCompletionTimeout',
      format: 'dword',
      read: (_, row) => row.parameters.jobCompletionTimeoutS ?? 160,
      write: (jobCompletionTimeoutS: number) => ({ parameters: { jobCompletionTimeoutS } }),
      usual: 160,
    },
  ],
  'Generic Application': [
    stringProperty('CommandLine', 'commandLine'),
    stringProperty('CurrentDirectory', 'currentDirectory'),
    booleanProperty('InteractWithDesktop', 'interactWithDesktop', 0),
    booleanProperty('UseNetworkName', 'useNetworkName', 0),
  ],
  'Generic Service': [
    stringProperty('ServiceName', 'serviceName'),
    optionalString('StartupParameters', 'startupParameters'),
    booleanProperty('UseNetworkName', 'useNetworkName', 0),
  ],
  'Generic Script': [stringProperty('ScriptFilepath', 'scriptFilePath')],
  'Majority Node Set': [
    optionalString('MNSFileShare', 'mnsFileShare'), // File share witness
    storedDword('MNSFileShareCheckInterval', 240),
    storedDword('MNSFileShareDelay', 4),
  ],
  'Microsoft Exchange System Attendant': [
    stringProperty('AdministrativeGroup', 'administrativeGroup'),
    stringProperty('RoutingGroup', 'routingGroup'),
    stringProperty('DataDirectory', 'dataDirectory'),
    isAliveTimeout,
  ],
};

/** Returns the private properties for a resource type. */
export function getPrivatePropertySpecs(resourceType: ResourceTypeName): ResourceProperties {
  const own = privateByType[resourceType];
  if (own !== undefined) return own;
  return resourceType.startsWith('Microsoft Exchange') ? [isAliveTimeout] : [];
}
