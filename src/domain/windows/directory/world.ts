import type { DeviceId, NodeId, ResourceId } from '../../core/ids.ts';
import type { RoleHolder } from '../directory-roles.ts';
import type { ExchangeDelegation, ExchangeGroup, UserRight } from '../principals.ts';
import type { Account } from '../world.ts';

/** A deleted user, with what its security identifier was granted. A new account with that name gets none of it. */
export interface DeletedAccount {
  readonly account: Account;
  readonly delegations: readonly ExchangeDelegation[];
  readonly grants: readonly {
    readonly node: NodeId;
    readonly isAdministrator: boolean;
    readonly rights: readonly UserRight[];
  }[];
}

/** The Active Directory domain's state. */
export interface Directory {
  readonly domain: string;
  readonly netbiosName: string;
  /** The domain controller's device ID. */
  readonly controller: DeviceId;
  /** The IP address of the domain controller, which is also the DNS server. */
  readonly controllerAddress: string;
  readonly gateway: string;
  /** Whether ForestPrep has extended the forest for Exchange (E-39b). */
  readonly forestPrepared: boolean;
  /** Whether DomainPrep has created the Exchange groups in the domain (E-39b). */
  readonly domainPrepared: boolean;
  readonly administrativeGroups: readonly string[];
  readonly routingGroups: readonly string[];
  /** The SMTP domains in the recipient policies (E-36). Absent if the level does not use them. */
  readonly smtpDomains?: readonly string[];
  /** Exchange role assignments (E-35). Absent while only the domain Administrator has a role. */
  readonly exchangeDelegations?: readonly ExchangeDelegation[];
  /** Exchange server roles that have been transferred (E-68). By default, the first server holds them. */
  readonly serverRoles?: readonly RoleHolder[];
  /** The computer objects for Network Name resources, if any (O-1). */
  readonly computerObjects?: readonly ComputerObject[];
  /** The user accounts that can be restored, the latest for each name (O-122). */
  readonly deletedAccounts?: readonly DeletedAccount[];
  /** Whether the Cluster service account has Create Computer Objects, which lifts its quota (O-5). */
  readonly allowsObjectCreation?: boolean;
  /** Further domain controllers. Each is also a global catalog and a DNS server (O-47). */
  readonly otherControllers?: readonly DomainController[];
  /** The members of the Exchange groups whose default membership has been changed (O-30). */
  readonly exchangeGroups?: Readonly<Partial<Record<ExchangeGroup, readonly string[]>>>;
  /** The user rights that each Group Policy object has been edited to define (O-19, O-32). */
  readonly policies?: Readonly<Partial<Record<PolicyScope, UserRightAssignments>>>;
  /** The edited user rights that the domain controllers have applied so far (O-34). */
  readonly controllerRights?: UserRightAssignments;
  /** The domain policy "Do not store LAN Manager hash value on next password change" (K-27). */
  readonly noLmHash?: boolean;
}

export interface DomainController {
  readonly device: DeviceId;
  readonly address: string;
}

/** The Group Policy objects: one is linked to the servers, and one to the domain controllers. */
export const policyScopes = ['nodes', 'domainControllers'] as const;

export type PolicyScope = (typeof policyScopes)[number];

/** The accounts and groups that hold each user right. */
export type UserRightAssignments = Readonly<Partial<Record<UserRight, readonly string[]>>>;

/** The computer object of a Kerberos-enabled network name. It outlives its resource (O-13). */
export interface ComputerObject {
  readonly name: string;
  /** The Network Name resource that last came online with this object, if any. */
  readonly resource?: ResourceId | undefined;
  /** Whether an administrator created it, so that it does not count toward the quota (O-5). */
  readonly prestaged?: true;
  /** Whether the Cluster service account lacks the permissions to take over the object (O-6). */
  readonly lacksPermissions?: boolean;
  /** Whether only a tombstone remains, from which the object can be restored (O-10). */
  readonly deleted?: boolean;
  readonly disabled?: boolean;
  /** Whether the object's password no longer matches the one that the cluster holds (O-11). */
  readonly passwordReset?: boolean;
  /** The service principal names that an administrator has added (O-121). */
  readonly principalNames?: readonly string[];
}
