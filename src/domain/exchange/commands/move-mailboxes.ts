import { z } from 'zod/mini';
import { hours } from '#kernel';
import { judge, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { Verdict } from '../../core/reasons.ts';
import { sameName } from '../../core/tables.ts';
import { timeRefusal, untilTimeOfDay } from '../../core/time-of-day.ts';
import type { World } from '../../core/world.ts';
import { beginMailboxMove } from '../mailbox-moves.ts';
import { moveOutOf, storeProblem } from '../stores.ts';
import type { StoreFields } from './exchange-support.ts';
import { knownStore, managedServer, storeFields, theServer, theStore } from './exchange-support.ts';

export interface MoveMailboxes extends StoreFields {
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
  const begin = beginsAt === undefined ? 0 : (untilTimeOfDay(world, beginsAt) ?? 0);
  const end = endsAt === undefined ? null : (untilTimeOfDay(world, endsAt) ?? 0);
  // An end time that is not after the start time refers to the next day.
  return { begin, end: end !== null && end <= begin ? end + dayMs : end };
}

function storeRefusal(world: World, server: string, storageGroup: string, store: string): Refusal {
  const placed = theStore(world, server, storageGroup, store);
  const problem = storeProblem(world, theServer(world, server), placed);
  return (
    refuseIf(placed.store.storeKind !== 'mailbox', 'store.notMailbox', { store }) ??
    refuseIf(problem === 'serverDown', 'store.serverDown', { server }) ??
    refuseIf(problem !== null, 'store.notMounted', { store })
  );
}

function countRefusal(world: World, { server, storageGroup, store, mailboxes }: MoveMailboxes): Refusal {
  const there = theStore(world, server, storageGroup, store).store.mailboxes;
  return (
    refuseIf(there === 0, 'mailboxes.none', { store }) ??
    refuseIf(mailboxes !== undefined && mailboxes > there, 'mailboxes.tooMany', { store, mailboxes: there })
  );
}

function query(world: World, command: MoveMailboxes): Verdict {
  const { node, server, storageGroup, store, toServer, toStorageGroup, toStore } = command;
  const isSame =
    sameName(server, toServer) && sameName(storageGroup, toStorageGroup) && sameName(store, toStore);
  const verdict = judge([
    () => managedServer(world, node, server),
    () => knownStore(world, server, storageGroup, store),
    () => countRefusal(world, command),
    () => storeRefusal(world, server, storageGroup, store),
    () => {
      const moving = moveOutOf(world, theServer(world, server), theStore(world, server, storageGroup, store));
      return refuseIf(moving !== undefined, 'mailboxes.alreadyMoving', { store });
    },
    () => managedServer(world, node, toServer),
    () => knownStore(world, toServer, toStorageGroup, toStore),
    () => refuseIf(isSame, 'store.sameStore', { store }),
    () => storeRefusal(world, toServer, toStorageGroup, toStore),
    () => timeRefusal(world, command.beginsAt),
    () => timeRefusal(world, command.endsAt),
  ]);
  if (!verdict.ok) return verdict;
  const count = command.mailboxes ?? theStore(world, server, storageGroup, store).store.mailboxes;
  return { ...verdict, simSeconds: (count * world.timing.moveMailboxMs) / 1000 };
}

/** Moves mailboxes one at a time. Each user loses access while their own mailbox is being moved (E-68). */
export const moveMailboxes: CommandSpec<MoveMailboxes> = {
  type: 'moveMailboxes',
  schema: () =>
    z.strictObject({
      ...storeFields,
      toServer: z.string(),
      toStorageGroup: z.string(),
      toStore: z.string(),
      mailboxes: z.optional(z.int().check(z.positive())),
      skipCorrupt: z.int().check(z.nonnegative(), z.maximum(100)),
      beginsAt: z.optional(z.string()),
      endsAt: z.optional(z.string()),
    }),
  place: 'Exchange System Manager ▸ Mailboxes ▸ Exchange Tasks ▸ Move Mailbox',
  query,
  execute(tx, command) {
    const { type: _type, beginsAt: _beginsAt, endsAt: _endsAt, ...fields } = command;
    const { store } = theStore(tx.world, fields.server, fields.storageGroup, fields.store);
    const mailboxes = fields.mailboxes ?? store.mailboxes;
    beginMailboxMove(tx, { ...fields, mailboxes }, scheduleOf(tx.world, command));
  },
};
