import { z } from 'zod/mini';
import { runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { SourceComputerFields } from './directory-support.ts';
import {
  checkAccountExists,
  checkDomainAdmin,
  checkPasswordPolicy,
  getAccountByName,
  setAccountPassword,
  sourceComputerSchemaFields,
} from './directory-support.ts';

/** The command to reset an account's password. It changes the password only in Active Directory (F-25). */
export interface ResetPassword extends SourceComputerFields {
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
      ...sourceComputerSchemaFields,
    }),
  prompt: 'dsmod user -pwd',
  query: (world, { name, password, ...origin }) =>
    runChecks([
      () => checkDomainAdmin(world, origin),
      () => checkAccountExists(world, name),
      () => checkPasswordPolicy(password),
    ]),
  execute(tx, { name, password, mustChangePassword }) {
    const account = getAccountByName(tx.world, name);
    setAccountPassword(tx, account, { password, mustChangePassword });
    tx.emit('account.passwordReset', account.id, { account: account.name });
  },
};
