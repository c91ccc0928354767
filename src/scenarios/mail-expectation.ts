import {
  clientService,
  clientsOf,
  type ExchangeVirtualServer,
  mailboxesMissing,
  mailboxesNotMounted,
  mailboxesOf,
  rows,
  sameName,
  storageGroupNamed,
  type World,
} from '#domain';
import type { Mismatch } from './hardware.ts';
import type { Expectation } from './scenario-schema.ts';

/**
 * Calculates mailbox access for one storage group's users. A dismounted store affects only its own users. Any
 * other server problem is spread evenly across all users.
 */
function clientsOfGroup(world: World, evs: ExchangeVirtualServer, name: string) {
  const group = storageGroupNamed(evs, name);
  const part = { ...evs, storageGroups: group === undefined ? [] : [group] };
  const own = mailboxesOf(part);
  if (own === 0) return [];
  const mounted = evs.users - mailboxesNotMounted(world, evs);
  const served = (evs.users - mailboxesMissing(world, evs)) / Math.max(1, mounted);
  const share = (served * (own - mailboxesNotMounted(world, part))) / own;
  return clientsOf(world, evs.id, Math.round(evs.users * (1 - share))).map(({ client, users, without }) => ({
    client,
    users: (users * own) / evs.users,
    without: (without * own) / evs.users,
  }));
}

/** Checks the percentage of the selected users who can currently access their mailboxes (GX-35). */
export function lookAtUsers(
  world: World,
  { usersWithMail = {}, atLeast = 0, atMost = 100 }: Expectation,
): Mismatch {
  const { evs, storageGroup, by } = usersWithMail;
  const chosen = rows(world, 'evs')
    .filter(({ name }) => sameName(name, evs ?? name))
    .flatMap((row) =>
      storageGroup === undefined ? clientService(world, row.id) : clientsOfGroup(world, row, storageGroup),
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
