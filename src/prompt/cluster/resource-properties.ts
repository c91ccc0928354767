import { type CommandOf, type Resource, type RestartAction, shouldBeOnline } from '#domain';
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

export type ResourceProperty = FieldProperty<Resource, ResourcePatch>;
export type ResourceProperties = readonly PropertySpec<Resource, ResourcePatch>[];

const restartActions: readonly RestartAction[] = ['doNotRestart', 'restart', 'restartAffectGroup'];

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
