import type { CommandSpec } from '../../core/command-spec.ts';
import { normalizePrincipalName } from '../security.ts';
import type { GroupMembershipFields } from './group-membership.ts';
import { createGroupMembershipSpec } from './group-membership.ts';

export interface AddToGroup extends GroupMembershipFields {
  readonly type: 'addToGroup';
}

/** Adds an account to a domain or local administrator group (L-47, E-35, E-39b). */
export const addToGroup: CommandSpec<AddToGroup> = {
  type: 'addToGroup',
  prompt: 'net localgroup Administrators <account> /add',
  ...createGroupMembershipSpec(true),
  // The act counts only for the Cluster service account, which needs no more than local rights (L-47).
  unsafe: (world, { account, node }) =>
    node === undefined ? { rule: 'domainPrivilege', subject: normalizePrincipalName(world, account) } : null,
};
