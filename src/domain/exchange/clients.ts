import { failedOwaConnectionFraction } from '../balancing/hosts.ts';
import { listGroupResources } from '../cluster/resources/resources.ts';
import { resourceState } from '../cluster/states.ts';
import type { ResourceTypeName } from '../cluster/world.ts';
import type { EvsId } from '../core/ids.ts';
import type { BrowserLocation } from '../core/network-environment.ts';
import type { World } from '../core/world.ts';
import { meetsSslRequirement } from './certificates.ts';
import {
  clientKinds,
  DELAYED_MAIL_WEIGHT_PERCENT,
  downtimeWeightPercentByClient,
  inboundMailResourceType,
  resourceTypeByClient,
} from './client-kinds.ts';
import type { ClientKind, ClientShares } from './client-shares.ts';
import { isMailAwaitingDirectoryLookup } from './directory-outage.ts';
import { answersToOwaName } from './host-headers.ts';
import { mailServiceState } from './mail-state.ts';

/** User counts for one client kind on an EVS. */
export interface ClientUserCounts {
  readonly client: ClientKind;
  readonly users: number;
  /** The number of these users who currently cannot access their mailboxes. */
  readonly without: number;
}

/** Splits `users` into whole numbers per client kind. The largest share gets the rounding remainder. */
export function splitUsersByClient(
  shares: ClientShares,
  users: number,
): readonly (readonly [ClientKind, number])[] {
  const parts = clientKinds.map((kind) => [kind, shares[kind] ?? 0] as const).filter(([, part]) => part > 0);
  const total = parts.reduce((sum, [, part]) => sum + part, 0);
  const split = parts.map(([kind, part]) => [kind, Math.floor((users * part) / total)] as const);
  const rest = users - split.reduce((sum, [, count]) => sum + count, 0);
  const largest = Math.max(...parts.map(([, part]) => part));
  const largestIndex = parts.findIndex(([, part]) => part === largest);
  return split.map(([kind, count], index) => [kind, index === largestIndex ? count + rest : count] as const);
}

/** Whether the EVS has a protocol resource of this type that is online and not hung (E-44). */
export function isProtocolAvailable(world: World, evs: EvsId, type: ResourceTypeName): boolean {
  const row = world.entities.evs[evs];
  const group = row === undefined ? undefined : world.entities.group[row.group];
  if (group === undefined) return false;
  return listGroupResources(world, group).some(
    (resource) =>
      resource.resourceType === type &&
      resource.ailment?.kind !== 'hung' &&
      resourceState(world, resource.id) === 'Online',
  );
}

/** Whether the SSL setting and the host headers let this client connect. They affect only browsers (E-75, I-45). */
function siteAcceptsClient(world: World, evs: EvsId, client: ClientKind): boolean {
  const row = world.entities.evs[evs];
  return (
    client !== 'owa' || row === undefined || (meetsSslRequirement(world, row) && answersToOwaName(world, row))
  );
}

/**
 * Returns the total and affected users of an EVS for each client kind. `missing` is the number of mailboxes
 * that no client can access, which is all of them if the EVS is down. If the level defines no client mix,
 * everyone uses Outlook. With `from`, all browsers are counted as if they were in that location.
 */
export function computeClientUserCounts(
  world: World,
  evs: EvsId,
  missing: number,
  from?: BrowserLocation,
): readonly ClientUserCounts[] {
  const users = world.entities.evs[evs]?.users ?? 0;
  return splitUsersByClient(world.clients ?? { outlook: 1 }, users).map(([client, count]) => {
    const instance = resourceTypeByClient[client];
    const isBlocked =
      instance !== null &&
      !(isProtocolAvailable(world, evs, instance) && siteAcceptsClient(world, evs, client));
    const without = isBlocked ? count : Math.ceil((count * missing) / Math.max(1, users));
    if (client !== 'owa' || world.frontEnds === undefined) return { client, users: count, without };
    // Add the users whose connections are routed to an unavailable front-end server.
    const { lost, of } = failedOwaConnectionFraction(world, from);
    return { client, users: count, without: without + Math.ceil(((count - without) * lost) / of) };
  });
}

/** Whether inbound mail is queued at the sending servers. Always false if the level defines no client mix. */
export function isInboundMailDelayed(world: World, evs: EvsId): boolean {
  if (world.clients === undefined) return false;
  return mailServiceState(world, evs) === 'down' || !isProtocolAvailable(world, evs, inboundMailResourceType);
}

/** Sums the users who cannot access their mailboxes across all client kinds. */
export function sumAffectedUsers(clients: readonly ClientUserCounts[]): number {
  return clients.reduce((sum, { without }) => sum + without, 0);
}

/**
 * Returns the weighted user count for downtime. Cached-mode users, and users whose mail is only delayed,
 * count as a fraction of a user.
 */
export function sumWeightedUsers(world: World, evs: EvsId, clients: readonly ClientUserCounts[]): number {
  const row = world.entities.evs[evs];
  const isQueued = row !== undefined && isMailAwaitingDirectoryLookup(row);
  const delayPercent = isQueued || isInboundMailDelayed(world, evs) ? DELAYED_MAIL_WEIGHT_PERCENT : 0;
  const hundredths = clients.reduce(
    (sum, { client, users, without }) =>
      sum + without * downtimeWeightPercentByClient[client] + (users - without) * delayPercent,
    0,
  );
  return Math.ceil(hundredths / 100);
}
