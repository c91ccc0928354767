import type { EvsId } from '../core/ids.ts';
import { rows } from '../core/tables.ts';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import type { Account } from '../windows/world.ts';
import { mailServiceState } from './mail-state.ts';
import { findEvsHoldingRole } from './server-roles.ts';

/** Lists the new users on a server who cannot log on to their mailboxes yet (O-63). */
export const listUsersWithoutAddress = (world: World, server: EvsId): readonly Account[] =>
  rows(world, 'account').filter(({ mailbox }) => mailbox?.server === server && !mailbox.hasAddress);

/** Assigns addresses to new users, provided that the Recipient Update Service's server is working (O-63). */
export function runRecipientUpdateService(tx: Tx): void {
  for (const { id, name, mailbox } of rows(tx.world, 'account')) {
    if (mailbox === undefined || mailbox.hasAddress) continue;
    const evs = findEvsHoldingRole(tx.world, 'recipientUpdate');
    if (evs === undefined || evs.directoryAway !== undefined || mailServiceState(tx.world, evs.id) === 'down')
      return;
    tx.patch('account', id, { mailbox: { ...mailbox, hasAddress: true } });
    tx.emit('account.addressAssigned', id, { account: name, evs: evs.name });
  }
}
