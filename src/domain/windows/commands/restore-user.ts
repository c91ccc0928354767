import { z } from 'zod/mini';
import { assertDefined, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { findAccountByName, findClusterServiceAccount } from '../accounts.ts';
import { listClusterNodes } from '../computers.ts';
import { findDeletedAccount, restoreAccount } from '../directory/deleted-accounts.ts';
import {
  checkDomainAdmin,
  type SourceComputerFields,
  sourceComputerSchemaFields,
  storeServicePassword,
} from './directory-support.ts';

export interface RestoreUser extends SourceComputerFields {
  readonly type: 'restoreUser';
  readonly name: string;
}

/**
 * Restores a deleted user with its security identifier, and so with its rights. A current domain's Recycle Bin keeps
 * everything. In Windows Server 2003, the account comes back disabled, without its password, groups and mailbox (O-122).
 */
export const restoreUser: CommandSpec<RestoreUser> = {
  type: 'restoreUser',
  schema: () => z.strictObject({ name: z.string().check(z.minLength(1)), ...sourceComputerSchemaFields }),
  prompt: 'adrestore -r <name>',
  query: (world, { name, ...origin }) =>
    runChecks([
      () => checkDomainAdmin(world, origin),
      () => rejectIf(findDeletedAccount(world, name) === undefined, 'account.unknown', { account: name }),
      () => rejectIf(findAccountByName(world, name) !== undefined, 'name.taken', { name }),
    ]),
  execute(tx, { name }) {
    const deleted = assertDefined(findDeletedAccount(tx.world, name));
    const { groups: _groups, mailbox: _mailbox, ...tombstone } = deleted.account;
    const account =
      tx.world.generation === 'current' ? deleted.account : { ...tombstone, password: '', disabled: true };
    restoreAccount(tx, { ...deleted, account });
    // The nodes still store the password that a Cluster service account had.
    if (findClusterServiceAccount(tx.world)?.id === account.id)
      for (const node of listClusterNodes(tx.world)) storeServicePassword(tx, node, deleted.account.password);
    tx.emit('account.restored', account.id, { account: account.name });
  },
};
