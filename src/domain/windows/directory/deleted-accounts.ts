// Takes an account's roles and rights away when it is deleted, and returns them when it is restored.
import { rows, sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import type { UserRight } from '../principals.ts';
import type { Account } from '../world.ts';
import type { DeletedAccount } from './world.ts';

export const findDeletedAccount = (world: World, name: string): DeletedAccount | undefined =>
  world.directory.deletedAccounts?.find(({ account }) => sameName(account.name, name));

const listOthers = ({ directory }: World, name: string): readonly DeletedAccount[] =>
  directory.deletedAccounts?.filter(({ account }) => !sameName(account.name, name)) ?? [];

/** Moves an account to Deleted Objects, so that a new account with the same name cannot inherit its permissions. */
export function deleteAccount(tx: Tx, account: Account): void {
  const isOwn = (entry: string) => sameName(entry, account.name);
  const without = (list: readonly string[]) => list.filter((entry) => !isOwn(entry));
  const grants = rows(tx.world, 'node').map(({ id, localAdministrators, userRights }) => {
    const held = Object.entries(userRights ?? {});
    tx.patch('node', id, {
      ...(localAdministrators && { localAdministrators: without(localAdministrators) }),
      ...(userRights && {
        userRights: Object.fromEntries(held.map(([right, all]) => [right, without(all)])),
      }),
    });
    const rights = held.flatMap(([right, holders]) => (holders.some(isOwn) ? (right as UserRight) : []));
    return { node: id, isAdministrator: localAdministrators?.some(isOwn) === true, rights };
  });
  const all = tx.world.directory.exchangeDelegations;
  const delegations = all?.filter((one) => isOwn(one.account)) ?? [];
  tx.patchDirectory({
    ...(all && { exchangeDelegations: all.filter((one) => !isOwn(one.account)) }),
    deletedAccounts: [...listOthers(tx.world, account.name), { account, delegations, grants }],
  });
  tx.remove('account', account.id);
}

export function restoreAccount(tx: Tx, { account, delegations, grants }: DeletedAccount): void {
  const { name } = account;
  const all = tx.world.directory.exchangeDelegations;
  tx.put('account', account.id, account);
  tx.patchDirectory({
    ...(all && { exchangeDelegations: [...all, ...delegations] }),
    deletedAccounts: listOthers(tx.world, name),
  });
  for (const { node, isAdministrator, rights } of grants) {
    // A computer that has been reinstalled or removed no longer lists the account.
    const { localAdministrators, userRights } = tx.world.entities.node[node] ?? {};
    const withName = ([right, holders]: [string, readonly string[]]) => [
      right,
      rights.includes(right as UserRight) ? [...holders, name] : holders,
    ];
    if (localAdministrators && isAdministrator)
      tx.patch('node', node, { localAdministrators: [...localAdministrators, name] });
    if (userRights)
      tx.patch('node', node, { userRights: Object.fromEntries(Object.entries(userRights).map(withName)) });
  }
}
