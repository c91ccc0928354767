import { z } from 'zod/mini';
import { hours } from '#kernel';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { CommandResult } from '../../core/reasons.ts';
import { sameName } from '../../core/tables.ts';
import { checkTimeOfDay, msUntilTimeOfDay } from '../../core/time-of-day.ts';
import type { World } from '../../core/world.ts';
import { beginMailboxMove } from '../mailbox-moves.ts';
import { findMailboxMoveFromStore, getDismountReason } from '../stores.ts';
import type { StoreRefFields } from './exchange-support.ts';
import {
  checkServerManageable,
  checkStoreExists,
  getEvsByName,
  getStoreByName,
  storeRefSchemaFields,
} from './exchange-support.ts';

export interface MoveMailboxes extends StoreRefFields {
  readonly type: 'moveMailboxes';
  readonly toServer: string;
  readonly toStorageGroup: string;
  readonly toStore: string;
  /** The number of mailboxes to move. Defaults to all. */
  readonly mailboxes?: number;
  /** The maximum number of corrupted items to skip per mailbox. A mailbox that has more is not moved. */
  readonly skipCorrupt: number;
  /**
   * The start and end of the move window, as times of day such as `22:00`. No mailbox move starts after the
   * end.
   */
  readonly beginsAt?: string;
  readonly endsAt?: string;
}

const dayMs = hours(24);

/** Returns the delays in ms until the move window opens and closes. `end` is null if it never closes. */
function scheduleOf(world: World, { beginsAt, endsAt }: MoveMailboxes) {
  const begin = beginsAt === undefined ? 0 : (msUntilTimeOfDay(world, beginsAt) ?? 0);
  const end = endsAt === undefined ? null : (msUntilTimeOfDay(world, endsAt) ?? 0);
  // An end time that is not after the start time refers to the next day.
  return { begin, end: end !== null && end <= begin ? end + dayMs : end };
}

function checkMailboxStoreMounted(
  world: World,
  server: string,
  storageGroup: string,
  store: string,
): CheckResult {
  const placed = getStoreByName(world, server, storageGroup, store);
  const problem = getDismountReason(world, getEvsByName(world, server), placed);
  return (
    rejectIf(placed.store.storeKind !== 'mailbox', 'store.notMailbox', { store }) ??
    rejectIf(problem === 'serverDown', 'store.serverDown', { server }) ??
    rejectIf(problem !== null, 'store.notMounted', { store })
  );
}

function checkMailboxCount(
  world: World,
  { server, storageGroup, store, mailboxes }: MoveMailboxes,
): CheckResult {
  const available = getStoreByName(world, server, storageGroup, store).store.mailboxes;
  return (
    rejectIf(available === 0, 'mailboxes.none', { store }) ??
    rejectIf(mailboxes !== undefined && mailboxes > available, 'mailboxes.tooMany', {
      store,
      mailboxes: available,
    })
  );
}

function query(world: World, command: MoveMailboxes): CommandResult {
  const { node, server, storageGroup, store, toServer, toStorageGroup, toStore } = command;
  const isSame =
    sameName(server, toServer) && sameName(storageGroup, toStorageGroup) && sameName(store, toStore);
  const result = runChecks([
    () => checkServerManageable(world, node, server),
    () => checkStoreExists(world, server, storageGroup, store),
    () => checkMailboxCount(world, command),
    () => checkMailboxStoreMounted(world, server, storageGroup, store),
    () => {
      const moving = findMailboxMoveFromStore(
        world,
        getEvsByName(world, server),
        getStoreByName(world, server, storageGroup, store),
      );
      return rejectIf(moving !== undefined, 'mailboxes.alreadyMoving', { store });
    },
    () => checkServerManageable(world, node, toServer),
    () => checkStoreExists(world, toServer, toStorageGroup, toStore),
    () => rejectIf(isSame, 'store.sameStore', { store }),
    () => checkMailboxStoreMounted(world, toServer, toStorageGroup, toStore),
    () => checkTimeOfDay(world, command.beginsAt),
    () => checkTimeOfDay(world, command.endsAt),
  ]);
  if (!result.ok) return result;
  const count = command.mailboxes ?? getStoreByName(world, server, storageGroup, store).store.mailboxes;
  return { ...result, simSeconds: (count * world.timing.moveMailboxMs) / 1000 };
}

/** Moves mailboxes one at a time. Each user loses access while their own mailbox is being moved (E-68). */
export const moveMailboxes: CommandSpec<MoveMailboxes> = {
  type: 'moveMailboxes',
  schema: () =>
    z.strictObject({
      ...storeRefSchemaFields,
      toServer: z.string(),
      toStorageGroup: z.string(),
      toStore: z.string(),
      mailboxes: z.optional(z.int().check(z.positive())),
      skipCorrupt: z.int().check(z.nonnegative(), z.maximum(100)),
      beginsAt: z.optional(z.string()),
      endsAt: z.optional(z.string()),
    }),
  query,
  execute(tx, command) {
    const { type: _type, beginsAt: _beginsAt, endsAt: _endsAt, ...fields } = command;
    const { store } = getStoreByName(tx.world, fields.server, fields.storageGroup, fields.store);
    const mailboxes = fields.mailboxes ?? store.mailboxes;
    beginMailboxMove(tx, { ...fields, mailboxes }, scheduleOf(tx.world, command));
  },
};
