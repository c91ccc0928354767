import { localizeBuiltInName, toCanonicalAccountName } from '#content';
import type { World } from '#domain';
import {
  domainAdministratorGroups,
  listDomainAccounts,
  localAdministratorsGroup,
  normalizePrincipalName,
  qualifiedUserName,
} from '#domain/selectors';
import { translate } from '#i18n';

/** Lists the names that can be granted rights or roles: domain accounts, then the administrator groups. */
export function listAccountsAndAdminGroups(world: World): readonly string[] {
  return [...listDomainAccounts(world).map(({ name }) => name), ...domainAdministratorGroups];
}

/**
 * Formats an account or group for display. Domain principals get a domain prefix, and the local group does
 * not.
 */
export function formatPrincipal(world: World, name: string): string {
  const shown = localizeBuiltInName(name, translate);
  return name === localAdministratorsGroup ? shown : qualifiedUserName(world, shown);
}

/** Formats the holders of a user right as the policy consoles list them. */
export const formatPrincipals = (world: World, names: readonly string[]): string =>
  names.map((name) => formatPrincipal(world, name)).join(',');

/** Converts a typed account or group name to the form that commands store. */
export function toStoredPrincipalName(world: World, typed: string): string {
  return toCanonicalAccountName(normalizePrincipalName(world, typed), translate);
}
