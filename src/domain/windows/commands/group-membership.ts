import { z } from 'zod/mini';
import { type CheckResult, rejectIf, runChecks } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { CommandResult } from '../../core/reasons.ts';
import { sameName } from '../../core/tables.ts';
import type { Tx } from '../../core/tx.ts';
import type { World } from '../../core/world.ts';
import { findAccountByName, listDomainAccounts } from '../accounts.ts';
import { canReachDomainController } from '../network.ts';
import {
  type DomainAdministratorGroup,
  domainAdministratorGroups,
  localAdministratorsGroup,
} from '../principals.ts';
import {
  domainAdministratorGroupsOf,
  domainPrincipalExists,
  isLocalAccountName,
  localAdministrators,
  normalizePrincipalName,
} from '../security.ts';
import type { Account } from '../world.ts';
import { checkNodeRunning, getNodeByName } from './computer-checks.ts';
import type { SourceComputerFields } from './directory-support.ts';
import {
  checkAccountExists,
  checkDomainAdmin,
  getAccountByName,
  sourceComputerSchemaFields,
  updateAccount,
} from './directory-support.ts';
import { checkLocalAdmin } from './permission-checks.ts';

/** An account and an administrator group: a local group if `node` is set, or otherwise a domain group. */
export interface GroupMembershipFields extends SourceComputerFields {
  readonly group: DomainAdministratorGroup | typeof localAdministratorsGroup;
  readonly account: string;
  readonly node?: string;
}

interface GroupCommand extends GroupMembershipFields {
  readonly type: 'addToGroup' | 'removeFromGroup';
}

const schema = z.strictObject({
  group: z.enum([...domainAdministratorGroups, localAdministratorsGroup]),
  account: z.string(),
  node: z.optional(z.string().check(z.minLength(1))),
  ...sourceComputerSchemaFields,
});

function checkMembershipChange(
  isMember: boolean,
  isAdding: boolean,
  account: string,
  group: string,
): CheckResult {
  return isAdding
    ? rejectIf(isMember, 'account.alreadyMember', { account, group })
    : rejectIf(!isMember, 'account.notMember', { account, group });
}

const includesName = (list: readonly string[], name: string): boolean =>
  list.some((entry) => sameName(entry, name));

function validateLocalChange(
  world: World,
  command: GroupCommand,
  node: string,
  isAdding: boolean,
): CommandResult {
  const { from = node, group } = command;
  const account = normalizePrincipalName(world, command.account);
  const row = () => getNodeByName(world, node);
  return runChecks([
    () => checkNodeRunning(world, node),
    () => rejectIf(group !== localAdministratorsGroup, 'group.unknown', { group }),
    () => checkLocalAdmin(world, from, node),
    () => rejectIf(isAdding && isLocalAccountName(account), 'account.unknown', { account }),
    () => rejectIf(isAdding && !canReachDomainController(world, row().id), 'directory.unreachable'),
    () => rejectIf(isAdding && !domainPrincipalExists(world, account), 'account.unknown', { account }),
    () =>
      checkMembershipChange(
        includesName(localAdministrators(world, row()), account),
        isAdding,
        account,
        group,
      ),
    () => rejectIf(!isAdding && isLocalAccountName(account), 'account.builtIn', { account }),
  ]);
}

function isLastMember(world: World, group: DomainAdministratorGroup, account: string): boolean {
  const groupMembers = listDomainAccounts(world).filter((row) =>
    domainAdministratorGroupsOf(row).includes(group),
  );
  return groupMembers.length === 1 && groupMembers.every((row) => sameName(row.name, account));
}

function validateDomainChange(world: World, command: GroupCommand, isAdding: boolean): CommandResult {
  const account = normalizePrincipalName(world, command.account);
  // The command names no computer, so it must refer to a domain group.
  const group = domainAdministratorGroups.find((name) => name === command.group);
  if (group === undefined)
    return runChecks([() => rejectIf(true, 'group.unknown', { group: command.group })]);
  return runChecks([
    () => checkDomainAdmin(world, command),
    () => checkAccountExists(world, account),
    () =>
      checkMembershipChange(
        domainAdministratorGroupsOf(getAccountByName(world, account)).includes(group),
        isAdding,
        account,
        group,
      ),
    () =>
      rejectIf(!isAdding && isLastMember(world, group, account), 'account.lastMember', { account, group }),
  ]);
}

function setLocalMembership(tx: Tx, name: string, account: string, isAdding: boolean): void {
  const node = getNodeByName(tx.world, name);
  const others = localAdministrators(tx.world, node).filter((entry) => !sameName(entry, account));
  tx.patch('node', node.id, { localAdministrators: isAdding ? [...others, account] : others });
}

function setDomainMembership(tx: Tx, row: Account, group: DomainAdministratorGroup, isAdding: boolean): void {
  const others = domainAdministratorGroupsOf(row).filter((other) => other !== group);
  const groups = domainAdministratorGroups.filter(
    (name) => others.includes(name) || (isAdding && name === group),
  );
  updateAccount(tx, row, { groups });
}

/** Builds the shared implementation of `addToGroup` and `removeFromGroup`. */
export function createGroupMembershipSpec(
  isAdding: boolean,
): Pick<CommandSpec<GroupCommand>, 'schema' | 'query' | 'execute'> {
  return {
    schema: () => schema,
    query: (world, command) =>
      command.node === undefined
        ? validateDomainChange(world, command, isAdding)
        : validateLocalChange(world, command, command.node, isAdding),
    execute(tx, { group, account: typed, node }) {
      const account = normalizePrincipalName(tx.world, typed);
      const row = findAccountByName(tx.world, account);
      if (node !== undefined) setLocalMembership(tx, node, account, isAdding);
      else if (row !== undefined && group !== localAdministratorsGroup)
        setDomainMembership(tx, row, group, isAdding);
      const subject = row?.id ?? getNodeByName(tx.world, node ?? '').id;
      const where = node ?? tx.world.directory.netbiosName;
      tx.emit(isAdding ? 'account.joinedGroup' : 'account.leftGroup', subject, { account, group, where });
    },
  };
}
