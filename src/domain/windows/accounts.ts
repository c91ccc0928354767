import { rows, sameName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { Account } from './world.ts';

/** The initial password of every simulated Administrator account, unless a level overrides it. */
export const givenPassword = 'Passw0rd!';

/** The domain's built-in Administrator account. */
const administrator: Account = {
  id: 'acct:administrator',
  name: 'Administrator',
  displayName: 'Administrator',
  password: givenPassword,
  passwordNeverExpires: true,
  mustChangePassword: false,
};

/** Whether this is the built-in Administrator account, which cannot be deleted. */
export const isBuiltIn = ({ id }: Account): boolean => id === administrator.id;

/** Returns all domain user accounts in creation order. */
export function accounts(world: World): readonly Account[] {
  const made = rows(world, 'account');
  return made.some(isBuiltIn) ? made : [administrator, ...made];
}

/** Finds a domain account by its logon name. */
export const accountNamed = (world: World, name: string): Account | undefined =>
  accounts(world).find((account) => sameName(account.name, name));
