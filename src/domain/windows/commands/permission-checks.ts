import { type CheckResult, rejectIf } from '../../core/checks.ts';
import { findNodeByName } from '../../core/tables.ts';
import type { World } from '../../core/world.ts';
import type { DomainAdministratorGroup } from '../principals.ts';
import { exchangeRoleOf, isInDomainGroup, isLocalAdministrator, loggedOnUser } from '../security.ts';
import type { ComputerNode } from '../world.ts';
import { checkNodeExists, getNodeByName } from './computer-checks.ts';

/** Returns the user logged on at `from`, or the domain Administrator if no computer is specified. */
function userAt(world: World, from: string | undefined): string | null {
  if (from === undefined) return 'Administrator';
  const node = findNodeByName(world, from);
  return node === undefined ? null : loggedOnUser(node);
}

/** Checks that a user is logged on at `from`, and then runs `check` for that user. */
function checkLoggedOnUser(
  world: World,
  from: string | undefined,
  check: (user: string) => CheckResult,
): CheckResult {
  const user = userAt(world, from);
  return (
    (from === undefined ? null : checkNodeExists(world, from)) ??
    rejectIf(user === null, 'logon.nobody', { node: from ?? '' }) ??
    check(user ?? '')
  );
}

/** Checks that the user at `from` is a local administrator on `node`, which must exist (L-47, E-35). */
export function checkLocalAdmin(world: World, from: string | undefined, node: string): CheckResult {
  return checkLoggedOnUser(world, from, (user) =>
    rejectIf(!isLocalAdministrator(world, getNodeByName(world, node), user), 'logon.notLocalAdministrator', {
      account: user,
      node,
    }),
  );
}

/** Checks that the user at `from` belongs to all of the groups (E-39b). */
export function checkUserInGroups(
  world: World,
  from: string | undefined,
  groups: readonly DomainAdministratorGroup[],
): CheckResult {
  return checkLoggedOnUser(world, from, (user) => {
    const missing = groups.find((group) => !isInDomainGroup(world, user, group));
    return rejectIf(missing !== undefined, 'logon.notInGroup', { account: user, group: missing ?? '' });
  });
}

/** Checks that the user at `from` has an Exchange role that allows changes (O-42). */
export function checkExchangeAdmin(world: World, from: string): CheckResult {
  return checkLoggedOnUser(world, from, (user) =>
    rejectIf((exchangeRoleOf(world, user) ?? 'viewOnly') === 'viewOnly', 'exchange.notAdministrator', {
      account: user,
    }),
  );
}

/** Checks that the user at `from` is an Exchange Full Administrator (E-35). */
export function checkExchangeFullAdmin(world: World, from: string | undefined): CheckResult {
  return checkLoggedOnUser(world, from, (user) =>
    rejectIf(exchangeRoleOf(world, user) !== 'fullAdministrator', 'exchange.notFullAdministrator', {
      account: user,
    }),
  );
}

/**
 * Checks the permissions for creating, upgrading or removing an EVS that `owner` hosts (O-39 to O-41).
 * Exchange 2000 also requires the role for the Cluster service account (O-44). That check is skipped without
 * `from`, so that level setup steps can build an Exchange 2000 cluster without delegating the role.
 */
export function checkCanManageEvs(world: World, from: string | undefined, owner: ComputerNode): CheckResult {
  const account = world.cluster?.serviceAccount ?? '';
  const needsRole = from !== undefined && owner.exchange?.version === '2000';
  return (
    checkExchangeFullAdmin(world, from ?? owner.name) ??
    rejectIf(
      needsRole && exchangeRoleOf(world, account) !== 'fullAdministrator',
      'exchange.serviceAccountLacksRole',
      { account },
    )
  );
}
