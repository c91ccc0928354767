import {
  findMissingRequirement,
  findNodeByName,
  findResourceByName,
  findResourceTypeByName,
  type Resource,
  type ResourceTypeName,
  type World,
} from '#domain';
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
import {
  getOptionValue,
  getOptionValueAndArgs,
  getOptionValues,
  hasOption,
  type SubcommandCall,
} from './options.ts';
import { parsePropertyArgs } from './properties.ts';
import { commonProperties, getPrivatePropertySpecs, type ResourcePatch } from './resource-properties.ts';

/**
 * All resource changes on one command line. They are sent as one command, as they are from the property
 * sheet.
 */
type ResourceEdit = { -readonly [K in keyof ResourcePatch]: ResourcePatch[K] };

/** Merges the `/prop`, `/priv`, owner and dependency options into one edit. */
export function parseResourceEdit(
  call: SubcommandCall,
  resourceType: ResourceTypeName,
  row: Resource | null,
): Result<ResourceEdit, ProgramResponse> {
  const common = parsePropertyArgs(getOptionValueAndArgs(call, 'prop'), commonProperties);
  if (!common.ok) return common;
  const privateArgs = parsePropertyArgs(
    getOptionValueAndArgs(call, 'priv'),
    getPrivatePropertySpecs(resourceType),
  );
  if (!privateArgs.ok) return privateArgs;
  const shown = [...common.value.shown, ...privateArgs.value.shown][0];
  if (shown !== undefined)
    return err(systemErrorResponse(87, messageLine('property.noValue', { name: shown })));
  const edit: ResourceEdit = Object.assign({}, ...common.value.patches);
  const parameters = Object.assign({}, ...privateArgs.value.patches.map((patch) => patch.parameters));
  if (Object.keys(parameters).length > 0) edit.parameters = parameters;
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

/** Handles the options that modify a resource, such as `/prop`, `/priv` and `/adddep`. */
export function handleEditResource(call: SubcommandCall, name: string): ProgramResponse {
  const row = findResourceByName(call.world, name);
  if (row === undefined) return systemErrorResponse(5007);
  const edit = parseResourceEdit(call, row.resourceType, row);
  if (!edit.ok) return edit.error;
  const command = tryBuildCommand({ type: 'setResourceProperties', resource: name, ...edit.value });
  if (command === null) return systemErrorResponse(87);
  return commandResponse({
    commands: [command],
    opening: [messageLine('resource.setting', { name })],
    getOutput: (world) => resourceStatusOutput(world, name),
  });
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
export function handleCreateResource(
  call: SubcommandCall,
  name: string,
  typeNames: readonly string[],
): ProgramResponse {
  const group = getOptionValue(call, 'group');
  const typed = getOptionValue(call, 'type');
  if (group === undefined) return usageErrorResponse('resource', 'usage.missingOption', { option: '/group' });
  if (typed === undefined) return usageErrorResponse('resource', 'usage.missingOption', { option: '/type' });
  const resourceType = typeNames.find((one) => one.toLowerCase() === typed.toLowerCase());
  const registeredType = findResourceTypeByName(call.world, typed);
  if (registeredType?.isBuiltIn === false)
    return systemErrorResponse(5079, messageLine('resourceType.noLibrary', { dll: registeredType.dll }));
  if (resourceType === undefined) return systemErrorResponse(5078);
  const edit = parseResourceEdit(call, resourceType as ResourceTypeName, null);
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
  const isComplete =
    findMissingRequirement({
      resourceType: resourceType as ResourceTypeName,
      dependsOn: dependencies,
      parameters,
    }) === null;
  const command = tryBuildCommand({
    type: 'createResource',
    resource: name,
    resourceType,
    group,
    ...fields,
    ...(isComplete ? {} : { incomplete: true }),
    ...(hasOption(call, 'addCheck') ? { checkpoints: [...getOptionValues(call, 'addCheck')] } : {}),
  });
  if (command === null) return systemErrorResponse(87);
  return commandResponse({
    commands: [command],
    opening: [messageLine('resource.creating', { name })],
    getOutput: (world) => resourceStatusOutput(world, name),
  });
}
