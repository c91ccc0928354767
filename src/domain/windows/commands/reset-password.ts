import { z } from 'zod/mini';
import { judge } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { AtDesk } from './directory-support.ts';
import {
  administersDomain,
  changeAccount,
  deskField,
  goodPassword,
  knownAccount,
  loseServiceLogon,
  theAccount,
} from './directory-support.ts';

/** Changes the password only in Active Directory (F-25). */
export interface ResetPassword extends AtDesk {
  readonly type: 'resetPassword';
  readonly name: string;
  readonly password: string;
  readonly mustChangePassword: boolean;
}

/** Resets a password. Nodes that run the Cluster service under the account keep the old password (F-25). */
export const resetPassword: CommandSpec<ResetPassword> = {
  type: 'resetPassword',
  schema: () =>
    z.strictObject({
      name: z.string(),
      password: z.string(),
      mustChangePassword: z.boolean(),
      ...deskField,
    }),
  place: 'Active Directory Users and Computers ▸ user ▸ Reset Password',
  prompt: 'dsmod user -pwd',
  query: (world, { name, password, ...at }) =>
    judge([
      () => administersDomain(world, at),
      () => knownAccount(world, name),
      () => goodPassword(password),
    ]),
  execute(tx, { name, password, mustChangePassword }) {
    const account = theAccount(tx.world, name);
    if (password !== account.password) loseServiceLogon(tx, account);
    changeAccount(tx, account, { password, mustChangePassword });
    tx.emit('account.passwordReset', account.id, { account: account.name });
  },
};
