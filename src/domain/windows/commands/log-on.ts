import { z } from 'zod/mini';
import { judge, must, type Refusal, refuseIf } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { accountNamed, givenPassword } from '../accounts.ts';
import { isSkewed, skewParams } from '../clock.ts';
import { reachesDirectory } from '../network.ts';
import { localAdministrator, loggedOnUser, principalName } from '../security.ts';
import type { Account, ComputerNode } from '../world.ts';
import { runningNode, theNode } from './computer-checks.ts';
import { changeAccount, goodPassword, loseServiceLogon } from './directory-support.ts';

/** `account` is a domain account (`clussvc` or `CORP\clussvc`) or a local one (`NODE1\Administrator`). */
export interface LogOn {
  readonly type: 'logOn';
  readonly node: string;
  readonly account: string;
  readonly password: string;
  /** Required if the user must change their password at logon. */
  readonly newPassword?: string;
}

const isLocal = (node: ComputerNode, account: string): boolean => sameName(account, localAdministrator(node));

/** Windows caches the credentials of previous users. Administrator is cached from the initial setup. */
function isKnown({ knownUsers = [] }: ComputerNode, name: string): boolean {
  return ['Administrator', ...knownUsers].some((user) => sameName(user, name));
}

function passwordRefusal(account: Account, { newPassword }: LogOn): Refusal {
  if (!account.mustChangePassword) return null;
  if (newPassword === undefined) return refuseIf(true, 'logon.mustChangePassword', { account: account.name });
  return (
    refuseIf(newPassword === account.password, 'logon.samePassword', { account: account.name }) ??
    goodPassword(newPassword)
  );
}

/** Validates a domain logon. As in Windows, an unknown name and a wrong password give the same error. */
function domainRefusal(world: World, node: ComputerNode, command: LogOn): Refusal {
  const name = principalName(world, command.account);
  const account = accountNamed(world, name);
  const needsDirectory = !isKnown(node, name) || account?.mustChangePassword === true;
  return (
    refuseIf(node.domain === null, 'node.notInDomain', { node: node.name }) ??
    refuseIf(needsDirectory && !reachesDirectory(world, node.id), 'directory.unreachable') ??
    refuseIf(needsDirectory && isSkewed(node), 'clock.skewed', skewParams(node)) ?? // F-31
    refuseIf(account?.password !== command.password, 'logon.failed', { account: name }) ??
    passwordRefusal(must(account), command)
  );
}

function logonRefusal(world: World, command: LogOn): Refusal {
  const node = theNode(world, command.node);
  if (!isLocal(node, command.account)) return domainRefusal(world, node, command);
  return refuseIf(command.password !== givenPassword, 'logon.failed', { account: command.account });
}

/** Changes the password in Active Directory, which also affects a Cluster service that uses it (F-25). */
function changePassword(tx: Tx, account: Account, newPassword: string | undefined): void {
  if (!account.mustChangePassword || newPassword === undefined) return;
  loseServiceLogon(tx, account);
  changeAccount(tx, account, { password: newPassword, mustChangePassword: false });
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
  place: 'Log On to Windows',
  query(world, command) {
    const { node, account } = command;
    return judge([
      () => runningNode(world, node),
      () =>
        refuseIf(loggedOnUser(theNode(world, node)) !== null, 'logon.alreadyLoggedOn', {
          node,
          account: loggedOnUser(theNode(world, node)) ?? '',
        }),
      () => refuseIf(account.trim() === '', 'name.empty'),
      () => logonRefusal(world, command),
    ]);
  },
  execute(tx, { node: name, account: typed, newPassword }) {
    const node = theNode(tx.world, name);
    if (isLocal(node, typed)) {
      tx.patch('node', node.id, { loggedOn: localAdministrator(node) });
      tx.emit('account.loggedOn', node.id, { node: node.name, account: localAdministrator(node) });
      return;
    }
    const account = must(accountNamed(tx.world, principalName(tx.world, typed)));
    changePassword(tx, account, newPassword);
    const { knownUsers = [] } = node;
    tx.patch('node', node.id, {
      loggedOn: account.name,
      ...(isKnown(node, account.name) ? {} : { knownUsers: [...knownUsers, account.name] }),
    });
    tx.emit('account.loggedOn', node.id, { node: node.name, account: account.name });
  },
};
