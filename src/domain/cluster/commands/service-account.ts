import { type Refusal, refuseIf } from '../../core/checks.ts';
import type { World } from '../../core/world.ts';
import { accountNamed } from '../../windows/accounts.ts';
import { theNode } from '../../windows/commands/computer-checks.ts';
import { mustAdministerNode } from '../../windows/commands/logon-support.ts';

/** Checks that the account exists and that its password is correct and does not have to be changed (L-47). */
export function accountRefusal(world: World, name: string, password: string): Refusal {
  const account = accountNamed(world, name);
  return (
    refuseIf(account === undefined, 'account.unknown', { account: name }) ??
    refuseIf(password === '', 'password.missing', { account: name }) ??
    refuseIf(account?.password !== password, 'account.wrongPassword', { account: name }) ??
    refuseIf(account?.mustChangePassword === true, 'account.mustChangePassword', { account: name })
  );
}

/**
 * Requires the user to be an administrator of the node (L-47). Workgroup computers pass this check, because
 * the configuration analysis rejects them (L-46).
 */
export function administers(world: World, from: string, node: string): Refusal {
  return theNode(world, node).domain === null ? null : mustAdministerNode(world, from, node);
}
