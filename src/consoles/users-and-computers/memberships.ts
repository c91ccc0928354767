import { toCanonicalAccountName } from '#content';
import type { CommandOf, DomainAdministratorGroup } from '#domain';
import { domainAdministratorGroups, sameName } from '#domain/selectors';
import { translate } from '#i18n';

/** Converts a typed group name to the form that commands use. Unknown names are only trimmed. */
export function normalizeGroupName(typed: string): string {
  const name = toCanonicalAccountName(typed.trim(), translate);
  return domainAdministratorGroups.find((group) => sameName(group, name)) ?? typed.trim();
}

/**
 * Returns a factory for commands that add an account to a domain group or remove it. The engine rejects
 * unknown groups.
 */
export const createMembershipCommandFactory =
  (account: string) =>
  (group: string, isMember: boolean): CommandOf<'addToGroup' | 'removeFromGroup'> => ({
    type: isMember ? 'addToGroup' : 'removeFromGroup',
    group: group as DomainAdministratorGroup,
    account,
  });
