import type { CommandOf } from '#domain';
import { localAdministratorsGroup } from '#domain/selectors';

/** The IDs of the built-in local groups, in display order. */
export const builtInLocalGroupIds = [
  'administrators',
  'backupOperators',
  'guests',
  'powerUsers',
  'remoteDesktopUsers',
  'users',
] as const;

export type BuiltInLocalGroupId = (typeof builtInLocalGroupIds)[number];

/** The untranslated group names used in commands and files. */
export const canonicalLocalGroupNames: Readonly<Record<BuiltInLocalGroupId, string>> = {
  administrators: localAdministratorsGroup,
  backupOperators: 'Backup Operators',
  guests: 'Guests',
  powerUsers: 'Power Users',
  remoteDesktopUsers: 'Remote Desktop Users',
  users: 'Users',
};

/** The built-in local accounts. */
export const builtInLocalUserNames = ['Administrator', 'Guest'] as const;

/** Returns a factory for commands that add or remove a member of the local Administrators group (L-47). */
export const createAdminMembershipCommandBuilder =
  (node: string) =>
  (account: string, isMember: boolean): CommandOf<'addToGroup' | 'removeFromGroup'> => ({
    type: isMember ? 'addToGroup' : 'removeFromGroup',
    group: localAdministratorsGroup,
    account,
    node,
  });
