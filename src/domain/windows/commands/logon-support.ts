import { type Refusal, refuseIf } from '../../core/checks.ts';
import { nodeNamed } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { DomainGroup } from '../principals.ts';
import { exchangeRoleOf, isInDomainGroup, isLocalAdministrator, loggedOnUser } from '../security.ts';
import { knownNode, theNode } from './computer-checks.ts';

/** Returns the user logged on at `from`, or the domain Administrator if no computer is specified. */
function userAt(world: World, from: string | undefined): string | null {
  if (from === undefined) return 'Administrator';
  const node = nodeNamed(world, from);
  return node === undefined ? null : loggedOnUser(node);
}

/** Checks that a user is logged on at `from`, and then runs `check` for that user. */
function userMust(world: World, from: string | undefined, refusal: (user: string) => Refusal): Refusal {
  const user = userAt(world, from);
  return (
    (from === undefined ? null : knownNode(world, from)) ??
    refuseIf(user === null, 'logon.nobody', { node: from ?? '' }) ??
    refusal(user ?? '')
  );
}

/** Checks that the user at `from` is a local administrator on `node`, which must exist (L-47, E-35). */
export function mustAdministerNode(world: World, from: string | undefined, node: string): Refusal {
  return userMust(world, from, (user) =>
    refuseIf(!isLocalAdministrator(world, theNode(world, node), user), 'logon.notLocalAdministrator', {
      account: user,
      node,
    }),
  );
}

/** Checks that the user at `from` belongs to all of the groups (E-39b). */
export function mustBeIn(world: World, from: string | undefined, groups: readonly DomainGroup[]): Refusal {
  return userMust(world, from, (user) => {
    const missing = groups.find((group) => !isInDomainGroup(world, user, group));
    return refuseIf(missing !== undefined, 'logon.notInGroup', { account: user, group: missing ?? '' });
  });
}

/** Checks that the user at `from` is an Exchange Full Administrator (E-35). */
export function mustRunExchange(world: World, from: string | undefined): Refusal {
  return userMust(world, from, (user) =>
    refuseIf(exchangeRoleOf(world, user) !== 'fullAdministrator', 'exchange.notFullAdministrator', {
      account: user,
    }),
  );
}
