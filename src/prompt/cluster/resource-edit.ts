import { findMissingRequirement, type Resource, type ResourceTypeName, type World } from '#domain';
import {
  builtInResourceTypeNames,
  findNodeByName,
  findResourceByName,
  findResourceTypeByName,
  getStoredParameters,
} from '#domain/selectors';
import { ok } from '#kernel';
import type { ProgramResponse } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  systemErrorResponse,
  tryBuildCommand,
} from '../responses.ts';
import { usageErrorResponse } from './cluster-command-line.ts';
import { resourceTable } from './listings.ts';
import { getOptionValue, getOptionValues, hasOption, type SubcommandCall } from './options.ts';
import { getPrivatePropertySpecs } from './private-properties.ts';
import { type PropertyTable, parsePropertyChanges } from './properties.ts';
import { mergePatches, type PropertyTarget } from './property-commands.ts';
import { commonProperties, type ResourcePatch } from './resource-properties.ts';
import { storedOnlyNote, storedOnlyProperties } from './stored-only.ts';

function getPropertyTable(name: string, type: ResourceTypeName): PropertyTable<Resource, ResourcePatch> {
  return {
    object: { kind: 'resource', name },
    common: commonProperties,
    private: getPrivatePropertySpecs(type),
  };
}

const listOptions = {
  addOwner: 'addOwner',
  removeOwner: 'removeOwner',
  addDep: 'addDependency',
  removeDep: 'removeDependency',
} as const;

/** Returns the command fields for the owner and dependency options, with the case of known names corrected. */
function parseListChanges(call: SubcommandCall): ResourcePatch {
  const canonicalName = (option: string, name: string): string =>
    (option.endsWith('Owner') ? findNodeByName : findResourceByName)(call.world, name)?.name ?? name;
  return Object.fromEntries(
    Object.entries(listOptions)
      .filter(([option]) => hasOption(call, option))
      .map(([option, field]) => [
        field,
        getOptionValues(call, option).map((name) => canonicalName(option, name)),
      ]),
  );
}

/** Describes a resource for the options that modify it, such as `/prop`, `/priv` and `/adddep`. */
export function toPropertyTarget(
  call: SubcommandCall,
  row: Resource,
): PropertyTarget<Resource, ResourcePatch> {
  const { name } = row;
  return {
    ...getPropertyTable(name, row.resourceType),
    label: name,
    row: { ...row, parameters: getStoredParameters(row) },
    toCommands: (patch) => {
      const edit = { ...patch, ...parseListChanges(call) };
      const isEmpty = Object.keys(edit).length === 0;
      return ok(isEmpty ? [] : [{ type: 'setResourceProperties', resource: name, ...edit }]);
    },
    getOutput: (world) => resourceStatusOutput(world, name),
  };
}

/** Returns a status table for the resource, or no output if it does not exist. */
export function resourceStatusOutput(world: World, name: string) {
  const row = findResourceByName(world, name);
  return row === undefined ? [] : [blankLine, resourceTable(world, [row])];
}

const postCreationProperties: readonly (keyof ResourcePatch)[] = [
  ...(['restartAction', 'restartThreshold', 'restartPeriodMs', 'retryPeriodMs'] as const),
  ...(['pendingTimeoutMs', 'looksAliveMs', 'isAliveMs', 'persistentState'] as const),
];

/**
 * Handles `/create` with the same command as the New Resource wizard. Required parameters and dependencies
 * can be supplied later (C-4).
 */
export function handleCreateResource(call: SubcommandCall, name: string): ProgramResponse {
  const group = getOptionValue(call, 'group');
  const typed = getOptionValue(call, 'type');
  if (group === undefined) return usageErrorResponse('resource', 'usage.missingOption', { option: '/group' });
  if (typed === undefined) return usageErrorResponse('resource', 'usage.missingOption', { option: '/type' });
  const resourceType = builtInResourceTypeNames.find((one) => one.toLowerCase() === typed.toLowerCase());
  const registeredType = findResourceTypeByName(call.world, typed);
  if (registeredType?.isBuiltIn === false)
    return systemErrorResponse(5079, messageLine('resourceType.noLibrary', { dll: registeredType.dll }));
  if (resourceType === undefined) return systemErrorResponse(5078);
  const changes = parsePropertyChanges(call, getPropertyTable(name, resourceType));
  if (!changes.ok) return changes.error;
  const { patches, stored, names } = changes.value;
  const edit = { ...mergePatches(patches), ...parseListChanges(call) };
  if (edit.removeOwner !== undefined) return systemErrorResponse(5042);
  if (edit.removeDependency !== undefined) return systemErrorResponse(5002);
  if (postCreationProperties.some((key) => edit[key] !== undefined))
    return systemErrorResponse(87, messageLine('resource.later'));
  const {
    description = '',
    separateMonitor = hasOption(call, 'separate'),
    addOwner: possibleOwners = [],
    addDependency: dependsOn = [],
    parameters = {},
  } = edit;
  const fields = { description, separateMonitor, possibleOwners, dependsOn, parameters };
  const dependencies = dependsOn.flatMap((one) => findResourceByName(call.world, one) ?? []);
  const isComplete = findMissingRequirement({ resourceType, dependsOn: dependencies, parameters }) === null;
  const command = tryBuildCommand({
    type: 'createResource',
    resource: name,
    resourceType,
    group,
    ...fields,
    ...(stored.length === 0 ? {} : { stored }),
    ...(isComplete ? {} : { incomplete: true }),
    ...(hasOption(call, 'addCheck') ? { checkpoints: [...getOptionValues(call, 'addCheck')] } : {}),
  });
  if (command === null) return systemErrorResponse(87);
  return commandResponse({
    commands: [command],
    opening: [
      messageLine('resource.creating', { name }),
      ...storedOnlyNote(names.filter((one) => storedOnlyProperties.includes(one))),
    ],
    getOutput: (world) => resourceStatusOutput(world, name),
  });
}
