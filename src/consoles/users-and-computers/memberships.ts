import { toCanonicalAccountName } from '#content';
import type { CommandOf, DomainAdministratorGroup, ExchangeGroup, World } from '#domain';
import { domainAdministratorGroups, rows, sameName, toPlainMemberName } from '#domain/selectors';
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

/** Lists the names to suggest for an Exchange group: the other group where it can be nested, and the servers. */
export function listExchangeGroupCandidates(world: World, group: ExchangeGroup): readonly string[] {
  const servers = rows(world, 'node').flatMap(({ name, domain }) => (domain === null ? [] : [name]));
  return group === 'Exchange Domain Servers' ? servers : ['Exchange Domain Servers', ...servers];
}

/** Converts a typed name such as `corp\node1$` to the candidate's spelling. Unknown names are only trimmed. */
export function normalizeExchangeGroupMember(candidates: readonly string[], typed: string): string {
  const name = toPlainMemberName(typed);
  return candidates.find((candidate) => sameName(candidate, name)) ?? typed.trim();
}

export const createExchangeGroupCommandFactory =
  (group: ExchangeGroup) =>
  (member: string, isMember: boolean): CommandOf<'setExchangeGroupMembership'> => ({
    type: 'setExchangeGroupMembership',
    group,
    member,
    isMember,
  });
