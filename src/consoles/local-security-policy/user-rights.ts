import type { CommandOf, ComputerNode, UserRight, World } from '#domain';
import { holdersOfRight, userRights } from '#domain/selectors';
import { shownPrincipal } from '../shared/principals.ts';

/** A row in the User Rights Assignment list. */
export interface RightRow {
  readonly id: UserRight;
  /** A comma-separated list of the accounts and groups that have the right. */
  readonly holders: string;
}

/** Lists each user right and the accounts that have it on a computer (L-48). */
export function rightRows(world: World, computer: ComputerNode): readonly RightRow[] {
  return userRights.map((id) => ({
    id,
    holders: holdersOfRight(world, computer, id)
      .map((name) => shownPrincipal(world, name))
      .join(','),
  }));
}

/** Returns a factory for commands that grant or revoke a user right. */
export const rightCommand =
  (node: string, right: UserRight) =>
  (account: string, granted: boolean): CommandOf<'setUserRight'> => ({
    type: 'setUserRight',
    node,
    right,
    account,
    granted,
  });
