import type { Command, CommandOf, FailbackPolicy, RestartAction, ScriptedResourceBehavior } from '#domain';
import { optionalSpanToMs, timeSpanToMs } from './fields.ts';
import type { GivenGroup, GivenResource } from './given-schema.ts';

type ResourceSettings = Partial<GivenResource>;
type GroupSettings = Pick<GivenGroup, 'preferredOwners' | 'failover' | 'failback' | 'antiAffinity'>;

/** Removes undefined properties, which commands do not accept. */
export function omitUndefined<T extends object>(fields: T): { [K in keyof T]?: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as never;
}

/** Returns the command that scripts a resource's behavior, or null if no behavior is specified. */
export function scriptResourceCommand(
  resource: string,
  { behaviour }: Pick<ResourceSettings, 'behaviour'>,
): CommandOf<'scriptResource'> | null {
  if (behaviour === undefined) return null;
  const { onlineAfter, reportsEvery, offlineAfter, ...rest } = behaviour;
  const times = {
    onlineAfterMs: optionalSpanToMs(onlineAfter),
    reportsEveryMs: optionalSpanToMs(reportsEvery),
    offlineAfterMs: optionalSpanToMs(offlineAfter),
  };
  return {
    type: 'scriptResource',
    resource,
    behaviour: omitUndefined({ ...rest, ...times }) as ScriptedResourceBehavior,
  };
}

/** Returns the commands that set a resource's specified properties and behavior. */
export function configureResourceCommands(resource: string, settings: ResourceSettings): readonly Command[] {
  return [resourcePropertiesCommand(resource, settings), scriptResourceCommand(resource, settings)].filter(
    (command) => command !== null,
  );
}

/** Returns the command that sets a resource's properties, or null if none are specified. */
function resourcePropertiesCommand(
  resource: string,
  settings: ResourceSettings,
): CommandOf<'setResourceProperties'> | null {
  const parameters = omitUndefined({
    requireDns: settings.requireDns,
    requireKerberos: settings.requireKerberos,
  });
  const fields = omitUndefined({
    possibleOwners: settings.possibleOwners,
    dependsOn: settings.dependsOn,
    separateMonitor: settings.separateMonitor,
    restartAction: restartAction(settings),
    restartThreshold: settings.threshold,
    restartPeriodMs: optionalSpanToMs(settings.period),
    pendingTimeoutMs: optionalSpanToMs(settings.pendingTimeout),
    retryPeriodMs: optionalSpanToMs(settings.retryPeriod),
    looksAliveMs: optionalSpanToMs(settings.looksAlive),
    isAliveMs: optionalSpanToMs(settings.isAlive),
    parameters: Object.keys(parameters).length === 0 ? undefined : parameters,
  });
  return Object.keys(fields).length === 0 ? null : { type: 'setResourceProperties', resource, ...fields };
}

/** Returns the command that sets a group's properties, or null if none are specified (P-1 to P-5). */
export function groupPropertiesCommand(
  group: string,
  settings: GroupSettings,
): CommandOf<'setGroupProperties'> | null {
  const { preferredOwners, failover, failback, antiAffinity } = settings;
  const fields = omitUndefined({
    preferredOwners,
    antiAffinityClasses: antiAffinity,
    failoverThreshold: failover?.threshold,
    failoverPeriodHours:
      failover?.period === undefined ? undefined : timeSpanToMs(failover.period) / 3_600_000,
    failback: failback === undefined ? undefined : toFailback(failback),
  });
  return Object.keys(fields).length === 0 ? null : { type: 'setGroupProperties', group, ...fields };
}

function toFailback(value: NonNullable<GroupSettings['failback']>): FailbackPolicy {
  return typeof value === 'string' ? { kind: value } : { kind: 'window', ...value };
}

/** Maps `restart` and `affectGroup` to one of the three restart options on the property sheet. */
function restartAction({ restart, affectGroup }: ResourceSettings): RestartAction | undefined {
  if (restart === undefined && affectGroup === undefined) return undefined;
  if (restart === false) return 'doNotRestart';
  return affectGroup === false ? 'restart' : 'restartAffectGroup';
}
