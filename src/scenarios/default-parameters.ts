import type { RequiredParameter, ResourceParameterFields, World } from '#domain';
import {
  findDiskResource,
  findResourceByName,
  isBuiltInResourceType,
  listRequiredParameters,
  rows,
} from '#domain/selectors';
import type { GivenResource } from './given-schema.ts';
import { getPublicNetworkName, type LabInventory } from './lab-setup.ts';

/** A resource that a scenario is about to create. */
interface NewResource {
  readonly world: World;
  readonly plan: LabInventory;
  readonly resource: Pick<GivenResource, 'name' | 'dependsOn' | 'disk'> & { readonly type: string };
  /** The number of earlier resources of the same type in the same batch, which are not yet in `world`. */
  readonly before: number;
}

function findFreeDriveLetter({ world, before }: NewResource): string {
  const free = rows(world, 'disk').filter(
    ({ id, number }) => number > 1 && findDiskResource(world, id) === undefined,
  );
  return free[before]?.volume?.letter ?? '';
}

/** Returns the drive letter of the first disk on which the resource depends (E-30). */
function findDependencyDriveLetter({ world, resource }: NewResource): string {
  const disks = (resource.dependsOn ?? []).map((name) => findResourceByName(world, name)?.parameters.disk);
  return disks.flatMap((disk) => world.entities.disk[disk ?? 'disk:']?.volume?.letter ?? [])[0] ?? '';
}

function getDefaultValue(parameter: RequiredParameter, context: NewResource): string {
  const { world, plan, resource, before } = context;
  switch (parameter.kind) {
    case 'ipAddress':
      return `10.1.1.${rows(world, 'resource').filter((row) => row.resourceType === resource.type).length + before}`;
    case 'subnetMask':
      return '255.255.0.0';
    case 'network':
      return getPublicNetworkName(plan);
    case 'netbiosName':
      return resource.name.replaceAll(/[^A-Za-z0-9-]/g, '').slice(0, 15);
    case 'disk':
      return resource.disk ?? findFreeDriveLetter(context);
    case 'sharedFolder':
      return `${findDependencyDriveLetter(context)}:\\Exchsrvr`;
    case 'choice':
      return parameter.listOptions(world)[0] ?? '';
    default:
      return parameter.example(resource.name);
  }
}

/** Supplies the parameters that a resource type requires, so that a scenario can omit them. */
export function getDefaultParameters(context: NewResource): ResourceParameterFields {
  const { type } = context.resource;
  const required = isBuiltInResourceType(type) ? listRequiredParameters(type) : [];
  return Object.fromEntries(
    required.map((parameter) => [parameter.key, getDefaultValue(parameter, context)]),
  );
}
