import { z } from 'zod/mini';
import { judge, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { AccountId } from '../../core/ids.ts';
import { accountNamed } from '../accounts.ts';
import type { AtDesk } from './directory-support.ts';
import { administersDomain, deskField, goodPassword } from './directory-support.ts';

export interface CreateUser extends AtDesk {
  readonly type: 'createUser';
  readonly name: string;
  readonly displayName: string;
  readonly password: string;
  readonly passwordNeverExpires: boolean;
  readonly mustChangePassword: boolean;
}

/** The maximum length of a pre-Windows 2000 logon name (sAMAccountName). */
const longestName = 20;

/** A logon name cannot contain path or list separators, or end with a period. */
function goodLogonName(name: string): Refusal {
  return (
    refuseIf(name.trim() === '', 'name.empty') ??
    refuseIf(name.length > longestName, 'name.tooLong', { longest: longestName }) ??
    refuseIf(/["/\\[\]:;|=,+*?<>@]/.test(name) || name.endsWith('.'), 'name.invalidCharacters', { name })
  );
}

/** Creates a user account in Active Directory (L-47). */
export const createUser: CommandSpec<CreateUser> = {
  type: 'createUser',
  schema: () =>
    z.strictObject({
      name: z.string(),
      displayName: z.string(),
      password: z.string(),
      passwordNeverExpires: z.boolean(),
      mustChangePassword: z.boolean(),
      ...deskField,
    }),
  place: 'Active Directory Users and Computers ▸ Users ▸ New ▸ User',
  prompt: 'dsadd user',
  query: (world, { name, password, ...at }) =>
    judge([
      () => administersDomain(world, at),
      () => goodLogonName(name),
      () => refuseIf(accountNamed(world, name) !== undefined, 'name.taken', { name }),
      () => goodPassword(password),
    ]),
  execute(tx, { name, displayName, password, passwordNeverExpires, mustChangePassword }) {
    const id: AccountId = `acct:${name.toLowerCase()}`;
    const shown = displayName.trim() === '' ? name : displayName;
    tx.put('account', id, {
      id,
      name,
      displayName: shown,
      password,
      passwordNeverExpires,
      mustChangePassword,
    });
    tx.emit('account.created', id, { account: name });
  },
};
