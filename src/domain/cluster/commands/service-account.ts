import { assertDefined, type CheckResult, rejectIf } from '../../core/checks.ts';
import type { World } from '../../core/world.ts';
import { findAccountByName } from '../../windows/accounts.ts';
import { getNodeByName } from '../../windows/commands/computer-checks.ts';
import { checkAccountUsable } from '../../windows/commands/directory-support.ts';
import { checkLocalAdmin } from '../../windows/commands/permission-checks.ts';

/** Checks that the account exists and that its password is correct and does not have to be changed (L-47). */
export function checkServiceAccountCredentials(world: World, name: string, password: string): CheckResult {
  const account = findAccountByName(world, name);
  return (
    rejectIf(account === undefined, 'account.unknown', { account: name }) ??
    rejectIf(password === '', 'password.missing', { account: name }) ??
    rejectIf(account?.password !== password, 'account.wrongPassword', { account: name }) ??
    rejectIf(account?.mustChangePassword === true, 'account.mustChangePassword', { account: name }) ??
    checkAccountUsable(assertDefined(account))
  );
}

/**
 * Requires the user to be an administrator of the node (L-47). Workgroup computers pass this check, because
 * the configuration analysis rejects them (L-46).
 */
export function checkUserCanSetUpNode(world: World, from: string, node: string): CheckResult {
  return getNodeByName(world, node).domain === null ? null : checkLocalAdmin(world, from, node);
}
