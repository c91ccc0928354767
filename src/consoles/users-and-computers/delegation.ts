import type { Command, CommandOf, ExchangeDelegation, ExchangeRole } from '#domain';
import { sameName } from '#domain/selectors';

/** The Delegation Wizard's pages, in order. */
export const exchangeDelegationPageIds = ['welcome', 'users', 'summary'] as const;

export type ExchangeDelegationPageId = (typeof exchangeDelegationPageIds)[number];

/** Returns the list with an account's role added or replaced. */
export function withExchangeDelegation(
  list: readonly ExchangeDelegation[],
  account: string,
  role: ExchangeRole,
): readonly ExchangeDelegation[] {
  const entry = { account, role };
  return list.some((other) => sameName(other.account, account))
    ? list.map((other) => (sameName(other.account, account) ? entry : other))
    : [...list, entry];
}

/** Returns the list without the account's delegation. */
export function withoutDelegation(
  list: readonly ExchangeDelegation[],
  account: string,
): readonly ExchangeDelegation[] {
  return list.filter((other) => !sameName(other.account, account));
}

/** Returns one command for each changed delegation. Grants come before revocations (E-35). */
export function buildDelegationCommands(
  before: readonly ExchangeDelegation[],
  after: readonly ExchangeDelegation[],
): readonly Command[] {
  const roleIn = (list: readonly ExchangeDelegation[], account: string) =>
    list.find((entry) => sameName(entry.account, account))?.role ?? 'none';
  const change = (account: string): CommandOf<'delegateExchange'> => ({
    type: 'delegateExchange',
    account,
    role: roleIn(after, account),
  });
  const granted = after.filter(({ account, role }) => roleIn(before, account) !== role);
  const revoked = before.filter(({ account }) => roleIn(after, account) === 'none');
  return [...granted, ...revoked]
    .toSorted((a, b) => weight(change(a.account)) - weight(change(b.account)))
    .map(({ account }) => change(account));
}

/** Returns a sort key that puts new Full Administrators first, so that the organization always has one. */
function weight({ role }: CommandOf<'delegateExchange'>): number {
  return role === 'fullAdministrator' ? 0 : 1;
}
