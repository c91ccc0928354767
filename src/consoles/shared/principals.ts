import { keptName, ownName } from '#content';
import type { World } from '#domain';
import {
  accounts,
  domainGroups,
  localAdministratorsGroup,
  principalName,
  qualifiedName,
} from '#domain/selectors';
import { translate } from '#i18n';

/** Lists the domain principals that can be granted rights or roles: accounts first, then groups. */
export function domainPrincipals(world: World): readonly string[] {
  return [...accounts(world).map(({ name }) => name), ...domainGroups];
}

/**
 * Formats an account or group for display. Domain principals get a domain prefix, and the local group does
 * not.
 */
export function shownPrincipal(world: World, name: string): string {
  const shown = ownName(name, translate);
  return name === localAdministratorsGroup ? shown : qualifiedName(world, shown);
}

/** Converts a typed account or group name to the form that commands store. */
export function typedPrincipal(world: World, typed: string): string {
  return keptName(principalName(world, typed), translate);
}
