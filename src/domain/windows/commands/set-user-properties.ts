import { z } from 'zod/mini';
import { rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { isBuiltInAdministrator } from '../accounts.ts';
import type { SourceComputerFields } from './directory-support.ts';
import {
  checkAccountExists,
  checkDomainAdmin,
  getAccountByName,
  sourceComputerSchemaFields,
  updateAccount,
} from './directory-support.ts';

export interface SetUserProperties extends SourceComputerFields {
  readonly type: 'setUserProperties';
  readonly name: string;
  readonly displayName?: string;
  readonly passwordNeverExpires?: boolean;
  readonly mustChangePassword?: boolean;
  readonly disabled?: boolean;
  /** Administrators can only unlock an account. Scripts set this to simulate failed logons (O-25). */
  readonly locked?: boolean;
}

/** Updates a user's account properties. Omitted fields are unchanged (L-47). */
export const setUserProperties: CommandSpec<SetUserProperties> = {
  type: 'setUserProperties',
  schema: () =>
    z.strictObject({
      name: z.string(),
      displayName: z.optional(z.string()),
      passwordNeverExpires: z.optional(z.boolean()),
      mustChangePassword: z.optional(z.boolean()),
      disabled: z.optional(z.boolean()),
      locked: z.optional(z.boolean()),
      ...sourceComputerSchemaFields,
    }),
  prompt: 'dsmod user',
  query: (world, { name, disabled, locked, ...origin }) =>
    runChecks([
      () => checkDomainAdmin(world, origin),
      () => checkAccountExists(world, name),
      () =>
        rejectIf(
          (disabled === true || locked === true) && isBuiltInAdministrator(getAccountByName(world, name)),
          'account.builtInStaysEnabled',
        ),
    ]),
  execute(tx, { type: _type, from: _from, name, ...changes }) {
    const account = getAccountByName(tx.world, name);
    updateAccount(tx, account, changes);
    tx.emit('account.changed', account.id, { account: account.name });
  },
};
