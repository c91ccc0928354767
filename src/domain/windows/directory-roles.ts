import type { EvsId } from '../core/ids.ts';

/** What one server of the organization does for the others, so that another must do it before the server is removed (E-68). `publicFolders`: its public folder store has the content. */
export type ServerRole =
  | 'routingGroupMaster'
  | 'bridgehead'
  | 'recipientUpdate'
  | 'postmaster'
  | 'publicFolders';

/** Who has a role, once somebody has given it away. */
export interface RoleHolder {
  readonly role: ServerRole;
  readonly server: EvsId;
  /** Of which routing group it is the master or the bridgehead; absent for the roles that the organization has once. */
  readonly routingGroup?: string;
}
