import type { CommandSpec } from '../../core/command-spec.ts';
import type { GroupMembershipFields } from './group-membership.ts';
import { createGroupMembershipSpec } from './group-membership.ts';

export interface AddToGroup extends GroupMembershipFields {
  readonly type: 'addToGroup';
}

/** Adds an account to a domain or local administrator group (L-47, E-35, E-39b). */
export const addToGroup: CommandSpec<AddToGroup> = {
  type: 'addToGroup',
  place: 'Active Directory Users and Computers ▸ user ▸ Properties ▸ Member Of; Computer Management ▸ Groups',
  prompt: 'net localgroup Administrators <account> /add',
  ...createGroupMembershipSpec(true),
};
