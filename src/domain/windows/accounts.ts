import { rows, sameName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import type { Account } from './world.ts';

/** The initial password of every simulated Administrator account, unless a level overrides it. */
export const DEFAULT_ADMIN_PASSWORD = 'Passw0rd!';

/** The domain's built-in Administrator account. */
const administrator: Account = {
  id: 'acct:administrator',
  name: 'Administrator',
  displayName: 'Administrator',
  password: DEFAULT_ADMIN_PASSWORD,
  passwordNeverExpires: true,
  mustChangePassword: false,
};

/** Whether this is the built-in Administrator account, which cannot be deleted. */
export const isBuiltInAdministrator = ({ id }: Account): boolean => id === administrator.id;

/** Returns all domain user accounts in creation order. */
export function listDomainAccounts(world: World): readonly Account[] {
  const stored = rows(world, 'account');
  return stored.some(isBuiltInAdministrator) ? stored : [administrator, ...stored];
}

/** Finds a domain account by its logon name. */
export const findAccountByName = (world: World, name: string): Account | undefined =>
  listDomainAccounts(world).find((account) => sameName(account.name, name));

/** Returns the Cluster service account, or undefined if there is no cluster. */
export function findClusterServiceAccount(world: World): Account | undefined {
  return world.cluster === null ? undefined : findAccountByName(world, world.cluster.serviceAccount);
}
