import type { QueuedEvent } from '#kernel';
import { MINUTE_MS } from '#kernel';
import { resourceChartId } from '../core/charts.ts';
import type { EvsId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { canReachDomainController } from '../windows/network.ts';
import { findDirectoryProblem, reportAccessDenied } from './directory-access.ts';
import { findSystemAttendant } from './exchange-resources.ts';
import { mailServiceState } from './mail-state.ts';
import type { ExchangeVirtualServer } from './world.ts';

/** Thresholds, in minutes since a domain controller was last reachable [SIM]. */
const FIRST_LOOKUP_MINUTES = 1; // O-52: The first directory lookup fails.
const RETRY_MINUTES = 5; // O-53, O-47: The first retry, and the interval between retries.
const REDISCOVERY_MINUTES = 15; // O-55, O-56: Topology discovery fails, and new mail is queued.
const ACCESS_DENIED_MINUTES = 10; // O-34, F2-17: Without the auditing right, the System Attendant fails.
const TICKET_LIFETIME_MINUTES = 600; // O-57: Kerberos tickets expire.
/** The fraction of users who start a new session each hour (O-53). */
const NEW_SESSIONS_PER_HOUR = 0.1;

/**
 * Counts the users who cannot authenticate without a domain controller. At first only new sessions fail.
 * After Kerberos tickets expire, all users are affected (O-53, O-57).
 */
export function countUsersUnableToLogOn({ users, directoryAway: outage }: ExchangeVirtualServer): number {
  if (outage === undefined) return 0;
  if (outage.minutes >= TICKET_LIFETIME_MINUTES) return users;
  const hours = Math.max(0, outage.minutes - FIRST_LOOKUP_MINUTES) / 60;
  return Math.min(users, Math.ceil(users * NEW_SESSIONS_PER_HOUR * hours));
}

/** Whether delivery has stopped because new mail is queued awaiting a directory lookup (O-54, O-55). */
export function isMailAwaitingDirectoryLookup({ directoryAway: outage }: ExchangeVirtualServer): boolean {
  return outage !== undefined && outage.minutes >= REDISCOVERY_MINUTES;
}

/** Returns the reason why the EVS cannot use Active Directory from its current node, or null. */
function findCurrentProblem(
  world: World,
  evs: ExchangeVirtualServer,
): ReturnType<typeof findDirectoryProblem> {
  const owner = world.entities.group[evs.group]?.owner;
  return owner === undefined ? null : findDirectoryProblem(world, evs, owner);
}

const runsWithoutDirectory = (world: World, evs: ExchangeVirtualServer): boolean =>
  findCurrentProblem(world, evs) !== null && mailServiceState(world, evs.id) === 'up';

/** Whether an outage will continue and do nothing but count its minutes, unless something else changes. */
export function isDirectoryOutageSteady(world: World, evs: ExchangeVirtualServer): boolean {
  return runsWithoutDirectory(world, evs) && findCurrentProblem(world, evs) !== 'directoryAccessDenied';
}

/** Yields the EVS as each further minute of a steady outage leaves it, until its impact stops growing. */
export function* projectDirectoryOutage(evs: ExchangeVirtualServer): Generator<ExchangeVirtualServer> {
  const elapsed = evs.directoryAway?.minutes ?? TICKET_LIFETIME_MINUTES;
  for (let minutes = elapsed + 1; minutes <= TICKET_LIFETIME_MINUTES; minutes += 1)
    yield { ...evs, directoryAway: { minutes } };
}

const timerOf = (id: EvsId): string => `directory:${id}`;

const scheduleTick = (tx: Tx, id: EvsId): void =>
  tx.schedule('directory', { type: 'MINUTE', evs: id }, MINUTE_MS, timerOf(id));

function clearOutage(tx: Tx, { directoryAway: _away, ...evs }: ExchangeVirtualServer): void {
  tx.cancel('directory', timerOf(evs.id));
  tx.put('evs', evs.id, evs);
}

/**
 * Whether the transaction could affect domain controller connectivity, or an outage is already being tracked.
 */
function affectsDirectory(tx: Tx): boolean {
  return (
    tx.changed('device', 'port', 'cable', 'node', 'nic') ||
    tx.ran('computer', 'link', 'power') ||
    tx.changedAround() ||
    tx.changedDirectory() ||
    rows(tx.world, 'evs').some(
      ({ directoryAway, directoryServers }) => (directoryAway ?? directoryServers) !== undefined,
    )
  );
}

/**
 * Starts tracking a directory outage for each EVS that has lost its domain controller. Tracking is canceled
 * if connectivity returns before the first lookup or the EVS goes down.
 */
export function trackDirectoryOutages(tx: Tx): void {
  if (!affectsDirectory(tx)) return;
  for (const evs of rows(tx.world, 'evs')) {
    const outage = evs.directoryAway;
    const isCutOff = runsWithoutDirectory(tx.world, evs);
    if (isCutOff && outage === undefined) {
      tx.patch('evs', evs.id, { directoryAway: { minutes: 0 } });
      scheduleTick(tx, evs.id);
    } else if (
      outage !== undefined &&
      !isCutOff &&
      (outage.minutes === 0 || mailServiceState(tx.world, evs.id) === 'down')
    )
      clearOutage(tx, evs);
  }
}

function namesOf({ world }: Tx, evs: ExchangeVirtualServer): { resource: string; node: string } {
  const owner = world.entities.group[evs.group]?.owner;
  const node = owner === undefined ? undefined : world.entities.node[owner];
  return { resource: findSystemAttendant(world, evs)?.name ?? evs.name, node: node?.name ?? '' };
}

function applyOutageEffects(tx: Tx, evs: ExchangeVirtualServer, minutes: number): void {
  const data = namesOf(tx, evs);
  if (findCurrentProblem(tx.world, evs) === 'directoryAccessDenied') {
    const attendant = findSystemAttendant(tx.world, evs);
    if (minutes === RETRY_MINUTES) reportAccessDenied(tx, evs.id, data, false);
    else if (minutes >= ACCESS_DENIED_MINUTES && attendant !== undefined)
      tx.ask(resourceChartId(attendant.id), { type: 'FAIL', reason: 'directoryAccessDenied' });
  } else if (minutes === FIRST_LOOKUP_MINUTES || minutes === RETRY_MINUTES) {
    // Global catalogs are still discovered automatically when only the domain controllers are listed (O-48).
    const catalogs = canReachDomainController(tx.world, tx.get('group', evs.group).owner)
      ? { hasCatalogs: true }
      : {};
    tx.emit('directory.silent', evs.id, { ...data, again: minutes === RETRY_MINUTES, ...catalogs }, 'error');
  } else if (minutes % REDISCOVERY_MINUTES === 0) tx.emit('directory.notFound', evs.id, data, 'error');
}

/**
 * Advances a directory outage by one minute and emits its error events. If the domain controller is reachable
 * again, the outage ends at the next retry (O-58).
 */
export function tickDirectoryOutage(tx: Tx, event: QueuedEvent): void {
  const evs = tx.find('evs', event.evs as EvsId);
  if (evs?.directoryAway === undefined) return;
  const minutes = evs.directoryAway.minutes + 1;
  const isCutOff = runsWithoutDirectory(tx.world, evs);
  if (!isCutOff && minutes % RETRY_MINUTES === 0) {
    clearOutage(tx, evs);
    tx.emit('directory.found', evs.id, namesOf(tx, evs));
    return;
  }
  tx.patch('evs', evs.id, { directoryAway: { minutes } });
  if (isCutOff) applyOutageEffects(tx, evs, minutes);
  scheduleTick(tx, evs.id);
}
