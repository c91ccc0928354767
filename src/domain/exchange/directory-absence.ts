import type { QueuedEvent } from '#kernel';
import type { EvsId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { reachesDirectory } from '../windows/network.ts';
import { attendantOf } from './exchange-resources.ts';
import { mailState } from './mail-state.ts';
import type { ExchangeVirtualServer } from './world.ts';

const minuteMs = 60_000;
/** Thresholds, in minutes since a domain controller was last reachable [SIM]. */
const firstQuestion = 1; // O-52
const askedAgain = 5; // O-53, O-47: also the retry interval
const newChoice = 15; // O-55, O-56
const ticketsEnd = 600; // O-57
/** The fraction of users who start a new session each hour (O-53). */
const newSessionsAnHour = 0.1;

/**
 * Counts the users who cannot authenticate without a domain controller. At first only new sessions fail.
 * After Kerberos tickets expire, all users are affected (O-53, O-57).
 */
export function usersNotLetIn({ users, directoryAway: away }: ExchangeVirtualServer): number {
  if (away === undefined) return 0;
  if (away.minutes >= ticketsEnd) return users;
  const hours = Math.max(0, away.minutes - firstQuestion) / 60;
  return Math.min(users, Math.ceil(users * newSessionsAnHour * hours));
}

/** Whether delivery has stopped because new mail is queued awaiting a directory lookup (O-54, O-55). */
export function mailWaitsForDirectory({ directoryAway: away }: ExchangeVirtualServer): boolean {
  return away !== undefined && away.minutes >= newChoice;
}

/** Whether the EVS is up on a node that cannot reach a domain controller. */
function missesDirectory(world: World, { id, group }: ExchangeVirtualServer): boolean {
  const owner = world.entities.group[group]?.owner;
  return owner !== undefined && !reachesDirectory(world, owner) && mailState(world, id) === 'up';
}

const timerOf = (id: EvsId): string => `directory:${id}`;

const waitAMinute = (tx: Tx, id: EvsId): void =>
  tx.schedule('directory', { type: 'MINUTE', evs: id }, minuteMs, timerOf(id));

function forget(tx: Tx, { directoryAway: _away, ...evs }: ExchangeVirtualServer): void {
  tx.cancel('directory', timerOf(evs.id));
  tx.put('evs', evs.id, evs);
}

/**
 * Whether the transaction could affect domain controller connectivity, or an outage is already being tracked.
 */
function concernsDirectory(tx: Tx): boolean {
  return (
    tx.changed('device', 'port', 'cable', 'node', 'nic') ||
    tx.ran('computer', 'link', 'power') ||
    tx.changedAround() ||
    rows(tx.world, 'evs').some(({ directoryAway }) => directoryAway !== undefined)
  );
}

/**
 * Starts tracking a directory outage for each EVS that has lost its domain controller. Tracking is canceled
 * if connectivity returns before the first lookup or the EVS goes down.
 */
export function settleDirectory(tx: Tx): void {
  if (!concernsDirectory(tx)) return;
  for (const evs of rows(tx.world, 'evs')) {
    const away = evs.directoryAway;
    const misses = missesDirectory(tx.world, evs);
    if (misses && away === undefined) {
      tx.patch('evs', evs.id, { directoryAway: { minutes: 0 } });
      waitAMinute(tx, evs.id);
    } else if (
      away !== undefined &&
      !misses &&
      (away.minutes === 0 || mailState(tx.world, evs.id) === 'down')
    )
      forget(tx, evs);
  }
}

function namesOf({ world }: Tx, evs: ExchangeVirtualServer): { resource: string; node: string } {
  const owner = world.entities.group[evs.group]?.owner;
  const node = owner === undefined ? undefined : world.entities.node[owner];
  return { resource: attendantOf(world, evs)?.name ?? evs.name, node: node?.name ?? '' };
}

function tell(tx: Tx, evs: ExchangeVirtualServer, minutes: number): void {
  const data = namesOf(tx, evs);
  if (minutes === firstQuestion || minutes === askedAgain)
    tx.emit('directory.silent', evs.id, { ...data, again: minutes === askedAgain }, 'error');
  else if (minutes % newChoice === 0) tx.emit('directory.notFound', evs.id, data, 'error');
}

/**
 * Advances a directory outage by one minute. A restored domain controller is not detected until the next
 * retry (O-58).
 */
export function anotherMinute(tx: Tx, event: QueuedEvent): void {
  const evs = tx.find('evs', event.evs as EvsId);
  if (evs?.directoryAway === undefined) return;
  const minutes = evs.directoryAway.minutes + 1;
  const misses = missesDirectory(tx.world, evs);
  if (!misses && minutes % askedAgain === 0) {
    forget(tx, evs);
    tx.emit('directory.found', evs.id, namesOf(tx, evs));
    return;
  }
  tx.patch('evs', evs.id, { directoryAway: { minutes } });
  if (misses) tell(tx, evs, minutes);
  waitAMinute(tx, evs.id);
}
