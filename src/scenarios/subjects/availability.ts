import { z } from 'zod';
import { clientKinds, type ExchangeVirtualServer, type World } from '#domain';
import {
  type BrowserLocation,
  browserLocations,
  computeClientUserCounts,
  countDismountedMailboxes,
  countMailboxes,
  countUnavailableMailboxes,
  findEvsByName,
  findServiceByName,
  findStorageGroupByName,
  getBrowserShare,
  listCurrentRiskReasons,
  listServices,
  lostUserMsForEvs,
  rows,
  sameName,
} from '#domain/selectors';
import { defineExpectation } from '../definitions.ts';
import { boundFields, isSchema, nameSchema } from '../fields.ts';
import { complaints } from '../help-desk.ts';
import { fieldsReferTo } from '../validator.ts';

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

/** Returns the downtime so far in user-milliseconds, by service name. */
export function getDowntimeByEvs(world: World): Readonly<Record<string, number>> {
  return Object.fromEntries(listServices(world).map(({ id, name }) => [name, lostUserMsForEvs(world, id)]));
}

/** The expectations about the service that users receive. */
export const availabilityExpectations = {
  /**
   * The percentage of the selected users who can currently access their mailboxes (GX-35). `by` selects a
   * client type, and `from` selects the browsers in one location.
   */
  usersWithMail: defineExpectation({
    schema: z.strictObject({
      evs: nameSchema.optional(),
      storageGroup: nameSchema.optional(),
      by: z.enum(clientKinds).optional(),
      from: z.enum(browserLocations).optional(),
    }),
    properties: boundFields,
    validate: fieldsReferTo('evs'),
    check(world, usersWithMail, { atLeast = 0, atMost = 100 }) {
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
    },
  }),
  /** A service's downtime since the start of the scenario, in user-minutes. */
  lostUserMinutes: defineExpectation({
    schema: z.strictObject({ evs: nameSchema }),
    properties: { is: isSchema, ...boundFields },
    check(world, { evs: name }, { is, atMost, atLeast }, { lostAtStart }) {
      const evs = findServiceByName(world, name);
      if (evs === undefined) return `EVS ${name} does not exist`;
      const lost = (lostUserMsForEvs(world, evs.id) - (lostAtStart[evs.name] ?? 0)) / 60_000;
      const wrong =
        (typeof is === 'number' && Math.abs(lost - is) > 1e-9) ||
        (atMost !== undefined && lost > atMost) ||
        (atLeast !== undefined && lost < atLeast);
      return wrong ? `${name} has ${lost} user-minutes of downtime` : null;
    },
  }),
  /**
   * Users are reporting a problem to the help desk, optionally `about` one EVS. A complaint begins three
   * minutes after its cause and ends when the cause does. To negate the check, add `is: false`.
   *
   * - `noMailbox`: Users cannot connect to their mailboxes.
   * - `mailGone`: Mailboxes are empty.
   * - `passwordPrompt`: Authentication fails, so Outlook prompts for a password (O-9, O-53), or Outlook Web
   *   Access keeps returning to its logon page (J-33).
   * - `noNewMail`: New mail is not delivered (O-55).
   * - `slow`: Slow disks, switch flooding, fragmented memory or saturated processors delay responses (H-40,
   *   J-2, F2-31).
   * - `disconnects`: Outlook loses its connection intermittently (K-47).
   * - `serverNotFound`: The server's name does not resolve to its address (I-15, I-25).
   * - `noWebSite`: The website has no host header for the name that users enter (I-45).
   * - `newColleague`: A new user has no email address and cannot open their mailbox (O-63).
   */
  complaint: defineExpectation({
    schema: z.enum(complaints),
    properties: { about: nameSchema, is: isSchema },
    findUnknownName: (world, _complaint, { about }) =>
      about === undefined || findEvsByName(world, about) !== undefined ? null : `EVS ${about} does not exist`,
    check(world, complaint, { about, is = true }, { helpDesk }) {
      const isReported = helpDesk.hasReport(world, complaint, about);
      return isReported === is ? null : `users are ${isReported ? '' : 'not '}reporting "${complaint}"`;
    },
  }),
  /** A single point of failure or an overload risk exists. To negate the check, add `is: false`. */
  risk: defineExpectation({
    schema: z.enum(['node', 'path', 'network', 'power', 'quorum', 'load', 'raid']),
    properties: { is: isSchema },
    check(world, risk, { is = true }) {
      const reasons = listCurrentRiskReasons(world);
      return reasons.includes(risk) === is ? null : `current risks: ${reasons.join(', ') || 'none'}`;
    },
  }),
};
