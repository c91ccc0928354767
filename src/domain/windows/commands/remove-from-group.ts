import type { CommandSpec } from '../../core/command-spec.ts';
import type { GroupFields } from './group-support.ts';
import { groupCommand } from './group-support.ts';

export interface RemoveFromGroup extends GroupFields {
  readonly type: 'removeFromGroup';
}

/** Takes an account out of a group of administrators. Who is logged on or runs as a service notices it at its next start (F-26). */
export const removeFromGroup: CommandSpec<RemoveFromGroup> = {
  type: 'removeFromGroup',
  place: 'Active Directory Users and Computers ▸ user ▸ Properties ▸ Member Of; Computer Management ▸ Groups',
  prompt: 'net localgroup Administrators <account> /delete',
  ...groupCommand(false),
};
