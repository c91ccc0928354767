import { findMissingRequirement, type Resource, type ResourceTypeName, type World } from '#domain';
import {
  builtInResourceTypeNames,
  findNodeByName,
  findResourceByName,
  findResourceTypeByName,
} from '#domain/selectors';
import { err, ok, type Result } from '#kernel';
import type { ProgramResponse } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  systemErrorResponse,
  tryBuildCommand,
} from '../responses.ts';
import { usageErrorResponse } from './cluster-command-line.ts';
import { nodeName, resourceTable } from './listings.ts';
import { getOptionValue, getOptionValues, hasOption, type SubcommandCall } from './options.ts';
import { getPrivatePropertySpecs } from './private-properties.ts';
import { type PropertyTable, parsePropertyChanges } from './properties.ts';
import { mergePatches, type PropertyTarget } from './property-commands.ts';
import { commonProperties, type ResourcePatch } from './resource-properties.ts';
import { storedOnlyNote, storedOnlyProperties } from './stored-only.ts';

/**
 * All resource changes on one command line. They are sent as one command, as they are from the property
 * sheet.
 */
type ResourceEdit = { -readonly [K in keyof ResourcePatch]: ResourcePatch[K] };

function getPropertyTable(name: string, type: ResourceTypeName): PropertyTable<Resource, ResourcePatch> {
  return {
    object: { kind: 'resource', name },
    common: commonProperties,
    private: getPrivatePropertySpecs(type),
  };
}

/** Adds the owner and dependency options to the property changes. */
function parseResourceEdit(
  call: SubcommandCall,
  patch: ResourcePatch,
  row: Resource | null,
): Result<ResourceEdit, ProgramResponse> {
  const edit: ResourceEdit = { ...patch };
  const owners = ownersOf(call, row);
  if (!owners.ok) return owners;
  if (owners.value !== null) edit.possibleOwners = [...owners.value];
  const dependsOn = dependenciesOf(call, row);
  if (!dependsOn.ok) return dependsOn;
  if (dependsOn.value !== null) edit.dependsOn = [...dependsOn.value];
  return ok(edit);
}

function ownersOf(
  call: SubcommandCall,
  row: Resource | null,
): Result<readonly string[] | null, ProgramResponse> {
  if (!hasOption(call, 'addOwner') && !hasOption(call, 'removeOwner')) return ok(null);
  const { world } = call;
  const canonicalName = (node: string): string => findNodeByName(world, node)?.name ?? node;
  const added = getOptionValues(call, 'addOwner').map(canonicalName);
  const removed = getOptionValues(call, 'removeOwner').map(canonicalName);
  const before = (row?.possibleOwners ?? []).map((id) => nodeName(world, id));
  if (added.some((name) => before.includes(name))) return err(systemErrorResponse(5010));
  const missing = removed.find((name) => !before.includes(name));
  if (missing !== undefined) return err(systemErrorResponse(5042));
  return ok([...before.filter((name) => !removed.includes(name)), ...added]);
}

function dependenciesOf(
  call: SubcommandCall,
  row: Resource | null,
): Result<readonly string[] | null, ProgramResponse> {
  if (!hasOption(call, 'addDep') && !hasOption(call, 'removeDep')) return ok(null);
  const { world } = call;
  const canonicalName = (name: string): string => findResourceByName(world, name)?.name ?? name;
  const added = getOptionValues(call, 'addDep').map(canonicalName);
  const removed = getOptionValues(call, 'removeDep').map(canonicalName);
  const before = (row?.dependsOn ?? []).map((id) => world.entities.resource[id]?.name ?? '');
  if (added.some((name) => before.includes(name))) return err(systemErrorResponse(5003));
  if (removed.some((name) => !before.includes(name))) return err(systemErrorResponse(5002));
  return ok([...before.filter((name) => !removed.includes(name)), ...added]);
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
    row,
    toCommands: (patch) => {
      const edit = parseResourceEdit(call, patch, row);
      if (!edit.ok) return edit;
      const isEmpty = Object.keys(edit.value).length === 0;
      return ok(isEmpty ? [] : [{ type: 'setResourceProperties', resource: name, ...edit.value }]);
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
  const edit = parseResourceEdit(call, mergePatches(patches), null);
  if (!edit.ok) return edit.error;
  if (postCreationProperties.some((key) => edit.value[key] !== undefined))
    return systemErrorResponse(87, messageLine('resource.later'));
  const {
    description = '',
    separateMonitor = hasOption(call, 'separate'),
    possibleOwners = [],
    dependsOn = [],
    parameters = {},
  } = edit.value;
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
