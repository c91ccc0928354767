import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { DEFAULT_ADMIN_PASSWORD, findAccountByName } from '../accounts.ts';
import { clockSkewErrorParams, exceedsKerberosSkew } from '../clock.ts';
import { canReachDomainController } from '../network.ts';
import { loggedOnUser, normalizePrincipalName, qualifiedLocalAdminName } from '../security.ts';
import type { Account, ComputerNode } from '../world.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';
import { checkAccountUsable, checkPasswordPolicy, setAccountPassword } from './directory-support.ts';

/**
 * The command to log on to Windows. `account` is a domain account (`clussvc` or `CORP\clussvc`) or a local
 * one (`NODE1\Administrator`).
 */
export interface LogOn {
  readonly type: 'logOn';
  readonly node: string;
  readonly account: string;
  readonly password: string;
  /** The new password. Required only if the user must change their password at logon. */
  readonly newPassword?: string;
}

const isLocal = (node: ComputerNode, account: string): boolean =>
  sameName(account, qualifiedLocalAdminName(node));

/** Whether the computer has cached the user's credentials. Administrator is cached from the initial setup. */
function hasCachedCredentials({ knownUsers = [] }: ComputerNode, name: string): boolean {
  return ['Administrator', ...knownUsers].some((user) => sameName(user, name));
}

function checkPasswordChange(account: Account, { newPassword }: LogOn): CheckResult {
  if (!account.mustChangePassword) return null;
  if (newPassword === undefined) return rejectIf(true, 'logon.mustChangePassword', { account: account.name });
  return (
    rejectIf(newPassword === account.password, 'logon.samePassword', { account: account.name }) ??
    checkPasswordPolicy(newPassword)
  );
}

/** Validates a domain logon. As in Windows, an unknown name and a wrong password give the same error. */
function checkDomainLogon(world: World, node: ComputerNode, command: LogOn): CheckResult {
  const name = normalizePrincipalName(world, command.account);
  const account = findAccountByName(world, name);
  const needsDirectory = !hasCachedCredentials(node, name) || account?.mustChangePassword === true;
  return (
    rejectIf(node.domain === null, 'node.notInDomain', { node: node.name }) ??
    rejectIf(needsDirectory && !canReachDomainController(world, node.id), 'directory.unreachable') ??
    rejectIf(needsDirectory && exceedsKerberosSkew(node), 'clock.skewed', clockSkewErrorParams(node)) ?? // F-31
    rejectIf(account?.password !== command.password, 'logon.failed', { account: name }) ??
    (canReachDomainController(world, node.id) ? checkAccountUsable(assertDefined(account)) : null) ??
    checkPasswordChange(assertDefined(account), command)
  );
}

function checkLogon(world: World, command: LogOn): CheckResult {
  const node = getNodeByName(world, command.node);
  if (!isLocal(node, command.account)) return checkDomainLogon(world, node, command);
  return rejectIf(command.password !== DEFAULT_ADMIN_PASSWORD, 'logon.failed', { account: command.account });
}

/**
 * Applies a password change that is required at logon. If the Cluster service uses the account, the password
 * stored on each node becomes outdated (F-25).
 */
function changePassword(tx: Tx, account: Account, newPassword: string | undefined): void {
  if (!account.mustChangePassword || newPassword === undefined) return;
  setAccountPassword(tx, account, { password: newPassword, mustChangePassword: false });
  tx.emit('account.passwordReset', account.id, { account: account.name });
}

/** Logs a user on to a server. Later commands issued there run with that user's rights (E-35, L-47). */
export const logOn: CommandSpec<LogOn> = {
  type: 'logOn',
  schema: () =>
    z.strictObject({
      node: z.string().check(z.minLength(1)),
      account: z.string(),
      password: z.string(),
      newPassword: z.optional(z.string()),
    }),
  query(world, command) {
    const { node, account } = command;
    return runChecks([
      () => checkNodeRunning(world, node),
      () =>
        rejectIf(loggedOnUser(getNodeByName(world, node)) !== null, 'logon.alreadyLoggedOn', {
          node,
          account: loggedOnUser(getNodeByName(world, node)) ?? '',
        }),
      () => rejectIf(account.trim() === '', 'name.empty'),
      () => checkLogon(world, command),
    ]);
  },
  execute(tx, { node: name, account: typed, newPassword }) {
    const node = getNodeByName(tx.world, name);
    if (isLocal(node, typed)) {
      tx.patch('node', node.id, { loggedOn: qualifiedLocalAdminName(node) });
      tx.emit('account.loggedOn', node.id, { node: node.name, account: qualifiedLocalAdminName(node) });
      return;
    }
    const account = assertDefined(findAccountByName(tx.world, normalizePrincipalName(tx.world, typed)));
    changePassword(tx, account, newPassword);
    const { knownUsers = [] } = node;
    tx.patch('node', node.id, {
      loggedOn: account.name,
      ...(hasCachedCredentials(node, account.name) ? {} : { knownUsers: [...knownUsers, account.name] }),
    });
    tx.emit('account.loggedOn', node.id, { node: node.name, account: account.name });
  },
};
