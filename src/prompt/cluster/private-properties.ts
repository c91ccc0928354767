import type { Parameter, Resource, ResourceTypeName, World } from '#domain';
import {
  getExpectedSignature,
  isSignatureRecognized,
  listParameters,
  resourceTypeSpecs,
  volumeAccessPath,
} from '#domain/selectors';
import { networkNameStatusProperties } from './network-name-status.ts';
import { dwordToBoolean, type StoredPropertySpec, storedDword } from './properties.ts';
import { maxDword } from './property-values.ts';
import type { ResourcePatch, ResourceProperties, ResourceProperty } from './resource-properties.ts';

const toPatch = ({ key }: Parameter, value: string | number | boolean | null): ResourcePatch => ({
  parameters: { [key]: value },
});

const stringProperty = (parameter: Parameter): ResourceProperty => ({
  name: parameter.property,
  format: 'string',
  read: (_, { parameters }) => String(parameters[parameter.key] ?? ''),
  write: (value: string) => toPatch(parameter, value),
});

/** `parse` converts a DWORD to the parameter's value, or to undefined if it is out of range. */
const dwordProperty = (
  parameter: Parameter,
  usual: number,
  parse = (dword: number): number | boolean | null | undefined => dword,
): ResourceProperty => ({
  name: parameter.property,
  format: 'dword',
  read: (_, { parameters }) => Number(parameters[parameter.key] ?? usual),
  write: (dword: number) => {
    const value = parse(dword);
    return value === undefined ? null : toPatch(parameter, value);
  },
  usual,
});

const networkOf = (world: World, { parameters: { network } }: Resource): string =>
  network === undefined ? '' : (world.entities.network[network]?.name ?? '');

/** Returns the drive, such as `S:`, or the mount point path of a disk that the resource recognizes (L-14). */
function driveOf(world: World, { parameters }: Resource): string {
  const disk = parameters.disk === undefined ? undefined : world.entities.disk[parameters.disk];
  return disk === undefined || !isSignatureRecognized(world, parameters) ? '' : volumeAccessPath(world, disk);
}

const diskProperties = (parameter: Parameter): ResourceProperties => [
  {
    ...stringProperty(parameter),
    read: driveOf,
    write: (value: string) => toPatch(parameter, value.replace(/:?\\?$/, '').toUpperCase()),
  },
  {
    name: 'Signature', // H-28, H-31
    format: 'dword',
    read: (world, { parameters }) => Number.parseInt(getExpectedSignature(world, parameters) || '0', 16),
  },
];

function toProperties(parameter: Parameter): ResourceProperties {
  switch (parameter.kind) {
    case 'network':
      return [{ ...stringProperty(parameter), read: networkOf }];
    case 'disk':
      return diskProperties(parameter);
    case 'optionalText':
      return [{ ...stringProperty(parameter), usual: parameter.default }];
    case 'flag':
      return [
        dwordProperty(parameter, Number(parameter.default), (dword) => dwordToBoolean(dword) ?? undefined),
      ];
    case 'seconds':
    case 'milliseconds':
      return [dwordProperty(parameter, parameter.default)];
    case 'limit':
      return [dwordProperty(parameter, maxDword, (dword) => (dword === maxDword ? null : dword))];
    default:
      return [stringProperty(parameter)];
  }
}

function toStoredProperty(name: string, usual: boolean | number | readonly string[]): StoredPropertySpec {
  if (typeof usual === 'boolean') return storedDword(name, Number(usual), 1);
  return typeof usual === 'number' ? storedDword(name, usual) : { name, format: 'security', usual };
}

/** Returns the private properties for a resource type. cluster.exe lists a network before its address. */
export function getPrivatePropertySpecs(resourceType: ResourceTypeName): ResourceProperties {
  const parameters = listParameters(resourceType).toSorted(
    (a, b) => Number(b.kind === 'network') - Number(a.kind === 'network'),
  );
  const stored = Object.entries(resourceTypeSpecs[resourceType].storedProperties ?? {});
  return [
    ...parameters.flatMap(toProperties),
    ...stored.map(([name, usual]) => toStoredProperty(name, usual)),
    ...(resourceType === 'Network Name' ? networkNameStatusProperties : []),
  ];
}
