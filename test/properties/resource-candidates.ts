import type { Command, ResourceTypeName, World } from '#domain';
import { builtInResourceTypeNames, listRequiredParameters, resourceTypeSpecs, rows } from '#domain/selectors';
import { pickFrom } from './pick-from.ts';

type Names = readonly string[];
const groupNames = (world: World): Names => [
  ...rows(world, 'group').map(({ name }) => name),
  'No such group',
];

/** Generic Application parameters for a program on the local disk. */
export const localProgramParameters = { commandLine: 'tool.exe', currentDirectory: 'C:\\Tools' };

/** Returns File Share parameters for a path on a local, shared or nonexistent drive. */
const share = (pick: number) => ({
  shareName: `Share ${pick % 3}`,
  sharePath: pickFrom(['C:\\Share', 'S:\\Share', 'X:\\Share'], pick),
});

/** Returns the example values from a type's spec, and the group's resources on which the type must depend. */
function describeFromSpec(world: World, resourceType: ResourceTypeName, group: string) {
  const examples = listRequiredParameters(resourceType).flatMap((parameter) =>
    'example' in parameter ? [[parameter.key, parameter.example('Extra')]] : [],
  );
  const dependencies = rows(world, 'resource').filter(
    (row) =>
      world.entities.group[row.group]?.name === group &&
      resourceTypeSpecs[resourceType].dependencies.includes(row.resourceType),
  );
  return {
    resourceType,
    parameters: Object.fromEntries(examples),
    dependsOn: dependencies.map(({ name }) => name),
  };
}

/** Generates commands that create resources of every type, with complete or incomplete parameters. */
export function generateResourceCommands(world: World, pick: number): readonly Command[] {
  const group = pickFrom(groupNames(world), pick);
  const defaults = {
    description: '',
    separateMonitor: pick % 2 === 0,
    possibleOwners: [],
    dependsOn: [],
    group,
  };
  const resource = `Extra ${pick % 5}`;
  const type = 'createResource' as const;
  const letters = rows(world, 'disk').map(({ volume }) => volume?.letter ?? 'Z');
  const address = {
    address: `10.1.0.${40 + (pick % 3)}`,
    mask: '255.255.0.0',
    network: 'Public',
    enableNetbios: true,
  };
  return [
    { type, resource, resourceType: 'Generic Application', ...defaults, parameters: localProgramParameters },
    { type, resource, resourceType: 'File Share', ...defaults, parameters: share(pick) },
    { type, resource, resourceType: 'IP Address', ...defaults, parameters: address },
    {
      type,
      resource,
      resourceType: pickFrom(['Network Name', 'IP Address', 'Print Spooler'], pick),
      ...defaults,
      parameters: {},
      incomplete: true,
    },
    {
      type,
      resource,
      ...defaults,
      ...describeFromSpec(world, pickFrom(builtInResourceTypeNames, pick), group),
    },
    ...letters.map((disk) => ({
      type,
      resource,
      resourceType: 'Physical Disk' as const,
      ...defaults,
      parameters: { disk },
    })),
  ];
}
