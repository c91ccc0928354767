import type { CommandOf, ComputerNode, UserRight, World } from '#domain';
import { listUserRightHolders, simulatedUserRights } from '#domain/selectors';
import { formatPrincipals } from '../shared/principals.ts';

/** A row in the User Rights Assignment list. */
export interface UserRightRow {
  readonly id: UserRight;
  /** A comma-separated list of the accounts and groups that have the right. */
  readonly holders: string;
}

/** Lists each user right and the accounts that have it on a computer (L-48). */
export function listUserRightRows(world: World, computer: ComputerNode): readonly UserRightRow[] {
  return simulatedUserRights.map((id) => ({
    id,
    holders: formatPrincipals(world, listUserRightHolders(world, computer, id)),
  }));
}

/** Returns a factory for commands that grant or revoke a user right. */
export const createUserRightCommandFactory =
  (node: string, right: UserRight) =>
  (account: string, granted: boolean): CommandOf<'setUserRight'> => ({
    type: 'setUserRight',
    node,
    right,
    account,
    granted,
  });
