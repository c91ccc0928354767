import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import { isBuiltInAdministrator } from '../accounts.ts';
import { deleteAccount } from '../directory/deleted-accounts.ts';
import type { SourceComputerFields } from './directory-support.ts';
import {
  checkAccountExists,
  checkDomainAdmin,
  getAccountByName,
  invalidateServicePasswords,
  isLastExchangeFullAdmin,
  sourceComputerSchemaFields,
} from './directory-support.ts';

export interface DeleteUser extends SourceComputerFields {
  readonly type: 'deleteUser';
  readonly name: string;
}

/** Deletes a user account. Services that use the account keep running but cannot restart (F-25). */
export const deleteUser: CommandSpec<DeleteUser> = {
  type: 'deleteUser',
  schema: () => z.strictObject({ name: z.string().check(z.minLength(1)), ...sourceComputerSchemaFields }),
  prompt: 'dsrm',
  query: (world, { name, ...origin }) =>
    runChecks([
      () => checkDomainAdmin(world, origin),
      () => checkAccountExists(world, name),
      () =>
        rejectIf(isBuiltInAdministrator(getAccountByName(world, name)), 'account.builtIn', { account: name }),
      () =>
        rejectIf(isLastExchangeFullAdmin(world, name), 'exchange.lastFullAdministrator', { account: name }),
    ]),
  execute(tx, { name }) {
    const account = getAccountByName(tx.world, name);
    if (sameName(account.name, tx.world.cluster?.serviceAccount ?? '')) invalidateServicePasswords(tx);
    deleteAccount(tx, account);
    tx.emit('account.deleted', account.id, { account: account.name });
  },
};
