import { sameName } from '../core/tables.ts';
import type { World } from '../core/world.ts';
import { findAccountByName, isBuiltInAdministrator } from './accounts.ts';
import {
  type DomainAdministratorGroup,
  domainAdministratorGroups,
  type ExchangeDelegation,
  type ExchangeRole,
  exchangeRoles,
  localAdministratorsGroup,
  type UserRight,
} from './principals.ts';
import type { Account, ComputerNode } from './world.ts';

/** Returns the qualified name of a computer's local Administrator account. */
export const qualifiedLocalAdminName = ({ name }: ComputerNode): string => `${name}\\Administrator`;

/** Whether the name refers to a local account. Domain accounts are stored without a prefix. */
export const isLocalAccountName = (user: string): boolean => user.includes('\\');

/**
 * Returns the logged-on user, or null if there is none. The default is the domain Administrator, or the local
 * Administrator on a workgroup computer.
 */
export function loggedOnUser(node: ComputerNode): string | null {
  if (node.loggedOn !== undefined) return node.loggedOn;
  return node.domain === null ? qualifiedLocalAdminName(node) : 'Administrator';
}

/** Returns a user name with its domain or computer prefix: `CORP\clussvc` or `NODE1\Administrator`. */
export function qualifiedUserName({ directory }: World, user: string): string {
  return isLocalAccountName(user) ? user : `${directory.netbiosName}\\${user}`;
}

/** Returns the domain administrator groups to which an account belongs. */
export function domainAdministratorGroupsOf(account: Account): readonly DomainAdministratorGroup[] {
  return account.groups ?? (isBuiltInAdministrator(account) ? domainAdministratorGroups : []);
}

/** Returns the user name and the names of the user's domain groups. */
function identitiesOf(world: World, user: string): readonly string[] {
  const account = isLocalAccountName(user) ? undefined : findAccountByName(world, user);
  return account === undefined ? [user] : [user, ...domainAdministratorGroupsOf(account)];
}

const includesAnyName = (names: readonly string[], list: readonly string[]): boolean =>
  list.some((entry) => names.some((name) => sameName(name, entry)));

export function isInDomainGroup(world: World, user: string, group: DomainAdministratorGroup): boolean {
  return identitiesOf(world, user).includes(group);
}

/**
 * Returns the members of the local Administrators group. The cluster wizards add the Cluster service account
 * to this group (L-47).
 */
export function localAdministrators(world: World, node: ComputerNode): readonly string[] {
  if (node.localAdministrators !== undefined) return node.localAdministrators;
  const own = qualifiedLocalAdminName(node);
  return node.domain === null ? [own] : [own, 'Domain Admins', ...serviceAccountOn(world, node)];
}

/** Returns a list containing the Cluster service account, or an empty list if the node is not a member. */
function serviceAccountOn({ cluster }: World, { clusterMember }: ComputerNode): readonly string[] {
  return cluster !== null && clusterMember ? [cluster.serviceAccount] : [];
}

/** Whether the user is in the local Administrators group, directly or through a domain group. */
export function isLocalAdministrator(world: World, node: ComputerNode, user: string): boolean {
  return includesAnyName(identitiesOf(world, user), localAdministrators(world, node));
}

/** The user rights that the Cluster service account requires on each node (L-48). */
export const requiredClusterServiceRights: readonly UserRight[] = [
  'logOnAsService',
  'actAsSystem',
  'backUpFiles',
  'restoreFiles',
  'adjustMemoryQuotas',
  'increasePriority',
];

/** Rights that are unassigned by default. Local administrators have all other rights. */
const unassignedByDefault: readonly UserRight[] = ['actAsSystem', 'logOnAsService'];

/**
 * Returns the accounts and groups that have a user right on the computer. The cluster wizards grant the
 * Cluster service account its required rights (L-48).
 */
export function listUserRightHolders(world: World, node: ComputerNode, right: UserRight): readonly string[] {
  return node.userRights?.[right] ?? listDefaultUserRightHolders(world, node, right);
}

/** Returns the initial holders of a right on a cluster node, or on any other computer if `node` is undefined. */
export function listDefaultUserRightHolders(
  world: World,
  node: ComputerNode | undefined,
  right: UserRight,
): readonly string[] {
  const builtIn = unassignedByDefault.includes(right) ? [] : [localAdministratorsGroup];
  return node !== undefined && requiredClusterServiceRights.includes(right)
    ? [...builtIn, ...serviceAccountOn(world, node)]
    : builtIn;
}

/** Whether the user has the right on the computer, directly or through a group. */
export function hasUserRight(world: World, node: ComputerNode, right: UserRight, user: string): boolean {
  const groups = isLocalAdministrator(world, node, user) ? [localAdministratorsGroup] : [];
  return includesAnyName([...identitiesOf(world, user), ...groups], listUserRightHolders(world, node, right));
}

/** Returns the required rights that the Cluster service account lacks on a node (L-48). */
export function missingClusterServiceRights(world: World, node: ComputerNode): readonly UserRight[] {
  const [account] = serviceAccountOn(world, node);
  if (account === undefined) return [];
  return requiredClusterServiceRights.filter((right) => !hasUserRight(world, node, right, account));
}

/** Whether the Cluster service account is a local administrator on the node, as required (L-47). */
export function isServiceAccountLocalAdmin(world: World, node: ComputerNode): boolean {
  return serviceAccountOn(world, node).every((account) => isLocalAdministrator(world, node, account));
}

/** Returns the Exchange role assignments. ForestPrep creates the first one (E-35, E-39b). */
export function exchangeDelegations({ directory }: World): readonly ExchangeDelegation[] {
  if (directory.exchangeDelegations !== undefined) return directory.exchangeDelegations;
  return directory.forestPrepared ? [{ account: 'Administrator', role: 'fullAdministrator' }] : [];
}

/** Returns the user's highest Exchange role, granted directly or through a group, or null if none. */
export function exchangeRoleOf(world: World, user: string): ExchangeRole | null {
  const identities = identitiesOf(world, user);
  const own = exchangeDelegations(world).filter(({ account }) => includesAnyName(identities, [account]));
  return exchangeRoles.find((role) => own.some((delegation) => delegation.role === role)) ?? null;
}

/** Whether the name is a domain account or group that can be granted rights and roles. */
export function domainPrincipalExists(world: World, name: string): boolean {
  return findAccountByName(world, name) !== undefined || includesAnyName([name], domainAdministratorGroups);
}

/** Returns a name as it is spelled in Active Directory, without a domain prefix or suffix. */
export function normalizePrincipalName(world: World, typed: string): string {
  const { domain, netbiosName } = world.directory;
  const [before = '', after] = typed.trim().split('\\');
  const [local = '', suffix] = before.split('@');
  const name = after !== undefined && sameName(before, netbiosName) ? after : typed.trim();
  const plain = after === undefined && suffix !== undefined && sameName(suffix, domain) ? local : name;
  return (
    domainAdministratorGroups.find((group) => sameName(group, plain)) ??
    findAccountByName(world, plain)?.name ??
    plain
  );
}
