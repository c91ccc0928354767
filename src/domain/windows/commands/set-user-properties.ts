import { z } from 'zod/mini';
import { runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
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
      ...sourceComputerSchemaFields,
    }),
  place: 'Active Directory Users and Computers ▸ user ▸ Properties',
  prompt: 'dsmod user',
  query: (world, { name, ...origin }) =>
    runChecks([() => checkDomainAdmin(world, origin), () => checkAccountExists(world, name)]),
  execute(tx, { type: _type, from: _from, name, ...changes }) {
    const account = getAccountByName(tx.world, name);
    updateAccount(tx, account, changes);
    tx.emit('account.changed', account.id, { account: account.name });
  },
};
