import type {
  Command,
  Resource,
  ResourceParameterFields,
  ResourceTypeName,
  RestartAction,
  World,
} from '#domain';
import {
  diskLetterOrMountPath,
  getStoredParameters,
  isSignatureRecognized,
  resourceTypeSpecs,
} from '#domain/selectors';

/** The editable values on a resource's property sheet (U-32). */
export interface ResourceDraft {
  readonly name: string;
  readonly description: string;
  readonly possibleOwners: readonly string[];
  readonly dependsOn: readonly string[];
  readonly separateMonitor: boolean;
  readonly restartAction: RestartAction;
  readonly restartThreshold: number;
  readonly restartPeriodS: number;
  readonly pendingTimeoutS: number;
  /** The LooksAlive poll interval, or null to use the resource type's interval. */
  readonly looksAliveMs: number | null;
  readonly isAliveMs: number | null;
  readonly parameters: ResourceParameterFields;
  /** The root keys on the Registry Replication tab. */
  readonly checkpoints: readonly string[];
}

export function createResourceDraft(world: World, resource: Resource): ResourceDraft {
  return {
    name: resource.name,
    description: resource.description,
    possibleOwners: resource.possibleOwners.flatMap((id) => world.entities.node[id]?.name ?? []),
    dependsOn: resource.dependsOn.flatMap((id) => world.entities.resource[id]?.name ?? []),
    separateMonitor: resource.separateMonitor,
    restartAction: resource.restartAction,
    restartThreshold: resource.restartThreshold,
    restartPeriodS: Math.round(resource.restartPeriodMs / 1000),
    pendingTimeoutS: Math.round(resource.pendingTimeoutMs / 1000),
    looksAliveMs: resource.looksAliveMs,
    isAliveMs: resource.isAliveMs,
    parameters: namedParameters(world, resource),
    checkpoints: resource.checkpoints ?? [],
  };
}

/** Returns the parameters with IDs replaced by names, as commands expect. Omits an unrecognized disk (H-30). */
function namedParameters(world: World, resource: Resource): ResourceParameterFields {
  const { network, disk, signature: _signature, ...rest } = getStoredParameters(resource);
  const place =
    disk === undefined || !isSignatureRecognized(world, resource.parameters)
      ? undefined
      : diskLetterOrMountPath(world, disk);
  const networkName = network === undefined ? undefined : world.entities.network[network]?.name;
  return {
    ...rest,
    ...(networkName === undefined ? {} : { network: networkName }),
    ...(place === undefined ? {} : { disk: place }),
  };
}

/** Returns the commands that apply the changed values. A rename comes last. */
export function resourceDraftToCommands(
  world: World,
  resource: Resource,
  draft: ResourceDraft,
): readonly Command[] {
  const before = createResourceDraft(world, resource);
  const changes = changedFields(before, draft);
  const name = draft.name.trim();
  return [
    ...(Object.keys(changes).length === 0
      ? []
      : [{ type: 'setResourceProperties', resource: resource.name, ...changes } satisfies Command]),
    ...checkpointCommands(resource, before.checkpoints, draft.checkpoints),
    ...(name === before.name
      ? []
      : [{ type: 'renameResource', resource: resource.name, name } satisfies Command]),
  ];
}

/** Whether the type has a Registry Replication page. For other types, checkpoints require the command line. */
export const hasRegistryPage = (type: ResourceTypeName): boolean =>
  resourceTypeSpecs[type].replicatesRegistry === true;

/** Whether the list contains a registry key, ignoring case. */
function hasKey(keys: readonly string[], key: string): boolean {
  return keys.some((one) => one.toLowerCase() === key.toLowerCase());
}

/** Appends `key` to the list, removing any duplicate and the key `before` that it replaces. */
export function upsertRegistryKey(keys: readonly string[], before: string, key: string): readonly string[] {
  if (key === '') return keys;
  return [...keys.filter((one) => one !== before && !hasKey([key], one)), key];
}

function checkpointCommands(
  { name: resource }: Resource,
  before: readonly string[],
  after: readonly string[],
): readonly Command[] {
  const removed = before.filter((key) => !hasKey(after, key));
  const added = after.filter((key) => !hasKey(before, key));
  return [
    ...removed.map((key) => ({ type: 'removeRegistryCheckpoint' as const, resource, key })),
    ...added.map((key) => ({ type: 'addRegistryCheckpoint' as const, resource, key })),
  ];
}

type Changes = Omit<Extract<Command, { type: 'setResourceProperties' }>, 'type' | 'resource'>;

function changedFields(before: ResourceDraft, draft: ResourceDraft): Changes {
  const differs = <K extends keyof ResourceDraft>(key: K) =>
    JSON.stringify(before[key]) !== JSON.stringify(draft[key]);
  return {
    ...(differs('description') ? { description: draft.description } : {}),
    ...(differs('possibleOwners') ? { possibleOwners: [...draft.possibleOwners] } : {}),
    ...(differs('dependsOn') ? { dependsOn: [...draft.dependsOn] } : {}),
    ...(differs('separateMonitor') ? { separateMonitor: draft.separateMonitor } : {}),
    ...(differs('restartAction') ? { restartAction: draft.restartAction } : {}),
    ...(differs('restartThreshold') ? { restartThreshold: draft.restartThreshold } : {}),
    ...(differs('restartPeriodS') ? { restartPeriodMs: draft.restartPeriodS * 1000 } : {}),
    ...(differs('pendingTimeoutS') ? { pendingTimeoutMs: draft.pendingTimeoutS * 1000 } : {}),
    ...(differs('looksAliveMs') ? { looksAliveMs: draft.looksAliveMs ?? 0 } : {}),
    ...(differs('isAliveMs') ? { isAliveMs: draft.isAliveMs ?? 0 } : {}),
    ...(differs('parameters') ? { parameters: draft.parameters } : {}),
  };
}
