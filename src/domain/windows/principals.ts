/** The domain's administrator groups. */
export const domainAdministratorGroups = ['Domain Admins', 'Enterprise Admins', 'Schema Admins'] as const;

export type DomainAdministratorGroup = (typeof domainAdministratorGroups)[number];

/** The name of the local administrator group on every computer. */
export const localAdministratorsGroup = 'Administrators';

/**
 * The user rights available in Local Security Policy: those that the Cluster service requires (L-48), plus
 * two that only some builds require.
 */
export const simulatedUserRights = [
  'actAsSystem',
  'adjustMemoryQuotas',
  'backUpFiles',
  'debugPrograms',
  'increasePriority',
  'logOnAsService',
  'manageAuditing',
  'restoreFiles',
] as const;

export type UserRight = (typeof simulatedUserRights)[number];

/** Administrative roles in the Exchange organization, from most to least privileged (E-35). */
export const exchangeRoles = ['fullAdministrator', 'administrator', 'viewOnly'] as const;

export type ExchangeRole = (typeof exchangeRoles)[number];

/** An Exchange administrative role granted to a domain account or group. */
export interface ExchangeDelegation {
  readonly account: string;
  readonly role: ExchangeRole;
}

/** The groups that DomainPrep creates. The first contains the servers, and the second contains the first (O-30). */
export const exchangeGroups = ['Exchange Domain Servers', 'Exchange Enterprise Servers'] as const;

export type ExchangeGroup = (typeof exchangeGroups)[number];
