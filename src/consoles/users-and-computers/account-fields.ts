import type { Account, CommandOf, World } from '#domain';

/** The editable fields on a user account's property sheet. */
export type AccountFields = Required<Omit<CommandOf<'setUserProperties'>, 'type' | 'name' | 'from'>>;

export const getAccountFields = (account: Account): AccountFields => ({
  displayName: account.displayName,
  mustChangePassword: account.mustChangePassword,
  passwordNeverExpires: account.passwordNeverExpires,
  disabled: account.disabled === true,
  locked: account.locked === true,
});

/**
 * Returns the command that saves the edits, if there are any. It omits unchanged fields, so that it cannot undo
 * a lockout that occurs while the sheet is open.
 */
export function buildAccountCommands(
  account: Account,
  edits: Partial<AccountFields>,
): readonly CommandOf<'setUserProperties'>[] {
  const saved = getAccountFields(account);
  const changed = Object.entries(edits).filter(([key, value]) => saved[key as keyof AccountFields] !== value);
  return changed.length === 0
    ? []
    : [{ ...Object.fromEntries(changed), type: 'setUserProperties', name: account.name }];
}

/** Returns the user's e-mail address, which is empty until the Recipient Update Service assigns it (O-63). */
export const getMailAddress = ({ directory }: World, { name, mailbox }: Account): string =>
  mailbox?.hasAddress === true ? `${name}@${directory.domain}` : '';
