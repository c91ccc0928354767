import {
  type BrowserLocation,
  computeClientUserCounts,
  countDismountedMailboxes,
  countMailboxes,
  countUnavailableMailboxes,
  type ExchangeVirtualServer,
  findStorageGroupByName,
  getBrowserShare,
  rows,
  sameName,
  type World,
} from '#domain';
import type { ExpectationCheckResult } from './hardware.ts';
import type { Expectation } from './scenario-schema.ts';

/**
 * Calculates mailbox access for one storage group's users. A dismounted store affects only its own users. Any
 * other server problem is spread evenly across all users.
 */
function clientsOfGroup(world: World, evs: ExchangeVirtualServer, name: string, from?: BrowserLocation) {
  const group = findStorageGroupByName(evs, name);
  const part = { ...evs, storageGroups: group === undefined ? [] : [group] };
  const groupMailboxes = countMailboxes(part);
  if (groupMailboxes === 0) return [];
  const mounted = evs.users - countDismountedMailboxes(world, evs);
  const served = (evs.users - countUnavailableMailboxes(world, evs)) / Math.max(1, mounted);
  const share = (served * (groupMailboxes - countDismountedMailboxes(world, part))) / groupMailboxes;
  return computeClientUserCounts(world, evs.id, Math.round(evs.users * (1 - share)), from).map(
    ({ client, users, without }) => ({
      client,
      users: (users * groupMailboxes) / evs.users,
      without: (without * groupMailboxes) / evs.users,
    }),
  );
}

/** Checks the percentage of the selected users who can currently access their mailboxes (GX-35). */
export function checkMailboxAccess(
  world: World,
  { usersWithMail = {}, atLeast = 0, atMost = 100 }: Expectation,
): ExpectationCheckResult {
  const { evs, storageGroup, from, by = from && 'owa' } = usersWithMail;
  if (from !== undefined && getBrowserShare(world, from) === 0) return 'no users match the selection';
  const chosen = rows(world, 'evs')
    .filter(({ name }) => sameName(name, evs ?? name))
    .flatMap((row) =>
      storageGroup === undefined
        ? computeClientUserCounts(world, row.id, countUnavailableMailboxes(world, row), from)
        : clientsOfGroup(world, row, storageGroup, from),
    )
    .filter(({ client }) => client === (by ?? client));
  const all = chosen.reduce((sum, { users }) => sum + users, 0);
  if (all === 0) return 'no users match the selection';
  const served = chosen.reduce((sum, { users, without }) => sum + users - without, 0);
  const percent = Math.round((served * 100_000) / all) / 1_000;
  return percent >= atLeast && percent <= atMost
    ? null
    : `${percent}% of the selected users can access their mailboxes`;
}
