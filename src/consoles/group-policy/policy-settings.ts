import type { CommandOf, PolicyScope, UserRight, World } from '#domain';
import { isRightDefinedByPolicy, listPolicyRightHolders, simulatedUserRights } from '#domain/selectors';
import { formatPrincipals } from '../shared/principals.ts';

/** The Group Policy objects, in the order in which the console lists them. */
export const policyIds = ['domain', 'domainControllers', 'nodes'] as const;

export type PolicyId = (typeof policyIds)[number];

/** A user right in a Group Policy object. */
export interface PolicyRightRow {
  readonly id: UserRight;
  /** A comma-separated list of the holders, or null if the policy does not define the right. */
  readonly holders: string | null;
}

/** Lists a policy's user rights. The domain controllers' policy defines all of them from the start. */
export function listPolicyRightRows(world: World, policy: PolicyScope): readonly PolicyRightRow[] {
  return simulatedUserRights.map((id) => ({
    id,
    holders:
      policy === 'domainControllers' || isRightDefinedByPolicy(world, id)
        ? formatPrincipals(world, listPolicyRightHolders(world, policy, id))
        : null,
  }));
}

/** Returns a factory for commands that grant or revoke a user right in a policy. */
export const createPolicyRightCommandFactory =
  (policy: PolicyScope, right: UserRight) =>
  (account: string, granted: boolean): CommandOf<'setPolicyUserRight'> => ({
    type: 'setPolicyUserRight',
    policy,
    right,
    account,
    granted,
  });
