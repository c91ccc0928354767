import { z } from 'zod/mini';
import { judge, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { isBuiltIn } from '../accounts.ts';
import type { AtDesk } from './directory-support.ts';
import {
  administersDomain,
  alone,
  deskField,
  forgetAccount,
  knownAccount,
  loseServiceLogon,
  theAccount,
} from './directory-support.ts';

export interface DeleteUser extends AtDesk {
  readonly type: 'deleteUser';
  readonly name: string;
}

/** Deletes a user account. Services that use the account keep running but cannot restart (F-25). */
export const deleteUser: CommandSpec<DeleteUser> = {
  type: 'deleteUser',
  schema: () => z.strictObject({ name: z.string().check(z.minLength(1)), ...deskField }),
  place: 'Active Directory Users and Computers ▸ user ▸ Delete',
  prompt: 'dsrm',
  query: (world, { name, ...at }) =>
    judge([
      () => administersDomain(world, at),
      () => knownAccount(world, name),
      () => refuseIf(isBuiltIn(theAccount(world, name)), 'account.builtIn', { account: name }),
      () => refuseIf(alone(world, name), 'exchange.lastFullAdministrator', { account: name }),
    ]),
  execute(tx, { name }) {
    const account = theAccount(tx.world, name);
    loseServiceLogon(tx, account);
    forgetAccount(tx, account);
    tx.remove('account', account.id);
    tx.emit('account.deleted', account.id, { account: account.name });
  },
};
