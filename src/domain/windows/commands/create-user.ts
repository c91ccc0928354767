import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { AccountId } from '../../core/ids.ts';
import { findEvsByName } from '../../core/tables.ts';
import { findAccountByName } from '../accounts.ts';
import type { SourceComputerFields } from './directory-support.ts';
import {
  checkDomainAdmin,
  checkPasswordPolicy,
  setAccountPassword,
  sourceComputerSchemaFields,
} from './directory-support.ts';

export interface CreateUser extends SourceComputerFields {
  readonly type: 'createUser';
  readonly name: string;
  readonly displayName: string;
  readonly password: string;
  readonly passwordNeverExpires: boolean;
  readonly mustChangePassword: boolean;
  /** The EVS on which to create a mailbox for the user, if any (O-63). */
  readonly mailbox?: string;
}

/** The maximum length of a pre-Windows 2000 logon name (sAMAccountName). */
const MAX_NAME_LENGTH = 20;

/** Checks that a logon name has 1 to 20 characters, no reserved characters and no trailing period. */
function checkLogonName(name: string): CheckResult {
  return (
    rejectIf(name.trim() === '', 'name.empty') ??
    rejectIf(name.length > MAX_NAME_LENGTH, 'name.tooLong', { longest: MAX_NAME_LENGTH }) ??
    rejectIf(/["/\\[\]:;|=,+*?<>@]/.test(name) || name.endsWith('.'), 'name.invalidCharacters', { name })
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
      mailbox: z.optional(z.string()),
      ...sourceComputerSchemaFields,
    }),
  prompt: 'dsadd user',
  query: (world, { name, password, mailbox, ...origin }) =>
    runChecks([
      () => checkDomainAdmin(world, origin),
      () => checkLogonName(name),
      () => rejectIf(findAccountByName(world, name) !== undefined, 'name.taken', { name }),
      () => checkPasswordPolicy(password),
      () =>
        rejectIf(mailbox !== undefined && findEvsByName(world, mailbox) === undefined, 'server.unknown', {
          server: mailbox ?? '',
        }),
    ]),
  execute(tx, { name, displayName, password, passwordNeverExpires, mustChangePassword, mailbox }) {
    const server = mailbox === undefined ? undefined : findEvsByName(tx.world, mailbox)?.id;
    const id: AccountId = `acct:${name.toLowerCase()}`;
    const effectiveDisplayName = displayName.trim() === '' ? name : displayName;
    tx.put('account', id, {
      id,
      name,
      displayName: effectiveDisplayName,
      password,
      passwordNeverExpires,
      mustChangePassword,
      ...(server === undefined ? {} : { mailbox: { server, hasAddress: false } }),
    });
    setAccountPassword(tx, tx.get('account', id), { password });
    tx.emit('account.created', id, { account: name });
  },
};
