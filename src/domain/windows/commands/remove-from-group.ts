import type { CommandSpec } from '../../core/command-spec.ts';
import type { GroupMembershipFields } from './group-membership.ts';
import { createGroupMembershipSpec } from './group-membership.ts';

export interface RemoveFromGroup extends GroupMembershipFields {
  readonly type: 'removeFromGroup';
}

/**
 * Removes an account from an administrator group. A running service is unaffected until it restarts (F-26).
 */
export const removeFromGroup: CommandSpec<RemoveFromGroup> = {
  type: 'removeFromGroup',
  prompt: 'net localgroup Administrators <account> /delete',
  ...createGroupMembershipSpec(false),
};
